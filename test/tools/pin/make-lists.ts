/**
 * Writes the commands, exports and settings of the newest release into `test/fixtures/promises`:
 * `node test/tools/pin/make-lists.ts`. Then empty the lists of `test/support/promises/exports.ts`, and delete
 * the earlier release's two JSON files. Routes, metrics and fields need a running network, and come from
 * `make-town.ts`.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { LIBRARY_ENTRIES } from '../../../scripts/build/settings.ts'
import { namesIn } from '../../support/promises/exports.ts'
import type { ReleasedCommand } from '../../support/promises/released.ts'
import { NEWEST_RELEASE, RELEASED_DIRECTORY, wholeRelease } from '../../support/releases/released.ts'

wholeRelease()
const at = (path: string): string => join(RELEASED_DIRECTORY, path)

/** The manual promises no name and no option that it calls deprecated. */
function taggedIn(file: string): readonly string[] {
  return [...readFileSync(file, 'utf8').matchAll(/@deprecated \*\/ (?:type )?(?:\w+ as )?(\w+)/g)].map(
    ([, name]) => name!,
  )
}

function commandsOf(command: Command, words: readonly string[]): readonly ReleasedCommand[] {
  const mandatory = command.options.flatMap((one) => (one.mandatory ? [one.long ?? ''] : []))
  const own = {
    command: words.join(' '),
    arguments: command.registeredArguments.map((one) =>
      one.required ? `<${one.name()}>` : `[${one.name()}]`,
    ),
    options: command.options
      .filter((one) => !one.hidden && !one.description.startsWith('deprecated'))
      .map(({ flags }) => flags),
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
  const source = at(files.types.replace(/dist\/library\/types\/(.*)\.d/, '$1'))
  const untagged = (name: string): boolean => !taggedIn(source).includes(name)
  const values = Object.keys(await import(at(entry.endsWith('(browser)') ? files.browser : files.default)))
  exported[entry] = values.filter(untagged)
  types[entry] = namesIn(source).filter((name) => !values.includes(name) && untagged(name))
}

const { createProgram } = await import(at('apps/cli/program.ts'))
const { SETTING_NAMES: settings } = await import(at('node/home/settings.ts'))
const commands = commandsOf(createProgram('1', assert.fail), [])
const file = join(import.meta.dirname, '../../fixtures/promises', `${NEWEST_RELEASE}.json`)
writeFileSync(file, JSON.stringify({ commands, exports: exported, types, settings }))
