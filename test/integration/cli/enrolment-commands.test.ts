/**
 * Voters who make their own credentials, the registrar who collects them, and those who hand in what is not
 * theirs.
 */

import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { enrolmentLine, readEnrolments } from '../../../apps/office/register/codes/enrolments-file.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { createEnrolment, enrolmentTexts } from '../../../core/election/voters/enrolment.ts'
import { parsePublicCredentials } from '../../../core/election/voters/roll.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { seededRandom } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const UUID = 'aaaaaaaaaaaaaa'
const enrolment = (name: string, seed = name, uuid = UUID) =>
  createEnrolment(uuid, name, createCredential(seededRandom(seed)), seededRandom(`proof ${seed}`))
const line = (...args: Parameters<typeof enrolment>): string => enrolmentLine(enrolment(...args))
const PRIVATE = /[1-9A-HJ-NP-Za-km-z]{5}-[1-9A-HJ-NP-Za-km-z]{6}-/

interface Office {
  readonly path: (name: string) => string
  readonly write: (name: string, text: string) => string
  /** Collects files for the voters `Ada`, `Ben` and `Cy`, unless others are written to `voters.csv`. */
  readonly collect: (files: readonly string[], ...options: readonly string[]) => Promise<CommandRun>
}

function inOffice(use: (office: Office) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const path = (name: string): string => join(directory, name)
    const write = (name: string, text: string): string => {
      writeFileSync(path(name), text)
      return path(name)
    }
    write('voters.csv', 'name\nAda\nBen\nCy\n')
    const fixed = ['--voters', path('voters.csv'), '--election', UUID, '--out', path('roll')]
    await use({
      path,
      write,
      collect: (files, ...options) =>
        runCommand(['credentials', 'collect', ...files, ...fixed, ...options, '--json']),
    })
  })
}

const faultsOf = ({ stdout }: CommandRun): readonly string[] =>
  (JSON.parse(stdout) as { faults: string[] }).faults

describe('psephos credentials enrol', () => {
  it('keeps the private part in a file for its owner alone, and shows the public part only (T38)', () =>
    inOffice(async ({ path }) => {
      const args = ['credentials', 'enrol', '--election', UUID, '--name', 'Ada, Countess']
      const files = ['--out', path('ada.txt'), '--entry', path('ada.csv')]
      const run = await runCommand([...args, ...files])
      assert.equal(run.exitCode, 0, run.stderr)
      assert.equal(statSync(path('ada.txt')).mode & 0o777, 0o600)
      assertLacks(run.stdout + run.stderr + readFileSync(path('ada.csv'), 'utf8'), PRIVATE)
      const [entry] = unwrap(readEnrolments(readFileSync(path('ada.csv'))))
      const credential = readFileSync(path('ada.txt'), 'utf8').trim()
      assert.deepEqual(entry?.enrolment?.credential, publicCredential(credentialSecret(UUID, credential)))
      assert.equal(entry.enrolment.name, 'Ada, Countess')
      assert.ok(run.stdout.includes(readFileSync(path('ada.csv'), 'utf8').trim()))
      const again = await runCommand([...args, '--out', path('ada.txt')])
      assertFails(again, 'file-exists')
    }))
})

