/**
 * Wraps a ballot of a known election without decoding its compact form. A node holds thousands of ballots
 * until they are final. A decoded ballot consists of about thirty objects, and managing that many objects
 * costs more than verifying the ballot.
 *
 * Most properties are getters on the class, so a spread copy (`{ ...ballot }`) lacks them. Only a node's
 * internal code uses this class.
 */
import { concatAll, fromUtf8 } from '../../base/bytes.ts'
import { unwrap } from '../../base/result.ts'
import type { BatchProof } from '../../crypto/batch.ts'
import { COORDINATES_BYTES } from '../../crypto/coordinates.ts'
import { ORDER, POINT_BYTES } from '../../crypto/group.ts'
import { arithmetic } from '../../crypto/points.ts'
import { type BallotPlan, ballotPlan, isPart, isRecord } from '../batch-verification/batch-plan.ts'
import { CREDENTIAL_AT, decodeBallot, UUID_AT, uuidLengthAt } from '../formats/ballot-ssz.ts'
import { type AnyBallot, type AnyElection, isHomomorphic } from '../question-types.ts'
import type { Ballot, Election } from '../types.ts'

/**
 * The highest byte of the group order q. A scalar whose highest byte is smaller is certainly below q. This
 * quick test rejects fewer than one in 2^120 valid scalars.
 */
const ORDER_TOP = Number(ORDER >> 248n)
const TOP_AT = 31
/**
 * A reused buffer for the credential that is looked up on a roll. Allocating a new buffer would take as long
 * as the lookup.
 */
const SOUGHT: Uint8Array = new Uint8Array(POINT_BYTES)

export class EncodedBallot implements Ballot {
  readonly #election: Election
  readonly #bytes: Uint8Array
  readonly #at: number
  #id: Uint8Array | undefined
  #decoded: Ballot | undefined
  #roll: object | undefined
  #place: number | undefined

  private constructor(election: Election, bytes: Uint8Array, at: number) {
    this.#election = election
    this.#bytes = bytes
    this.#at = at
  }

  /**
   * Wraps the compact ballot that starts at offset `at` and runs to the end of `bytes`. The bytes must not
   * change afterwards. Returns undefined if quick checks cannot show that the ballot is well-formed for its
   * election; the caller should then fall back to `decodeAnyBallot`. Never throws.
   */
  static read(
    bytes: Uint8Array,
    at: number,
    electionBy: (uuid: string) => AnyElection | undefined,
  ): EncodedBallot | undefined {
    const uuid = readUuid(bytes, at)
    const election = uuid === undefined ? undefined : electionBy(uuid)
    if (election === undefined || !isHomomorphic(election)) return undefined

    const plan = ballotPlan(election)
    return isRecord(plan, bytes, at) && areClearlyReduced(plan, bytes, at)
      ? new EncodedBallot(election, bytes, at)
      : undefined
  }

  get uuid(): string {
    return this.#election.uuid
  }

  get electionHash(): Uint8Array {
    return this.#election.hash
  }

  get credential(): Uint8Array {
    const from = this.#at + CREDENTIAL_AT
    return this.#bytes.slice(from, from + POINT_BYTES)
  }

  get answers(): Ballot['answers'] {
    return this.#whole().answers
  }

  get signature(): Ballot['signature'] {
    return this.#whole().signature
  }

  /** Computes the ballot's id, the hash of its JSON, without decoding the ballot. */
  id(): Uint8Array {
    this.#id ??= arithmetic().hashText(ballotPlan(this.#election), this.#bytes.subarray(this.#at))
    return this.#id
  }

