/**
 * Limits how long the key ceremony of an exchange waits for slow members (protocol version 4 and later). Once
 * enough members have answered in a step, the others get only a short *grace period*. The reason is that
 * voters cannot enrol until all exchanges have their keys. If each step could last its full length, one
 * trustee could use up the time for enrolment by answering just before each deadline.
 *
 * The grace period begins when all mandatory trustees and at least a threshold of members have published
 * their parts. So even if the others miss the deadline, enough members remain. A delay that affects all
 * trustees alike does not start the grace period.
 *
 * From protocol version 5 on, the ceremony of a motion has a short grace period, because a hall waits. It
 * lasts a heartbeat and a round, so that one faulty proposer cannot have an honest trustee left out.
 */
import { exchangeIn, exchangeUuid } from '../../election/exchange/exchange.ts'
import { applies } from '../protocol-version.ts'
import { exchangeFault } from '../record/exchange.ts'
import { isMeetingMotion } from '../record/series.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { BlockMoment, ElectionRecord, Parameters } from '../types.ts'
import { awaitedPlaces } from './ceremony.ts'
import { hasTimeForSteps, LAST_STEP, leastStepMs, outageThresholdMs } from './deadlines.ts'

/**
 * The grace period is the time left for enrolment divided by this number. One member can delay at most four
 * steps before it is left out, so it wastes at most an eighth of the time for enrolment.
 */
const GRACE_FRACTION = 32
/**
 * Minimum grace period, as a multiple of a step's minimum length. This is long enough to restart a node or to
 * resend a lost transaction.
 */
const GRACE_MIN_STEPS = 3

type FindRecord = (uuid: string) => { readonly record: ElectionRecord } | undefined

/** Brings the step's deadline forward to the end of the grace period, once enough trustees have published. */
export function startDueGracePeriod(
  election: ElectionState,
  find: FindRecord,
  at: BlockMoment,
): ElectionState {
  const { record, ceremony } = election
  if (!applies('strictExchanges', record) || record.phase !== 'draft' || at.bounds === undefined)
    return election

  const awaited = awaitedPlaces(ceremony)
  if (awaited.length === 0 || awaited.some((place) => place < ceremony.mandatory.length)) return election
  const size = ceremony.members.length
  if (size - awaited.length < record.draft.trusteeThreshold) return election

  const grace = computeCeremonyGraceMs(election, find, at.time, at.bounds)
  if (grace === undefined) return election

  const deadline = at.time + grace
  const canRepeat = hasTimeForSteps(record.draft, { steps: LAST_STEP, size }, { ...at, time: deadline })
  if (deadline >= ceremony.deadline || !canRepeat) return election
  return { ...election, ceremony: { ...ceremony, deadline } }
}

/** Returns the length of the grace period; undefined if the election has none. */
function computeCeremonyGraceMs(
  { record, ceremony }: ElectionState,
  find: FindRecord,
  time: number,
  bounds: Parameters,
): number | undefined {
  if (applies('quickMotions', record) && isMeetingMotion(record)) return outageThresholdMs(bounds)

  const end = findEndOfEnrolment(record, find)
  if (end === undefined) return undefined
  const min = GRACE_MIN_STEPS * leastStepMs(bounds, record.draft, ceremony.members.length)
  return Math.max(min, Math.floor((end - time) / GRACE_FRACTION))
}

/**
 * Returns the time until which voters can enrol; undefined if the record is not an exchange.
 *
 * Enrolment for an exchange ends when that exchange opens. Enrolment for a reserve exchange ends sooner: when
 * the election's first exchange (number 0) opens. That earlier time is used only if exchange 0 really belongs
 * with the reserve, meaning that an election that can use the reserve could also use exchange 0. Without this
 * check, the administrator could draft an unrelated exchange 0 to shorten the grace period, so that an honest
 * trustee is left out.
 */
function findEndOfEnrolment({ draft, administrator }: ElectionRecord, find: FindRecord): number | undefined {
  const terms = exchangeIn(draft.questions)
  if (terms === undefined) return undefined

  const first = terms.isReserve ? find(exchangeUuid(terms.election, 0))?.record : undefined
  if (first === undefined || exchangeIn(first.draft.questions)?.isReserve !== false) return draft.opensAt

  // The election is drafted after its exchanges and may not exist yet. Assume that it has the same
  // administrator, registrars and trustees as the reserve, and opens when the reserve closes.
  const expected = { ...draft, uuid: terms.election, opensAt: draft.closesAt }
  if (exchangeFault(first, { ...first, administrator, draft: expected }) !== undefined) return draft.opensAt
  return Math.min(draft.opensAt, first.draft.opensAt)
}
