/** The compiler of translations: what it makes of messages, and what it refuses. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { buildLocales } from '../../../scripts/build/locales.ts'
import { compileMessages } from '../../../scripts/build/messages.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

function compile(english: unknown, russian: unknown = english) {
  return compileMessages({
    en: [{ path: 'en.json', json: english }],
    ru: [{ path: 'ru.json', json: russian }],
  })
}

/** Compiles one Russian message, and returns its text for the values. */
function say(message: unknown, values?: object, english: unknown = message): string {
  const code = compile({ a: english }, { a: message }).code.ru!
  const { a } = new Function(code.replace('export const TEXTS: Texts =', 'return'))()
  return values === undefined ? a : a(values)
}

async function writeLocales(root: string, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    const path = join(root, 'apps/locales', name)
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
  }
}

describe('a compiled message', () => {
  it('is a string if it has no placeholder', () => {
    assert.equal(say("It's '{code}' #1"), "It's {code} #1")
    assert.equal(say({ lines: ['a', '', 'b'] }), 'a\n\nb')
  })

  it('shows values as they are, and never adds them', () => {
    assert.equal(say('“{name}”', { name: "{x} '' # <b>" }), "“{x} '' # <b>”")
    assert.equal(say('{a}{b}', { a: 1, b: 2 }), '12')
    assert.equal(say('{a, select, other {{a}{b}}} => d.a', { a: 1, b: 2 }), '12 => d.a')
  })

  it('chooses the plural form of its language, and groups digits only for #', () => {
    const message = '{n, plural, =0 {none} one {one {n}} few {few} other {#}}'
    const said = [0, 1001, 22, 12_345].map((n) => say(message, { n }, '{n}'))
    assert.deepEqual(said, ['none', 'one 1001', 'few', '12\u00a0345'])
  })

  it('takes the other case for a value that is a member of every object', () => {
    assert.equal(say('{a, select, x {X} other {O}}', { a: 'constructor' }), 'O')
  })

  it('has the values of the English one in its type, with its note', () => {
    const { type } = compile(
      { '@a': 'A note.', a: '{name} {n} {isOn, select, true {on} other {off}}' },
      { a: '{name} {n, plural, other {#}} {isOn, select, true {1} other {0}}' },
    )
    assert.match(type, /A note.*name: string \| number; readonly n: number; readonly isOn: boolean/s)
  })
})

describe('the compiler of messages', () => {
  const SELECT = '{r, select, exact {x} other {y}}'
  const REFUSED: readonly (readonly [english: unknown, russian: unknown, complaint: string])[] = [
    [{ b: 'x' }, {}, 'ru.json: a.b: the key is missing'],
    [{ b: 'x' }, { b: 'x', c: 'x' }, 'ru.json: a.c: English does not have this key'],
    [['x', 'y'], ['x'], 'ru.json: a.1: the key is missing'],
    [{ b: 'x' }, 'x', 'ru.json: a: this must be a group, as in English'],
    ['x', null, 'ru.json: a: this must be a message, as in English'],
    [1, 1, 'en.json: a: this is not a message, a list or a group'],
    ['x', ' ', 'ru.json: a: the message is empty'],
    ['{name}', '{name} {nom}', 'ru.json: a: English does not have the placeholder {nom}'],
    ['{name}', 'x', 'ru.json: a: the placeholder {name} is missing'],
    ['{name}', "l'{name}' x", 'ru.json: a: the placeholder {name} is missing'],
    ['{n}', '{n, plural, one {#}}', 'ru.json: a: {n} has no case "other"'],
    ['{n}', '{n, date}', 'ru.json: a: {n} may only be a plural, a select or a plain number'],
    [
      SELECT,
      '{r, select, esatto {x} other {y}}',
      'ru.json: a: English does not have the case "esatto" of {r}',
    ],
    [SELECT, '{r, select, other {y}}', 'ru.json: a: the case "exact" of {r} is missing'],
    [SELECT, 'y', 'ru.json: a: the select of {r} is missing'],
    [SELECT, '{r, plural, other {y}}', 'ru.json: a: the select of {r} is missing'],
    [`{n, plural, other {${SELECT}}}`, '{n, plural, other {y}}', 'ru.json: a: the select of {r} is missing'],
    [
      '{r}',
      '{r} {r, select, exact {x} other {y}}',
      'ru.json: a: English does not have the case "exact" of {r}',
    ],
    ['{0}', '{0}', 'en.json: a: {0} is not a valid name for a placeholder'],
    [{ '@c': 'x', b: 'x' }, { b: 'x' }, 'en.json: a.@c: the note belongs to no key'],
  ]
  for (const [english, russian, message] of REFUSED)
    it(`refuses ${JSON.stringify(russian)}: ${message}`, () => {
      assert.throws(() => compile({ a: english }, { a: russian }), { message })
    })

  it('refuses wrong syntax and plural forms that the language lacks, and lists all mistakes', () => {
    assert.throws(() => compile({ a: '{n}', b: '{n}' }, { a: '{n', b: '{n, plural, two {#} other {#}}' }), {
      message: /^ru\.json: a: .+\nru\.json: b: .*two/,
    })
  })
})

