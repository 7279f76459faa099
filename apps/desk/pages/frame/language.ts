/** Lets the clerk choose the language of all pages, or of a single text for voters. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { DESK_LANGUAGES, isDeskLanguage, LANGUAGES, type Language } from '../../../locales/languages.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { type DeskPage, linkTo } from '../page.ts'
import { stack } from './components.ts'
import { button, hidden, hiddenFields, postForm, select } from './fields.ts'

export const languagePage: DeskPage = {
  path: 'language',
  needsNoNetwork: true,
  show: async () => ({ goTo: 'elections' }),
  submit: async ({ folder }, form) => {
    const language = form.text('language')
    const place = form.text('place')
    if (isDeskLanguage(language)) await folder.settings.set({ language })
    // Redirect only to a page of the desk.
    return { goTo: /^[a-z-]+(?:\?[\w=&%.-]*)?$/.test(place) ? place : 'elections' }
  },
}

/** Draws the form that changes the language of all pages and then returns to `place`. */
export function languageForm(texts: Texts, place: string): Html {
  return postForm(
    'language',
    [
      hidden('place', place),
      html`<label for="desk-language" class="heard">${texts.language}</label>`,
      html`${languageList('desk-language', texts.tag)} ${button(texts.choose, undefined, 'plain')}`,
    ],
    { class: 'language' },
  )
}

/**
 * Draws a form that reloads the page to show a text for voters, such as a notice, in another language. `own`
 * names the language that the text is in now. `id` identifies the HTML element that shows the text. Letters
 * and e-mails (`isLetter`) come in more languages than the desk's texts.
 */
export function textLanguageForm(
  texts: Texts,
  own: { readonly tag: Language },
  {
    page,
    id,
    query,
    isLetter,
  }: { page: string; id: string; query: Readonly<Record<string, string>>; isLetter?: true },
): Html {
  const content = stack([
    hiddenFields(query),
    html`<label for="text-language">${texts.textLanguage}</label>`,
    languageList(
      'text-language',
      own.tag,
      isLetter ? (Object.keys(LANGUAGES) as Language[]) : DESK_LANGUAGES,
    ),
    button(texts.choose, undefined, 'plain'),
  ])
  return html`<form action="${linkTo(page)}#${id}" class="language">${content}</form>`
}

function languageList(id: string, chosen: Language, offered: readonly Language[] = DESK_LANGUAGES): Html {
  const options = offered.map((tag) => ({ value: tag, lang: tag, text: LANGUAGES[tag].name }))
  return select({ id, name: 'language', chosen, options })
}
