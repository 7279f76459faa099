/**
 * Decides which screen comes next, and maintains the browser's history. The history holds screen names, the
 * election's id and a hash of the voting code, but never the voter's answers or the code itself. If a
 * screen's data is gone, for example after a reload, an earlier screen is shown instead.
 */

import { takesBallots } from '../../../core/ledger/record/status.ts'
import type { PageScreen } from '../parts/frame.ts'
import { laterPart } from '../parts/load-site.ts'
import { codeOf } from '../parts/errors.ts'
import { writeTime } from '../parts/times.ts'
import { castNow } from './casting.ts'
import { firstUnfinished } from './choices.ts'
import { removesKey } from './enrolment/needed.ts'
import { findSent, onlyElection, readElection } from './reading.ts'
import { castingScreen } from './screens/casting.ts'
import { checkScreen } from './screens/check.ts'
import { codeScreen, alreadyVotedScreen } from './screens/code.ts'
import { warnIfAlone } from './screens/custody.ts'
import { doneScreen } from './screens/done.ts'
import { questionScreen } from './screens/question.ts'
import { receiptScreen } from './screens/receipt.ts'
import { failureScreen, listScreen, openingScreen, startScreen } from './screens/start.ts'
import { electionOf, emptyMemory, ownBallot, type VoteStep, type VoterSession, type WantedElection } from './session.ts'

/** An entry in the browser's history. */
interface HistoryState {
  readonly step: VoteStep
  readonly election?: string | undefined
  readonly owner?: string | undefined
  /** Set if the enrolment module was open, so that a reload opens it again. */
  readonly hasKeys?: true
}

/** The parts of the page that a visit depends on. */
export type SessionDependencies = Pick<
  VoterSession,
  'language' | 'texts' | 'common' | 'addTexts' | 'frame' | 'ownBallots' | 'voter' | 'enrolments'
>

const START: VoteStep = { name: 'start' }
/** The screens that a voter sees before the ballot has arrived. Reloading one of them interrupts the vote. */
const BEFORE_CASTING: ReadonlySet<VoteStep['name']> = new Set(['question', 'check', 'casting'])

/** Creates the page's state (a `VoterSession`), and handles the browser's Back and Forward buttons. */
export function createSession(dependencies: SessionDependencies): VoterSession {
  const { frame } = dependencies
  const entryOf = (step: VoteStep): HistoryState => ({
    step,
    election: shownId(visit),
    owner: visit.owner,
    ...(visit.enrolment && { hasKeys: true }),
  })
  const show = (wanted: VoteStep): void => {
    const step = visit.guide?.possible(wanted) ?? possibleStep(visit, wanted)
    visit.step = step
    if (step !== wanted) history.replaceState(entryOf(step), '')
    frame.show(() => visit.guide?.draw(step, () => draw(visit, step)) ?? draw(visit, step))
    visit.guide?.shown(step)
  }
  const visit: VoterSession = {
    ...dependencies,
    texts: () => ({ ...dependencies.texts(), ...visit.notices?.wording() }),
    usualTexts: dependencies.texts,
    time: (at) => writeTime(dependencies.language(), at),
    step: START,
    isBegun: false,
    elections: [],
    memory: emptyMemory(),
    go: (step) => {
      history.pushState(entryOf(step), '')
      show(step)
    },
    replace: (step) => {
      history.replaceState(entryOf(step), '')
      show(step)
    },
    begin: (election) => begin(visit, election),
    restart: () => visit.guide?.restart() ?? begin(visit, visit.election?.uuid),
    restore: async () => {
      const { step = START, election, owner, hasKeys } = (history.state ?? {}) as Partial<HistoryState>
      if (hasKeys && election !== undefined) visit.exchangeHints = [election]
      // Restore the hash of the voting code only after a reload. Otherwise Back could lead to the previous
      // voter's receipt.
      if (!visit.isBegun) visit.owner ??= owner
      if (election === shownId(visit) && visit.isBegun) show(step)
      else await begin(visit, election, step)
    },
  }
  addEventListener('popstate', () => {
    // Stay on the casting screen, because going back would not stop the ballot from being sent.
    if (visit.memory.casting?.kind === 'under-way') visit.go({ name: 'casting' })
    else void visit.restore()
  })
  addEventListener('online', () => {
    if (visit.memory.casting?.kind === 'unknown') void (visit.guide?.cast() ?? castNow(visit))
  })
  // Redraw when another tab has cast a ballot or removed a receipt. Forget the key if that tab has removed
  // it.
  addEventListener('storage', (event) => {
    if (removesKey(event)) {
      visit.memory = emptyMemory()
      void begin(visit, shownId(visit))
    } else if (visit.isBegun && visit.step.name === 'start') frame.redraw()
  })
  return visit
}

/** Returns the id of the series or the election that the page shows. */
function shownId({ guide, election }: VoterSession): string | undefined {
  return guide?.id ?? election?.uuid
}

