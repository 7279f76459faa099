/**
 * Paper beside electronic ballots, if nobody knows whose credential is whose: letters are exchanged, and a
 * voter without a telephone is struck off. Real processes.
 */
import { strict as assert } from 'node:assert'
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { exchangeUuid } from '../../core/election/internal.ts'
import type { ElectionRecord } from '../../core/ledger/index.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { psephos, psephosJson, requireBuild } from '../support/processes/processes.ts'
import {
  aTownHere,
  DRAFT,
  draft,
  publish,
  type RunningTown,
  skipToClosing,
  untilFrozen,
} from '../support/processes/town.ts'

/** Waits until voting begins, or for the result. Fails if the election was abandoned, or is already over. */
async function reaches(
  { client }: RunningTown,
  uuid: string,
  phase: 'open' | 'tallied',
): Promise<ElectionRecord> {
  const before: readonly string[] = [
    'draft',
    'frozen',
    ...(phase === 'open' ? [] : ['open', 'sorting', 'decrypting']),
  ]
  const { record } = await client.waitFor(uuid, (now) => !before.includes(now.phase), MAX_WAIT_MS)
  assert.equal(record.phase, phase, record.reason)
  return record
}

describe('a voter on paper whose credential nobody knows', () => {
  before(requireBuild)

  it('is struck off by name, and the count waits for that', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 1)
      try {
        await holdElection(town, directory, skipTo)
      } finally {
        await town.close()
      }
    }))
})

async function holdElection(town: RunningTown, directory: string, skipTo: SkipTo): Promise<void> {
  const path = (name: string): string => join(directory, name)
  const start = Date.now()
  const hour = (count: number): number => start + count * 3_600_000
  const at = (count: number): string => new Date(hour(count)).toISOString()
  const network = ['--home', town.homes[0] ?? '']
  const exchange = { opensAt: at(1), closesAt: at(2), voters: 3, reserve: false }
  const uuid = await draft(town, { ...DRAFT, opensAt: at(3), closesAt: at(4), exchange })
  const first = exchangeUuid(uuid, 0)
  writeFileSync(path('voters.csv'), 'Ada\nBen\nCy\n')
  const voters = ['--voters', path('voters.csv')]
  const generate = ['credentials', 'generate', ...voters, '--election', first, '--out', path('tickets')]
  const tickets = await psephosJson<{ roll: string }>(generate)
  await publish(town, first, tickets.roll)

  await untilFrozen(town, first)
  skipTo(hour(1))
  await reaches(town, first, 'open')
  const letters = readdirSync(path('tickets/voters')).sort()
  const credentials = letters.map((_, i) => path(`credential-${i}.txt`))
  for (const [i, letter] of letters.entries()) {
    const files = ['--letter', path(`tickets/voters/${letter}`), '--out', credentials[i] ?? '']
    await psephosJson(['credentials', 'exchange', first, ...files, ...network])
  }
  skipTo(hour(2))
  await reaches(town, first, 'tallied')
  const made = ['roll', 'exchange', uuid, '--out', path('roll'), ...network]
  await publish(town, uuid, (await psephosJson<{ file: string }>(made)).file)

  await untilFrozen(town, uuid)
  skipTo(hour(3))
  await reaches(town, uuid, 'open')
  for (const [voter, answers] of ['[[1,0]]', '[[0,1]]'].entries()) {
    const vote = ['--credential', credentials[voter] ?? '', '--answers', answers]
    await psephosJson(['vote', uuid, ...vote, ...network])
  }
  writeFileSync(path('paper.csv'), 'Ada\n')
  const strike = ['roll', 'strike', uuid, path('paper.csv'), '--register', path('tickets/register.csv')]
  for (const key of town.registrarKeys) await psephosJson([...strike, '--yes', '--key', key, ...network])

  await skipToClosing(town, uuid, skipTo)
  const { result, paper, tickets: opened } = await reaches(town, uuid, 'tallied')
  assert.deepEqual([result, paper?.struck, paper?.leftOut, opened?.opened], [[[0n, 1n]], 1, 1, 1])
  const verified = await psephos(['verify', uuid, ...network])
  assert.equal(verified.exitCode, 0, verified.stderr)
}
