/**
 * The screen that shows the receipt. It appears again after a reload, because people use it as proof that
 * they voted. This screen turns green only once the page knows, from certified state, that the ballot
 * counts. It is not green if a later ballot or a vote on paper has replaced the ballot, or if the voter has
 * not compared the check numbers.
 */
import { isOpenOrAwaitingCount, takesBallots } from '../../../../core/ledger/record/status.ts'
import { button, type ElementChild, element, userText } from '../../parts/element.ts'
import { errorText } from '../../parts/errors.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { PageScreen } from '../../parts/frame.ts'
import type { ArrivedBallot } from '../receipts.ts'
import { electionOf, isOneBallot, removeReceipt, type VoterSession, type VoteStep } from '../session.ts'
import { actions, drawReason, folded, paragraph } from './parts.ts'
import { type ReceiptState, receiptStateOf } from './receipt.ts'
import { drawTracker } from './tracker.ts'

/** The network's answer about the ballot. Neither field is set until the answer arrives. */
interface Finding {
  readonly verdict?: ReceiptState
  readonly error?: unknown
}

/**
 * Caches the network's answer while the voter stays on the screen. Returning to the screen creates a new
 * `VoteStep`, so the network is asked again.
 */
const findings = new WeakMap<VoteStep, Finding>()

/** Says whether the ballot counts, and offers the receipt. */
export function drawDone(session: VoterSession, arrival: ArrivedBallot): PageScreen {
  const texts = session.texts()
  const election = electionOf(session)
  const { name } = election
  const { receipt } = arrival
  const voting = session.enrolment?.voting()
  const print = button(texts.print, () => window.print(), { class: 'secondary' })
  const save =
    receipt !== undefined &&
    button(texts.saveReceipt, () => saveFile(fileName(name, `-${texts.receiptFile}.json`), receipt))

  const { verdict, error } = resolveFinding(session, arrival)
  const counts = verdict === 'counts'
  const isVoting = counts && takesBallots(election)
  const canChange = isVoting && !isOneBallot(session)
  const reminder = session.digits?.reminder()
  const isDone = counts && !reminder

  const title = isDone ? texts.done : texts[verdict ?? 'receipt']
  const pendingText = error === undefined ? texts.checking : errorText(error, session.common())
  const help = verdict === undefined ? pendingText : texts[counts ? 'doneHelp' : (`${verdict}Help` as const)]
  // After a cancellation, read the election again, because it may have a corrected copy.
  const toStart = verdict === 'cancelled' ? session.restart : (): void => session.go({ name: 'start' })

  return {
    title,
    body: [
      element('div', { class: isDone && 'done' }, element('h1', {}, title), paragraph(help)),
      (counts || verdict === undefined) && reminder,
      verdict === 'replaced' && paragraph(texts.replacedWrong),
      drawReason(session, election.cancelled?.reason),
      verdict !== undefined && element('h2', {}, texts.receipt),
      isDone && element('p', { class: 'unprinted' }, texts.receiptWhy),
      drawFacts([
        [texts.election, userText(name)],
        [texts.arrived, session.time(arrival.time)],
        [texts.tracker, ...drawTracker(session, arrival.tracker)],
      ]),
      element('p', { class: 'printed' }, texts.check, ': ', element('span', { dir: 'ltr' }, pageAddress())),
      actions(save, print),
      isVoting &&
        folded(
          texts.later,
          canChange && paragraph(texts.againUntilEnd),
          canChange && paragraph(texts.againIsSeen),
          paragraph(texts.resultAfter),
        ),
      folded(
        texts.shared,
        isOpenOrAwaitingCount(election) && voting?.keyWarning,
        isOpenOrAwaitingCount(election) && paragraph(texts.linkStays),
        paragraph(texts.sharedHelp),
        paragraph(button(texts.remove, () => remove(session), { class: 'secondary' })),
      ),
      // Offer a button that leads to the start screen, because Safari returns to this screen when the voter
      // opens the page's address again.
      paragraph(button(texts.toStart, toStart, { class: 'plain' })),
    ],
  }
}

/**
 * Returns whether the ballot counts, as far as the page knows. Asks the network once, unless the ballot has
 * just arrived.
 */
function resolveFinding(session: VoterSession, arrival: ArrivedBallot): Finding {
  const { step, memory } = session
  const known = findings.get(step)
  if (known !== undefined) return known

  const first: Finding = memory.hasJustArrived === true ? { verdict: 'counts' } : {}
  memory.hasJustArrived = false
  findings.set(step, first)
  if (first.verdict === undefined)
    void fetchFinding(session, arrival).then((finding) => {
      findings.set(step, finding)
      if (session.step === step) session.frame.show(() => drawDone(session, arrival))
    })
  return first
}

async function fetchFinding(session: VoterSession, { receipt, tracker }: ArrivedBallot): Promise<Finding> {
  const election = electionOf(session).uuid
  try {
    const voter = await session.voter()
    const standing = receipt === undefined ? voter.find({ election, tracker }) : voter.check(receipt)
    return { verdict: receiptStateOf(await standing) }
  } catch (error) {
    return { error }
  }
}

/** Returns the address at which the voter can check the ballot later. */
function pageAddress(): string {
  return location.origin + location.pathname
}

function remove(session: VoterSession): void {
  removeReceipt(session, electionOf(session).uuid)
  session.replace({ name: 'start' })
  session.frame.say(session.texts().removed)
}

/** Draws a list of names and values. */
function drawFacts(rows: readonly (readonly [name: string, ...value: ElementChild[]])[]): HTMLElement {
  return element(
    'dl',
    { class: 'facts' },
    ...rows.map(([name, ...value]) =>
      element('div', {}, element('dt', {}, name), element('dd', {}, ...value)),
    ),
  )
}
