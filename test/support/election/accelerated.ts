/** Builds ballots with accelerators, and damages accelerators. */
import { randomBytes } from 'node:crypto'
import { ed25519 } from '@noble/curves/ed25519.js'
import { unwrap } from '../../../core/base/result.ts'
import { COORDINATES_BYTES, decodeCoordinates, encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import type { Point } from '../../../core/crypto/group.ts'
import { withPlainBatch } from '../../../core/crypto/plain-batch.ts'
import {
  type AcceleratedBallot,
  createAcceleratedBallot,
} from '../../../core/election/ballots/create-ballot.ts'
import {
  type BatchTools,
  type SentBallot,
  verifySentBallots,
} from '../../../core/election/batch-verification/verify-accelerated.ts'
import { encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import type { Ballot, Election } from '../../../core/election/types.ts'
import { aVoter, seeded, someAnswers, type TestVoter } from './builders.ts'

/** The plain arithmetic, and the system's randomness. */
export const TOOLS: BatchTools = {
  withBatch: withPlainBatch,
  random: (length) => new Uint8Array(randomBytes(length)),
}

/** Creates a ballot with a valid accelerator. */
export function anAcceleratedBallot(
  election: Election,
  voter: TestVoter = aVoter(election),
  answers: readonly (readonly number[])[] = someAnswers(election.questions),
): AcceleratedBallot & { readonly election: Election } {
  const random = seeded(`accelerated ${voter.credential}`)
  return { election, ...unwrap(createAcceleratedBallot(election, voter.secret, answers, random)) }
}

/** A ballot, its election, and perhaps an accelerator. */
export interface BallotBeside {
  readonly election: Election
  readonly ballot: Ballot
  readonly accelerator?: Uint8Array
}

/** Returns the ballots in encoded form, as they are sent. */
export function asSent(all: readonly BallotBeside[]): readonly SentBallot[] {
  return all.map(({ ballot, ...beside }) => ({ ...beside, encoded: encodeBallot(ballot) }))
}

/** Verifies the ballots. Returns a word or two for each: its verdict and the state of its accelerator. */
export function outcomes(all: readonly BallotBeside[], tools: BatchTools = TOOLS): readonly string[] {
  return verifySentBallots(asSent(all), tools).map(
    ({ verdict, accelerator }) => `${verdict.ok ? 'valid' : verdict.error.code} ${accelerator}`,
  )
}

/** Returns the points of an accelerator. Each is an eighth of the real one. */
export function pointsOf(accelerator: Uint8Array): readonly Point[] {
  return decodeCoordinates(accelerator) ?? []
}

/** Returns the accelerator with one point changed. */
export function withPoint(
  accelerator: Uint8Array,
  place: number,
  change: (point: Point) => Point,
): Uint8Array {
  const points = pointsOf(accelerator)
  return encodeCoordinates(points.map((point, index) => (index === place ? change(point) : point)))
}

/** Returns the accelerator with other bytes for one point. */
export function withCoordinates(accelerator: Uint8Array, place: number, coordinates: Uint8Array): Uint8Array {
  const changed = Uint8Array.from(accelerator)
  changed.set(coordinates, place * COORDINATES_BYTES)
  return changed
}

/** Decodes any point on the curve, even outside the subgroup. */
export function pointOf(encoded: Uint8Array): Point {
  return ed25519.Point.fromBytes(Uint8Array.from(encoded).reverse())
}
