/** Small elements that several screens use. */
import { type Child, element, foreign } from '../../parts/element.ts'
import type { Visit } from '../visit.ts'

export const paragraph = (...content: readonly Child[]): HTMLElement => element('p', {}, ...content)
export const lead = (text: string): HTMLElement => element('p', { class: 'lead' }, text)
export const panel = (...content: readonly Child[]): HTMLElement =>
  element('div', { class: 'panel' }, ...content)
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
