/**
 * Decides which screen comes next, and maintains the browser's history. The history holds screen names and
 * the election's id, but nothing about the voter. If a screen's data is gone, for example after a reload, an
 * earlier screen is shown instead.
 */

import { ignoreError } from '../../../core/base/unknown.ts'
import { takesBallots } from '../../../core/ledger/record/status.ts'
import { codeOf } from '../parts/errors.ts'
import type { PageScreen } from '../parts/frame.ts'
import { laterPart } from '../parts/load-site.ts'
import { writeTime } from '../parts/times.ts'
import { fetchOwnAnswer } from './answer.ts'
import { findUnfinished } from './choices.ts'
import { removesKey } from './enrolment/needed.ts'
import { endTask, IDLE_MS, loadOwner, mayEndIdleTask, saveOwner } from './forgetting.ts'
import { findOnlyElection, findSent, readElection } from './reading.ts'
import { drawCasting } from './screens/casting.ts'
import { drawReview } from './screens/check.ts'
import { drawAlreadyVoted, drawCodeForm } from './screens/code.ts'
import { warnIfAlone } from './screens/custody.ts'
import { drawDone, refreshDone } from './screens/done.ts'
import { drawQuestion } from './screens/question.ts'
import { drawReceiptForm } from './screens/receipt.ts'
import { drawFailure, drawList, drawOpening, drawStart } from './screens/start.ts'
import {
  askIfPossible,
  electionOf,
  emptyMemory,
  networkTime,
  ownBallot,
  shownId,
  type VoterSession,
  type VoteStep,
  type WantedElection,
} from './session.ts'

/** An entry in the browser's history. */
interface HistoryState {
  readonly step: VoteStep
  readonly election?: string | undefined
  /** Set if the enrolment module was open, so that a reload opens it again. */
  readonly hasKeys?: true
}

/** The parts of the page that a session depends on. */
export type SessionDependencies = Pick<
  VoterSession,
  'language' | 'texts' | 'addTexts' | 'frame' | 'ownBallots' | 'voter' | 'enrolments'
>

const START: VoteStep = { name: 'start' }
/** Maximum pause between two looks at an election that has not opened. Pauses are shorter near the opening. */
const OPENING_POLL_MS = 60_000
/** Maximum random delay of such a look, so that the waiting pages do not all ask at once. */
const OPENING_SPREAD_MS = 4000
/** The screens that a voter sees before the ballot has arrived. Reloading one of them interrupts the vote. */
const BEFORE_CASTING: ReadonlySet<VoteStep['name']> = new Set(['question', 'check', 'casting'])

