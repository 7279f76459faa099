/**
 * Implements the ledger's rules for ticket exchanges (`core/election/exchange/exchange.ts`). To the ledger,
 * an exchange is an ordinary election with a shorter key ceremony (core/ledger/dkg/grace-period.ts). Voters'
 * devices need an exchange's public key before the exchange's roll is complete. The devices compute that key
 * from the ceremony, so that they need not trust a registrar.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { electionKey } from '../../election/dkg/trustee-keys.ts'
import { type ExchangeTerms, exchangeIn, isReserveOf } from '../../election/exchange/exchange.ts'
import type { AnyElection } from '../../election/question-types.ts'
import { MAX_EXCHANGES } from '../limits.ts'
import { applies, draftedAt } from '../protocol-version.ts'
import type { Ceremony, ElectionDraft, ElectionRecord, Party } from '../types.ts'
import { createElectionWithKey, electionOf } from './belenios-election.ts'
import { buildBeleniosTrustees, findTrusteeKeyConflict } from './trustees.ts'

/**
 * Builds the Belenios election for a record once the key ceremony has ended. Returns undefined before then,
 * or if the trustees' keys cannot be combined.
 */
export function preparedElection(record: ElectionRecord, ceremony: Ceremony): AnyElection | undefined {
  const { draft, phase } = record
  if (phase !== 'draft') return electionOf(record)
  if (ceremony.step !== 'done' || findTrusteeKeyConflict(draft, ceremony) !== undefined) return undefined
  return createElectionWithKey(draft, electionKey(buildBeleniosTrustees(draft, ceremony)))
}

/**
 * Whether an exchange must fail at its closing, because the network stood still over that closing or for half
 * of its time. Its few ballots would hide their voters badly, and a result would keep its reserve from
 * counting.
 */
export function isSpoiltByOutage(record: ElectionRecord): boolean {
  const { draft, changes, voted, roll } = record
  if (!applies('stalledExchanges', record) || changes === undefined || voted === roll?.voters) return false

  const { opensAt, closesAt } = draft
  const standstills = changes.standstills.filter(({ from }) => from < closesAt)
  const lostMs = sumOf(standstills, ({ from, to }) => to - Math.max(from, opensAt))
  const isStalled = standstills.some(({ to }) => to >= closesAt) || 2 * lostMs >= closesAt - opensAt
  return isStalled && exchangeIn(draft.questions) !== undefined
}

type Drafted = Pick<ElectionRecord, 'draft' | 'administrator' | 'safeguards'>

/**
 * Returns the exchanges that are valid for an election, each with the terms stated in its question.
 * `numbered[i]` is the record stored under the uuid of the election's exchange number i.
 *
 * Voters with the same weight are divided into groups. Each group can have one exchange, followed by one
 * reserve exchange. The administrator can draft further exchanges at any time, so if two exchanges conflict,
 * the one with the lower number wins. For example, the first exchange for a weight fixes the number of groups
 * for that weight. A later draft never invalidates an earlier exchange.
 */
export function countingExchanges<T extends { readonly record: Drafted }>(
  election: Drafted,
  numbered: readonly T[],
): readonly (ExchangeTerms & { readonly found: T })[] {
  const counting: (ExchangeTerms & { readonly found: T })[] = []
  for (const found of numbered.slice(0, MAX_EXCHANGES)) {
    // Stop at the first exchange that was drafted after the election. Otherwise the administrator could hide
    // exchanges behind a gap in the numbers, and fill the gap later.
    if (isDraftedAfter(found.record, election)) break

    const terms = exchangeIn(found.record.draft.questions)
    if (terms === undefined || exchangeFault(found.record, election) !== undefined) continue

    const exchange = { ...terms, found }
    if (!matchesEarlierTimes(exchange, counting) || !hasValidReserveTimes(exchange, counting)) continue
    if (isGroupSlotFree(exchange, counting)) counting.push(exchange)
  }
  return counting
}

/**
 * Whether the last exchange in `numbered` is valid for the election. `numbered` must begin with exchange 0
 * and have no gap.
 */
export function isLastCounting(
  election: Drafted,
  numbered: readonly { readonly record: Drafted }[],
): boolean {
  return countingExchanges(election, numbered).some(({ found }) => found === numbered.at(-1))
}

type Found = ExchangeTerms & { readonly found: { readonly record: Drafted } }

/**
 * Whether an exchange opens and closes at the same times as the exchanges with lower numbers. Without this
 * rule, the administrator could shut out all voters with a certain weight by keeping their exchange open only
 * briefly. Reserve exchanges are compared only with other reserves.
 */
