/** An administrator says that there are four groups of an exchange, but drafts only one. */
import { strict as assert } from 'node:assert'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Prompter } from '../../../apps/office/prompter.ts'
import { generateTickets } from '../../../apps/office/voters/tickets.ts'
import { createUuid } from '../../../core/election/index.ts'
import { seededRandom } from '../../support/ledger/ledger-builders.ts'

describe('letters for an election that lacks a group of its exchange', () => {
  it('are refused, because some voters would get none', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'missing-group-'))
    const [file, voters] = [join(directory, 'election.json'), join(directory, 'voters.csv')]
    const [election, uuid] = ['election', 'exchange'].map((name) => createUuid(seededRandom(name)))
    const exchange = { uuid, weight: 1, group: 0, groups: 4, isReserve: false, opensAt: '', closesAt: '' }
    const prompter = {
      progress: () => {},
      warn: () => {},
      confirms: async () => true,
      signal: () => new AbortController().signal,
    }
    try {
      await writeFile(file, JSON.stringify({ election, name: 'Pool', exchanges: [exchange] }))
      await writeFile(voters, 'name\nAda\nBen\n')
      const making = generateTickets(
        file,
        { voters, out: join(directory, 'out') },
        prompter as unknown as Prompter,
      )
      await assert.rejects(making, /only 1 of the 4 groups of weight 1/)
    } finally {
      await rm(directory, { recursive: true })
    }
  })
})
