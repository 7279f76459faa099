/**
 * Writes the commands, exports and settings of a release into its file in this folder, and adds its types to
 * the files of types: `npx tsx test/promises/make-lists.ts 30508cf`. What only a running network shows
 * (routes, metrics and fields) comes from `test/fixtures/make-30508cf.ts`.
 */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Command } from 'commander'
import { type ReleaseName, releasedDirectory, releasedProgram } from '../support/releases/released.ts'
import type { ReleasedCommand } from './released.ts'

const name = process.argv[2] as ReleaseName
assert.ok(releasedProgram(name) !== undefined, 'a release is built from the history of a whole checkout')
const at = (path: string): string => join(releasedDirectory(name), path)

function commandsOf(command: Command, words: readonly string[]): readonly ReleasedCommand[] {
  const mandatory = command.options.flatMap((one) => (one.mandatory ? [one.long ?? ''] : []))
  const own = {
    command: words.join(' '),
    arguments: command.registeredArguments.map((one) =>
      one.required ? `<${one.name()}>` : `[${one.name()}]`,
    ),
    options: command.options.map(({ flags }) => flags),
    ...(mandatory.length > 0 && { mandatory }),
  }
  return [own, ...command.commands.flatMap((one) => commandsOf(one, [...words, one.name()]))]
}

/** The names that a file of declarations exports. */
function namesIn(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8').replace(/\/\*.*?\*\//gs, '')
  const listed = [...text.matchAll(/^export (?:type )?\{(.*?)\}/gms)].flatMap(([, list = '']) =>
    list.split(','),
  )
  const declared = [...text.matchAll(/^export (?:type|interface) (\w+)/gm)].map(([, one = '']) => one)
  const others = [...text.matchAll(/^export (?:type )?\* from ['"](.*)\.[jt]s['"]/gm)].flatMap(([, path]) =>
    namesIn(join(dirname(file), `${path}.d.ts`)),
  )
  return [...listed, ...declared, ...others].flatMap((one) => /\w+$/.exec(one.trim()) ?? [])
}

const ENTRIES = [
  ['election', 'node/election', 'core/election/index', 'election'],
  ['ledger', 'node/ledger', 'core/ledger/index', 'ledger'],
  ['consensus', 'node/consensus', 'consensus/index', 'consensus'],
  ['client', 'node/client', 'client/programs', 'client'],
  ['client (browser)', 'browser/client', 'client/pages', 'client-in-pages'],
] as const

const exported: Record<string, readonly string[]> = {}
for (const [entry, built, source, pinned] of ENTRIES) {
  const values = Object.keys(await import(at(`dist/library/${built}.js`)))
  exported[entry] = values
  const file = join(import.meta.dirname, `${pinned}.ts`)
  // The pinned releases have no folder core/.
  const types = namesIn(at(`dist/library/types/${source.replace('core/', '')}.d.ts`)).filter(
    (one) => !values.includes(one),
  )
  const all = [...new Set([...namesIn(file), ...types])].sort()
  const head = `/** The types that releases exported from \`psephos/${entry}\`. The type checker finds a missing one. */`
  writeFileSync(file, `${head}\nexport type { ${all.join(', ')} } from '../../${source}.ts'\n`)
}

const { createProgram } = await import(at('cli/program.ts'))
const { SETTING_NAMES: settings } = await import(at('node/home/settings.ts'))
const commands = commandsOf(createProgram('1', assert.fail), [])
const file = join(import.meta.dirname, `${name}.json`)
const before = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}
writeFileSync(file, JSON.stringify({ ...before, commands, exports: exported, settings }))
