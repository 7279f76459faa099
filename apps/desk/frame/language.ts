/** The choice of a language: of all pages, which the desk remembers, and of a single text for voters. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { LANGUAGES } from '../../locales/index.ts'
import { type Html, html } from '../../office/html.ts'
import { linkTo, type Page } from '../page.ts'
import { button, form, hidden } from './parts.ts'

export const languagePage: Page = {
  path: 'language',
  needsNoNetwork: true,
  show: async () => ({ goTo: 'elections' }),
  take: async ({ folder }, sent) => {
    const language = sent.text('language')
    const place = sent.text('place')
    if (Object.hasOwn(LANGUAGES, language))
      await folder.settings.change((settings) => ({ ...settings, language }))
    // Only to a page of the desk.
    return { goTo: /^[a-z-]+(?:\?[\w=&%.-]*)?$/.test(place) ? place : 'elections' }
  },
}

/** Changes the language of all pages, and leads back to `place`. */
export function languageForm(texts: Texts, place: string): Html {
  return form(
    'language',
    html`${hidden('place', place)}<label for="desk-language" class="heard">${texts.language}</label>
${languageList('desk-language', texts)} ${button(texts.choose, undefined, 'plain')}`,
    { class: 'language' },
  )
}

/**
 * Shows a page again, with its text for voters in another language. `own` has the language that it has now,
 * and `id` is that of the text.
 */
export function textLanguageForm(
  texts: Texts,
  own: Texts,
  { page, id, query }: { page: string; id: string; query: Readonly<Record<string, string>> },
): Html {
  return html`<form action="${linkTo(page)}#${id}" class="language">${Object.entries(query).map(([name, value]) => hidden(name, value))}
<label for="text-language">${texts.textLanguage}</label> ${languageList('text-language', own)} ${button(texts.choose, undefined, 'plain')}</form>`
}

function languageList(id: string, { tag: chosen }: Texts): Html {
  return html`<select id="${id}" name="language">${Object.entries(LANGUAGES).map(
    ([tag, { name }]) =>
      html`<option value="${tag}" lang="${tag}"${tag === chosen ? html` selected` : undefined}>${name}</option>`,
  )}</select>`
}
