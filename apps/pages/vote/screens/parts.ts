/** Small elements that several screens use. */
import { createFormat } from '../../../../client/format/index.ts'
import type { Election } from '../../../../client/pages.ts'
import { button, type ElementChild, element, userText } from '../../parts/element.ts'
import { ERROR_SUMMARY_ID, errorSummary, type FieldError } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { notice } from '../../parts/notices.ts'
import type { VoterSession } from '../session.ts'

export const paragraph = (...content: readonly ElementChild[]): HTMLElement => element('p', {}, ...content)
export const lead = (text: string): HTMLElement => element('p', { class: 'lead' }, text)
export const strong = (text: string): HTMLElement => paragraph(element('strong', {}, text))
export const folded = (summary: string, ...content: readonly ElementChild[]): HTMLElement =>
  element('details', { class: 'unprinted' }, element('summary', {}, summary), ...content)
/** Draws paragraphs for "Rules and security of this vote". */
export const background = (...lines: readonly ElementChild[]): HTMLElement =>
  notice('background', ...lines.map((line) => line && paragraph(line)))
export const actions = (...content: readonly ElementChild[]): HTMLElement =>
  element('div', { class: 'actions' }, ...content)

export type Fact = readonly [name: string, ...value: ElementChild[]]

/** Draws a list of names and values. */
export function drawFacts(facts: readonly Fact[]): HTMLElement {
  const rows = facts.map(([name, ...value]) =>
    element('div', {}, element('dt', {}, name), element('dd', {}, ...value)),
  )
  return element('dl', { class: 'facts' }, ...rows)
}

/** Shows the reason for a change as the text of its author. */
export function drawReason({ texts }: VoterSession, reason: string | undefined): ElementChild {
  return reason !== undefined && paragraph(texts().reason, ' ', userText(reason))
}

/** Returns the address of the observers' page, for one election if its id is given. */
export function resultsAddress(uuid?: string): string {
  return uuid === undefined ? `results.html${location.search}` : `results.html${location.search}#${uuid}`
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
  return element(
    'p',
    { class: 'quiet' },
    ...(paper === undefined ? [] : [userText(paper), ' · ']),
    voted > 0 ? turnout({ voted: number(voted), all, share: share(voted, voters) }) : listed({ all }),
  )
}

/** Draws the buttons of a form: one submits it, and one leads back. */
export function drawFormActions({ texts }: VoterSession, submit: string = texts().next): HTMLElement {
  const back = button(texts().back, () => history.back(), { class: 'plain' })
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
  return { title: session.common().errorTitle({ title }), body: [summary, ...body], focus: ERROR_SUMMARY_ID }
}
