/**
 * Draws the screens for exchanging a letter for a key. They show the deadline, ask for the letter's code, and
 * report the progress.
 */

import { joinSentences } from '../../../../../client/format/format.ts'
import type { PsephosError } from '../../../../../client/pages.ts'
import {
  button,
  type ElementChild,
  form,
  h1,
  lead,
  paragraph,
  waitingLead,
  waitingLine,
} from '../../../parts/element.ts'
import { codeOf, errorText, isOutage } from '../../../parts/errors.ts'
import type { PageScreen } from '../../../parts/frame.ts'
import { showFormError } from '../../outage.ts'
import { drawCodeField, drawCodeLabel } from '../../screens/code.ts'
import { drawCustodyWarning, drawRulesFold } from '../../screens/custody.ts'
import {
  actions,
  background,
  drawError,
  drawFormActions,
  drawFormScreen,
  retryButton,
} from '../../screens/parts.ts'
import { emptyMemory } from '../../session.ts'
import { describeTypo, findTypo } from '../../typing.ts'
import { exchangeLetter, findReserveOpening, prepareLetter, refreshLetters } from '../letters.ts'
import { type EnrolmentState, goTo, loadClient, redrawStart } from '../state.ts'

const FIELD = 'code'

/** Returns the content of the start screen for voters with letters. */
export function drawLetterOffer(state: EnrolmentState): readonly ElementChild[] {
  const { session, letters } = state
  const texts = state.texts()

  switch (letters?.kind) {
    case undefined:
      return []
    case 'asking':
      return [waitingLine(texts.asking)]
    case 'unknown':
      return drawError(
        letters.error,
        retryButton(() => refreshLetters(state), { id: 'ask' }),
      )
    case 'void':
      return [lead(texts.letterVoid)]
    case 'early':
      return [
        lead(texts.letterFrom({ time: session.time(letters.opensAt) })),
        paragraph(session.texts().keepCode),
        paragraph(texts.letterWhy),
      ]
    case 'open':
      return [
        lead(texts.letterUntil({ time: session.time(letters.closesAt) })),
        paragraph(texts.letterWhy),
        paragraph(texts.usualBrowser),
        background(texts.whichBrowser, texts.hidden),
        actions(button(texts.exchange, goTo(state, 'letter'), { id: 'exchange' })),
      ]
    case 'over':
      return [lead(texts.letterOver), paragraph(texts.letterOverHelp)]
  }
}

/**
 * Asks for the code in the voter's letter. The field is already filled in if the voter has scanned the
 * letter.
 */
export function drawLetterForm(state: EnrolmentState, mistake?: () => string): PageScreen {
  const { session } = state
  const { code, codeHint, codeFromLink } = session.texts()
  const wrong = mistake?.()

  return drawFormScreen(session, code, mistake && { text: mistake(), field: FIELD }, [
    form(
      () => submitLetter(state),
      drawCodeField(
        session,
        h1(drawCodeLabel(session)),
        session.memory.isFromLink ? codeFromLink : codeHint,
        wrong,
      ),
      drawCustodyWarning([session]),
      drawFormActions(session, state.texts().exchange),
    ),
    drawRulesFold(session),
  ])
}

async function submitLetter(state: EnrolmentState): Promise<void> {
  const { session } = state
  const { frame, memory, step } = session
  const refuse = (mistake: () => string): void => frame.show(() => drawLetterForm(state, mistake))

  const drawUnderWay = (): PageScreen => ({
    title: state.texts().exchanging,
    body: [waitingLead(state.texts().exchangingHelp)],
  })
  const typo = findTypo(memory.typed)
  if (typo !== undefined) return refuse(() => describeTypo(session.texts(), typo))

  frame.show(drawUnderWay)
  try {
    const prepared = await prepareLetter(state, memory.typed)
    let replaces: string | undefined
    const finish = async (): Promise<void> => {
      frame.show(drawUnderWay)
      try {
        await exchangeLetter(state, prepared, replaces)
        session.memory = emptyMemory()
        state.hasJustEnrolled = true
        if (session.step === step) session.replace({ name: 'enrolment', view: 'save' })
        else redrawStart(state)
      } catch (error) {
        // The next screen tells the voter about the other exchange, and does not go on by itself.
        if (codeOf(error) === 'other-ballot') replaces = (error as PsephosError).tracker
        // The exchange might have received the key despite the error.
        if (session.step === step)
          frame.show(() => ({
            title: state.texts().notExchanged,
            body: drawError(error, retryButton(finish)),
          }))
      }
    }
    await finish()
  } catch (error) {
    const form = { draw: () => drawLetterForm(state), refuse, submit: () => submitLetter(state) }
    if (isOutage(error) && session.step === step) return showFormError(session, error, form)
    const mistake = await explainLetterError(state, error).catch((next: unknown) =>
      explainLetterError(state, next),
    )
    if (session.step === step) refuse(mistake)
  }
}

/**
 * Explains why a letter's code was refused.
 *
 * If the exchange is not open, the page cannot be sure that the code is the voter's own. There might be no
 * roll yet to check the code against, and a code from a link might belong to a stranger. The advice to try
 * again at a later date is therefore worded as a condition: it applies only if the code matches the one in
 * the voter's own letter.
 */
export async function explainLetterError(
  { session, election }: EnrolmentState,
  error: unknown,
): Promise<() => string> {
  if (codeOf(error) === 'unknown-credential') return () => session.texts().notOnRoll
  if (codeOf(error) !== 'not-open') return () => errorText(error)

  const later = findReserveOpening(await (await loadClient(session)).exchanges(election.uuid))
  return () => {
    const { notExchangeable, ifSameCall, ifSameLater } = session.texts()
    const advice = later === undefined ? ifSameCall : ifSameLater({ time: session.time(later) })
    return joinSentences([notExchangeable, advice])
  }
}
