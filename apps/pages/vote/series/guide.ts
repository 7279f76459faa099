/**
 * Leads a voter through a series with one voting code. Each ballot paper or motion uses the ordinary screens.
 * An overview replaces the screen with the receipt. The page loads this folder only for a series.
 */
import type { Election } from '../../../../client/pages.ts'
import { isDraft } from '../../../../core/ledger/record/status.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/vote-series.ts'
import { addCount, findSent } from '../reading.ts'
import { emptyMemory, type Guide, type Say, type Visit } from '../visit.ts'
import { follow, steer } from './meeting.ts'
import { framed, overviewScreen, seriesStart } from './screens.ts'
import { canVote, type SeriesClient, type Turn, type Way } from './state.ts'
import { forgetCode, leave, refresh } from './steps.ts'

/** How long the overview of ballot papers keeps the voting code, in case the voter has walked away. */
export const IDLE_MS: number = 5 * 60_000

/** Starts the way through the series `id`, whose first member is `first`. */
export async function startGuide(visit: Visit, id: string, first: Election): Promise<Guide> {
  const voter = (await visit.voter()) as SeriesClient
  const texts = await visit.addTexts(TEXTS, loadTexts)
  const { name, kind } = first.series!
  const way: Way = { visit, voter, texts, id, name, first, isMeeting: kind === 'meeting' }
  return {
    id,
    admit: (code, isGone) => admit(way, code, isGone),
    draw: (step, ordinary) => {
      const { turn } = way
      if (step.name === 'code' || step.name === 'receipt') return ordinary()
      if (step.name === 'start' || turn === undefined) return seriesStart(way)
      if (step.name !== 'done') return framed(way, turn, ordinary())
      const elections = turn.papers?.map(({ election }) => election) ?? []
      return visit.digits?.screen(elections) ?? overviewScreen(way, turn)
    },
    shown: (step) => {
      const { turn } = way
      if (turn?.code === undefined) return
      if (way.isMeeting) return steer(way, turn)
      if (!['done', 'start', 'code', 'receipt'].includes(step.name)) return
      setTimeout(() => {
        if (visit.step !== step) return
        forgetCode(way, turn)
        refresh(way, turn)
      }, IDLE_MS)
    },
    arrived: (uuid, { tracker, time }) => {
      const { turn } = way
      if (turn?.papers === undefined) return
      turn.papers = turn.papers.map(({ election, status }) => {
        return { election, status: election.uuid === uuid ? { ...status, tracker, time } : status }
      })
      leave(way, turn)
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

function stop(way: Way): void {
  way.turn?.ending.abort()
  way.turn = undefined
}

/** Looks up a voting code and shows its overview, or returns why the code is refused. */
async function admit(way: Way, code: string, isGone: () => boolean): Promise<Say | undefined> {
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
  stop(way)
  visit.owner = voter.ownerOf(code)
  for (const { election } of found?.papers ?? [])
    if (await findSent(visit, voter, election.uuid)) found = await voter.papers(letter)
  await addCount(visit, found?.papers.map(({ election }) => election) ?? [])
  if (isGone()) return undefined
  for (const { status } of found?.papers ?? []) visit.digits?.claim(status, visit.owner)
  const ending = new AbortController()
  const turn: Turn = { code, ending, unready: 0, ...found, passed: new Set(), verdicts: new Map() }
  way.turn = turn
  visit.memory = emptyMemory()
  if (isMeeting) void follow(way, turn, code)
  else if (!turn.papers?.some(canVote)) forgetCode(way, turn)
  visit.go({ name: 'done' })
  return undefined
}
