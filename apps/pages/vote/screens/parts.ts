/** Small elements that several screens use. */

import { createFormat } from '../../../../client/format/format.ts'
import { writeLink } from '../../../../client/links.ts'
import type { Election } from '../../../../client/pages.ts'
import {
  bold,
  button,
  disclosure,
  type ElementAttributes,
  type ElementChild,
  element,
  h2,
  lead,
  PLAIN,
  paragraph,
  quietLine,
  SECONDARY,
  styled,
  userText,
} from '../../parts/element.ts'
import {
  ERROR_SUMMARY_ID,
  errorDetails,
  errorSummary,
  errorText,
  type FieldError,
} from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import { commonTexts } from '../../parts/translation.ts'
import type { VoterSession } from '../session.ts'

export const strong = (...content: ElementChild[]): HTMLElement => paragraph(bold(content))
export const folded = (summary: string, ...content: readonly ElementChild[]): HTMLElement =>
  disclosure(summary, content, { class: 'unprinted' })
/** Draws paragraphs for "Rules and security of this vote". */
export const background = (...lines: readonly ElementChild[]): HTMLElement =>
  notice(
    'background',
    lines.map((line) => line && paragraph(line)),
  )
export const actions = (...content: readonly ElementChild[]): HTMLElement => styled('div', 'actions', content)

/** Draws a line with a button that looks like a link. */
export function plainButtonLine(text: string, act: () => unknown, id?: string): HTMLElement {
  return paragraph(button(text, act, { id, ...PLAIN }))
}

/** Draws a button beside the main one, in a row of its own. */
export function secondaryAction(text: string, act: () => unknown, id?: string): HTMLElement {
  return actions(button(text, act, { id, ...SECONDARY }))
}

/** Draws a notice with a heading. */
export function drawWarning(rank: 'act' | 'know', heading: string, help?: string): HTMLElement {
  return notice(rank, h2(heading), help !== undefined && paragraph(help))
}

export function retryButton(retry: () => unknown, attributes?: ElementAttributes): HTMLElement {
  return button(commonTexts().tryAgain, retry, attributes)
}

/** Says what has gone wrong. A button stands between that text and the details. */
export function drawError(error: unknown, retry?: HTMLElement): ElementChild[] {
  return [lead(errorText(error)), retry && actions(retry), errorDetails(error)]
}

export function drawOpensAt(session: VoterSession, { opensAt }: Election): HTMLElement {
  return paragraph(session.texts().opensAt({ time: session.time(opensAt) }))
}

/** Returns the address of this page, without a language or a link. */
export function pageAddress(): string {
  return location.origin + location.pathname
}

/** Shows the reason for a change as the text of its author. */
export function drawReason({ texts }: VoterSession, reason: string | undefined): ElementChild {
  return reason !== undefined && paragraph(texts().reason, ' ', userText(reason))
}

/** Returns the address of the observers' page, for one election if its id is given. */
export function resultsAddress(uuid?: string): string {
  return writeLink({ page: 'results', id: uuid }, '', location.search)
}

/** Draws the button that leads to the result of an election or a series. */
export function drawResultButton({ texts }: VoterSession, id: string): HTMLElement {
  return actions(element('a', { class: 'button', href: resultsAddress(id) }, texts().toResult))
}

/**
 * Says how many voters have an online ballot that counts, or only the size of the roll if none has. `paper`
 * names the ballot paper, because each paper has its own roll.
 */
export function drawTurnout(
  session: VoterSession,
  { voted, voters }: Election,
  paper?: string,
): ElementChild {
  if (!voters) return undefined

  const { turnout, listed } = session.texts()
  const { number, share } = createFormat(session.language())
  const all = number(voters)
  return quietLine(
    paper !== undefined && [userText(paper), ' · '],
    voted > 0 ? turnout({ voted: number(voted), all, share: share(voted, voters) }) : listed({ all }),
  )
}

/** Draws the buttons of a form: one submits it, and one leads back. */
export function drawFormActions({ texts }: VoterSession, submit: string = texts().next): HTMLElement {
  const back = button(texts().back, () => history.back(), PLAIN)
  return actions(element('button', {}, submit), back)
}

/** Returns the screen of a form. If there is a mistake, the title says so, and its summary gets the focus. */
export function drawFormScreen(
  session: VoterSession,
  title: string,
  mistake: FieldError | undefined,
  body: readonly ElementChild[],
): PageScreen {
  if (mistake === undefined) return { title, body }
  const summary = errorSummary(session.texts().mistakes, mistake)
  return { title: commonTexts().errorTitle({ title }), body: [summary, body], focus: ERROR_SUMMARY_ID }
}
