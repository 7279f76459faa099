/**
 * The screen that shows the receipt. It appears again after a reload, because people use it as proof that
 * they voted. This screen turns green only once the page knows, from certified state, that the ballot
 * counts. It is not green if a later ballot or a vote on paper has replaced the ballot, or if the voter has
 * not compared the check numbers.
 */
import { isOpenOrAwaitingCount, takesBallots } from '../../../../core/ledger/record/status.ts'
import {
  button,
  definition,
  element,
  factList,
  h1,
  h2,
  paragraph,
  paragraphs,
  SECONDARY,
  styled,
  userText,
} from '../../parts/element.ts'
import { errorText } from '../../parts/errors.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { drawAdvice, drawAsOf, fetchOwnAnswer } from '../answer.ts'
import { drawResuming } from '../outage.ts'
import type { ArrivedBallot } from '../receipts.ts'
import {
  type BallotAnswer,
  type BallotState,
  electionOf,
  isOneBallot,
  removeReceipt,
  type VoterSession,
  type VoteStep,
} from '../session.ts'
import { actions, drawReason, folded, pageAddress, plainButtonLine } from './parts.ts'
import { drawTracker } from './tracker.ts'

/** The network's answer about the ballot. `isNew` is set if the ballot has just arrived, and counts. */
interface Finding {
  /** The screen stays with its ballot, also if another tab casts a later one. */
  readonly arrival: ArrivedBallot
  readonly isNew?: boolean
  readonly answer?: BallotAnswer
  readonly error?: unknown
}

/**
 * Caches the network's answer while the voter stays on the screen. Returning to the screen creates a new
 * `VoteStep`, so the network is asked again.
 */
const findings = new WeakMap<VoteStep, Finding>()

/** Says whether the ballot counts, and offers the receipt. */
export function drawDone(session: VoterSession, stored: ArrivedBallot): PageScreen {
  const finding = resolveFinding(session, stored)
  const { arrival, answer, error } = finding
  const texts = session.texts()
  const election = electionOf(session)
  const { name } = election
  const { receipt } = arrival
  const voting = session.enrolment?.voting()
  const print = button(texts.print, () => window.print(), SECONDARY)
  const save =
    receipt !== undefined &&
    button(texts.saveReceipt, () => saveFile(fileName(name, `-${texts.receiptFile}.json`), receipt))

  const remove = async (): Promise<void> => {
    removeReceipt(session, election.uuid)
    await session.begin(election.uuid)
    session.frame.say(session.texts().removed)
  }
  const state = stateOf(finding)
  const counts = state === 'counts'
  const isVoting = counts && takesBallots(answer?.election ?? election)
  const canChange = isVoting && !isOneBallot(session)
  const reminder = session.digits?.reminder()
  const isDone = counts && !reminder

  const title = isDone ? texts.done : texts[state ?? 'receipt']
  const pendingText = error === undefined ? texts.checking : errorText(error)
  const help =
    answer && !counts ? drawAdvice(session, answer) : paragraph(counts ? texts.doneHelp : pendingText)

  return {
    title,
    body: [
      styled('div', isDone && 'done', h1(title), help),
      drawResuming(session, error, () => session.replace({ name: 'done' })),
      (counts || state === undefined) && reminder,
      drawReason(session, answer?.election.cancelled?.reason),
      state && [drawAsOf(session, answer ?? arrival), h2(texts.receipt)],
      isDone && styled('p', 'unprinted', texts.receiptWhy),
      factList(
        definition(texts.election, userText(name)),
        definition(texts.arrived, session.time(arrival.time)),
        definition(texts.tracker, drawTracker(session, arrival.tracker)),
      ),
      styled('p', 'printed', texts.check, ': ', element('span', { dir: 'ltr' }, pageAddress())),
      actions(save, print),
      isVoting &&
        folded(
          texts.later,
          canChange && paragraphs([texts.againUntilEnd, texts.againIsSeen]),
          paragraph(texts.resultAfter),
        ),
      folded(
        texts.shared,
        isOpenOrAwaitingCount(election) && [voting?.keyWarning, paragraph(texts.linkStays)],
        paragraph(texts.sharedHelp),
        paragraph(button(texts.remove, remove, SECONDARY)),
      ),
      // Offer a button that leads to the start screen, because Safari returns to this screen when the voter
      // opens the page's address again.
      plainButtonLine(texts.toStart, () => session.go({ name: 'start' })),
    ],
  }
}

/**
 * Returns whether the ballot counts, as far as the page knows. Asks the network, unless the ballot has
 * just arrived.
 */
function resolveFinding(session: VoterSession, arrival: ArrivedBallot): Finding {
  const { step, memory } = session
  const known = findings.get(step)
  if (known !== undefined) return known

  const first: Finding = { arrival, isNew: memory.hasJustArrived === true }
  memory.hasJustArrived = false
  findings.set(step, first)
  if (!first.isNew) void refreshDone(session)
  return first
}

/** Asks the network about the ballot on this screen, and shows the answer if it is news. */
export async function refreshDone(session: VoterSession): Promise<void> {
  const { step } = session
  const arrival = findings.get(step)?.arrival
  if (arrival === undefined) return

  const found: Finding = await fetchOwnAnswer(session, electionOf(session).uuid, arrival).then(
    (answer) => ({ arrival, answer }),
    (error: unknown) => ({ arrival, error }),
  )
  // A state on the screen stays true as of its time, so only a newer and different one replaces it.
  const known = findings.get(step)!
  const isLater = found.answer !== undefined && found.answer.time >= (known.answer ?? arrival).time
  if (stateOf(known) !== undefined && (!isLater || stateOf(found) === stateOf(known))) return

  findings.set(step, found)
  if (session.step === step) session.frame.show(() => drawDone(session, arrival))
}

function stateOf({ isNew, answer }: Finding): BallotState | undefined {
  return isNew ? 'counts' : answer?.state
}
