/**
 * Defines exchanges, in which voters trade their tickets for credentials that cannot be linked to their
 * names. An exchange is itself an election. It is held first, and produces the roll of the main election.
 *
 * The roll of the exchange lists tickets, and the registrars know who owns each ticket. The exchange's only
 * question asks for the voter's public credential. Each ballot is signed with a ticket, and encrypts a
 * credential (a point) that only the voter's device knows. The trustees shuffle the ballots, then decrypt
 * them. The decrypted credentials are the roll of the main election. Belenios has no such question, but its
 * tools can still verify the archive, because they decode any point to a list of numbers. These numbers mean
 * nothing.
 *
 * All voters in one exchange get the same weight. Before protocol version 4, a large roll is split over
 * several exchanges, and a voter's ticket determines which one the voter takes part in. A reserve exchange is
 * a backup for a regular exchange, with the same voters. It counts only if the regular exchange is abandoned.
 * Once its roll is signed, a reserve exchange takes place even if it is not needed.
 *
 * Remaining risks (docs/security/risks.md):
 * - The maker of the letters can identify a voter's credential by exchanging all other tickets itself. If
 *   only one enrolment server runs, it can do so by withholding all other tickets.
 * - Paper voters' tickets are decrypted publicly in batches, usually of 20 or more. A voter is exposed if the
 *   batch has no other voters, or only accomplices.
 * - A false credential can make the number of strikes wrong by one. In a reserve, the false credential can be
 *   that of a victim of equal weight, copied from a group that has finished. If the attacker then votes on
 *   paper, the strike removes the ballot of the victim.
 * - A mandatory trustee, or two of four, can use up the time for enrolment, or make one group's exchange
 *   fail. A trustee that acts just before each deadline is not blamed.
 * - A voter who is alone in a group can force a reserve, which delays the roll.
 */
import { bigEndian, equalBytes } from '../../base/bytes.ts'
import { splitBytes } from '../../base/collections.ts'
import { isObject } from '../../base/unknown.ts'
import { encodePoint, encodePoints, IDENTITY, POINT_BYTES, type Point } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import { isIntegerIn, parseJson } from '../formats/json.ts'
import { MAX_EXTRA_LENGTH, MAX_TOTAL_WEIGHT } from '../limits.ts'
import { type AnyQuestion, isNumbers, type NumbersQuestion } from '../question-types.ts'
import { isUuid } from '../setup/election.ts'
import { base58Digits } from '../voters/base58.ts'
import { compareCredentials } from '../voters/credential-order.ts'

/** The terms of an exchange, as its question states them. */
export interface ExchangeTerms {
  /** The uuid of the election for which this exchange produces the roll. */
  readonly election: string
  /** The weight that every voter of this exchange gets. */
  readonly weight: bigint
  /**
   * The index of this exchange among the exchanges for the same weight. {@link groupOf} computes the index
   * that a ticket belongs to.
   */
  readonly group: number
  readonly groups: number
  /**
   * Whether this is a reserve exchange, which counts only if the regular exchange with the same weight and
   * group is abandoned.
   */
  readonly isReserve: boolean
  /**
   * Set if the exchange was drafted for protocol version 4, where it holds the largest roll. The question
   * states this, so that registrars get the same roll from the same evidence, without asking the network.
   */
  readonly isLarge?: true
}

/** Whether the first exchange is the reserve for the second. Both must have the same weight and group. */
export function isReserveOf(
  terms: ExchangeTerms,
  { isReserve, weight, group }: Pick<ExchangeTerms, 'isReserve' | 'weight' | 'group'>,
): boolean {
  return terms.isReserve && !isReserve && terms.weight === weight && terms.group === group
}

/** Maximum number of exchanges for one weight. 64 exchanges are enough for a million voters. */
export const MAX_EXCHANGE_GROUPS = 128

const TYPE = 'CredentialExchange'
const TEXT = 'Your public credential for the election'
const ANSWER = 'credential'