/** Creates the page's state (a `VoterSession`), and handles the browser's Back and Forward buttons. */
export function createSession(dependencies: SessionDependencies): VoterSession {
  const { frame } = dependencies
  const entryOf = (step: VoteStep): HistoryState => ({
    step,
    election: shownId(session),
    ...(session.enrolment && { hasKeys: true }),
  })

  let openingTimer: ReturnType<typeof setTimeout> | undefined
  const show = (wanted: VoteStep): void => {
    const step = session.guide?.possible(wanted) ?? choosePossibleStep(session, wanted)
    // The election was read before the vote, so its turnout is out of date.
    if (step.name === 'start' && session.step.name === 'done') return void session.begin(shownId(session))
    if (step.name === 'start' && session.step.name !== 'start') endTask(session)
    saveOwner(session)
    session.step = step
    if (step !== wanted) history.replaceState(entryOf(step), '')
    frame.show(() => session.guide?.draw(step, () => draw(session, step)) ?? draw(session, step))
    session.guide?.shown(step)
    watchOpening(step)
    if (!session.isUnattended) watchIdleness()
  }

  let idleTimer: ReturnType<typeof setTimeout> | undefined
  const watchIdleness = (): void => {
    clearTimeout(idleTimer)
    session.isIdle = false
    idleTimer = setTimeout(() => {
      session.isIdle = true
      if (mayEndIdleTask(session)) session.replace(START)
    }, IDLE_MS)
  }

  // The start screen of an election that has not opened is read again, until its status changes.
  const watchOpening = (step: VoteStep): void => {
    clearTimeout(openingTimer)
    const election = session.guide?.leading ?? session.election
    if (step.name !== 'start' || !election || !['draft', 'frozen'].includes(election.status)) return

    const distance = Math.min(Math.abs(election.opensAt - networkTime(session)), OPENING_POLL_MS)
    openingTimer = setTimeout(
      async () => {
        const current = await askIfPossible(session, (voter) => voter.election(election.uuid))
        if (session.step !== step) return
        if (current && current.status !== election.status) void session.restart()
        else watchOpening(step)
      },
      distance + 1000 + Math.random() * OPENING_SPREAD_MS,
    )
  }

  const session: VoterSession = {
    ...dependencies,
    texts: () => ({ ...dependencies.texts(), ...session.notices?.wording() }),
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
    begin: (election) => {
      endTask(session)
      return load(session, election)
    },
    restart: () => {
      // A voter who waits at the start screen keeps the code from the link.
      if (session.step.name === 'start') return load(session, shownId(session))
      return session.guide?.restart() ?? session.begin(session.election?.uuid)
    },
    restore: () => {
      if (history.state?.step !== undefined) session.owner = loadOwner()
      return showEntry()
    },
  }

  const showEntry = async (): Promise<void> => {
    const { step = START, election, hasKeys } = (history.state ?? {}) as Partial<HistoryState>
    if (hasKeys && election !== undefined) session.exchangeHints = [election]
    if (election === shownId(session) && session.isBegun) show(step)
    else await load(session, election, step)
  }

  addEventListener('popstate', () => {
    // Stay on the casting screen, because going back would not stop the ballot from being sent.
    if (session.memory.casting?.kind === 'under-way') return session.go({ name: 'casting' })
    if (!session.isBegun || history.state?.election !== shownId(session)) endTask(session)
    void showEntry()
  })
  for (const event of ['input', 'keydown', 'pointerdown'])
    addEventListener(event, () => {
      session.isUnattended = false
      watchIdleness()
    })
  // Redraw when another tab has cast a ballot or removed a receipt. Forget the key if that tab has removed
  // it.
  addEventListener('storage', (event) => {
    if (removesKey(event)) void session.begin(shownId(session))
    else if (session.isBegun && session.step.name === 'start') frame.redraw()
    else void refreshDone(session)
  })
  // The voter may have voted again on another device meanwhile.
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) void refreshDone(session)
  })
  return session
}

const loadGuide = laterPart(() => import('./series/guide.ts'))

/**
 * Loads the election `wanted`, then shows its start screen or `step`. If `wanted` is omitted, loads the open
 * election, provided that there is exactly one. Goes on to an election's series or corrected copy.
 * Keeps the voting code, so {@link endTask} comes first unless the same voter goes on.
 */
