/**
 * The texts of a page in the chosen language. English is part of the page; other languages are loaded when
 * somebody wants them. The choice is in the address (`?lang=de`), so that a reload keeps it, a link can make
 * it, and the device stores nothing.
 */

import {
  type Texts as CommonTexts,
  TEXTS as ENGLISH,
  loadTexts as loadCommonTexts,
} from '../../locales/compiled/pages.ts'
import { bestLanguage, type Language } from '../../locales/index.ts'
import { speak } from './original.ts'

/** Loads the texts of a part in one language. */
type Load<T> = (language: Language) => Promise<T>

/** The texts of a page, in one language at a time. */
export interface Translation<T> {
  language(): Language
  /** The page's own texts. */
  texts(): T
  /**
   * Loads the texts of another language, then changes to it. Rejects if they cannot be loaded; the language
   * then stays.
   */
  choose(language: Language): Promise<void>
  /**
   * Adds the texts of a part of the page that is loaded later. From now on, they change with the language.
   */
  add<U>(english: U, load: Load<U>): Promise<() => U>
}

/** Texts in the languages that were needed so far. */
interface Table<T> {
  load(language: Language): Promise<void>
  /** In English as long as the language is not loaded. */
  in(language: Language): T
}

function tableOf<T>(english: T, load: Load<T>): Table<T> {
  const known = new Map<Language, T>([['en', english]])
  return {
    load: async (language) => {
      if (!known.has(language)) known.set(language, await load(language))
    },
    in: (language) => known.get(language) ?? english,
  }
}

/** The texts that all pages share. */
const common = tableOf(ENGLISH, loadCommonTexts)

/** Returns the texts that all pages share: in English as long as the others are not loaded. */
export function commonTexts(language: Language): CommonTexts {
  return common.in(language)
}

/** Begins with the language of the address or of the browser. `load` loads the page's own texts. */
export async function openTranslation<T>(english: T, load: Load<T>): Promise<Translation<T>> {
  let language: Language = 'en'
  const own = tableOf(english, load)
  const tables: { load(language: Language): Promise<void> }[] = [common, own]
  const change = async (next: Language): Promise<void> => {
    await Promise.all(tables.map((table) => table.load(next)))
    language = next
    speak(next)
  }
  const named = new URLSearchParams(location.search).get('lang')
  // Without its texts, the page is still of use in English.
  await change(bestLanguage([...(named === null ? [] : [named]), ...navigator.languages])).catch(
    () => undefined,
  )
  return {
    language: () => language,
    texts: () => own.in(language),
    choose: async (next) => {
      await change(next)
      const address = new URL(location.href)
      address.searchParams.set('lang', next)
      history.replaceState(history.state, '', address)
    },
    add: async (more, loadMore) => {
      const table = tableOf(more, loadMore)
      tables.push(table)
      await table.load(language).catch(() => undefined)
      return () => table.in(language)
    },
  }
}