/** Builds the only question of an exchange. {@link exchangeIn} reads it. */
export function exchangeQuestion(exchange: ExchangeTerms): NumbersQuestion {
  const { election, weight, group, groups, isReserve: reserve, isLarge: large } = exchange
  const stated = { type: TYPE, election, weight: Number(weight), group, groups, reserve, large }
  return { type: 'NonHomomorphic', question: TEXT, answers: [ANSWER], extra: JSON.stringify(stated) }
}

/** Reads the terms of an exchange from an election's questions; undefined for an ordinary election. */
export function exchangeIn(questions: readonly AnyQuestion[]): ExchangeTerms | undefined {
  const [question, ...others] = questions
  if (question === undefined || others.length > 0 || !isNumbers(question)) return undefined
  const { answers, extra } = question
  const json = extra === undefined ? undefined : parseJson(extra, MAX_EXTRA_LENGTH)
  if (answers.length !== 1 || !isObject(json)) return undefined

  const { type, election, weight, group, groups, reserve, large } = json as Readonly<Record<string, unknown>>
  const isKnown =
    type === TYPE &&
    typeof election === 'string' &&
    isUuid(election) &&
    isIntegerIn(weight, 1, Number(MAX_TOTAL_WEIGHT)) &&
    isIntegerIn(groups, 1, MAX_EXCHANGE_GROUPS) &&
    isIntegerIn(group, 0, groups - 1) &&
    typeof reserve === 'boolean'
  if (!isKnown) return undefined

  // No value of `large` makes the question invalid, because blocks of earlier versions ignored the field.
  const size = large === true && ({ isLarge: true } as const)
  return { election, weight: BigInt(weight), group, groups, isReserve: reserve, ...size }
}

/** Length of an exchange's uuid in base58 characters: 128 bits. */
const UUID_LENGTH = 22

/**
 * Derives an exchange's uuid from the main election's uuid and the exchange's index. Anyone who knows the
 * election's uuid can therefore find all its exchanges, and prove that none is missing.
 */
export function exchangeUuid(election: string, number: number): string {
  return base58Digits(bigEndian(sha256(`psephos/exchange/1|${election}|${number}`)), UUID_LENGTH)
}

/**
 * Derives a ticket's group from the ticket's hash, so that no registrar can choose which credentials are
 * shuffled together.
 */
export function groupOf(ticket: Uint8Array, groups: number): number {
  return Number(bigEndian(sha256(ticket)) % BigInt(groups))
}

/** The neutral element. It is not a valid credential, because its secret is known to be 0. */
export const NEUTRAL: Uint8Array = encodePoint(IDENTITY)

/**
 * Returns the public credentials among an exchange's decrypted points, sorted like a roll. Drops duplicates
 * and the neutral element.
 */
export function exchangedCredentials(points: readonly Point[]): readonly Uint8Array[] {
  return credentialsAmong(encodePoints(points))
}

/** Like {@link exchangedCredentials}, for encoded points. */
export function credentialsAmong(encoded: Uint8Array): readonly Uint8Array[] {
  const sorted = splitBytes(encoded, POINT_BYTES)
    .map((point) => point.slice())
    .sort(compareCredentials)
  return sorted.filter(
    (point, i) => !equalBytes(point, NEUTRAL) && !(i > 0 && equalBytes(point, sorted[i - 1]!)),
  )
}

/** Maximum number of exchanges of one election, as in `core/ledger/limits.ts`. */
const MAX_EXCHANGES = 256

/**
 * Yields the uuids of an election's exchanges in order. Stops at the first uuid for which `isTaken` is false.
 */
export function* exchangeUuidsWhile(election: string, isTaken: (uuid: string) => boolean): Generator<string> {
  for (let number = 0; number < MAX_EXCHANGES; number++) {
    const uuid = exchangeUuid(election, number)
    if (!isTaken(uuid)) return
    yield uuid
  }
}
