/** The letters with tickets that a registrar makes for the groups of an exchange. */

import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { readVoters } from '../../../../apps/office/importing/voters/voters-file.ts'
import { generateTickets } from '../../../../apps/office/register/rolls/tickets.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { sharedEnrolment } from '../../../support/enrolment/evidence-files.ts'
import type { TestEnrolment } from '../../../support/enrolment/merged-servers.ts'
import { aDraft, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { aPrompter } from '../../../support/office/prompter.ts'
import { runCommand } from '../../../support/processes/command-line.ts'

describe('letters for an election that lacks a group of its exchange', () => {
  it('are refused, because some voters would get none', () =>
    inTemporaryDirectory(async (directory) => {
      const [file, voters] = [join(directory, 'election.json'), join(directory, 'voters.csv')]
      const [election, uuid] = ['election', 'exchange'].map((name) => createUuid(seededRandom(name)))
      const exchange = { uuid, weight: 1, group: 0, groups: 4, isReserve: false, opensAt: '', closesAt: '' }
      await writeFile(file, JSON.stringify({ election, name: 'Pool', exchanges: [exchange] }))
      await writeFile(voters, 'name\nAda\nBen\n')
      const list = await readVoters(voters, {})
      const making = generateTickets(file, list, { voters, out: join(directory, 'out') }, aPrompter())
      await assert.rejects(making, {
        code: 'voters-invalid',
        message: /only 1 of the 4 groups of weight 1/,
      })
    }))
})

describe('a group of an exchange', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('gets no letters if the registrar skips it', () =>
    inTemporaryDirectory(async (directory) => {
      const [show, voters] = [join(directory, 'show.json'), join(directory, 'voters.csv')]
      const times = { opensAt: '', closesAt: '' }
      const exchanges = town.uuids
        .slice(0, 4)
        .map((uuid, i) => ({ uuid, weight: 1, group: i % 2, groups: 2, isReserve: i > 1, ...times }))
      await writeFile(show, JSON.stringify({ election: town.terms.election, name: 'E', exchanges }))
      await writeFile(voters, ['name', ...Array.from({ length: 12 }, (_, i) => `Voter v${i}`)].join('\n'))
      const list = await readVoters(voters, {})
      const make = (skip: readonly string[]) =>
        generateTickets(show, list, { voters, out: join(directory, 'out'), skip }, aPrompter())
      await assert.rejects(make(['other']), { code: 'usage', values: { setting: 'skip' } })
      await assert.rejects(make(town.uuids.slice(0, 2)), /no exchange is left/)
      const made = await make([town.uuids[2]!])
      assert.deepEqual(
        made.exchanges.map((one) => [one.election, one.voters]),
        [[town.uuids[1], 12]],
      )
    }))
})

const NAMESAKES = 'name,number\nAda,11\nBen,12\nAda,99\n'
const { uuid } = aDraft()

describe('a registrar who makes tickets', () => {
  it('has a register for the letters of an exchange in reserve, until it forgets them', () =>
    inTemporaryDirectory(async (folder) => {
      const [voters, out] = [join(folder, 'voters.csv'), join(folder, 'out')]
      const reserve = 'WnyhTPYF4WmyKH'
      const times = { weight: 1, group: 0, groups: 1, opensAt: '', closesAt: '' }
      const exchanges = [uuid, reserve].map((id, i) => ({ ...times, uuid: id, isReserve: i === 1 }))
      const show = join(folder, 'show.json')
      await writeFile(show, JSON.stringify({ election: '7FqVBv4GmPyxYr', name: 'Pool', exchanges }))
      await writeFile(voters, NAMESAKES)
      await runCommand(['credentials', 'tickets', show, '--voters', voters, '--out', out])
      const register = join(out, uuid, 'reserve-register.csv')
      const check = ['roll', 'check', join(out, reserve, 'roll.json'), '--voters', voters]
      assert.match(
        (await runCommand([...check, '--register', register])).stdout,
        /The names.* match your list/,
      )
      await runCommand(['credentials', 'forget', out, '--yes'])
      await assert.rejects(readFile(join(out, uuid, 'credentials.csv')))
      await assert.doesNotReject(readFile(register))
    }))
})
