/**
 * The texts of the pages in all languages. Their form is checked by the compiler; here, that every language
 * has a file in every folder, and that each text says something.
 */
import assert from 'node:assert/strict'
import { LANGUAGES } from '../../../apps/pages/parts/languages.ts'

const FOLDERS = [
  'parts',
  'parts/custody',
  'vote',
  'vote/enrolment',
  'vote/kinds',
  'results',
  'results/counting',
]

/** Arguments for texts that are functions: what they say must contain each time and name that comes in. */
const MARK = '¤'

/** Returns each text with its path, such as `recount.title`. */
function textsIn(value: unknown, path = ''): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null) return [[path, value]]
  return Object.entries(value).flatMap(([key, inner]) => textsIn(inner, path === '' ? key : `${path}.${key}`))
}

async function textsOf(folder: string, language: string): Promise<ReadonlyMap<string, unknown>> {
  const { TEXTS } = await import(`../../../pages/${folder}/texts/${language}.ts`)
  return new Map(textsIn(TEXTS))
}

describe('the languages of the pages', () => {
  for (const folder of FOLDERS) {
    for (const language of Object.keys(LANGUAGES)) {
      it(`${language} has every text of ${folder}/`, async () => {
        const english = await textsOf(folder, 'en')
        const texts = await textsOf(folder, language)
        // English has the words of the checks elsewhere.
        const missing = [...english.keys()].filter((path) => !texts.has(path) && path !== 'recount.words')
        assert.deepEqual(missing, [])
        for (const [path, text] of texts)
          assert.ok(typeof text === 'function' || (typeof text === 'string' && text.trim() !== ''), path)
      })
    }
  }

  it('keep the names and times that come into a text', async () => {
    for (const folder of FOLDERS) {
      const english = await textsOf(folder, 'en')
      for (const language of Object.keys(LANGUAGES)) {
        for (const [path, text] of await textsOf(folder, language)) {
          const original = english.get(path)
          if (typeof text !== 'function' || typeof original !== 'function') continue
          const said = textWith(original)
          if (said === undefined) continue
          const count = said.split(MARK).length
          assert.equal(textWith(text)?.split(MARK).length, count, `${language}: ${path}`)
        }
      }
    }
  })
})

/**
 * Calls a text with the mark in the place of each argument; undefined for texts that take something else than
 * names and times.
 */
function textWith(text: unknown): string | undefined {
  try {
    const said: unknown = (text as (...values: readonly string[]) => unknown)(MARK, MARK, MARK)
    return typeof said === 'string' ? said : undefined
  } catch {
    return undefined
  }
}
