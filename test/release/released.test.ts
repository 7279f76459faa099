/**
 * This release beside the first one, as real processes: both in one network, and one after the other in
 * one home. `upgrade.test.ts` has the later releases.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { MAIN, psephosJson, requireBuild } from '../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aStartedTown,
  type OpenTownElection,
  type PreparedTownElection,
  type RunningTown,
  skipToClosing,
  someOffices,
} from '../support/processes/town.ts'
import { requireReleased } from '../support/releases/released.ts'

/** A client's program, and the only peers that it asks. */
interface Caller {
  readonly program: string
  readonly peers: readonly string[]
}

describe('release 0.4 and this one', () => {
  before(requireBuild)

  it("hold an election in one network, from its draft to its result, and serve each other's clients", function () {
    const released = requireReleased(this, '0.4')
    return withDirectoryAndClock(async (directory, skipTo) => {
      const offices = await someOffices(join(directory, 'town'), 2, [], { program: released })
      const town = await aStartedTown(offices, [released, MAIN])
      const old: Caller = { program: released, peers: town.addresses.slice(1) }
      const young: Caller = { program: MAIN, peers: town.addresses.slice(0, 1) }
      try {
        const election = await anElectionOpenAtOnce(town, 2, skipTo)
        const receipts = await Promise.all([vote(town, election, 0, old), vote(town, election, 1, young)])
        const verify = ['receipt', 'verify', '--genesis', town.genesis]
        await Promise.all([
          psephosJson([...verify, receipts[0]], young),
          psephosJson([...verify, receipts[1]], old),
        ])
        await skipToClosing(town, election.uuid, skipTo)
        await assertTallied(town, election)
        const archives = await Promise.all([archive(town, election, old), archive(town, election, young)])
        assert.deepEqual(readFileSync(archives[0]), readFileSync(archives[1]))
        for (const caller of [old, young]) {
          const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', archives[0]], caller)
          assert.deepEqual([audit.ok, audit.ballots], [true, 2])
        }
      } finally {
        await town.close()
      }
    })
  })

  it('take over from each other in a home whose election is open, which has its result in the end', function () {
    const released = requireReleased(this, '0.4')
    return withDirectoryAndClock(async (directory, skipTo) => {
      const offices = await someOffices(join(directory, 'town'), 1, [], { program: released })
      const before = await aStartedTown(offices, [released])
      let election: OpenTownElection
      try {
        election = await anElectionOpenAtOnce(before, 2, skipTo)
        await vote(before, election, 0, { program: released, peers: before.addresses })
      } finally {
        assert.equal(await before.nodes.get(0)?.stop(), 0)
      }
      const town = await aStartedTown(offices)
      try {
        await vote(town, election, 1, { program: MAIN, peers: town.addresses })
        await skipToClosing(town, election.uuid, skipTo)
        await assertTallied(town, election)
      } finally {
        await town.close()
      }
    })
  })
})

/** A voter votes for the first answer with the command; the path of the receipt. */
async function vote(
  { directory, genesis }: RunningTown,
  { uuid, letters }: PreparedTownElection,
  voter: number,
  { program, peers }: Caller,
): Promise<string> {
  const receipt = join(directory, `receipt-${voter}.json`)
  const answers = join(directory, `answers-${voter}.json`)
  writeFileSync(answers, '[[1,0]]')
  const what = ['--credential', letters[voter] ?? '', '--answers', `@${answers}`, '--receipt', receipt]
  await psephosJson(['vote', uuid, ...what, '--genesis', genesis, '--peer', ...peers], { program })
  return receipt
}

async function assertTallied({ client }: RunningTown, { uuid }: PreparedTownElection): Promise<void> {
  const { record } = await client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)
  assert.deepEqual(record.result, [[2n, 0n]])
}

/** The path of the election's archive, fetched with the command. */
async function archive(
  { directory, genesis }: RunningTown,
  { uuid }: PreparedTownElection,
  { program, peers }: Caller,
): Promise<string> {
  const out = join(directory, program === MAIN ? 'new.bel' : 'old.bel')
  await psephosJson(['export', uuid, '--out', out, '--genesis', genesis, '--peer', ...peers], { program })
  return out
}