  /** Takes over the id of a ballot with the same bytes, if that has been computed. */
  adoptId(same: AnyBallot): void {
    if (#id in same) this.#id = same.#id
  }

  /**
   * Returns alpha and beta of all the ballot's ciphertexts, concatenated. Callers must not change the
   * returned bytes.
   */
  choicePoints(): Uint8Array {
    const { choices } = ballotPlan(this.#election)
    const first = this.#at + choices[0]!.at
    if (choices.length === 1) return this.#bytes.subarray(first, first + 2 * POINT_BYTES)

    const points = new Uint8Array(choices.length * 2 * POINT_BYTES)
    for (const [i, { at }] of choices.entries()) {
      const from = this.#at + at
      points.set(this.#bytes.subarray(from, from + 2 * POINT_BYTES), i * 2 * POINT_BYTES)
    }
    return points
  }

  /** Whether an accelerator has the right length for this ballot. */
  fitsAccelerator(accelerator: Uint8Array): boolean {
    return accelerator.length === ballotPlan(this.#election).points * COORDINATES_BYTES
  }

  /**
   * Returns the accelerator's entries for the points of {@link choicePoints}, without checking them. An entry
   * is a point divided by 8 (`core/election/batch-verification/accelerator.ts`). Returns undefined if the
   * accelerator has the wrong length.
   */
  choiceEighths(accelerator: Uint8Array): Uint8Array | undefined {
    if (!this.fitsAccelerator(accelerator)) return undefined

    const { choices } = ballotPlan(this.#election)
    const first = choices[0]!.place
    const last = choices.at(-1)!.place
    const areNeighbours = last - first === 2 * (choices.length - 1)
    return areNeighbours
      ? sliceEighths(accelerator, first, last)
      : concatAll(choices.map(({ place }) => sliceEighths(accelerator, place, place)))
  }

  /**
   * Finds the voter's index on a roll with `find`. Caches the result, because searching a long roll is slow.
   */
  placeOn<R extends object>(
    roll: R,
    find: (roll: R, credential: Uint8Array) => number | undefined,
  ): number | undefined {
    if (this.#roll !== roll) {
      for (let i = 0; i < POINT_BYTES; i++) SOUGHT[i] = this.#bytes[this.#at + CREDENTIAL_AT + i]!
      this.#place = find(roll, SOUGHT)
      this.#roll = roll
    }
    return this.#place
  }

  #whole(): Ballot {
    this.#decoded ??= unwrap(decodeBallot(this.#bytes.subarray(this.#at)))
    return this.#decoded
  }
}

/**
 * Returns the slice of an accelerator that covers a run of ciphertexts. `from` and `to` are the indexes of
 * the first and the last ciphertext's alpha.
 */
function sliceEighths(accelerator: Uint8Array, from: number, to: number): Uint8Array {
  return accelerator.subarray(from * COORDINATES_BYTES, (to + 2) * COORDINATES_BYTES)
}

/**
 * The most recently read uuid. Most ballots are for the same election as the previous ballot, and comparing
 * the uuid's bytes is faster than decoding them.
 */
let lastUuid: { readonly bytes: Uint8Array; readonly uuid: string | undefined } | undefined

function readUuid(bytes: Uint8Array, at: number): string | undefined {
  const from = at + UUID_AT
  const length = uuidLengthAt(bytes, at)
  if (length <= 0 || from + length > bytes.length) return undefined

  if (lastUuid?.bytes.length !== length || !isPart(lastUuid.bytes, bytes, from)) {
    const uuid = new Uint8Array(bytes.subarray(from, from + length))
    lastUuid = { bytes: uuid, uuid: fromUtf8(uuid) }
  }
  return lastUuid.uuid
}

function areClearlyReduced({ signature, equations }: BallotPlan, bytes: Uint8Array, at: number): boolean {
  for (let i = 0; i < equations.length; i++) if (!isClearlyReduced(equations[i]!, bytes, at)) return false
  return isClearlyReduced(signature, bytes, at)
}

function isClearlyReduced({ challenge, response }: BatchProof, bytes: Uint8Array, at: number): boolean {
  return bytes[at + challenge + TOP_AT]! < ORDER_TOP && bytes[at + response + TOP_AT]! < ORDER_TOP
}
