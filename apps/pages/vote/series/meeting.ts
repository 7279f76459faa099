/** Makes the page follow a meeting: to each motion when it opens, and to the verdict when it is counted. */
import type { OwnPaper } from '../../../../client/pages.ts'
import { hasResult, takesBallots } from '../../../../core/ledger/record/status.ts'
import { notice } from '../../parts/notices.ts'
import { codeOf, errorText } from '../../parts/errors.ts'
import { addCount } from '../reading.ts'
import { nextMotion, type VoterProgress, type VerdictOf, type SeriesContext } from './state.ts'
import { enter, forgetCode, leave, refresh } from './steps.ts'

/** Follows the meeting until it ends or the page forgets the voting code. */
export async function follow(way: SeriesContext, turn: VoterProgress, credential: string): Promise<void> {
  const { signal } = turn.ending
  const verdicts = way.voter.verdicts(way.visit)
  verdicts.catch(() => undefined)
  const onTrouble = (error: unknown): void => {
    const isNew = turn.trouble === undefined
    turn.trouble = error
    if (isNew) refresh(way, turn)
  }
  const onChange = (motions: readonly OwnPaper[]): void => {
    turn.papers = motions.map((motion) => withArrival(motion, turn))
    turn.trouble = undefined
    for (const motion of motions) void addVerdict(way, turn, motion, verdicts)
    const elections = motions.map(({ election }) => election)
    const { count } = way.visit
    addCount(way.visit, elections).then(() => count === way.visit.count || refresh(way, turn), onTrouble)
    refresh(way, turn)
    steer(way, turn)
  }
  try {
    await way.voter.followMeeting({ series: way.id, credential, signal, onChange, onTrouble })
    turn.isOver = !signal.aborted
  } catch (error) {
    turn.trouble = error
  }
  if (signal.aborted) return
  forgetCode(way, turn)
  refresh(way, turn)
}

/** Keeps the status of a ballot that has arrived since the client read the motion. */
function withArrival(motion: OwnPaper, { papers }: VoterProgress): OwnPaper {
  const own = papers?.find(({ election }) => election.uuid === motion.election.uuid)?.status
  return own !== undefined && own.time > motion.status.time ? { ...motion, status: own } : motion
}

/** Leaves a motion that has closed and goes to one that has opened, but never while a ballot is being sent. */
export function steer(way: SeriesContext, turn: VoterProgress): void {
  const { visit } = way
  const { casting } = visit.memory
  if (casting?.kind === 'under-way') return
  // The overview would show the other ballot as if it were the one that the voter has just cast.
  if (visit.step.name === 'casting' && codeOf(casting?.error) === 'other-ballot') return
  const current = turn.papers?.find(({ election }) => election.uuid === visit.election?.uuid)
  if (visit.memory.isAdmitted && current !== undefined && !takesBallots(current.election)) leave(way, turn)
  const next = nextMotion(turn)
  if (next !== undefined && visit.step.name === 'done') void enter(way, turn, next)
}

async function addVerdict(
  way: SeriesContext,
  turn: VoterProgress,
  { election }: OwnPaper,
  verdicts: Promise<VerdictOf>,
): Promise<void> {
  if (!hasResult(election) || turn.verdicts.has(election.uuid)) return
  const { frame, common } = way.visit
  turn.verdicts.set(election.uuid, () => [])
  const draw = await verdicts
    .then((verdictOf) => verdictOf(election))
    .catch((error: unknown) => () => [notice('know', errorText(error, common()))])
  turn.verdicts.set(election.uuid, draw)
  refresh(way, turn)
  const shown = document.querySelector<HTMLElement>(`#paper-${election.uuid} .verdict`)
  if (shown !== null) frame.say(`${election.name}: ${shown.innerText}`)
}
