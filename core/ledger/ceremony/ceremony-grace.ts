/**
 * From protocol version 4 on, the ceremony of an exchange waits only briefly for members that it can do
 * without. Voters cannot enrol until all exchanges have their keys. With whole steps, one trustee could take
 * all their time by answering just before each deadline.
 *
 * The grace begins when all mandatory trustees and a threshold of members have published their parts. So its
 * end never leaves too few members, and a delay that hits all trustees alike does not start it.
 */
import { exchangeIn, exchangeUuid } from '../../election/any/index.ts'
import { exchangeFault } from '../elections/exchange.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { ElectionRecord } from '../types.ts'
import { awaitedPlaces } from './ceremony.ts'
import { areInTime, type CeremonyMoment, LAST_STEP, leastStepMs } from './ceremony-time.ts'

/** A member can delay four steps before it is left out, so it takes at most an eighth of the time. */
const GRACE_FRACTION = 32
/** The shortest grace, in minimum lengths of a step: time for a restart, or for a lost transaction. */
const GRACE_LEAST_STEPS = 3

type FindRecord = (uuid: string) => { readonly record: ElectionRecord } | undefined

/** The election after a part of its ceremony, with an earlier deadline if the grace begins now. */
export function withGrace(election: ElectionState, find: FindRecord, at: CeremonyMoment): ElectionState {
  const { record, ceremony } = election
  if (record.safeguards === undefined || record.phase !== 'draft' || at.bounds === undefined) return election
  const awaited = awaitedPlaces(ceremony)
  if (awaited.length === 0 || awaited.some((place) => place < ceremony.mandatory.length)) return election
  const size = ceremony.members.length
  if (size - awaited.length < record.draft.trusteeThreshold) return election
  const end = endOfEnrolment(record, find)
  if (end === undefined) return election
  const least = GRACE_LEAST_STEPS * leastStepMs(at.bounds, record.draft, size)
  const deadline = at.time + Math.max(least, Math.floor((end - at.time) / GRACE_FRACTION))
  const canRepeat = areInTime(record.draft, { steps: LAST_STEP, size }, { ...at, time: deadline })
  if (deadline >= ceremony.deadline || !canRepeat) return election
  return { ...election, ceremony: { ...ceremony, deadline } }
}

/**
 * Until when voters can enrol; undefined if the record is no exchange. The key of a reserve is needed before
 * the first exchange opens. Exchange 0 gives that time only if it counts whenever the reserve does: with any
 * other draft, the administrator could cut the grace and get an honest trustee left out.
 */
function endOfEnrolment({ draft, administrator }: ElectionRecord, find: FindRecord): number | undefined {
  const stated = exchangeIn(draft.questions)
  if (stated === undefined) return undefined
  const first = stated.isReserve ? find(exchangeUuid(stated.election, 0))?.record : undefined
  if (first === undefined || exchangeIn(first.draft.questions)?.isReserve !== false) return draft.opensAt
  // The election is drafted last. It has the parties of the reserve, and opens after that has closed.
  const expected = { ...draft, uuid: stated.election, opensAt: draft.closesAt }
  if (exchangeFault(first, { ...first, administrator, draft: expected }) !== undefined) return draft.opensAt
  return Math.min(draft.opensAt, first.draft.opensAt)
}
