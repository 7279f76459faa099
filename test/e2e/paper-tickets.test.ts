/**
 * Paper beside electronic ballots, if nobody knows whose credential is whose: letters are exchanged, and a
 * voter without a telephone is struck off. Real processes.
 */
import { strict as assert } from 'node:assert'
import { readdirSync, writeFileSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { join } from 'node:path'
import { unwrap } from '../../core/base/index.ts'
import { exchangeUuid } from '../../core/election/any/index.ts'
import type { ElectionRecord } from '../../core/ledger/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { inTime } from './in-time.ts'
import { psephos, psephosJson, requireBuild } from './processes.ts'
import { aTown, DRAFT, draft, publish, type Town } from './town.ts'

/**
 * How much longer everything takes than on a quiet machine, tried one after the other: if a roll is late, an
 * election is abandoned.
 */
const PATIENCE: readonly number[] = [1, 3, 9]

/** Waits until voting begins, or for the result. Fails if the election was abandoned, or is already over. */
async function reaches({ client }: Town, uuid: string, phase: 'open' | 'tallied'): Promise<ElectionRecord> {
  const before: readonly string[] = [
    'draft',
    'frozen',
    ...(phase === 'open' ? [] : ['open', 'sorting', 'decrypting']),
  ]
  const { record } = unwrap(await client.waitFor(uuid, (now) => !before.includes(now.phase), 300_000))
  assert.equal(record.phase, phase, `too late: it is ${record.phase}`)
  return record
}

describe('a voter on paper whose credential nobody knows @long', function () {
  this.timeout(900_000)
  before(requireBuild)

  it('is struck off by name, and the count waits for that', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTown(join(directory, 'town'), 1)
      try {
        await inTime(PATIENCE, async (patience) => {
          await holdElection(town, await mkdtemp(join(directory, 'office-')), patience)
          return true
        })
      } finally {
        await town.close()
      }
    }))
})

async function holdElection(town: Town, directory: string, patience: number): Promise<void> {
  const path = (name: string): string => join(directory, name)
  const at = (seconds: number): string => `+${seconds * patience}s`
  const network = ['--home', town.homes[0] ?? '']
  const exchange = { opensAt: at(15), closesAt: at(25), voters: 3, reserve: false }
  const uuid = await draft(town, { ...DRAFT, opensAt: at(45), closesAt: at(60), exchange })
  const first = exchangeUuid(uuid, 0)
  writeFileSync(path('voters.csv'), 'Ada\nBen\nCy\n')
  const voters = ['--voters', path('voters.csv')]
  const generate = ['credentials', 'generate', ...voters, '--election', first, '--out', path('tickets')]
  const tickets = await psephosJson<{ roll: string }>(generate)
  await publish(town, first, tickets.roll)

  await reaches(town, first, 'open')
  const letters = readdirSync(path('tickets/voters')).sort()
  const credentials = letters.map((_, i) => path(`credential-${i}.txt`))
  for (const [i, letter] of letters.entries()) {
    const files = ['--letter', path(`tickets/voters/${letter}`), '--out', credentials[i] ?? '']
    await psephosJson(['credentials', 'exchange', first, ...files, ...network])
  }
  await reaches(town, first, 'tallied')
  const made = ['roll', 'exchange', uuid, '--out', path('roll'), ...network]
  await publish(town, uuid, (await psephosJson<{ file: string }>(made)).file)

  await reaches(town, uuid, 'open')
  for (const [voter, answers] of ['[[1,0]]', '[[0,1]]'].entries()) {
    const vote = ['--credential', credentials[voter] ?? '', '--answers', answers]
    await psephosJson(['vote', uuid, ...vote, ...network])
  }
  writeFileSync(path('paper.csv'), 'Ada\n')
  const strike = ['roll', 'strike', uuid, path('paper.csv'), '--register', path('tickets/register.csv')]
  for (const key of town.registrarKeys) await psephosJson([...strike, '--yes', '--key', key, ...network])

  const { result, paper, tickets: opened } = await reaches(town, uuid, 'tallied')
  assert.deepEqual([result, paper?.struck, paper?.leftOut, opened?.opened], [[[0n, 1n]], 1, 1, 1])
  const verified = await psephos(['verify', uuid, ...network])
  assert.equal(verified.exitCode, 0, verified.stderr)
}