const loadGuide = laterPart(() => import('./series/guide.ts'))

/**
 * Loads the election `wanted`, then shows its start screen or `step`. If `wanted` is omitted, loads the open
 * election, provided that there is exactly one. Goes on to an election's series or corrected copy.
 */
async function begin(visit: VoterSession, wanted?: WantedElection, step: VoteStep = START): Promise<void> {
  const { frame, memory } = visit
  visit.memory = { ...emptyMemory(), typed: memory.typed, isFromLink: memory.isFromLink }
  visit.election = undefined
  visit.enrolment = undefined
  visit.guide?.stop()
  visit.guide = undefined
  visit.isBegun = false
  const opening: VoteStep = { name: 'start' }
  visit.step = opening
  frame.setLetterhead(undefined)
  frame.setWarning(undefined)
  frame.show(() => openingScreen(visit))
  try {
    const voter = await visit.voter()
    const named = typeof wanted === 'function' ? await wanted() : wanted
    if (visit.memory.isFromLink) visit.owner = voter.ownerOf(visit.memory.typed)
    else if (typeof wanted === 'function') visit.owner = undefined
    const uuid = named ?? (await onlyElection(visit, voter))
    const election = uuid === undefined ? undefined : await readElection(visit, voter, uuid)
    const further = election?.seriesId ?? election?.successor
    if (visit.step !== opening) return
    if (further !== undefined && further !== uuid) return await begin(visit, further)
    const guide =
      election && further ? await (await loadGuide()).startGuide(visit, further, election) : undefined
    const hasArrived = guide
      ? await guide.resume(step)
      : uuid !== undefined && (await findSent(visit, voter, uuid)) && hasOwnArrived(visit, uuid)
    const exchange = election?.uuid === uuid ? undefined : uuid
    const enrolment = election && !guide ? await visit.enrolments?.open(election, exchange) : undefined
    if (visit.step !== opening) return
    visit.election = election
    visit.enrolment = enrolment
    visit.guide = guide
    visit.isBegun = true
    frame.setLetterhead(election && visit.appearance?.letterhead(election))
    frame.setHelp(election)
    warnIfAlone(visit, voter)
    if (enrolment?.continue() === true) return
    const isInterrupted = !hasArrived && BEFORE_CASTING.has(step.name)
    visit.memory.isInterrupted = isInterrupted
    const isResumed = step.name === 'enrolment' ? enrolment?.resumes(step.view) === true : !isInterrupted
    visit.replace(hasArrived ? { name: 'done' } : isResumed ? step : START)
  } catch (error) {
    if (visit.step !== opening) return
    const next = codeOf(error) === 'unknown-election' ? undefined : wanted
    frame.show(() => failureScreen(visit, error, () => begin(visit, next, step)))
  }
}

/** Whether this device has recorded that a ballot of the current voter has arrived. */
function hasOwnArrived({ ownBallots, owner }: VoterSession, election: string): boolean {
  return owner !== undefined && ownBallots.of(election, owner)?.arrived !== undefined
}

/** Returns the step if the page still has the data for it, or else an earlier step. */
function possibleStep(visit: VoterSession, step: VoteStep): VoteStep {
  const { election, memory } = visit
  if (step.name === 'receipt') return step
  if (election === undefined) return START
  const hasVoted = hasOwnArrived(visit, election.uuid)
  const before: VoteStep = hasVoted || visit.guide ? { name: 'done' } : START
  switch (step.name) {
    case 'start':
      return step
    case 'done':
      return before
    case 'code':
      return takesBallots(election) || visit.guide ? step : START
    case 'enrolment':
      return visit.enrolment?.has(step.view) === true ? step : START
    case 'casting':
      return memory.casting === undefined ? before : step
    case 'standing':
      return memory.standing === undefined ? before : step
    case 'question':
      return memory.isAdmitted && step.place < election.questions.length ? step : before
    case 'check': {
      if (!memory.isAdmitted) return before
      const open = firstUnfinished(election.questions, memory.choices)
      return open === -1 ? step : { name: 'question', place: open }
    }
  }
}

function draw(visit: VoterSession, step: VoteStep): PageScreen {
  switch (step.name) {
    case 'start':
      return visit.election === undefined ? listScreen(visit) : startScreen(visit)
    case 'code':
      return codeScreen(visit)
    case 'standing':
      return alreadyVotedScreen(visit)
    case 'question':
      return questionScreen(visit, step)
    case 'check':
      return checkScreen(visit)
    case 'casting':
      return castingScreen(visit)
    case 'receipt':
      return receiptScreen(visit)
    case 'enrolment':
      return visit.enrolment?.draw(step.view) ?? startScreen(visit)
    case 'done': {
      const arrival = ownBallot(visit)?.arrived
      if (arrival === undefined) return startScreen(visit)
      return visit.digits?.screen([electionOf(visit)]) ?? doneScreen(visit, arrival)
    }
  }
}
