/**
 * The translations of a draft, which come from its file or from a copied election. They are keyed by the
 * original text, so they move with it. If the clerk changes that text, its translations no longer fit.
 */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/html.ts'
import { type DraftContent, fieldsIn } from '../../store/draft.ts'
import { largePanel, list, paragraph } from '../frame/components.ts'
import { button } from '../frame/fields.ts'

/** The id and the value of the button that removes outdated translations. */
export const DROP_TRANSLATIONS = 'drop-translations'

/** Returns the translated texts that the draft no longer has. */
export function outdatedTexts({ translations, ...draft }: DraftContent): readonly string[] {
  const present = new Set(textsIn(draft))
  const originals = Object.values(fieldsIn(translations)).flatMap((pairs) => Object.keys(fieldsIn(pairs)))
  return [...new Set(originals)].filter((text) => !present.has(text))
}

function textsIn(value: unknown): readonly string[] {
  return typeof value === 'string' ? [value] : Object.values(fieldsIn(value)).flatMap(textsIn)
}

export function withoutOutdated(draft: DraftContent): DraftContent {
  const outdated = outdatedTexts(draft)
  const languages = Object.entries(fieldsIn(draft.translations)).flatMap(([language, pairs]) => {
    const kept = Object.entries(fieldsIn(pairs)).filter(([text]) => !outdated.includes(text))
    return kept.length === 0 ? [] : [[language, Object.fromEntries(kept)]]
  })
  return { ...draft, translations: languages.length === 0 ? undefined : Object.fromEntries(languages) }
}

/** Lists the outdated translations, with the button that removes them. */
export function outdatedHtml({ editor: t }: Texts, draft: DraftContent): Html | undefined {
  const outdated = outdatedTexts(draft)
  if (outdated.length === 0) return undefined
  return largePanel([
    paragraph(t.outdated),
    list(outdated.map(userText)),
    button(t.dropTranslations, DROP_TRANSLATIONS, 'secondary', { id: DROP_TRANSLATIONS }),
  ])
}
