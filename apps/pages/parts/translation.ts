/**
 * Provides a page's texts in the chosen language. English is built in; other languages are loaded on demand.
 * The choice of language is kept in the URL (`?lang=de`), so it survives a reload, works in links and needs
 * no browser storage.
 */

import { ignoreError } from '../../../core/base/unknown.ts'
import {
  type Texts as CommonTexts,
  TEXTS as ENGLISH,
  loadTexts as loadCommonTexts,
} from '../../locales/compiled/pages.ts'
import { bestLanguage, type Language } from '../../locales/languages.ts'
import { pageLanguage, setLanguage } from './original.ts'

/** Loads the texts of one part of the page in one language. */
type Load<T> = (language: Language) => Promise<T>

/** The texts of a page, in one language at a time. */
export interface PageTranslation<T> {
  language(): Language
  /** The page's own texts. */
  texts(): T
  /** Loads another language and switches to it. If loading fails, rejects and keeps the current language. */
  choose(language: Language): Promise<void>
  /**
   * Adds the texts for a part of the page that is loaded on demand. Resolves to a function that returns those
   * texts in the current language.
   */
  add<U>(english: U, load: Load<U>): Promise<() => U>
}

/** The texts of one part of the page, in each language that has been loaded so far. */
interface Table<T> {
  load(language: Language): Promise<void>
  /** Returns the texts in a language, or in English until that language is loaded. */
  in(language: Language): T
}

function createTable<T>(english: T, load: Load<T>): Table<T> {
  const known = new Map<Language, T>([['en', english]])
  return {
    load: async (language) => {
      if (!known.has(language)) known.set(language, await load(language))
    },
    in: (language) => known.get(language) ?? english,
  }
}

/** The texts that all pages share. */
const common = createTable(ENGLISH, loadCommonTexts)

/** Returns the texts that all pages share, in the page's language. */
export function commonTexts(): CommonTexts {
  return common.in(pageLanguage() as Language)
}

/**
 * Loads the texts in the language that the URL specifies, or else in the browser's preferred language. The
 * `load` callback fetches the page's own texts.
 */
export async function openTranslation<T>(english: T, load: Load<T>): Promise<PageTranslation<T>> {
  let language: Language = 'en'
  const pageTable = createTable(english, load)
  const tables: { load(language: Language): Promise<void> }[] = [common, pageTable]
  const change = async (next: Language): Promise<void> => {
    await Promise.all(tables.map((table) => table.load(next)))
    language = next
    setLanguage(next)
  }

  const named = new URLSearchParams(location.search).get('lang') ?? ''
  // If loading fails, the page still works in English.
  await change(bestLanguage([named, ...navigator.languages])).catch(ignoreError)

  return {
    language: () => language,
    texts: () => pageTable.in(language),
    choose: async (next) => {
      await change(next)
      const address = new URL(location.href)
      address.searchParams.set('lang', next)
      history.replaceState(history.state, '', address)
    },
    add: async (more, loadMore) => {
      const table = createTable(more, loadMore)
      tables.push(table)
      await table.load(language).catch(ignoreError)
      return () => table.in(language)
    },
  }
}