describe('psephos credentials collect', () => {
  it('makes the roll that credentials generate would make, of CSV and of JSON, in any order', () =>
    inOffice(async ({ path, write, collect }) => {
      write('voters.csv', 'name,weight\nAda,2\nBen,1\nCy,3\n')
      const { stdout } = await runCommand([
        'credentials',
        'enrol',
        '--election',
        UUID,
        '--name',
        'Cy',
        '--out',
        path('cy'),
        '--json',
      ])
      const csv = write('a.csv', `name,credential,proof\n${line('Ben')}\r\n${line('Ada')}\n`)
      const run = await collect([write('cy.json', stdout), csv])
      assert.equal(run.exitCode, 0, run.stderr)
      const roll = readFileSync(path('roll/roll.json'), 'utf8')
      const { entries, weighted } = unwrap(parsePublicCredentials(roll))
      assert.deepEqual([entries.length, weighted], [3, true])
      const ada = entries.find(({ credential }) => toHex(credential) === toHex(enrolment('Ada').credential))
      assert.equal(ada?.weight, 2n)
      assert.equal(existsSync(path('roll/credentials.csv')), false, 'there is nothing private')
      const list = [JSON.parse(stdout), ...['Ada', 'Ben'].map((name) => enrolmentTexts(enrolment(name)))]
      const again = await runCommand(
        ['credentials', 'collect', write('all.json', JSON.stringify(list, null, 2)), '--voters'].concat([
          path('voters.csv'),
          '--election',
          UUID,
          '--out',
          path('other'),
        ]),
      )
      assert.equal(again.exitCode, 0, again.stderr)
      assert.equal(readFileSync(path('other/roll.json'), 'utf8'), roll, 'each registrar gets the same')
    }))

  it('names each entry that is refused by file and line, with what to do, and writes nothing', () =>
    inOffice(async ({ path, write, collect }) => {
      const eve = { ...enrolment('Eve'), name: 'Cy' }
      const lines = [
        line('Ada'),
        line('Ada'),
        line('Ada', 'a second device'),
        line('Ben', 'Ada'),
        line('Dan'),
        enrolmentLine(eve),
        line('Cy', 'Cy', 'odwGo8izwpBm4A'),
        line('Cy').slice(0, 150),
      ]
      const run = await collect([write('in.csv', lines.join('\n'))])
      assert.equal(run.exitCode, 1)
      assertFails(run, 'enrolments-invalid', 7)
      const expected = [
        ['line 2', 'line 1'],
        ['line 3', '"Ada"'],
        ['line 4', '"Ada"', '"Ben"'],
        ['line 5', '"Dan"'],
        ['line 6', '"Cy"', '--election'],
        'line 7',
        'line 8',
      ]
      const faults = faultsOf(run)
      assert.equal(faults.length, expected.length)
      for (const [i, fault] of faults.entries()) assertShows(fault, expected[i]!)
      assert.equal(existsSync(path('roll')), false)
    }))

  it('T11 refuses an entry that was copied from another voter, and not the one it was copied from', () =>
    inOffice(async ({ write, collect }) => {
      const stolen = enrolmentLine({ ...enrolment('Ada'), name: 'Ben' })
      const run = await collect([write('in.csv', [stolen, line('Ada'), line('Cy')].join('\n'))])
      assert.deepEqual(faultsOf(run).length, 1)
      assertShows(faultsOf(run)[0]!, 'line 1')
    }))

  it('names who is missing by the line of the list, and leaves out or equips them when told to', () =>
    inOffice(async ({ path, write, collect }) => {
      const file = write('in.csv', line('Ada'))
      const run = await collect([file])
      assertShows(faultsOf(run)[0]!, 'voters.csv', 'line 3', '"Ben"')
      assert.equal(faultsOf(run).length, 2)
      const issued = await collect([file], '--missing', 'issue')
      const { enrolled, issued: made } = JSON.parse(issued.stdout) as { enrolled: number; issued: number }
      assert.deepEqual([enrolled, made], [1, 2])
      assert.match(
        readFileSync(path('roll/credentials.csv'), 'utf8'),
        /^\ufeffname,credential\nBen,.*\nCy,.*\n$/,
      )
      const links = ['--missing', 'issue', '--page', 'https://vote.example.org', '--out', path('links')]
      assert.equal((await collect([file], ...links)).exitCode, 0)
      assert.match(
        readFileSync(path('links/credentials.csv'), 'utf8'),
        /^\ufeffname,credential,"voting link"\nBen,(.*),https:\/\/vote\.example\.org\/#\w+\/\1\nCy,/,
      )
      const others = ['--voters', path('voters.csv'), '--election', UUID, '--out', path('few')]
      const few = await runCommand(['credentials', 'collect', file, ...others, '--missing', 'omit'])
      assertShows(few.stdout, '1 of 3')
    }))

  it('takes names for the same that only differ in how a device composes accents', () =>
    inOffice(async ({ write, collect }) => {
      write('voters.csv', 'Zoë\n')
      const run = await collect([write('in.csv', line('Zoë'.normalize('NFD')))])
      assert.equal(run.exitCode, 0, run.stdout)
    }))
})

describe('psephos roll check', () => {
  it('says of a roll whether it is sound and fits the list of voters', () =>
    inOffice(async ({ path, write, collect }) => {
      const entries = ['Ada', 'Ben', 'Cy'].map((name) => line(name)).join('\n')
      await collect([write('in.csv', entries)])
      const check = (voters: string): Promise<CommandRun> =>
        runCommand(['roll', 'check', path('roll/roll.json'), '--voters', write('list.csv', voters)])
      assertShows((await check('Ada\nBen\nCy')).stdout, 'Voters: 3')
      const fewer = await check('Ada\nBen')
      assertFails(fewer, 'roll-differs', 3, 2)
      const heavier = await check('name,votes\nAda,1\nBen,1\nCy,2')
      assertFails(heavier, 'roll-differs', 'weight')
    }))
})
