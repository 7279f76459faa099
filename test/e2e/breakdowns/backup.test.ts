/** A validator that is backed up while ballots come in, lost for good, and restored in another home. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import { byDepth } from '../../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { HERE, psephosJson, requireBuild, startNode, until } from '../../support/processes/processes.ts'
import { anElectionOpenAtOnce, aTownHere, statusOf, untilBlocksOrRest } from '../../support/processes/town.ts'
import { judgeStatements } from '../../tools/chaos/judges/statements.ts'
import { Statements, startEavesdropper } from '../../tools/chaos/statements.ts'

const LOST = 3
const SECONDS = 8
const RATE = byDepth(1, 4)
const VOTERS = RATE * SECONDS

describe('a backup under load', () => {
  before(requireBuild)

  it('T31 becomes a validator that votes again, contradicts nothing, and has every final ballot', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 4)
      const statements = new Statements()
      const eavesdropper = await startEavesdropper(town.trust, town.addresses, statements)
      try {
        const { uuid } = await anElectionOpenAtOnce(town, VOTERS, skipTo)
        const [home, lost] = [town.homes[0] ?? '', town.homes[LOST] ?? '']
        const ballots = join(directory, 'load.ballots')
        const credentials = join(town.directory, `letters-${uuid}`, 'credentials.csv')
        await psephosJson([
          'load',
          'prepare',
          uuid,
          '--credentials',
          credentials,
          '--out',
          ballots,
          '--home',
          home,
        ])

        const peers = town.addresses.slice(0, LOST).flatMap((address) => ['--peer', address])
        const load = psephosJson<{ ok: boolean; finalised: number; lost: number }>([
          'load',
          'run',
          uuid,
          '--ballots',
          ballots,
          '--rate',
          `${RATE}`,
          '--seconds',
          `${SECONDS}`,
          '--warm-up',
          '0',
          '--settle',
          `${MAX_WAIT_MS / 1000}`,
          '--genesis',
          town.genesis,
          ...peers,
        ])
        await untilBlocksOrRest(lost, 4)
        const copy = join(directory, 'copy')
        await psephosJson(['backup', '--home', lost, '--out', copy])
        await untilBlocksOrRest(lost, 4)
        await town.kill(LOST)
        const { ok, finalised, lost: lostBallots } = await load
        assert.deepEqual([ok, finalised, lostBallots], [true, VOTERS, 0])

        const restored = join(directory, 'restored')
        await psephosJson(['restore', copy, '--home', restored])
        const { height } = await statusOf(home)
        const node = await startNode(restored, [], HERE)
        try {
          const heard = await until('it votes again', async () => {
            const last = (await statusOf(home)).validators[LOST]?.lastHeard
            return last !== undefined && last.height > height ? last.height : undefined
          })
          assert.ok(heard > height + 2, 'it kept silent first')
          const archive = join(directory, 'election.bel')
          const address = town.addresses[LOST] ?? ''
          await psephosJson(['export', uuid, '--out', archive, '--genesis', town.genesis, '--peer', address])
          const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', archive])
          assert.deepEqual([audit.ok, audit.ballots], [true, VOTERS])
          for (const { name, contradiction } of (await statusOf(restored)).validators)
            assert.equal(contradiction, undefined, name)
        } finally {
          assert.equal(await node.stop(), 0)
        }
        assert.ok((statements.latestOf(LOST)?.height ?? 0) > height, 'its new votes were judged, too')
        assert.deepEqual(judgeStatements(statements.facts()), [])
      } finally {
        await eavesdropper.stop()
        await town.close()
      }
    }))
})
