/**
 * Writes the commands, exports and settings of the newest release into `test/fixtures/promises`:
 * `npx tsx test/tools/pin/make-lists.ts 0.8`. Then empty the lists of `test/support/promises/exports.ts`. Routes,
 * metrics and fields need a running network, and come from `make-town.ts`.
 */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { LIBRARY_ENTRIES } from '../../../scripts/build/settings.ts'
import { namesIn } from '../../support/promises/exports.ts'
import type { ReleasedCommand } from '../../support/promises/released.ts'
import { type ReleaseName, releasedDirectory, wholeRelease } from '../../support/releases/released.ts'

const name = process.argv[2] as ReleaseName
wholeRelease(name)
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

const { exports: entries } = JSON.parse(readFileSync(at('package.json'), 'utf8'))
const exported: Record<string, readonly string[]> = {}
const types: Record<string, readonly string[]> = {}
for (const entry of Object.keys(LIBRARY_ENTRIES)) {
  const files = entries[`./${entry.split(' ')[0]}`]
  if (files === undefined) continue
  const values = Object.keys(await import(at(entry.endsWith('(browser)') ? files.browser : files.default)))
  const source = files.types.replace(/dist\/library\/types\/(.*)\.d/, '$1')
  exported[entry] = values
  types[entry] = namesIn(at(source)).filter((one) => !values.includes(one))
}

const { createProgram } = await import(at('apps/cli/program.ts'))
const { SETTING_NAMES: settings } = await import(at('node/home/settings.ts'))
const commands = commandsOf(createProgram('1', assert.fail), [])
const file = join(import.meta.dirname, '../../fixtures/promises', `${name}.json`)
const before = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}
writeFileSync(file, JSON.stringify({ ...before, commands, exports: exported, types, settings }))
