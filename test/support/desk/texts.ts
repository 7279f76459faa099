/**
 * Names the English messages by key, so that a test follows a rewording, and does not compile if its key goes.
 * `texts.polling.done({ count: 3 })` is a message with a value. A value that is left out can be anything.
 */
import { strict as assert } from 'node:assert'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, type Token } from '@messageformat/parser'
import type { Texts as ChangesTexts } from '../../../apps/locales/compiled/changes.ts'
import type { Texts as CountingTexts } from '../../../apps/locales/compiled/counting.ts'
import type { Texts as CustodyTexts } from '../../../apps/locales/compiled/custody.ts'
import type { Texts as DeskTexts } from '../../../apps/locales/compiled/desk.ts'
import type { Texts as LettersTexts } from '../../../apps/locales/compiled/letters.ts'
import type { Texts as OfficeTexts } from '../../../apps/locales/compiled/office.ts'
import type { Texts as ReportTexts } from '../../../apps/locales/compiled/report.ts'
import type { Texts as ResultsTexts } from '../../../apps/locales/compiled/results.ts'
import type { Texts as RulesTexts } from '../../../apps/locales/compiled/rules.ts'
import type { Texts as VerdictTexts } from '../../../apps/locales/compiled/verdict.ts'
import { ROOT } from '../source/source-files.ts'
import { ANY_WORDS, PagePart, TAGS, wordsPattern } from './shows.ts'

type Wordings<T> = T extends string
  ? PagePart
  : T extends (values: infer V) => string
    ? (values?: { readonly [K in keyof V]?: string extends V[K] ? V[K] | PagePart : V[K] }) => PagePart
    : { readonly [K in keyof T]: Wordings<T[K]> }

type Values = Readonly<Record<string, string | number | boolean | PagePart | undefined>>

export const texts = readMessages('desk') as Wordings<DeskTexts>
export const officeTexts = readMessages('office') as Wordings<OfficeTexts>
export const reportTexts = readMessages('report') as Wordings<ReportTexts>
export const changeTexts = readMessages('changes') as Wordings<ChangesTexts>
export const countingTexts = readMessages('counting') as Wordings<CountingTexts>
export const custodyTexts = readMessages('custody') as Wordings<CustodyTexts>
export const letterTexts = readMessages('letters') as Wordings<LettersTexts>
export const resultTexts = readMessages('results') as Wordings<ResultsTexts>
export const ruleTexts = readMessages('rules') as Wordings<RulesTexts>
export const verdictTexts = readMessages('verdict') as Wordings<VerdictTexts>

/** Reads the file or the folder of this name in `apps/locales/en/`. */
function readMessages(part: string): unknown {
  const files = globSync([`${part}.json`, `${part}/**/*.json`], { cwd: join(ROOT, 'apps/locales/en') })
  const groups = files.map((file) => JSON.parse(readFileSync(join(ROOT, 'apps/locales/en', file), 'utf8')))
  return mirror(Object.assign({}, ...groups), part)
}

function mirror(json: string | { readonly lines?: unknown }, key: string): unknown {
  if (typeof json !== 'string' && Array.isArray(json.lines)) return mirror(json.lines.join('\n'), key)
  if (typeof json !== 'string') {
    const group = {}
    for (const [name, inner] of Object.entries(json))
      Object.defineProperty(group, name, { get: () => mirror(inner as string, `${key}.${name}`) })
    return group
  }

  const tokens = parse(json)
  const word = (values: Values = {}): PagePart =>
    new PagePart(`${key} ${JSON.stringify(values)} ("${json}")`, patternOf(tokens, values))
  return tokens.every(({ type }) => type === 'content') ? word() : word
}

function patternOf(tokens: readonly Token[], values: Values, count?: Values[string]): string {
  const patterns = tokens.map((token) => {
    if (token.type === 'content') return wordsPattern(token.value)
    if (token.type === 'octothorpe') return valuePattern(count)
    const value = values[token.arg]
    if (token.type === 'argument' || token.type === 'function') return valuePattern(value)

    const isPlural = token.type !== 'select'
    const keys = isPlural ? [`=${value}`, value === 1 ? 'one' : 'other', 'other'] : [String(value), 'other']
    const chosen = keys.flatMap((key) => token.cases.filter((one) => one.key === key)).slice(0, 1)
    assert.equal(chosen.length, 1)
    const cases = value === undefined ? token.cases : chosen
    return `(?:${cases.map((one) => patternOf(one.tokens, values, isPlural ? value : count)).join('|')})`
  })
  return patterns.join('')
}

function valuePattern(value: Values[string]): string {
  if (value === undefined) return ANY_WORDS
  if (value instanceof PagePart) return `${TAGS}${value.pattern}${TAGS}`
  const spellings = new Set([String(value), value.toLocaleString('en')])
  return `${TAGS}(?:${[...spellings].map(wordsPattern).join('|')})${TAGS}`
}
