/** Makes the page follow a meeting: to each motion when it opens, and to the verdict when it is counted. */
import type { OwnPaper } from '../../../../client/pages.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { hasResult, takesBallots } from '../../../../core/ledger/record/status.ts'
import { codeOf, errorText } from '../../parts/errors.ts'
import { notice } from '../../parts/notices.ts'
import { addCount } from '../reading.ts'
import { electionsOf, isDue, type SeriesContext, type VerdictOf, type VoterProgress } from './state.ts'
import { enter, forgetCode, leave, refresh } from './steps.ts'

/** Follows the meeting until it ends or the page forgets the voting code. */
export async function follow(
  context: SeriesContext,
  progress: VoterProgress,
  credential: string,
): Promise<void> {
  const { signal } = progress.ending
  const verdicts = context.voter.verdicts(context.session)
  verdicts.catch(ignoreError)

  const onTrouble = (error: unknown): void => {
    const isNew = progress.trouble === undefined
    progress.trouble = error
    if (isNew) refresh(context, progress)
  }
  const onChange = (motions: readonly OwnPaper[]): void => {
    progress.papers = motions.map((motion) => {
      // Keep the status of a ballot that has arrived since the client read the motion.
      const known = progress.papers?.find(({ election }) => election.uuid === motion.election.uuid)?.status
      return known !== undefined && known.time > motion.status.time ? { ...motion, status: known } : motion
    })
    progress.trouble = undefined
    for (const motion of motions) void addVerdict(context, progress, motion, verdicts)

    const { count } = context.session
    addCount(context.session, electionsOf(motions)).then(
      () => count === context.session.count || refresh(context, progress),
      onTrouble,
    )
    refresh(context, progress)
    steer(context, progress)
  }

  try {
    await context.voter.followMeeting({ series: context.id, credential, signal, onChange, onTrouble })
    progress.isOver = !signal.aborted
  } catch (error) {
    progress.trouble = error
  }

  if (signal.aborted) return
  forgetCode(context, progress)
  refresh(context, progress)
}

/** Leaves a motion that has closed and goes to one that has opened, but never while a ballot is being sent. */
export function steer(context: SeriesContext, progress: VoterProgress): void {
  const { session } = context
  const { casting } = session.memory
  if (casting?.kind === 'under-way') return
  // The overview would show the other ballot as if it were the one that the voter has just cast.
  if (session.step.name === 'casting' && codeOf(casting?.error) === 'other-ballot') return
  const current = progress.papers?.find(({ election }) => election.uuid === session.election?.uuid)
  if (session.memory.isAdmitted && current !== undefined && !takesBallots(current.election))
    leave(context, progress)
  const next = progress.papers?.find((paper) => isDue(paper) && !progress.passed.has(paper.election.uuid))
  if (next !== undefined && session.step.name === 'done') void enter(context, progress, next)
}

async function addVerdict(
  context: SeriesContext,
  progress: VoterProgress,
  { election }: OwnPaper,
  verdicts: Promise<VerdictOf>,
): Promise<void> {
  if (!hasResult(election) || progress.verdicts.has(election.uuid)) return
  const { frame } = context.session
  progress.verdicts.set(election.uuid, () => [])

  const draw = await verdicts
    .then((verdictOf) => verdictOf(election))
    .catch((error: unknown) => () => [notice('know', errorText(error))])
  progress.verdicts.set(election.uuid, draw)
  refresh(context, progress)

  const shown = document.querySelector<HTMLElement>(`#paper-${election.uuid} .verdict`)
  if (shown !== null) frame.say(`${election.name}: ${shown.innerText}`)
}
