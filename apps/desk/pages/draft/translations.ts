/**
 * The form for the translations of a draft. They are keyed by the original text, so they move with it. If the
 * clerk changes that text, its translations no longer fit.
 */

import { hasFields } from '../../../../core/base/collections.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { LANGUAGES, type Language } from '../../../locales/languages.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { userText } from '../../../office/base/format/html.ts'
import { outdatedTexts, translatableTexts } from '../../model/draft.ts'
import type { DraftContent } from '../../store/draft.ts'
import type { SubmittedForm } from '../forms.ts'
import { actions, details, list, type PageContent, paragraph } from '../frame/components.ts'
import { button, field, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { numbersIn } from './order.ts'

/** The id and the value of the button that removes outdated translations. */
export const DROP_TRANSLATIONS = 'drop-translations'

/** Draws a button for each language, and lists the outdated translations. */
export function drawTranslations({ draft: t, editor, tag }: Texts, draft: DraftContent): PageContent {
  const outdated = outdatedTexts(draft)
  const buttons = Object.entries(LANGUAGES).map(([lang, { name }]) =>
    button(draft.translations?.[lang] ? `${name} ✓` : name, `translate-${lang}`, 'secondary', { lang }),
  )
  const drop = button(editor.dropTranslations, DROP_TRANSLATIONS, 'secondary', { id: DROP_TRANSLATIONS })

  return [
    details(t.translate, actions(buttons)),
    outdated.length > 0 && [
      paragraph(translate(say.draft['translation-outdated'], tag)),
      list(outdated.map(userText)),
      drop,
    ],
  ]
}

/** Draws a field for each text. The form carries the originals, because another window can change them. */
export function drawTranslationFields(texts: Texts, draft: DraftContent, lang: Language): PageContent {
  const known = new Map(Object.entries(draft.translations?.[lang] ?? {}))
  const fields = translatableTexts(draft).map((text, i) => {
    const value = known.get(text) ?? ''
    const lines = text.length > 60 || (text + value).includes('\n') ? 4 : 1
    return [
      hidden(`original-${i}`, text),
      field({ name: `translation${i}`, label: text, value, lines, more: { lang } }),
    ]
  })
  return [hidden('into', lang), paragraph(texts.draft.translateHint), fields]
}

/** Reads these fields. An empty one removes its translation. */
export function takeTranslations(
  form: SubmittedForm,
  draft: DraftContent,
  lang: Language,
): DraftContent['translations'] {
  const { [lang]: before, ...others } = draft.translations ?? {}
  const typed = numbersIn(form, 'original').map(
    (i) => [form.exact(`original-${i}`), form.text(`translation${i}`)] as const,
  )
  const pairs = [...new Map([...Object.entries(before ?? {}), ...typed])].filter(([, text]) => text !== '')
  const translations =
    pairs.length === 0 ? others : { ...draft.translations, [lang]: Object.fromEntries(pairs) }
  return hasFields(translations) ? translations : undefined
}