async function load(session: VoterSession, wanted?: WantedElection, step: VoteStep = START): Promise<void> {
  const { frame, memory } = session
  session.memory = { ...emptyMemory(), typed: memory.typed, isFromLink: memory.isFromLink }
  session.election = undefined
  session.enrolment = undefined
  session.guide?.stop()
  session.guide = undefined
  session.isBegun = false

  const opening: VoteStep = { name: 'start' }
  session.step = opening
  frame.setLetterhead(undefined)
  frame.setWarning(undefined)
  frame.show(() => drawOpening(session))

  try {
    const voter = await session.voter()
    const named = typeof wanted === 'function' ? await wanted() : wanted
    if (session.memory.isFromLink) session.owner = voter.ownerOf(session.memory.typed)
    else if (typeof wanted === 'function') session.owner = undefined

    const uuid = named ?? (await findOnlyElection(session, voter))
    const election = uuid === undefined ? undefined : await readElection(session, voter, uuid)
    const further = election?.seriesId ?? election?.successor
    if (session.step !== opening) return
    if (further !== undefined && further !== uuid) return await load(session, further)

    const guide =
      election && further ? await (await loadGuide()).startGuide(session, further, election) : undefined
    const hasArrived = guide
      ? await guide.resume(step)
      : uuid !== undefined &&
        election?.disposal?.state !== 'done' &&
        (await findSent(session, voter, uuid)) &&
        hasOwnArrived(session, uuid)
    const linked = session.memory.isFromLink && !guide && !hasArrived && takesBallots(election)
    const arrived = linked ? session.ownBallots.of(election!.uuid, session.owner)?.arrived : undefined
    const own = arrived && (await fetchOwnAnswer(session, election!.uuid, arrived).catch(ignoreError))
    const exchange = election?.uuid === uuid ? undefined : uuid
    const enrolment =
      election && (await (guide?.openEnrolment() ?? session.enrolments?.open(election, exchange)))
    if (session.step !== opening) return

    session.election = election
    session.enrolment = enrolment
    session.guide = guide
    session.isBegun = true
    session.memory.own = own
    frame.setLetterhead(election && session.appearance?.letterhead(election))
    frame.setHelp(election)
    warnIfAlone(session, voter)
    if (enrolment?.continue() === true) return

    const isInterrupted = !hasArrived && BEFORE_CASTING.has(step.name)
    session.memory.isInterrupted = isInterrupted
    const isResumed = step.name === 'enrolment' ? enrolment?.resumes(step.view) === true : !isInterrupted
    session.replace(hasArrived ? { name: 'done' } : isResumed ? step : START)
  } catch (error) {
    if (session.step !== opening) return
    const next = codeOf(error) === 'unknown-election' ? undefined : wanted
    frame.show(() => drawFailure(session, error, () => load(session, next, step)))
  }
}

/** Whether this device has recorded that a ballot of the current voter has arrived. */
function hasOwnArrived({ ownBallots, owner }: VoterSession, election: string): boolean {
  return owner !== undefined && ownBallots.of(election, owner)?.arrived !== undefined
}

/** Returns the step if the page still has the data for it, or else an earlier step. */
function choosePossibleStep(session: VoterSession, step: VoteStep): VoteStep {
  const { election, memory } = session
  if (step.name === 'receipt') return step
  if (election === undefined) return START

  const hasVoted = hasOwnArrived(session, election.uuid)
  const before: VoteStep = hasVoted || session.guide ? { name: 'done' } : START
  switch (step.name) {
    case 'start':
      return step
    case 'done':
      return before
    case 'code':
      return takesBallots(election) || session.guide ? step : START
    case 'enrolment':
      return session.enrolment?.has(step.view) === true ? step : START
    case 'casting':
      return memory.casting === undefined ? before : step
    case 'standing':
      return memory.standing === undefined ? before : step
    case 'question':
      return memory.isAdmitted && step.place < election.questions.length ? step : before
    case 'check': {
      if (!memory.isAdmitted) return before
      const open = findUnfinished(election.questions, memory.choices)
      return open === -1 ? step : { name: 'question', place: open }
    }
  }
}

function draw(session: VoterSession, step: VoteStep): PageScreen {
  switch (step.name) {
    case 'start':
      return session.election === undefined ? drawList(session) : drawStart(session)
    case 'code':
      return drawCodeForm(session)
    case 'standing':
      return drawAlreadyVoted(session)
    case 'question':
      return drawQuestion(session, step)
    case 'check':
      return drawReview(session)
    case 'casting':
      return drawCasting(session)
    case 'receipt':
      return drawReceiptForm(session)
    case 'enrolment':
      return session.enrolment?.draw(step.view) ?? drawStart(session)
    case 'done': {
      const arrival = ownBallot(session)?.arrived
      if (arrival === undefined) return drawStart(session)
      return session.digits?.screen([electionOf(session)]) ?? drawDone(session, arrival)
    }
  }
}
