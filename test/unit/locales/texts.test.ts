/** The compiled texts of all parts in all languages. The build has compared their keys and placeholders. */
import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { LANGUAGES } from '../../../apps/locales/languages.ts'
import { rangeValues } from '../../../apps/locales/range.ts'
import { printable } from '../../../apps/office/base/format/text.ts'
import { ROOT } from '../../support/source/source-files.ts'

function partsOf(language: string): readonly string[] {
  return readdirSync(join(ROOT, 'apps/locales', language)).map((name) => name.replace('.json', ''))
}

/** The number that each placeholder gets. It needs the general form of a word in all languages. */
const numbers = new Map<string, number>()

function numberFor(name: string): number {
  if (!numbers.has(name)) numbers.set(name, 70_025 + 100 * numbers.size)
  return numbers.get(name)!
}

/** Returns values for any message. All conditions are `isTrue`; all other values are `count`, if given. */
function someValues(isTrue: boolean, count?: number): object {
  const get = (_: object, name: string) =>
    /^(?:is|has)[A-Z]/.test(name) ? isTrue : (count ?? numberFor(name))
  return new Proxy({}, { get })
}

/** Returns every text with its path, such as `voters.take`. Functions are called. */
function textsIn(value: unknown, path: string, values: object): readonly (readonly [string, string])[] {
  if (typeof value === 'string') return [[path, value]]
  if (typeof value === 'function') return [[path, value(values)]]
  return Object.entries(value as object).flatMap(([key, inner]) => textsIn(inner, `${path}.${key}`, values))
}

async function textsOf(part: string, language: string): Promise<unknown> {
  const { ALL_TEXTS, loadTexts } = await import(`../../../apps/locales/compiled/${part}.ts`)
  return ALL_TEXTS?.[language] ?? loadTexts(language)
}

/** Returns the values that a text shows, and the fields that it leaves for later, such as `{code}`. */
function valuesIn(text: string): readonly string[] {
  const digitsJoined = text.replace(/(?<=\d)[\s,.](?=\d25\b)/g, '')
  return [...new Set(digitsJoined.match(/(?:[7-9]\d|1\d\d)\d25|\{\w+\}/g))].sort()
}

describe('the texts', () => {
  for (const language of Object.keys(LANGUAGES)) {
    it(`say something that pages can show, for any count: ${language}`, async () => {
      for (const part of partsOf(language)) {
        const texts = await textsOf(part, language)
        for (const count of [0, 1, 2, 3, 11, 21, 125]) {
          for (const [path, text] of textsIn(texts, part, someValues(count % 2 === 0, count))) {
            assert.notEqual(text.trim(), '', path)
            assert.doesNotMatch(text, /undefined|NaN|\[object|=>/, path)
            // The desk replaces invisible characters. The pages need some of them for Arabic.
            if (part === 'desk')
              assert.equal(printable(text), text, `${path} has a character that pages do not show`)
          }
        }
      }
    })

    it(`show the same values and fields as in English: ${language}`, async () => {
      for (const part of partsOf(language)) {
        for (const values of [someValues(true), someValues(false)]) {
          const own = new Map(textsIn(await textsOf(part, language), part, values))
          for (const [path, english] of textsIn(await textsOf(part, 'en'), part, values))
            assert.deepEqual(valuesIn(own.get(path)!), valuesIn(english), path)
        }
      }
    })
  }

  it('name the kind of a range', () => {
    const kinds = [rangeValues(2, 2), rangeValues(0, 2), rangeValues(1, 2)].map(({ range }) => range)
    assert.deepEqual(kinds, ['exact', 'upTo', 'between'])
  })
})