function matchesEarlierTimes({ isReserve, found }: Found, earlier: readonly Found[]): boolean {
  const { opensAt, closesAt } = found.record.draft
  const first = earlier.find((other) => other.isReserve === isReserve)?.found.record.draft
  return first === undefined || (first.opensAt === opensAt && first.closesAt === closesAt)
}

/**
 * Whether a reserve exchange opens late enough and stays open long enough for its voters. Reserves drafted
 * before protocol version 4 always pass, because earlier releases drafted reserves of any length.
 */
function hasValidReserveTimes(exchange: Found, earlier: readonly Found[]): boolean {
  const { record } = exchange.found
  const first = earlier.find((other) => isReserveOf(exchange, other))
  if (first === undefined || !applies('strictReserves', record)) return true
  return reserveFault(record.draft, first.found.record.draft) === undefined
}

type Times = Pick<ElectionDraft, 'opensAt' | 'closesAt'>

/**
 * Describes what is wrong with the times of `reserve`, which is the reserve for the exchange `first`. Returns
 * undefined if the times are acceptable.
 */
export function reserveFault(reserve: Times, first: Times): string | undefined {
  if (reserve.opensAt < first.closesAt) return 'the exchange in reserve opens before the first one has closed'
  if (2 * (reserve.closesAt - reserve.opensAt) >= first.closesAt - first.opensAt) return undefined
  return 'the exchange in reserve is open for less than half as long as the first one'
}

/**
 * Whether the exchange's group still has room for it, given the exchanges with lower numbers. Each group can
 * have one exchange, followed by one reserve. All exchanges for the same voter weight must state the same
 * number of groups.
 */
function isGroupSlotFree(exchange: ExchangeTerms, earlier: readonly ExchangeTerms[]): boolean {
  const ofWeight = earlier.filter(({ weight }) => weight === exchange.weight)
  if (ofWeight.some(({ groups }) => groups !== exchange.groups)) return false
  const ofGroup = ofWeight.filter(({ group }) => group === exchange.group)
  return exchange.isReserve ? ofGroup.length === 1 : ofGroup.length === 0
}

/**
 * Returns the reason why `exchange` cannot be an exchange for `election`; undefined if it can. Any
 * administrator can draft an exchange that names any election, so the two must have the same administrator,
 * trustees and registrars. Different trustees could link voters to credentials, and different registrars
 * could add voters. {@link countingExchanges} also compares exchanges with each other.
 */
export function exchangeFault(exchange: Drafted, election: Drafted): string | undefined {
  const error = findVersion3ExchangeError(exchange, election)
  if (error !== undefined) return error

  // If an exchange could be drafted after the election, the administrator could first see who has enrolled,
  // and then delay the roll.
  if (isDraftedAfter(exchange, election)) return 'it was drafted after the election'

  if (formatRegistrarsForComparison(exchange.draft) === formatRegistrarsForComparison(election.draft))
    return undefined
  return 'it has other registrars, or another number of them must sign'
}

/**
 * Runs the subset of the checks in {@link exchangeFault} that protocol version 3 requires. These checks must
 * never change.
 */
export function findVersion3ExchangeError(exchange: Drafted, election: Drafted): string | undefined {
  const { questions, closesAt } = exchange.draft
  const { uuid, opensAt } = election.draft
  if (exchangeIn(questions)?.election !== uuid) return 'it is no exchange for this election'
  if (!equalBytes(exchange.administrator, election.administrator)) return 'another administrator drafted it'
  if (formatTrusteesForComparison(exchange.draft) !== formatTrusteesForComparison(election.draft))
    return 'it has other trustees'
  return closesAt < opensAt ? undefined : 'it closes after the election has opened'
}

/** Whether `record` was drafted in a later block than `other`. If so, `record` has no effect on `other`. */
export function isDraftedAfter(record: Drafted, other: Drafted): boolean {
  return draftedAt(record) > draftedAt(other)
}

function formatRegistrarsForComparison({ registrars, registrarThreshold }: ElectionDraft): string {
  return JSON.stringify([registrars.map(toHex).sort(), registrarThreshold])
}

function formatTrusteesForComparison({
  mandatoryTrustees,
  trustees,
  trusteeThreshold,
}: ElectionDraft): string {
  const keysOf = (parties: readonly Party[]): readonly string[] =>
    parties.map(({ publicKey }) => toHex(publicKey))
  return JSON.stringify([keysOf(mandatoryTrustees), keysOf(trustees), trusteeThreshold])
}
