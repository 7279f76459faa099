/**
 * Leads a voter through a series with one voting code: through all ballot papers at once, or through a
 * meeting motion by motion. An overview replaces the screen with the receipt. The page loads this folder only
 * for a series.
 */
import type { Election, ListedElection } from '../../../../client/pages.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import {
  type ElectionStatus,
  hasEndedWithoutResult,
  isBeforeClosing,
  isDraft,
  takesBallots,
} from '../../../../core/ledger/record/status.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/vote-series.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { IDLE_MS } from '../forgetting.ts'
import { addCount, addEndScripts } from '../reading.ts'
import { drawQuestion } from '../screens/question.ts'
import { drawStart } from '../screens/start.ts'
import {
  emptyMemory,
  type SeriesGuide,
  type TextPicker,
  type VoterSession,
  type VoteStep,
} from '../session.ts'
import { choosePossibleStep, drawOnPaper, fillIn, findForm } from './forms.ts'
import { follow, steer } from './meeting.ts'
import { drawMeetingOverview, drawPapersOverview } from './overview.ts'
import { translateAs } from './parts.ts'
import { resume, sendStored } from './resume.ts'
import { drawPapersReview } from './review.ts'
import { drawMeeting, drawOnMotion } from './screens.ts'
import { drawSending } from './sending.ts'
import {
  canVote,
  createProgress,
  electionsOf,
  isDue,
  isPending,
  ownCounts,
  type SeriesClient,
  type SeriesContext,
  type VoterProgress,
} from './state.ts'
import { forgetCode, leave, markArrived, refresh } from './steps.ts'

/** Starts the way through the series `id`, whose first member is `first`. */
export async function startGuide(session: VoterSession, id: string, first: Election): Promise<SeriesGuide> {
  const voter = (await session.voter()) as SeriesClient
  const [texts, member] = await Promise.all([
    session.addTexts(TEXTS, loadTexts),
    fetchLeading(voter, id, first),
  ])
  const { name } = first.series!
  const isMeeting = hasMotions(first)
  const leading = isMeeting ? first : member
  await addCount(session, [leading])

  const context: SeriesContext = { session, voter, texts, id, name, first, leading }
  return {
    id,
    name,
    leading,
    openEnrolment: async () => {
      if (isMeeting || first.provisions?.spares) return undefined
      return session.enrolments?.open({ ...leading, uuid: id, seriesId: id, name, series: first.series! })
    },
    drawMeeting: () => (isMeeting ? drawMeeting(context, !isBeforeClosing(member)) : undefined),
    drawPanels: () => [session.ownBallots.of(id, session.owner) && notice('know', texts().resume)],
    forms: () =>
      (context.progress?.forms ?? []).flatMap(({ view, isSkipped, outcome }) =>
        isSkipped || outcome?.kind === 'arrived' ? [] : { choices: view.memory.choices, casting: outcome },
      ),
    admit: (code, isGone) => admit(context, code, isGone),
    resume: (step) => resume(context, step),
    possible: (step) => (isMeeting ? undefined : choosePossibleStep(context, step)),
    draw: (step, ordinary) => draw(context, step, ordinary),
    shown: (step) => {
      const { progress } = context
      if (progress?.code === undefined) return
      if (isMeeting) return steer(context, progress)
      if (step.name === 'check') progress.isReviewed = true
      // The voter may now change a choice, and no retry may cast it before the review.
      if (step.name === 'question') session.memory.casting = undefined
      if (!['done', 'code', 'receipt'].includes(step.name)) return
      setTimeout(() => {
        if (session.step !== step) return
        forgetCode(context, progress)
        refresh(context, progress)
      }, IDLE_MS)
    },
    arrived: (uuid, arrival) => {
      if (context.progress === undefined) return
      markArrived(context.progress, uuid, arrival)
      leave(context, context.progress)
    },
    restart: async () => {
      const { step } = session
      const code = context.progress?.code
      if (code !== undefined) await admit(context, code, () => session.step !== step).catch(ignoreError)
      if (session.step === step) await session.begin(id)
    },
    stop: () => stop(context),
  }
}

function draw(context: SeriesContext, step: VoteStep, ordinary: () => PageScreen): PageScreen {
  const { session, progress } = context
  const elections = electionsOf(progress?.papers)
  const isMeeting = hasMotions(context.first)
  if (!isMeeting && progress !== undefined) translateAs([...elections, context.leading, context.first])

  if (['code', 'receipt', 'enrolment'].includes(step.name)) return ordinary()
  if (step.name === 'start' || progress === undefined) return drawStart(session)
  if (step.name === 'done')
    return (
      session.digits?.screen(elections) ??
      (isMeeting ? drawMeetingOverview : drawPapersOverview)(context, progress)
    )
  if (isMeeting) return drawOnMotion(context, progress, ordinary())
  if (step.name === 'casting') return drawSending(context, progress)
  if (step.name !== 'question') return drawPapersReview(context, progress)
  const form = findForm(progress, step.paper)!
  return drawOnPaper(context, progress, form, () => drawQuestion(form.view, step))
}

