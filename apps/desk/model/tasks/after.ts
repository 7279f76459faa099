/** The tasks after the vote. */

import { type ElectionWithCeremony, missingForTickets, missingNames } from '../../../../client/index.ts'
import {
  agreedTotals,
  allTrustees,
  awaitsValidators,
  closingOf,
  type ElectionRecord,
  hasCountBegun,
  hasResult,
  isRoster,
  isVoid,
  missingDecryptions,
  statusOf,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import { CONTEST_MS } from '../../limits.ts'
import { recordsOf } from '../members.ts'
import {
  blocked,
  done,
  isRegistrar,
  type Rule,
  requestsIn,
  type Situation,
  signing,
  type Task,
  todo,
} from './task.ts'

/**
 * Whether this desk knows that some people voted on paper. If so, the result needs the totals of the paper
 * ballots.
 */
export function areTotalsDue(record: ElectionRecord, { files }: Situation): boolean {
  // Count only the voters whom enough registrars have struck off, and the voters who are ticked off at this
  // desk. One registrar's claim alone must not make the result look incomplete at other desks.
  const hasOwnVoters = (files.paper?.waiting ?? 0) + (files.paper?.sent ?? 0) > 0
  return votersOnPaper(record) > 0 || (record.paper !== undefined && hasOwnVoters)
}

/**
 * The task of reporting the totals of the paper ballots. It exists only if someone voted on paper, or if a
 * registrar has already reported totals.
 */
const totals: Rule = (situation) => {
  const requests = requestsIn(situation, 'totals')
  if (requests.length > 0) return signing('totals', requests, situation)
  const due = recordsOf(situation).filter(
    (one) => !isVoid(one) && (areTotalsDue(one, situation) || agreedTotals(one)),
  )
  if (due.length === 0) return undefined
  if (due.some((one) => hasCountBegun(one) && !agreedTotals(one))) return todo('totals')
  return due.every(hasCountBegun) ? done('totals') : blocked('totals', 'not-closed')
}

const result: Rule = ({ slowest, files }) => {
  if (slowest === undefined) return blocked('result', 'not-closed')
  const { record } = slowest
  if (isRoster(record)) return undefined
  if (hasResult(record)) return files.isRecounted ? done('result') : todo('result')
  if (isVoid(record)) return blocked('result', 'abandoned')
  if (statusOf(record) === 'on-hold') return blocked('result', 'held')
  if (!hasCountBegun(record)) return blocked('result', 'not-closed')
  return { id: 'result', state: 'awaited', awaited: awaitedForResult(slowest) }
}

/** Returns the trustees that a closed election or exchange is still waiting for. */
export function awaitedForResult(election: ElectionWithCeremony): NonNullable<Task['awaited']> {
  const { record, ceremony } = election
  if (awaitsValidators(record)) return { names: [], needed: 0, until: 0 }
  const isSorting = statusOf(record) === 'sorting'
  // The trustees shuffle ranked ballots in turn, so during this step the election waits for only one trustee
  // at a time.
  if (!isSorting && (record.mixing?.turn ?? 0) !== 0)
    return { names: missingNames(election), needed: 1, until: 0 }
  const { mandatory, members, needed } = isSorting
    ? missingForTickets(election)
    : missingDecryptions(record, ceremony)
  const names = [...mandatory, ...members].map((place) => allTrustees(record.draft)[place]?.name ?? '')
  return { names, needed: mandatory.length + needed, mandatory: mandatory.length, until: 0 }
}

const putAway: Rule = (situation) => {
  const { slowest, files, now } = situation
  if (!files.hasDraft && !isRegistrar(situation)) return undefined
  const record = slowest?.record
  if (record === undefined || !hasCountBegun(record)) return blocked('put-away', 'not-closed')
  // The voters' data must be deleted even if the trustees never decrypt the result. So wait for the result
  // only until `CONTEST_MS` after voting closes.
  if (!hasResult(record) && now < closingOf(record) + CONTEST_MS) return blocked('put-away', 'no-result')
  return files.isPutAway === true ? done('put-away') : todo('put-away')
}

/** The task of deleting the list of people who have voted. The task exists only as long as the list does. */
const attendance: Rule = ({ files, now }) => {
  if (files.attendance === undefined) return undefined
  return now >= Date.parse(files.attendance) ? todo('attendance') : { id: 'attendance', state: 'awaited' }
}

export const AFTER: readonly Rule[] = [totals, result, putAway, attendance]
