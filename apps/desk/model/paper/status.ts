/**
 * Says how far striking off has come, for the task list and the page of paper voters. The network certifies
 * only counters, and not who has named whom, so this desk's own ticks decide whose turn it is.
 */

import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { maxOf, sumOf } from '../../../../core/base/collections.ts'
import { collect, countDistinct, countWhere } from '../../../../core/base/lists.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord, Requests } from '../../../../core/ledger/types.ts'
import { requestDeadline, requestsOf } from '../../../office/network/queries/requests.ts'
import { loadAfterwards } from '../../store/afterwards.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import { type Desk, folderOf } from '../desk.ts'
import { liveAmong } from '../members.ts'
import { copiesAmong, findUncopiedVoters, namedIn } from './copies.ts'
import { isOverdue, unsigned, waitingIn } from './ticks.ts'

/**
 * What must happen next, while voters can be struck off:
 * - `uncopied`: the clerk decides whether the ticks from before a correction still hold.
 * - `unsent`: this registrar signs the ticks.
 * - `lapsed`: this registrar signs again, because the others have not signed in time.
 * - `unclear`: the clerk looks up the unclear names of a list.
 * - `awaits-me`: this registrar opens another's file.
 * - `awaits-others`: this registrar has signed, and passes the file on.
 * - `lacking`: the clerk ticks off or imports the voters whom others had struck off before a correction.
 */
export type PaperStep =
  'uncopied' | 'unsent' | 'lapsed' | 'unclear' | 'awaits-me' | 'awaits-others' | 'lacking'

export interface PaperStatus {
  /** Undefined if nothing is outstanding. After the closing, only `uncopied` and `unclear` remain. */
  readonly step: PaperStep | undefined
  /** At least this many paper voters can still be counted twice. In the step `unclear`, the names to find. */
  readonly atRisk: number
  /** The time by which the next strikes must be signed, in milliseconds since 1970. */
  readonly deadline: number | undefined
  /** Number of voters that are ticked off here, but not signed. */
  readonly waiting: number
  /** Number of voters that this registrar has signed. */
  readonly sent: number
  /** Whether the clerk has looked for double votes after the closing. */
  readonly isChecked: boolean
}

/**
 * Reads the status. `records` has the election `id`, or the ballot papers of the series `id`. `time` is that of
 * their block, because the network's clock decides on a lapse.
 */
export async function loadPaperStatus(
  desk: Pick<Desk, 'folder' | 'network'>,
  id: string,
  records: readonly ElectionRecord[],
  time = 0,
  takenBack: readonly KnownVoter[] = [],
): Promise<PaperStatus> {
  const folder = folderOf(desk, id)
  const file = unsigned(await paperFileOf(folder).read(), takenBack)
  const open = records.filter(canStrikeVotersOff)
  const waiting = waitingIn(file).length
  const sent = file.sent.length
  const common = { waiting, sent, isChecked: file.twice !== undefined }

  const { ticks, unclear, unenrolled, named, isRepeated } = await findUncopiedVoters(desk, id, records)
  const uncopied = Math.max(
    ticks.length + unclear.length,
    Math.min(unenrolled.length, 1),
    ...Object.values(named),
  )
  const doubt = uncopied > 0 || isRepeated ? 'uncopied' : file.unclear.length > 0 ? 'unclear' : undefined
  const isSettled = common.isChecked || (await loadAfterwards(folder)).destroyed.paper !== undefined
  if (open.length === 0)
    return { ...common, step: isSettled ? undefined : doubt, atRisk: 0, deadline: undefined }

  const isDismissed = file.dismissed === countersOf(records)
  const undecided = isDismissed ? 0 : maxOf(open, undecidedStrikes)
  const isAwaited = open.some((record) => undecidedStrikes(record) > 0 && sent < namedIn(record))
  const gaps = open.map(
    (record) => (file.carried?.[record.draft.uuid] ?? 0) - namedIn(record) - (record.unstrikes?.length ?? 0),
  )
  const lacking = isDismissed ? 0 : Math.max(...gaps)
  const unlapsed = sumOf(unlapsedIn(records), ({ voters }) => voters)
  // Another registrar's late signature makes a lapsed strike wait anew, but without this registrar's.
  const recent = countWhere(file.sent, (line) => !isOverdue(line, time))
  const lapsed = isDismissed ? 0 : lapsedAmong(records, sent, Math.min(unlapsed, recent))

  const counts: readonly (readonly [PaperStep, number])[] = [
    ['uncopied', uncopied + Number(isRepeated)],
    ['unsent', waiting],
    ['lapsed', lapsed],
    [isAwaited ? 'awaits-me' : 'awaits-others', undecided],
    ['unclear', file.unclear.length],
    ['lacking', lacking],
  ]
  const step = counts.find(([, count]) => count > 0)?.[0]
  return {
    ...common,
    step,
    // The ticks here can be the same people that another registrar has named.
    atRisk:
      step === 'unclear'
        ? file.unclear.length
        : Math.max(uncopied, lacking, lapsed, undecided, isAwaited ? waiting : waiting + undecided),
    deadline:
      requestsOf(open, 0).find(({ kind }) => kind === 'strikes')?.deadline ??
      requestDeadline('strikes', open),
  }
}

/** Whether this desk's registrar must still sign the strike of a known paper voter. */
export function needsOwnSignature(status: PaperStatus | undefined): boolean {
  return ['uncopied', 'unsent', 'lapsed', 'unclear'].includes(status?.step ?? '')
}

/** Returns the groups of half-signed strikes that have not lapsed. */
export function unlapsedIn(records: readonly ElectionRecord[]): Requests['strikes'] {
  return collect(liveAmong(records), ({ requests }) => requests?.strikes).filter(
    ({ lapsesAt }) => lapsesAt > 0,
  )
}

/**
 * Returns how many of the `sent` strikes need a new signature at least, if `holding` of them can still wait.
 * Only the list of struck-off voters says which.
 */
function lapsedAmong(records: readonly ElectionRecord[], sent: number, holding: number): number {
  const live = liveAmong(records)
  // A corrected ballot paper starts anew, so its counters say nothing about earlier signatures.
  const isComparable =
    records.length === 1 || (live.length === records.length && !records.some(isCorrectedElectionCopy))
  if (!isComparable || live.length === 0) return 0
  const made = sumOf(live, (record) => reconciliationOf(record).struckOff)
  return Math.max(0, sent - made - holding)
}

/** Returns a text that changes whenever a registrar names a further voter, or a paper is corrected. */
export function countersOf(records: readonly ElectionRecord[]): string {
  return [...records.map(namedIn), ...(records.length > 1 ? copiesAmong(records) : [])].join()
}

/**
 * Whether a ballot may still count although this registrar has struck off its voter. A strike needs other
 * registrars, and it misses a ballot paper that has closed or is corrected later.
 */
export function mayLackStrikes(records: readonly ElectionRecord[], sent: number): boolean {
  const live = liveAmong(records)
  return (
    live.some((record) => undecidedStrikes(record) > 0) ||
    live.some(mayHideLapses) ||
    lapsedAmong(records, sent, 0) > 0 ||
    countDistinct(live, closingOf) > 1 ||
    (records.length > 1 && live.some(isCorrectedElectionCopy))
  )
}

/** Whether strikes that others made without this registrar can hide a lapsed one. A release has checked that. */
function mayHideLapses({ draft: { registrars, registrarThreshold }, ending }: ElectionRecord): boolean {
  const hasOthers = registrarThreshold > 1 && registrarThreshold < registrars.length
  return hasOthers && ending !== undefined && ending.release === undefined
}
