/** The options that say what a list's columns mean, and the files that keep this. */

import { strict as assert } from 'node:assert'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readHolders } from '../../../apps/office/register/codes/credentials-file.ts'
import { readRegisterFile } from '../../../apps/office/register/codes/register.ts'
import { readPeople } from '../../../apps/office/register/turnout/registered-list.ts'
import { unwrap } from '../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const UUID = 'TheBridgeVote27'

/** Makes codes in `out`, from a list that it saves as `out.csv`. */
function generate(out: string, text: string, ...options: readonly string[]): Promise<CommandRun> {
  writeFileSync(`${out}.csv`, text)
  return runCommand([
    'credentials',
    'generate',
    '--voters',
    `${out}.csv`,
    '--election',
    UUID,
    '--out',
    out,
    '--yes',
    '--json',
    ...options,
  ])
}

function check(out: string): Promise<CommandRun> {
  return runCommand([
    'roll',
    'check',
    join(out, 'roll.json'),
    '--voters',
    `${out}.csv`,
    '--register',
    join(out, 'register.csv'),
  ])
}

describe('the mapping of a list at the command line', () => {
  it('makes no codes from guessed weights under --yes, and keeps the answer for the next list', () =>
    inTemporaryDirectory(async (directory) => {
      const text = 'Name,Units\nIda Ash,15\nJon Eld,12'
      const guessed = await generate(join(directory, 'a'), text)
      assert.equal(JSON.parse(guessed.stdout).error.code, 'voters-invalid')
      assertShows(guessed.stdout, 'Units', '--weight-column none')
      assert.equal(existsSync(join(directory, 'a')), false)
      await generate(join(directory, 'b'), text, '--weight-column', 'none')
      const next = await generate(
        join(directory, 'c'),
        `${text}\nKai Cole,9`,
        '--mapping',
        join(directory, 'b', 'mapping.json'),
      )
      const { totalWeight, listDoubts } = JSON.parse(next.stdout)
      assert.deepEqual([totalWeight, listDoubts], [3, undefined])
    }))

  it('doubts a status, takes only the chosen rows, and does so again for a newer list', () =>
    inTemporaryDirectory(async (directory) => {
      const text = 'Name,Status\nIda Ash,Active\nJon Eld,Deceased\nKai Cole,Active\nLea Dunn,'
      const outcome = async (name: string, list: string, ...options: string[]) => {
        const { totalWeight, listDoubts } = JSON.parse(
          (await generate(join(directory, name), list, ...options)).stdout,
        )
        return [totalWeight, listDoubts?.[0].code]
      }
      const like = (name: string) => ['--mapping', join(directory, name, 'mapping.json')]
      assert.deepEqual(await outcome('a', text), [4, 'values-unused'])
      assert.deepEqual(await outcome('b', text, '--only', 'Status=active', '--only', 'Status='), [
        3,
        undefined,
      ])
      const newer = `${text}\nMo Orr,Removed\nNia Roe,Active`
      assert.deepEqual(await outcome('c', newer, ...like('b')), [4, undefined])
      assert.deepEqual(await outcome('d', newer, ...like('a')), [6, undefined])
    }))

  it('seals columns with unknown headings, and sends no code to a column that the clerk has ruled out', () =>
    inTemporaryDirectory(async (directory) => {
      const out = join(directory, 'a')
      const text = 'Who,Badge,Email\nIda Ash,B1,agent@a.example\nIda Ash,B2,agent@a.example'
      await generate(out, text, '--name-column', 'A', '--id-column', 'Badge', '--email-column', 'none')
      const register = await readRegisterFile(UUID, join(out, 'register.csv'))
      assert.equal(register.proven()?.uuid, UUID)
      const holders = unwrap(readHolders(readFileSync(join(out, 'credentials.csv'))))
      const { voters: lookedUp } = await readPeople(`${out}.csv`, [join(out, 'register.csv')])
      for (const people of [register.people, holders, lookedUp])
        assert.deepEqual(
          people.map(({ id, email = '' }) => `${id} ${email}`),
          ['B1 ', 'B2 '],
        )
    }))

  it("follows a register in the columns of the names, but never in the list's rows", () =>
    inTemporaryDirectory(async (directory) => {
      const [numbered, summed] = [join(directory, 'a'), join(directory, 'b')]
      await generate(numbered, 'first_name,last_name,number\nIda,Ash,7\nJon,Eld,8', '--name-column', 'C')
      assertLacks((await check(numbered)).stderr, 'error:')
      await generate(summed, 'name,weight\nIda,4\nJon,3\nTotal held,7', '--keep-rows', '4')
      assertFails(await check(summed), 'voters-invalid', 'Total held')
    }))
})
