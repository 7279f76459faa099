/**
 * Builds keys and ballots for return codes, and a member that follows docs/specification/return-codes.md with
 * noble-curves alone. That member can also cheat.
 */
import { createHash } from 'node:crypto'
import { ed25519 } from '@noble/curves/ed25519.js'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { Point } from '../../../core/crypto/group.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { encryptBallot, signBallot } from '../../../core/election/ballots/create-ballot.ts'
import { type Opening, recorded } from '../../../core/election/ballots/opening.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { dealReturnKey } from '../../../core/election/return-codes/deal-key.ts'
import type { DigitsContext } from '../../../core/election/return-codes/digits.ts'
import type { EnvelopeSubject } from '../../../core/election/return-codes/envelopes.ts'
import { openReturnShare, type ReturnKey } from '../../../core/election/return-codes/key.ts'
import type { Election } from '../../../core/election/types.ts'
import { aVoter, seeded } from './builders.ts'

const { BASE, ZERO, Fn } = ed25519.Point

export const NETWORK_ID: Uint8Array = sha256('a network')
export const PRINTERS_SECRET: bigint = randomScalar(seeded('the printer'))

export interface DealtKey {
  readonly key: ReturnKey
  /** The decryption key and the share of member i, at i - 1. */
  readonly decryptions: readonly bigint[]
  readonly shares: readonly bigint[]
}

/** Shares {@link PRINTERS_SECRET} among members. */
export function aDealtKey(uuid: string, size: number, threshold: number): DealtKey {
  const decryptions = Array.from({ length: size }, (_, i) => randomScalar(seeded(`member ${i + 1}`)))
  const encryptionKeys = decryptions.map((decryption) => times(BASE, decryption))
  const place = { networkId: NETWORK_ID, uuid }
  const key = dealReturnKey(PRINTERS_SECRET, { ...place, threshold, encryptionKeys }, seeded('dealing'))
  const shares = decryptions.map((one, i) => unwrap(openReturnShare(key, { ...place, index: i + 1 }, one)))
  return { key, decryptions, shares }
}

/** Makes Alice's ballot, and keeps what her device knows about it. */
export function anEnvelopeSubject(
  election: Election,
  key: ReturnKey,
  answers: readonly (readonly number[])[],
): { readonly asked: EnvelopeSubject; readonly opening: Opening } {
  const { secret, publicCredential } = aVoter(election)
  const chance = recorded(seeded(`ballot ${answers}`))
  const encrypted = unwrap(encryptBallot(election, publicCredential, answers, chance.random))
  const { ballot } = signBallot(encrypted, secret, seeded('signature'))
  return {
    asked: { networkId: NETWORK_ID, election, ballot, key },
    opening: { answers, randomness: chance.drawn() },
  }
}

export function sheetOf({ networkId, election, ballot }: Omit<EnvelopeSubject, 'key'>): DigitsContext {
  return { ...election, networkId, credential: ballot.credential }
}

export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')
export const numberOf = (bytes: Uint8Array): bigint => BigInt(`0x${toHex(bytes)}`)
export const pointOf = (bytes: Uint8Array): Point => ed25519.Point.fromBytes(bytes.toReversed())
export const textOf = (point: Point): string => toHex(point.toBytes().reverse())
export const times = (point: Point, scalar: bigint): Point => point.multiplyUnsafe(Fn.create(scalar))

/** Returns the digits for P^k. */
export function plainDigits(power: Point): string {
  return String(BigInt(`0x${hashOf(`psephos/return-code/1|${textOf(power)}`)}`) % 10_000n).padStart(4, '0')
}

/** Returns the text from which the point of a line, such as `0|choice|1`, is derived. */
export function lineText(
  { networkId, uuid, name, questions, credential }: DigitsContext,
  line: string,
): string {
  const written = questions.map(({ answers, blank, min, max, question }) => {
    return { answers, ...(blank && { blank }), min, max, question }
  })
  const texts = hashOf(JSON.stringify([name, written]))
  return `psephos/return-line/1|${toHex(networkId)}|${uuid}|${texts}|${toHex(credential)}|${line}`
}