function stop(context: SeriesContext): void {
  context.progress?.ending.abort()
  context.progress = undefined
}

/** Looks up a voting code and shows its first question or its overview, or returns why it is refused. */
async function admit(
  context: SeriesContext,
  code: string,
  isGone: () => boolean,
): Promise<TextPicker | undefined> {
  const { session, voter } = context
  const isMeeting = hasMotions(context.first)
  const letter = { series: context.id, credential: code }
  const member = isMeeting
    ? await voter.ballotOf({ election: context.first.uuid, credential: code })
    : undefined
  let lookedUp = isMeeting ? undefined : await voter.papers(letter)

  const why = (member ?? lookedUp)?.whyInvalid
  if (why !== undefined) return (texts) => texts.invalid[why]
  if (member?.isOnRoll === false || lookedUp?.papers.length === 0) {
    const isUnready = lookedUp === undefined ? isDraft(member) : lookedUp.unready > 0
    return (texts) => (isUnready ? context.texts().unready : texts.notOnRoll)
  }
  if (isGone()) return undefined

  const owner = voter.ownerOf(code)
  const { forms = [], wanted } = (owner === session.owner && context.progress) || {}
  stop(context)
  session.owner = owner
  if (await sendStored(context, lookedUp?.papers.map(({ election }) => election.uuid) ?? []))
    lookedUp = await voter.papers(letter)

  const papers = lookedUp?.papers ?? []
  await addEndScripts(session, electionsOf(papers))
  if (isGone()) return undefined
  for (const { status } of papers) session.digits?.claim(status, owner)

  const progress: VoterProgress = { ...createProgress(code), ...lookedUp, forms }
  context.progress = progress
  // The voter must see news before any question. If papers are wanted, the voter's own ballots are no news.
  const hasNews = papers.some((paper) => {
    const { tracker, isOnRoll, isStruckOff } = paper.status
    if (!isOnRoll || isStruckOff || isPending(context, paper)) return true
    return tracker !== undefined && !(wanted !== undefined && ownCounts(context, paper))
  })
  // A voter with a key on this device skips the screen for the code.
  const isStarting = ['code', 'start'].includes(session.step.name) || wanted !== undefined
  if (isStarting && !hasNews && papers.some(wanted ?? isDue)) {
    await fillIn(context, progress, wanted ?? isDue)
    return undefined
  }

  session.memory = emptyMemory()
  if (isMeeting) void follow(context, progress, code)
  else if (!papers.some(canVote)) forgetCode(context, progress)
  session.go({ name: 'done' })
  return undefined
}

/** The statuses that can speak for a series. The first leaves voters the most to do or to wait for. */
const PRECEDENCE: readonly ElectionStatus[] = [
  'open',
  'frozen',
  'draft',
  'on-hold',
  'closed',
  'sorting',
  'decrypting',
  'tallied',
  'declared',
]

/**
 * Reads the member that speaks for a series on the start screen; `first` if all have ended without a result. A series
 * can have 128 members, so this reads the list of elections, and only if the first member cannot speak for all.
 */
export async function fetchLeading(
  voter: Pick<SeriesClient, 'election' | 'elections' | 'currentElections'>,
  id: string,
  first: Election,
): Promise<Election> {
  const isMeeting = hasMotions(first)
  if (isMeeting ? !hasEndedWithoutResult(first) : takesBallots(first)) return first

  let members = selectLeading(await voter.currentElections(1), id)
  // That list leaves out a series that ended long ago.
  if (members.length === 0 && !isMeeting && hasEndedWithoutResult(first))
    members = selectLeading(await voter.elections(), id)

  let leading = first
  for (const { uuid } of members) {
    leading = uuid === first.uuid ? first : await voter.election(uuid)
    // A paper with too few ballots would announce that there will be no result, which is not true of the others.
    if (leading.awaits !== 'ballots') break
  }
  return leading
}

function selectLeading(listed: readonly ListedElection[], id: string): readonly ListedElection[] {
  const members = listed.filter(({ seriesId }) => seriesId === id)
  const leading = PRECEDENCE.find((status) => members.some((member) => member.status === status))
  return members.filter(({ status }) => status === leading)
}

function hasMotions({ series }: Election): boolean {
  return series?.kind === 'meeting'
}
