/** A program that follows the newest release's manual keeps running, and the files of all releases are read. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command, Option } from 'commander'
import { createProgram } from '../../../apps/cli/program.ts'
import { readSettings } from '../../../apps/enrolment/settings.ts'
import { openKeys } from '../../../apps/pages/vote/enrolment/keys.ts'
import { openOwnBallots } from '../../../apps/pages/vote/receipts.ts'
import { checkSettings, SETTING_NAMES } from '../../../node/home/settings.ts'
import { LIBRARY_ENTRIES, type LibraryEntry, ROOT } from '../../../scripts/build/settings.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { ADDED, namesIn } from '../../support/promises/exports.ts'
import { RELEASED } from '../../support/promises/released.ts'
import { releasedFiles } from '../../support/releases/old-database.ts'

const ENTRIES = Object.keys(LIBRARY_ENTRIES) as readonly LibraryEntry[]
const sourceOf = (entry: LibraryEntry): string => join(ROOT, LIBRARY_ENTRIES[entry])

/** The value that an option takes: none, one that may be left out, one, or several. */
function valueTaken(flags: string): string {
  const value = /[<[].*$/.exec(flags)?.[0] ?? ''
  return `${value.slice(0, 1)}${value.includes('...') ? '...' : ''}`
}

const longOf = (flags: string): string => /--[\w-]+/.exec(flags)?.[0] ?? flags

function commandNamed(program: Command, name: string): Command | undefined {
  let command: Command | undefined = program
  for (const word of name.split(' ').filter((one) => one !== ''))
    command = command?.commands.find((one) => one.name() === word)
  return command
}

describe('what the newest release offered', () => {
  const program = createProgram('1', () => assert.fail('no command runs'))

  for (const { command: name, arguments: taken, options, mandatory = [] } of RELEASED.commands)
    it(`is there: psephos ${name}`, () => {
      const command = commandNamed(program, name)
      assert.ok(command !== undefined, 'the command is missing')
      const required = command.registeredArguments.map((one) => one.required)
      const before = taken.map((one) => one.startsWith('<'))
      assert.ok(required.length >= before.length, 'it takes fewer arguments')
      assert.ok(
        required.every((isRequired, i) => !isRequired || before[i] === true),
        'it wants an argument that it did not want',
      )
      const today = new Map(command.options.map((option: Option) => [option.long ?? '', option]))
      for (const flags of options) {
        const option = today.get(longOf(flags))
        assert.ok(option !== undefined, `${longOf(flags)} is missing`)
        assert.equal(valueTaken(option.flags), valueTaken(flags), `${flags} takes another value`)
      }
      const wanted = [...today.values()].flatMap(({ mandatory, long }) => (mandatory ? [long ?? ''] : []))
      assert.deepEqual(
        wanted.filter((long) => !mandatory.includes(long)),
        [],
        'it wants options that it did not want',
      )
    })

  for (const entry of ENTRIES)
    it(`is there: the exports of psephos/${entry}`, async () => {
      const today = await import(sourceOf(entry))
      const names = RELEASED.exports[entry]
      assert.ok(names.length > 0)
      assert.deepEqual(
        names.filter((name) => !(name in today)),
        [],
      )
    })

  it('is there: every setting of node.yaml', () => {
    const today: readonly string[] = SETTING_NAMES
    assert.deepEqual(
      RELEASED.settings.filter((name) => !today.includes(name)),
      [],
    )
  })
})

describe('the entries of the package', () => {
  for (const entry of ENTRIES)
    it(`export the released names, those in test/support/promises/exports.ts, and no others: ${entry}`, () => {
      const released = [...RELEASED.exports[entry], ...RELEASED.types[entry]]
      assert.deepEqual(namesIn(sourceOf(entry)), [...released, ...ADDED[entry]].sort())
    })
})

describe('what people wrote for release 0.5, or its pages kept', () => {
  const fileOf = (name: string): string =>
    join(import.meta.dirname, '../../fixtures/promises', `0.5-${name}.yaml`)

  it('is read: every setting of a node, of its pages and of an enrolment server', async () => {
    assert.deepEqual(checkSettings(readFileSync(fileOf('node'))).faults, [])
    assert.equal((await readSettings(fileOf('enrolment'))).contact, 'Town hall')
  })

  it("is read: a voter's key and receipt in a browser", () =>
    inTemporaryDirectory(async (directory) => {
      releasedFiles(directory, '0.5')
      const read = (name: string): string => readFileSync(join(directory, name), 'utf8')
      const items = JSON.parse(read('local-storage.json'))
      const storage = { getItem: (name: string) => items[name] ?? null } as Storage
      const { logIn, ranked } = JSON.parse(read('ids.json'))
      const key = openKeys(() => storage).of(logIn)
      assert.deepEqual([key?.code, key?.receipts.length], [read('logIn-Ada.txt').trim(), 1])
      assert.equal(openOwnBallots(() => storage).of(ranked)?.arrived?.receipt, read('ranked.receipt'))
    }))
})

describe('what people wrote for release 0.5-late', () => {
  const fileOf = (name: string): string =>
    join(import.meta.dirname, '../../fixtures/promises', `0.5-late-${name}.yaml`)

  it('is read: the new settings of the pages and of an enrolment server', async () => {
    assert.deepEqual(checkSettings(readFileSync(fileOf('node'))).faults, [])
    assert.equal((await readSettings(fileOf('enrolment'))).provider.acceptsSessions, true)
  })

  it('is read: pages that a script appends to the settings from testnet', () => {
    const text = `${readFileSync(fileOf('testnet'))}pages: { listen: 127.0.0.1:8080 }\n`
    assert.deepEqual(checkSettings(text).settings?.pages, { listen: '127.0.0.1:8080' })
  })
})

describe('what people wrote for release 0.6', () => {
  it('is read: the new settings of an enrolment server', async () => {
    const { provider } = await readSettings(
      join(import.meta.dirname, '../../fixtures/promises', '0.6-enrolment.yaml'),
    )
    assert.equal(provider.assignsNames, true)
  })
})
