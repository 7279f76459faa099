/** Small elements that several screens use. */
import { type Child, element, foreign } from '../../parts/element.ts'
import { notice } from '../../parts/notices.ts'
import type { Visit } from '../visit.ts'

export const paragraph = (...content: readonly Child[]): HTMLElement => element('p', {}, ...content)
export const lead = (text: string): HTMLElement => element('p', { class: 'lead' }, text)
export const strong = (text: string): HTMLElement => paragraph(element('strong', {}, text))
export const folded = (summary: string, ...content: readonly Child[]): HTMLElement =>
  element('details', { class: 'unprinted' }, element('summary', {}, summary), ...content)
/** Draws paragraphs for "Rules and security of this vote". */
export const background = (...lines: readonly Child[]): HTMLElement =>
  notice('background', ...lines.map((line) => line && paragraph(line)))
export const actions = (...content: readonly Child[]): HTMLElement =>
  element('div', { class: 'actions' }, ...content)

/** Shows the reason for a change as the text of its author. */
export function reasonLine({ texts }: Visit, reason: string | undefined): Child {
  return reason !== undefined && paragraph(texts().reason, ' ', foreign(reason))
}

/** Returns the address of the observers' page, for one election if its id is given. */
export function resultsOf(uuid?: string): string {
  return uuid === undefined ? `results.html${location.search}` : `results.html${location.search}#${uuid}`
}
