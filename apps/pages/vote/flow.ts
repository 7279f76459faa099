/**
 * Decides which screen comes next, and maintains the browser's history. The history holds screen names, the
 * election's id and a hash of the voting code, but never the voter's answers or the code itself. If a
 * screen's data is gone, for example after a reload, an earlier screen is shown instead.
 */

import type { Election, Question } from '../../../client/pages.ts'
import type { Screen } from '../parts/frame.ts'
import { laterPart } from '../parts/opening.ts'
import { codeOf } from '../parts/problem.ts'
import { castNow } from './casting.ts'
import { excessOf, NO_CHOICE } from './choices.ts'
import { removesKey } from './enrolment/needed.ts'
import { UNKNOWN_OWNER } from './receipts.ts'
import { castingScreen, lookingScreen } from './screens/casting.ts'
import { checkScreen } from './screens/check.ts'
import { codeScreen, standingScreen } from './screens/code.ts'
import { doneScreen } from './screens/done.ts'
import { questionScreen } from './screens/question.ts'
import { receiptScreen } from './screens/receipt.ts'
import { failureScreen, listScreen, openingScreen, startScreen } from './screens/start.ts'
import { emptyMemory, ownBallot, type Step, type Visit, type VotersClient, type Wanted } from './visit.ts'

/** An entry in the browser's history. */
interface Entry {
  readonly step: Step
  readonly election?: string | undefined
  readonly owner?: string | undefined
}

/** The parts of the page that a visit depends on. */
export type Dependencies = Pick<
  Visit,
  'language' | 'texts' | 'common' | 'addTexts' | 'frame' | 'ownBallots' | 'voter' | 'enrolments'
>

/**
 * Maximum number of look-ups for a sent ballot. A ballot that has reached the network is final within a few
 * seconds.
 */
const LOOKUPS_MAX = 5
/**
 * How long to keep resending a ballot after a reload. This is shorter than the timeout for casting, because
 * the voter is waiting for the page to open.
 */
const RESUME_MS = 20_000
const LOOK_AGAIN_MS = 1000

const START: Step = { name: 'start' }
/** The screens that a voter sees before the ballot has arrived. Reloading one of them interrupts the vote. */
const BEFORE_CASTING: ReadonlySet<Step['name']> = new Set(['question', 'check', 'casting'])

/** Creates the page's state (a `Visit`), and handles the browser's Back and Forward buttons. */
export function createVisit(dependencies: Dependencies): Visit {
  const { frame } = dependencies
  const entryOf = (step: Step): Entry => ({ step, election: visit.election?.uuid, owner: visit.owner })
  const show = (wanted: Step): void => {
    const step = possibleStep(visit, wanted)
    visit.step = step
    if (step !== wanted) history.replaceState(entryOf(step), '')
    frame.show(() => draw(visit, step))
  }
  const visit: Visit = {
    ...dependencies,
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
    restore: async () => {
      const { step = START, election, owner } = (history.state ?? {}) as Partial<Entry>
      // Restore the hash of the voting code only after a reload. Otherwise Back could lead to the previous
      // voter's receipt.
      if (!visit.isBegun) visit.owner ??= owner
      if (election === visit.election?.uuid && visit.isBegun) show(step)
      else await begin(visit, election, step)
    },
  }
  addEventListener('popstate', () => {
    // Stay on the casting screen, because going back would not stop the ballot from being sent.
    if (visit.memory.casting?.kind === 'under-way') visit.go({ name: 'casting' })
    else void visit.restore()
  })
  addEventListener('online', () => {
    if (visit.memory.casting?.kind === 'unknown') void castNow(visit)
  })
  // Redraw when another tab has cast a ballot or removed a receipt. Forget the key if that tab has removed
  // it.
  addEventListener('storage', (event) => {
    if (removesKey(event)) {
      visit.memory = emptyMemory()
      void begin(visit, visit.election?.uuid)
    } else if (visit.isBegun && visit.step.name === 'start') frame.redraw()
  })
  return visit
}

/**
 * Loads the election `wanted`, then shows its start screen or `step`. If `wanted` is omitted, loads the open
 * election, provided that there is exactly one.
 */
async function begin(visit: Visit, wanted?: Wanted, step: Step = START): Promise<void> {
  const { frame, memory } = visit
  visit.memory = { ...emptyMemory(), typed: memory.typed, isFromLink: memory.isFromLink }
  visit.election = undefined
  visit.enrolment = undefined
  visit.isBegun = false
  const opening: Step = { name: 'start' }
  visit.step = opening
  frame.show(() => openingScreen(visit))
  try {
    const voter = await visit.voter()
    const named = typeof wanted === 'function' ? await wanted() : wanted
    if (visit.memory.isFromLink) visit.owner = voter.ownerOf(visit.memory.typed)
    else if (typeof wanted === 'function') visit.owner = undefined
    const uuid = named ?? (await onlyElection(visit, voter))
    const election = uuid === undefined ? undefined : await readElection(visit, voter, uuid)
    const hasArrived =
      uuid !== undefined && (await findSent(visit, voter, uuid)) && hasOwnArrived(visit, uuid)
    const exchange = election?.uuid === uuid ? undefined : uuid
    const enrolment = election && (await visit.enrolments?.open(election, exchange))
    if (visit.step !== opening) return
    visit.election = election
    visit.enrolment = enrolment
    visit.isBegun = true
    if (enrolment?.continue() === true) return
    const isInterrupted = !hasArrived && BEFORE_CASTING.has(step.name)
    visit.memory.isInterrupted = isInterrupted
    visit.replace(hasArrived ? { name: 'done' } : isInterrupted ? START : step)
  } catch (error) {
    if (visit.step !== opening) return
    const next = codeOf(error) === 'unknown-election' ? undefined : wanted
    frame.show(() => failureScreen(visit, error, () => begin(visit, next, step)))
  }
}

