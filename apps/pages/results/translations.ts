/** Lists an election's translations, so that registrars can read all of them before they sign the roll. */
import { readDescription } from '../../../client/queries/translations.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { AS_WRITTEN, disclosure, element, inOrder, paragraph } from '../parts/element.ts'
import { allTranslations } from '../parts/original.ts'
import { type ObserverLocale, section } from './parts.ts'

/**
 * Lists each original text with its translation, grouped by language. Returns undefined if the election has
 * no translations. Registrars read them before they sign the roll.
 */
export function drawTranslations({ texts }: ObserverLocale, record: ElectionRecord): HTMLElement | undefined {
  const { draft, roll } = record
  const hasFile = readDescription(draft.description).file !== undefined
  if (!hasFile && companionOf(record).translations === undefined) return undefined

  const languages = Object.entries(allTranslations()).map(([language, pairs]) =>
    disclosure(language, drawPairs(pairs)),
  )
  // Mention a missing translations file only until the roll is signed. The note is meant for registrars who
  // have yet to sign.
  if (languages.length === 0 && roll !== undefined) return undefined
  return section(
    texts.translations,
    languages.length === 0 ? paragraph(texts.translationsMissing) : languages,
  )
}

function drawPairs(pairs: Readonly<Record<string, string>>): HTMLElement {
  const items = Object.entries(pairs).flatMap(([original, translation]) => [
    element('dt', AS_WRITTEN, inOrder(original)),
    element('dd', AS_WRITTEN, inOrder(translation)),
  ])
  return element('dl', {}, items)
}
