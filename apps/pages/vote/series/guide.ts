/**
 * Leads a voter through a series with one voting code: through all ballot papers at once, or through a
 * meeting motion by motion. An overview replaces the screen with the receipt. The page loads this folder only
 * for a series.
 */
import type { Election, OwnPaper } from '../../../../client/pages.ts'
import { isDraft } from '../../../../core/ledger/record/status.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/vote-series.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { castNow } from '../casting.ts'
import { addCount, addDigits } from '../reading.ts'
import { questionScreen } from '../screens/question.ts'
import { emptyMemory, type SeriesGuide, type TextPicker, type VoteStep, type VoterSession } from '../session.ts'
import { fillIn, formOf, onPaper, possibleStep } from './forms.ts'
import { follow, steer } from './meeting.ts'
import { overviewScreen } from './overview.ts'
import { translateAs } from './parts.ts'
import { resume, sendStored } from './resume.ts'
import { reviewScreen } from './review.ts'
import { onMotion, seriesStart } from './screens.ts'
import { castRest, sendingScreen } from './sending.ts'
import {
  canVote,
  isDue,
  isPending,
  newProgress,
  ownCounts,
  type SeriesClient,
  type VoterProgress,
  type SeriesContext,
} from './state.ts'
import { forgetCode, leave, markArrived, refresh } from './steps.ts'

/** How long the overview of ballot papers keeps the voting code, in case the voter has walked away. */
export const IDLE_MS: number = 5 * 60_000

/** Starts the way through the series `id`, whose first member is `first`. */
export async function startGuide(visit: VoterSession, id: string, first: Election): Promise<SeriesGuide> {
  const voter = (await visit.voter()) as SeriesClient
  const texts = await visit.addTexts(TEXTS, loadTexts)
  const { name, kind } = first.series!
  const way: SeriesContext = { visit, voter, texts, id, name, first, isMeeting: kind === 'meeting' }
  return {
    id,
    admit: (code, isGone) => admit(way, code, isGone),
    resume: (step) => resume(way, step),
    possible: (step) => (way.isMeeting ? undefined : possibleStep(way, step)),
    cast: async () => (way.isMeeting ? castNow(visit) : way.turn && castRest(way, way.turn)),
    draw: (step, ordinary) => draw(way, step, ordinary),
    shown: (step) => {
      const { turn } = way
      if (turn?.code === undefined) return
      if (way.isMeeting) return steer(way, turn)
      if (step.name === 'check') turn.isReviewed = true
      // The voter may now change a choice, and no retry may cast it before the review.
      if (step.name === 'question') visit.memory.casting = undefined
      if (!['done', 'start', 'code', 'receipt'].includes(step.name)) return
      setTimeout(() => {
        if (visit.step !== step) return
        forgetCode(way, turn)
        refresh(way, turn)
      }, IDLE_MS)
    },
    arrived: (uuid, arrival) => {
      if (way.turn === undefined) return
      markArrived(way.turn, uuid, arrival)
      leave(way, way.turn)
    },
    restart: async () => {
      const { step } = visit
      const code = way.turn?.code
      if (code !== undefined) await admit(way, code, () => visit.step !== step).catch(() => undefined)
      if (visit.step === step) await visit.begin(id)
    },
    stop: () => stop(way),
  }
}

function draw(way: SeriesContext, step: VoteStep, ordinary: () => PageScreen): PageScreen {
  const { visit, turn } = way
  const elections = turn?.papers?.map(({ election }) => election) ?? []
  if (!way.isMeeting && turn !== undefined) translateAs([...elections, way.first])
  if (step.name === 'code' || step.name === 'receipt') return ordinary()
  if (step.name === 'start' || turn === undefined) return seriesStart(way)
  if (step.name === 'done') return visit.digits?.screen(elections) ?? overviewScreen(way, turn)
  if (way.isMeeting) return onMotion(way, turn, ordinary())
  if (step.name === 'casting') return sendingScreen(way, turn)
  if (step.name !== 'question') return reviewScreen(way, turn)
  const form = formOf(turn, step.paper)!
  return onPaper(way, turn, form, () => questionScreen(form.view, step))
}

function stop(way: SeriesContext): void {
  way.turn?.ending.abort()
  way.turn = undefined
}

/** Looks up a voting code and shows its first question or its overview, or returns why it is refused. */
async function admit(way: SeriesContext, code: string, isGone: () => boolean): Promise<TextPicker | undefined> {
  const { visit, voter, isMeeting } = way
  const letter = { series: way.id, credential: code }
  const member = isMeeting ? await voter.ballotOf({ election: way.first.uuid, credential: code }) : undefined
  let found = isMeeting ? undefined : await voter.papers(letter)
  const why = (member ?? found)?.whyInvalid
  if (why !== undefined) return (texts) => texts.invalid[why]
  if (member?.isOnRoll === false || found?.papers.length === 0) {
    const isUnready = found === undefined ? isDraft(member) : found.unready > 0
    return (texts) => (isUnready ? way.texts().unready : texts.notOnRoll)
  }
  if (isGone()) return undefined
  const owner = voter.ownerOf(code)
  const { forms = [], wanted } = (owner === visit.owner && way.turn) || {}
  stop(way)
  visit.owner = owner
  if (await sendStored(way, found?.papers.map(({ election }) => election.uuid) ?? []))
    found = await voter.papers(letter)
  const papers = found?.papers ?? []
  const elections = papers.map(({ election }) => election)
  await Promise.all([addCount(visit, elections), addDigits(visit, elections)])
  if (isGone()) return undefined
  for (const { status } of papers) visit.digits?.claim(status, owner)
  const turn: VoterProgress = { ...newProgress(code), ...found, forms }
  way.turn = turn
  const hasNews = papers.some((paper) => isNews(way, paper, wanted !== undefined))
  if (visit.step.name === 'code' && !hasNews && papers.some(wanted ?? isDue)) {
    await fillIn(way, turn, wanted ?? isDue)
    return undefined
  }
  visit.memory = emptyMemory()
  if (isMeeting) void follow(way, turn, code)
  else if (!papers.some(canVote)) forgetCode(way, turn)
  visit.go({ name: 'done' })
  return undefined
}

/** Whether the voter must see a paper's status before any question. `knowsOwn` excepts own ballots. */
function isNews(way: SeriesContext, paper: OwnPaper, knowsOwn: boolean): boolean {
  const { tracker, isOnRoll, isStruckOff } = paper.status
  if (!isOnRoll || isStruckOff || isPending(way, paper)) return true
  return tracker !== undefined && !(knowsOwn && ownCounts(way, paper))
}