const loadKinds = laterPart(() => import('./kinds/kinds.ts'))
const loadRules = laterPart(() => import('./rules.ts'))

/**
 * Reads an election. If it has rules, rankings, grades, points or lists, also loads the scripts for them.
 * If `uuid` names an exchange, reads the election that the exchange belongs to.
 */
export async function readElection(visit: Visit, voter: VotersClient, uuid: string): Promise<Election> {
  const named = await voter.election(uuid)
  const election = named.exchangeFor === undefined ? named : await voter.election(named.exchangeFor)
  const { questions } = election
  const seatsOf = (question: Question): number => voter.methodOf(question)?.settings.seats ?? 1
  if (election.rules !== undefined || questions.some((question) => seatsOf(question) > 1))
    visit.rules ??= await (await loadRules()).openRules(visit, seatsOf)
  if (questions.every(({ kind }) => kind === undefined)) return election
  visit.kinds ??= await (await loadKinds()).openKinds(visit.addTexts, voter.methodOf)
  return { ...election, questions: questions.map(visit.kinds.allowed) }
}

/**
 * Sets `visit.elections` to the open elections, or to the upcoming ones if none is open. Returns the
 * election's id if that list has exactly one.
 */
async function onlyElection(visit: Visit, voter: VotersClient): Promise<string | undefined> {
  const listed = await voter.elections()
  const all = listed
    .filter(({ exchangeFor }) => exchangeFor === undefined)
    .sort((a, b) => a.name.localeCompare(b.name))
  const inPhase = (...phases: readonly string[]): typeof all =>
    all.filter(({ phase }) => phases.includes(phase))
  // Treat an election as open while its exchange is open, although the election itself is still a draft.
  const exchanged = new Set(
    listed.filter(({ phase }) => phase === 'open').flatMap(({ exchangeFor }) => exchangeFor ?? []),
  )
  const open = all.filter(({ phase, uuid }) => phase === 'open' || exchanged.has(uuid))
  // If the site has enrolment desks, list drafts too, because voters enrol before the election opens.
  if (visit.enrolments?.hasDesks === true) visit.elections = inPhase('draft', 'frozen', 'open')
  else visit.elections = open.length > 0 ? open : inPhase('frozen')
  return visit.elections.length === 1 ? visit.elections[0]?.uuid : undefined
}

/**
 * Resumes casting a ballot that was being sent when the page closed. Resends the ballot if the device still
 * has it. Otherwise looks for the ballot on the bulletin board for some seconds. Returns whether the ballot
 * counts.
 */
async function findSent(visit: Visit, voter: VotersClient, election: string): Promise<boolean> {
  const { ownBallots } = visit
  const own = ownBallots.of(election, visit.owner) ?? ownBallots.of(election, UNKNOWN_OWNER)
  if (own?.sent === undefined) return false
  const { owner } = own
  visit.frame.show(() => lookingScreen(visit))
  const resumed = await voter
    .resume({ election, tracker: own.sent, timeoutMs: RESUME_MS })
    .catch(() => undefined)
  if (resumed !== undefined) {
    const { tracker, receipt } = resumed
    const { counts, time } = voter.verify(receipt)
    ownBallots.keep(
      counts ? { election, owner, arrived: { tracker, receipt, time } } : { ...own, sent: undefined },
    )
    return counts
  }
  for (let looks = 0; looks < LOOKUPS_MAX; looks++) {
    if (looks > 0) await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS))
    const { isOnBoard, counts, time, tracker } = await voter.find({ election, tracker: own.sent })
    if (!isOnBoard) continue
    ownBallots.keep(counts ? { election, owner, arrived: { tracker, time } } : { ...own, sent: undefined })
    return counts
  }
  return false
}

/** Whether this device has recorded that a ballot of the current voter has arrived. */
function hasOwnArrived({ ownBallots, owner }: Visit, election: string): boolean {
  return owner !== undefined && ownBallots.of(election, owner)?.arrived !== undefined
}

/** Returns the step if the page still has the data for it, or else an earlier step. */
function possibleStep(visit: Visit, step: Step): Step {
  const { election, memory } = visit
  if (step.name === 'receipt') return step
  if (election === undefined) return START
  const hasVoted = hasOwnArrived(visit, election.uuid)
  const before: Step = hasVoted ? { name: 'done' } : START
  switch (step.name) {
    case 'start':
      return step
    case 'done':
      return before
    case 'code':
      return election.phase === 'open' ? step : START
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
      const open = election.questions.findIndex(
        (question, place) => excessOf(question, memory.choices[place] ?? NO_CHOICE) !== undefined,
      )
      return open === -1 ? step : { name: 'question', place: open }
    }
  }
}

function draw(visit: Visit, step: Step): Screen {
  switch (step.name) {
    case 'start':
      return visit.election === undefined ? listScreen(visit) : startScreen(visit)
    case 'code':
      return codeScreen(visit)
    case 'standing':
      return standingScreen(visit)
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
      return arrival === undefined ? startScreen(visit) : doneScreen(visit, arrival)
    }
  }
}
