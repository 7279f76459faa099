/**
 * Says how far striking off has come, for the task list and the page of paper voters. The network certifies
 * only counters, and not who has named whom, so this desk's own ticks decide whose turn it is.
 */

import type { Member } from '../../../../client/group/member.ts'
import { maxOf, sumOf } from '../../../../core/base/collections.ts'
import { countDistinct, countWhere } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import {
  findStrikeDeadline,
  namedIn,
  type StrikeStanding,
  strikesOf,
} from '../../../office/acts/strike/standing.ts'
import { loadAfterwards } from '../../store/afterwards.ts'
import { type KnownVoter, paperFileOf } from '../../store/paper.ts'
import { type Desk, folderOf } from '../desk.ts'
import { liveAmong } from '../members.ts'
import { copiesAmong, findUncopiedVoters } from './copies.ts'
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
 * Reads the status. `members` has the election `id`, or the ballot papers of the series `id`. `time` is that of
 * their block, because the network's clock decides on a lapse.
 */
export async function loadPaperStatus(
  desk: Pick<Desk, 'folder' | 'network'>,
  id: string,
  members: readonly Member[],
  time = 0,
  takenBack?: readonly KnownVoter[],
): Promise<PaperStatus> {
  const folder = folderOf(desk, id)
  const file = unsigned(await paperFileOf(folder).read(), takenBack)
  const open = members.filter(canStrikeVotersOff)
  const waiting = waitingIn(file).length
  const sent = file.sent.length
  const common = { waiting, sent, isChecked: file.twice !== undefined }

  const { ticks, unclear, unenrolled, named, isRepeated } = await findUncopiedVoters(desk, id, members)
  const uncopied = Math.max(
    ticks.length + unclear.length,
    Math.min(unenrolled.length, 1),
    ...Object.values(named),
  )
  const doubt = uncopied > 0 || isRepeated ? 'uncopied' : file.unclear.length > 0 ? 'unclear' : undefined
  const isSettled = common.isChecked || (await loadAfterwards(folder)).destroyed.paper !== undefined
  if (open.length === 0)
    return { ...common, step: isSettled ? undefined : doubt, atRisk: 0, deadline: undefined }

  const isAwaited = open.some((member) => member.undecidedStrikes > 0 && sent < namedIn(member))
  // These stay 0 while the clerk has dismissed the counters as mistakes.
  let [undecided, lacking, lapsed] = [0, 0, 0]
  if (file.dismissed !== countersOf(members)) {
    undecided = maxOf(open, (member) => member.undecidedStrikes)
    lacking = maxOf(
      open,
      (one) => (file.carried?.[one.uuid] ?? 0) - namedIn(one) - strikesOf(one).unstrikes.length,
    )
    const unlapsed = sumOf(unlapsedIn(members), ({ voters }) => voters)
    // Another registrar's late signature makes a lapsed strike wait anew, but without this registrar's.
    const recent = countWhere(file.sent, (line) => !isOverdue(line, time))
    lapsed = lapsedAmong(members, sent, Math.min(unlapsed, recent))
  }

  const counts: Record<PaperStep, number> = {
    uncopied: uncopied + Number(isRepeated),
    unsent: waiting,
    lapsed,
    'awaits-me': isAwaited ? undecided : 0,
    'awaits-others': undecided,
    unclear: file.unclear.length,
    lacking,
  }
  const step = (Object.keys(counts) as PaperStep[]).find((key) => counts[key] > 0)
  // The ticks here can be the same people that another registrar has named.
  const unstruck = Math.max(uncopied, lacking, lapsed, undecided, isAwaited ? waiting : waiting + undecided)
  return {
    ...common,
    step,
    atRisk: step === 'unclear' ? counts.unclear : unstruck,
    deadline: findStrikeDeadline(open),
  }
}

/** Whether this desk's registrar must still sign the strike of a known paper voter. */
export function needsOwnSignature(status: PaperStatus | undefined): boolean {
  return ['uncopied', 'unsent', 'lapsed', 'unclear'].includes(status?.step ?? '')
}

/** Returns the groups of half-signed strikes that have not lapsed. */
export function unlapsedIn(members: readonly Member[]): StrikeStanding['unlapsed'] {
  return liveAmong(members).flatMap((member) => strikesOf(member).unlapsed)
}

/**
 * Returns how many of the `sent` strikes need a new signature at least, if `holding` of them can still wait.
 * Only the list of struck-off voters says which.
 */
function lapsedAmong(members: readonly Member[], sent: number, holding: number): number {
  const live = liveAmong(members)
  // A corrected ballot paper starts anew, so its counters say nothing about earlier signatures.
  const isComparable =
    members.length === 1 || (live.length === members.length && !members.some(({ corrects }) => corrects))
  if (!isComparable || live.length === 0) return 0
  const made = sumOf(live, (member) => strikesOf(member).made)
  return Math.max(0, sent - made - holding)
}

/** Returns a text that changes whenever a registrar names a further voter, or a paper is corrected. */
export function countersOf(members: readonly Member[]): string {
  return [...members.map(namedIn), ...(members.length > 1 ? copiesAmong(members) : [])].join()
}

/**
 * Whether a ballot may still count although this registrar has struck off its voter. A strike needs other
 * registrars, and it misses a ballot paper that has closed or is corrected later.
 */
export function mayLackStrikes(members: readonly Member[], sent: number): boolean {
  const live = liveAmong(members)
  return (
    live.some((member) => member.undecidedStrikes > 0 || strikesOf(member).mayHideLapses) ||
    lapsedAmong(members, sent, 0) > 0 ||
    countDistinct(live, ({ closesAt }) => closesAt) > 1 ||
    (members.length > 1 && live.some(({ corrects }) => corrects))
  )
}
