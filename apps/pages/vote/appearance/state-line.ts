/** A line whose sentence changes without moving the answers below it. */
import { element } from '../../parts/element.ts'

/** Lays one sentence for each state on top of the others. `show` makes one of them visible. */
export function createStateLine<State extends string>(
  texts: Readonly<Record<State, string>>,
): { readonly line: HTMLElement; readonly show: (state: State) => void } {
  const sentences = Object.entries<string>(texts).map(([state, text]) =>
    element('span', { 'data-state': state }, text),
  )
  return {
    line: element('p', { class: 'aside states', 'aria-live': 'polite' }, sentences),
    show: (state) => {
      for (const sentence of sentences) sentence.hidden = sentence.dataset.state !== state
    },
  }
}
