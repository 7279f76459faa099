/**
 * Every refusal that a clerk can meet has a message in the clerk's language. The office throws a `Refusal`, whose type
 * demands a message. An error of the client or of the ledger is worded by its code.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { findCodeText } from '../../../apps/desk/pages/frame/errors.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { importsOf } from '../../support/source/architecture-rules.ts'
import {
  aSourceFile,
  filesBelow,
  ROOT,
  type SourceFile,
  sourceFiles,
} from '../../support/source/source-files.ts'

/** The files that define the errors, or only pass on the code and the reason of the ledger. */
const DEFINING = [
  'apps/office/base/error.ts',
  'apps/office/base/diagnostics/refusal.ts',
  'apps/office/network/transactions.ts',
]

/** The files whose English refusals no clerk meets, each with the reason. */
const UNMET: Readonly<Record<string, string>> = {
  'apps/office/importing/tables/times.ts': 'the forms of the desk word an unclear time at its field',
  'apps/office/importing/tables/yaml-or-json.ts': 'the desk passes only JSON that it has written itself',
  'apps/enrolment/entries/entry.ts': 'the desk words a refused entry by the code of its warning',
  'apps/enrolment/log-in/token.ts': 'the desk words a refused token as a refused entry',
}

/** The codes that only the work of voters, trustees or validators can cause, or another kind of store. */
const NOT_AT_DESK = `
  aborted answers-invalid board-full code-invalid desk-failed earlier-not-final not-enrolling other-ballot slowed-down
  receipt-malformed store-damaged store-failed store-in-use ballot-exists ballot-invalid too-often
  unknown-trustee trustee-excluded wrong-attempt wrong-step step-done ceremony-invalid shuffle-invalid
  decryption-exists decryption-invalid unknown-validator already-convicted convicted measure-invalid
  stale-motion motion-exists too-many-motions unknown-motion already-approved`.split(/\s+/)

/** The codes that the office handles itself. */
const HANDLED = ['piece-exists']

/** Returns the files that `entry` loads, however indirectly. An import of types alone loads nothing. */
function listReached(entry: string, files: readonly SourceFile[]): readonly SourceFile[] {
  const byPath = new Map(files.map((file) => [file.path, file]))
  const reached = new Set([byPath.get(entry)!])
  for (const file of reached) {
    const code = aSourceFile(file.path, file.text.replace(/^(?:import|export) type [^']*from '.*/gm, ''))
    for (const { specifier } of importsOf(code)) {
      const imported = byPath.get(posix.join(posix.dirname(file.path), specifier))
      if (imported) reached.add(imported)
    }
  }
  return [...reached]
}

function findEnglishErrors(files: readonly SourceFile[]): readonly string[] {
  return listReached('apps/desk/server.ts', files)
    .filter(({ code }) => /\b(?:new|extends) OfficeError\b|\busageError\(/.test(code))
    .map(({ path }) => path)
    .filter((path) => !DEFINING.includes(path))
}

/** Returns the files that call `refuse` of `core/base/result.ts`, which takes only an English text. */
function findEnglishRefusals(files: readonly SourceFile[]): readonly string[] {
  return listReached('apps/desk/server.ts', files)
    .filter(({ text }) => /^import \{[^}]*\brefuse\b[^}]*\} from '[^']*\/base\/result\.ts'/m.test(text))
    .map(({ path }) => path)
}

/** Reads the members of a union of strings from its source. */
function readUnion(path: string, name: string): readonly string[] {
  const [, union = ''] =
    new RegExp(`type ${name} =(.*?)\\n(?:\\n|export)`, 's').exec(readFileSync(join(ROOT, path), 'utf8')) ?? []
  const codes = [...union.matchAll(/^ +\| '([a-z-]+)'/gm)].map(([, code]) => code!)
  assert.notEqual(codes.length, 0, name)
  return codes
}

function findUnworded(codes: readonly string[]): readonly string[] {
  return codes.filter((code) => ![...NOT_AT_DESK, ...HANDLED].includes(code) && !findCodeText(TEXTS, code))
}

/** Returns the key of each English message that shows a value which its translation lacks, with that value. */
function findLostValues(english: unknown, translated: unknown, key = ''): readonly string[] {
  if (typeof english !== 'string')
    return Object.entries(english as object).flatMap(([name, part]) =>
      name.startsWith('@') ? [] : findLostValues(part, Object(translated)[name], `${key}.${name}`),
    )

  // A word in braces that follows the key of a `select` or `plural` is a text, and no value.
  const values = [...english.matchAll(/\{(\w+)(?:\}|, (?:number|date|time))/g)].filter(
    ({ index }) => !/(?:select,|plural,|selectordinal,|\}) [\w=-]+ $/.test(english.slice(0, index)),
  )
  return values
    .filter(([, name]) => !new RegExp(`\\{${name}[,}]`).test(`${translated}`))
    .map(([, name]) => `${key} ${name}`)
}

describe('the refusals that a clerk can meet', () => {
  it('are never built from an English text', () => {
    const planted = [
      aSourceFile(
        'apps/desk/server.ts',
        "import { a } from './a.ts'\nimport type { C } from '../cli/c.ts'\n",
      ),
      aSourceFile('apps/desk/a.ts', "export const a = () => import('../office/b.ts')\n"),
      aSourceFile('apps/office/b.ts', "throw new OfficeError('busy', 'try again')\n"),
      aSourceFile('apps/cli/c.ts', "throw usageError('give --key')\n"),
    ]
    assert.deepEqual(findEnglishErrors(planted), ['apps/office/b.ts'])
    assert.deepEqual(findEnglishErrors(sourceFiles(['apps'])), [])
  })

  it('are never returned by a reader with only an English text', () => {
    const english = "import { ok, refuse } from '../../core/base/result.ts'\nrefuse('busy', 'try again')\n"
    const planted = [
      aSourceFile('apps/desk/server.ts', "import './a.ts'\nimport { b } from '../office/b.ts'\n"),
      aSourceFile('apps/desk/a.ts', "field.refuse('cost-high', 'the words of a command')\n"),
      aSourceFile('apps/office/b.ts', english),
      aSourceFile('apps/cli/c.ts', english),
    ]
    assert.deepEqual(findEnglishRefusals(planted), ['apps/office/b.ts'])
    assert.deepEqual(findEnglishRefusals(sourceFiles(['apps'])).toSorted(), Object.keys(UNMET).toSorted())
  })

  it('have a message for each code of the client and of the ledger', () => {
    assert.deepEqual(findUnworded(['no-peer', 'planted']), ['planted'])
    const codes = [
      ...readUnion('client/error.ts', 'PsephosErrorCode'),
      ...readUnion('client/error.ts', 'ClientErrorCode'),
      ...readUnion('core/ledger/transactions/transaction.ts', 'RejectionCode'),
    ]
    assert.deepEqual(findUnworded(codes), [])
  })

  it('show in Japanese each value that they show in English', () => {
    const planted = { a: 'Line {line}: {count, plural, one {voter} other {{name}}}' }
    assert.deepEqual(findLostValues(planted, { a: '{name}' }), ['.a line'])

    const read = (path: string): unknown => JSON.parse(readFileSync(join(ROOT, path), 'utf8'))
    const lost = filesBelow('apps/locales/en/office').flatMap((path) =>
      findLostValues(read(path), read(path.replace('/en/', '/ja/')), path),
    )
    assert.deepEqual(lost, [])
  })
})