export function plainPoint(text: string, counter = 0): Point {
  try {
    return pointOf(Buffer.from(hashOf(`${text}|${counter}`), 'hex')).clearCofactor()
  } catch {
    return plainPoint(text, counter + 1)
  }
}

/** Returns the name of each line, its ciphertext, and the value that the line claims. */
function plainLines({ election, ballot }: Omit<EnvelopeSubject, 'key'>) {
  return election.questions.flatMap(({ min, max }, question) => {
    const choices = ballot.answers[question]!.choices.map(({ alpha, beta }, j) => {
      return { line: `${question}|choice|${j}`, alpha: pointOf(alpha), beta: pointOf(beta), v: 1 }
    })
    const alpha = choices.reduce((sum, choice) => sum.add(choice.alpha), ZERO)
    const beta = choices.reduce((sum, choice) => sum.add(choice.beta), ZERO)
    const counts = min === max ? [] : max === 1 ? [0] : [...Array(max + 1).keys()].slice(min)
    return [...choices, ...counts.map((v) => ({ line: `${question}|count|${v}`, alpha, beta, v }))]
  })
}

/** A point that a cheating member adds to Z or E of one line, before it computes the challenge. */
export interface Spoiling {
  readonly line: number
  readonly of: 'Z' | 'E'
  readonly by: Point
}

/** Makes a member's answer. Without `spoiling`, it equals that of the product for the same random bytes. */
export function aPlainAnswer(
  asked: Omit<EnvelopeSubject, 'key'>,
  index: number,
  s: bigint,
  random: Random,
  spoiling?: Spoiling,
): Uint8Array {
  const { networkId, election, ballot } = asked
  const w = randomScalar(random)
  const lines = plainLines(asked).map(({ line, alpha, beta, v }, at) => {
    const [a, b, a2, b2] = [0, 1, 2, 3].map(() => randomScalar(random)) as [bigint, bigint, bigint, bigint]
    const P = plainPoint(lineText(sheetOf(asked), line))
    const B = beta.subtract(times(BASE, BigInt(v)))
    const spoil = (of: string): Point => (spoiling?.line === at && spoiling.of === of ? spoiling.by : ZERO)
    const Z = times(BASE, a).add(times(election.publicKey, b)).add(spoil('Z'))
    const U = times(BASE, a2).add(times(election.publicKey, b2))
    const E = times(P, s).add(times(alpha, a)).add(times(B, b)).add(spoil('E'))
    const V = times(P, w).add(times(alpha, a2)).add(times(B, b2))
    return { P, Z, U, E, V, a, b, a2, b2 }
  })
  const points = [
    times(BASE, s),
    times(BASE, w),
    ...lines.flatMap(({ Z, U, E, V }) => [Z, U, E, V]),
    ...lines.map(({ P }) => P),
  ]
  const about = `${toHex(networkId)}|${toHex(election.hash)}|${toHex(ballotId(ballot))}|${index}`
  const c = Fn.create(BigInt(`0x${hashOf(`psephos/return-envelopes/1|${about}|${points.map(textOf)}`)}`))
  const word = (number: bigint): string => Fn.create(number).toString(16).padStart(64, '0')
  const sent = lines.map((one) => {
    return textOf(one.Z) + textOf(one.E) + word(one.a2 - c * one.a) + word(one.b2 - c * one.b)
  })
  const head = index.toString(16).padStart(4, '0') + word(c) + word(w - c * s)
  return Uint8Array.from(Buffer.from(head + sent.join(''), 'hex'))
}

/** Splits an answer into its challenge, its response for the share, and its envelopes. */
export function partsOf(answer: Uint8Array): {
  readonly challenge: bigint
  readonly response: bigint
  readonly lines: readonly { readonly Z: Point; readonly E: Point }[]
} {
  const word = (at: number): Uint8Array => answer.subarray(2 + 32 * at, 34 + 32 * at)
  const lines = Array.from({ length: (answer.length - 66) / 128 }, (_, i) => {
    return { Z: pointOf(word(2 + 4 * i)), E: pointOf(word(3 + 4 * i)) }
  })
  return { challenge: numberOf(word(0)), response: numberOf(word(1)), lines }
}