describe('the build of translations', () => {
  const GOOD = { 'en/a.json': '{"x": "X"}', 'de/a.json': '\ufeff{"x": "Y"}' }

  const REFUSED: readonly (readonly [files: Record<string, string>, complaint: RegExp])[] = [
    [{ 'en/b.json': '{}' }, /^apps\/locales\/de\/b\.json: the file is missing$/],
    [{ 'de/b.json': '{}' }, /^apps\/locales\/de\/b\.json: English does not have this file$/],
    [{ 'it/a.json': '{}' }, /^apps\/locales\/it: add this language to apps\/locales\/languages\.ts$/],
    [{ 'de/a.json': '{"x": }' }, /^apps\/locales\/de\/a\.json: .*JSON/],
    [
      { 'en/a/b.json': '{"x": "X"}', 'de/a/b.json': '{"x": "X"}' },
      /a\/b\.json: x: .*a\.json defines this key/,
    ],
  ]
  for (const [files, message] of REFUSED)
    it(`refuses a wrong or missing file: ${Object.keys(files).join(', ')}`, () =>
      inTemporaryDirectory(async (root) => {
        await writeLocales(root, { ...GOOD, ...files })
        await assert.rejects(buildLocales(root, ['de', 'en']), { message })
      }))

  it("needs the desk's parts only in the desk's languages, and all other parts in every language", () =>
    inTemporaryDirectory(async (root) => {
      const build = () => buildLocales(root, ['de', 'en', 'pl'])
      await writeLocales(root, { ...GOOD, 'en/desk/b.json': '{"x": "X"}', 'de/desk/b.json': '{"x": "Y"}' })
      await assert.rejects(build(), { message: 'apps/locales/pl/a.json: the file is missing' })
      await writeLocales(root, { 'pl/a.json': '{}' })
      await assert.rejects(build(), { message: 'apps/locales/pl/a.json: x: the key is missing' })
      await writeLocales(root, { 'pl/a.json': '{"x": "Z"}' })
      await build()
      await writeLocales(root, { 'pl/desk/b.json': '{"x": "Z"}' })
      await assert.rejects(build(), { message: /pl\/desk\/b\.json: only DESK_LANGUAGES have this file$/ })
    }))

  for (const tag of ['pt-BR', 'pt_br', 'IT', 'i', 'ital'])
    it(`refuses the tag ${tag}`, () =>
      inTemporaryDirectory(async (root) => {
        await writeLocales(root, { ...GOOD, [`${tag}/a.json`]: '{"x": "Z"}' })
        await assert.rejects(buildLocales(root, ['de', 'en', tag]), {
          message: `apps/locales/languages.ts: the tag "${tag}" must be two or three small letters, such as "pt"`,
        })
      }))

  it('follows added and removed languages', () =>
    inTemporaryDirectory(async (root) => {
      const italian = join(root, 'apps/locales/compiled/a/it.ts')
      await writeLocales(root, { ...GOOD, 'it/a.json': '{"x": "Z"}' })
      await buildLocales(root, ['de', 'en', 'it'])
      assert.ok(existsSync(italian))
      await rm(join(root, 'apps/locales/it'), { recursive: true })
      await buildLocales(root, ['de', 'en'])
      assert.ok(!existsSync(italian))
    }))
})
