/** Loads the code and the texts of rules and verdicts when a screen first needs them. */

import { getOrInsert } from '../../../../core/base/collections.ts'
import type { Language } from '../../../locales/languages.ts'
import { div, paragraph, waitingLine } from '../../parts/element.ts'
import { errorText, missingPartError } from '../../parts/errors.ts'
import type { DomNodes } from '../../parts/nodes.ts'
import type { ObserverLocale } from '../parts.ts'
import type { VerdictDrawer } from './drawer.ts'

const drawers = new Map<Language, VerdictDrawer>()

/**
 * Returns an element that `fill` fills as soon as the code has loaded. Later calls fill it at once, so that
 * the page does not jump when it refreshes.
 */
export function drawLater(locale: ObserverLocale, fill: (drawer: VerdictDrawer) => DomNodes): HTMLElement {
  const loaded = drawers.get(locale.language)
  if (loaded !== undefined) return div(fill(loaded))

  const container = div(waitingLine(locale.texts.asking))
  import('./drawer.ts')
    .then(async ({ loadDrawer }) => {
      const created = await loadDrawer(locale)
      // All parts of a screen share the first drawer, so that they share its count.
      const drawer = getOrInsert(drawers, locale.language, () => created)
      container.replaceChildren(...fill(drawer))
    })
    .catch((cause: unknown) => {
      container.replaceChildren(paragraph(errorText(missingPartError(cause))))
    })
  return container
}
