/**
 * The screens on which a voter checks that a ballot has arrived and counts. The voter identifies the ballot
 * by its receipt, its tracking number or the voting code. Each result tells the voter what to do next.
 */

import type { PsephosError } from '../../../../client/pages.ts'
import {
  button,
  type ElementChild,
  element,
  fieldLabel,
  form,
  h1,
  h2,
  lead,
  PLAIN,
  paragraph,
  SECONDARY,
  styled,
} from '../../parts/element.ts'
import { codeOf, errorText } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { drawAdvice, drawAsOf, drawSubject, fetchAnswer } from '../answer.ts'
import { endTask } from '../forgetting.ts'
import { showFormError } from '../outage.ts'
import { searchVotes } from '../search.ts'
import { type BallotAnswer, shownId, type TextPicker, type VoterSession } from '../session.ts'
import { describeTypo, findTypo } from '../typing.ts'
import { admit, drawCodeField, drawCodeLabel } from './code.ts'
import { actions, drawFormScreen, secondaryAction } from './parts.ts'

/** Matches a tracking number, and a text that is probably a mistyped one. A receipt is far longer. */
const TRACKER = /^[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=?$/
const LIKE_TRACKER = /^[^{["]{30,60}$/

/** An error message, and the field that it belongs to. */
interface Mistake {
  readonly field: 'receipt-text' | 'code'
  readonly say: TextPicker
}

/** Asks for a receipt or for the voting code. */
export function drawReceiptForm(session: VoterSession, wrong?: Mistake): PageScreen {
  const { election, memory } = session
  const texts = session.texts()
  const mistake = wrong && { text: wrong.say(texts), field: wrong.field }
  const storedReceipt = session.guide
    ? undefined
    : session.ownBallots.of(election?.uuid ?? '', session.owner)?.arrived?.receipt
  const mistakeAt = (field: Mistake['field']): string | undefined =>
    mistake?.field === field ? mistake.text : undefined

  const drawCheckForm = (
    label: string,
    act: () => unknown,
    ...content: readonly ElementChild[]
  ): HTMLElement => {
    const progress = element('p', { class: 'waiting', hidden: true }, texts.checking)
    const submit = (): unknown => {
      progress.hidden = false
      session.frame.say(texts.checking)
      return act()
    }
    return form(submit, content, progress, actions(element('button', {}, label)))
  }

  // The form checks one of its two fields, so each clears the other.
  const clearText = (): void => {
    memory.receipt = ''
    pasted.value = ''
  }
  const file = element('input', { id: 'receipt-file', type: 'file', onchange: clearText })
  const receiptMistake = mistakeAt('receipt-text')
  const pasted = element('textarea', {
    id: 'receipt-text',
    rows: 3,
    dir: 'ltr',
    translate: 'no',
    spellcheck: 'false',
    'aria-invalid': receiptMistake !== undefined && 'true',
    'aria-describedby': receiptMistake !== undefined && 'receipt-mistake',
    oninput: () => {
      memory.receipt = pasted.value
      file.value = ''
    },
  })
  pasted.value = memory.receipt ?? ''

  const hint = memory.isFromLink ? texts.codeFromLink : texts.codeHint
  const body = [
    h1(texts.check),
    storedReceipt !== undefined &&
      drawCheckForm(texts.onThisDevice, () => checkReceipt(session, storedReceipt)),
    h2(texts.byReceipt),
    drawCheckForm(
      texts.checkNow,
      async () => checkReceipt(session, (await file.files?.[0]?.text()) ?? pasted.value),
      receiptMistake !== undefined &&
        element('p', { id: 'receipt-mistake', class: 'mistake' }, receiptMistake),
      fieldLabel('receipt-file', texts.receiptField),
      file,
      fieldLabel('receipt-text', texts.receiptText),
      pasted,
    ),
    h2(texts.byCode),
    drawCheckForm(
      texts.checkNow,
      () => checkCode(session, memory.typed),
      drawCodeField(session, drawCodeLabel(session, { class: 'field' }), hint, mistakeAt('code')),
    ),
  ]
  return drawFormScreen(session, texts.check, mistake, body)
}

/** Asks the network, and shows its answers or the mistake in a field. */
async function check(
  session: VoterSession,
  field: Mistake['field'],
  ask: () => Promise<readonly BallotAnswer[] | TextPicker>,
): Promise<void> {
  const { step, frame } = session
  const refuse = (say: TextPicker): void => frame.show(() => drawReceiptForm(session, { field, say }))
  try {
    const found = await ask()
    if (session.step !== step) return
    if (typeof found === 'function') return refuse(found)
    if (field === 'code') endTask(session)
    frame.show(() => drawAnswers(session, found))
  } catch (error) {
    const submit = (): unknown => check(session, field, ask)
    if (session.step !== step) return
    if (codeOf(error) === 'disposed') frame.show(() => drawDisposed(session, error as PsephosError))
    else showFormError(session, error, { draw: () => drawReceiptForm(session), refuse, submit })
  }
}

/** Says that the ballots are gone, which is no mistake of the voter. A receipt still proves an arrival. */
function drawDisposed(session: VoterSession, error: PsephosError): PageScreen {
  const texts = session.texts()
  return {
    title: texts.check,
    body: [
      error.tracker && lead(texts.receiptGenuine),
      paragraph(errorText(error)),
      secondaryAction(texts.toStart, session.restart),
    ],
  }
}

function checkReceipt(session: VoterSession, text: string): Promise<void> {
  return check(session, 'receipt-text', async () => {
    // A tracking number that was copied from paper may contain spaces.
    const tracker = text.replace(/\s/g, '')
    if (tracker === '') return (texts) => texts.giveReceipt

    const voter = await session.voter()
    if (!LIKE_TRACKER.test(tracker)) {
      const answers: BallotAnswer[] = []
      let disposed: unknown
      for (const receipt of voter.splitReceipts?.(text) ?? [text])
        try {
          answers.push(await fetchAnswer(session, await voter.check(receipt)))
        } catch (error) {
          // A file is genuine only if all its receipts are.
          if (codeOf(error) !== 'disposed' || !(error as PsephosError).tracker) throw error
          disposed = error
        }
      if (disposed) throw disposed
      return answers
    }

    const standing =
      TRACKER.test(tracker) &&
      (await searchVotes(session, async (_, election) => {
        const found = await voter.find({ election, tracker })
        return found.isOnBoard ? found : undefined
      }))
    return standing ? [await fetchAnswer(session, standing)] : (texts) => texts.trackerUnknown
  })
}

function checkCode(session: VoterSession, credential: string): Promise<void> {
  const typo = findTypo(credential)
  // The overview of a series shows the ballots of all its papers.
  if (typo === undefined && session.guide !== undefined) return admit(session, credential)

  return check(session, 'code', async () => {
    if (typo !== undefined) return (texts) => describeTypo(texts, typo)
    const status = await searchVotes(session, async (voter, election) => {
      const found = await voter.ballotOf({ election, credential })
      return found.isOnRoll || found.whyInvalid ? found : undefined
    })
    const why = status?.whyInvalid
    if (status === undefined || why) return (texts) => (why ? texts.invalid[why] : texts.notOnRoll)
    return [await fetchAnswer(session, status)]
  })
}

/** Shows one answer, or one for each receipt of a file. */
function drawAnswers(session: VoterSession, answers: readonly BallotAnswer[]): PageScreen {
  const texts = session.texts()
  const drawLines = (answer: BallotAnswer): readonly ElementChild[] => [
    drawSubject(session, answer),
    drawAdvice(session, answer),
    drawAsOf(session, answer),
  ]
  const drawSection = (answer: BallotAnswer): HTMLElement =>
    styled('section', 'paper', h2(texts[answer.state]), drawLines(answer))

  const only = answers.length === 1 ? answers[0] : undefined
  const open = answers.find(({ canVote }) => canVote)
  const id = open?.election.seriesId ?? open?.election.uuid
  const vote = (): unknown => (id === shownId(session) ? session.go({ name: 'code' }) : session.begin(id))
  return {
    title: texts[only?.state ?? 'receipt'],
    body: [
      only ? drawLines(only) : answers.map(drawSection),
      actions(
        button(texts.checkAnother, () => session.replace({ name: 'receipt' }), SECONDARY),
        open && button(open.state === 'noBallot' ? texts.voteNow : texts.voteAgain, vote, PLAIN),
        button(texts.toStart, session.restart, PLAIN),
      ),
    ],
  }
}
