/**
 * Says what others can still find out, whatever the exchange and the page hide. docs/threat-model.md has the
 * whole list.
 */
import { element } from '../../../parts/element.ts'
import type { State } from '../state.ts'

/**
 * Lists it. With `hides`, registrars do not know whose key it is. Without `logIn`, the voter had a letter.
 */
export function remains(
  { texts }: Pick<State, 'texts'>,
  { hides, logIn = true }: { readonly hides: boolean; readonly logIn?: boolean },
): HTMLElement {
  const { remains: question, remainsLogIn, remainsAddress, remainsPage } = texts()
  const answers = [...(logIn ? [remainsLogIn] : []), ...(hides ? [remainsAddress] : []), remainsPage]
  return element(
    'details',
    { class: 'unprinted' },
    element('summary', {}, question),
    element('ul', {}, ...answers.map((answer) => element('li', {}, answer))),
  )
}
