/** Lists what others can still find out about a voter. docs/threat-model.md has the whole list. */
import { element } from '../../../parts/element.ts'
import type { State } from '../state.ts'

/**
 * Draws the collapsed list of what others can find out. `hides` is true if an exchange prevents the
 * registrars from learning who owns the key. `logIn` is false if the voter used a letter.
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
