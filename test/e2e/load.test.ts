/**
 * A rehearsal in this process: ballots prepared and cast at a rate, each of them final, counted and audited.
 * `journeys/elections.test.ts` runs the built commands.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { OutcomeCounts, WindowFigures } from '../../apps/cli/load/recorder.ts'
import type { PeerSubmitCounts } from '../../apps/cli/load/submit.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { aTownWithPages, type PagesTown } from '../support/browser/town.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { expectFailure, HERE, psephos, psephosJson, until } from '../support/processes/processes.ts'
import { aroundSuite } from '../support/processes/suite.ts'
import { anElectionOpenAtOnce, type PreparedTownElection } from '../support/processes/town.ts'

type Report = OutcomeCounts & {
  readonly ok: boolean
  readonly window: WindowFigures
  readonly peers: readonly PeerSubmitCounts[]
}

const VOTERS = 110
const SETTLE = ['--settle', `${MAX_WAIT_MS / 1000}`]

describe('a load on two validators', () => {
  let town: PagesTown
  let election: PreparedTownElection
  let directory: string
  let home: string
  let ballots: string

  aroundSuite((runTests) =>
    withDirectoryAndClock(async (temporary, skipTo) => {
      directory = temporary
      town = await aTownWithPages(join(directory, 'town'), 2, undefined, undefined, [], HERE)
      try {
        home = town.homes[0] ?? ''
        election = await anElectionOpenAtOnce(town, VOTERS, skipTo)
        ballots = join(directory, 'load.ballots')
        await runTests()
      } finally {
        await town.close()
      }
    }),
  )

  const run = (...options: readonly string[]): readonly string[] => {
    return ['load', 'run', election.uuid, '--ballots', ballots, '--home', home, ...options]
  }

  it('casts a prepared ballot for every voter; all are final, none is lost, and each peer took some', async () => {
    const credentials = join(town.directory, `letters-${election.uuid}`, 'credentials.csv')
    const prepare = ['load', 'prepare', election.uuid, '--credentials', credentials, '--out', ballots]
    const made = await psephosJson<{ ballots: number }>([...prepare, '--home', home])
    assert.equal(made.ballots, VOTERS)
    const first = ['--rate', '20', '--seconds', '3', '--warm-up', '1', ...SETTLE]
    const report = await psephosJson<Report>(run(...first))
    assert.deepEqual(
      [report.ok, report.offered, report.accepted, report.finalised, report.lost, report.untaken],
      [true, 80, 80, 80, 0, 0],
    )
    assert.deepEqual(report.refused, {})
    assert.equal(report.window.offered, 60)
    const { fromDue, fromHandingIn } = report.window
    assert.ok((fromDue.p50 ?? 0) > 0 && (fromDue.p50 ?? 0) <= (fromDue.p99 ?? 0))
    assert.ok((fromHandingIn.max ?? 0) <= (fromDue.max ?? 0))
    assert.equal(report.peers.length, 2)
    for (const { peer, taken } of report.peers) assert.ok(taken > 0, `${peer} took some`)
    const { record } = await town.client.election(election.uuid)
    assert.equal(record.ballots, 80)
  })

  it('lets separate voters cast at the web addresses, and names an address that does not answer', async () => {
    const load = ['--skip', '100', '--rate', '10', '--seconds', '1', '--warm-up', '0', ...SETTLE]
    const crowd = (pages: string): readonly string[] => run(...load, '--pages', pages).with(1, 'crowd')
    const wrong = `${town.pages[0]}elsewhere/`
    await expectFailure(crowd(wrong), 'no-peer', /elsewhere\/ does not answer a voter/)
    await expectFailure(crowd('town hall'), 'no-peer', /is not a web address/)
    const report = await psephosJson<{ voters: number; receipts: number }>(crowd(town.pages.join()))
    assert.deepEqual([report.voters, report.receipts], [10, 10])
    const { record } = await town.client.election(election.uuid)
    assert.equal(record.ballots, 90)
    const again = await psephos(crowd(town.pages.join()))
    assert.equal(again.exitCode, 1)
    assert.match(again.stderr, /an earlier run has cast 10 ballots of theirs; use --skip 110/)
  })

  it('follows a moved validator, tells in words what it casts, and calls known what was cast before', async () => {
    const [moved, after] = [town.homes[1]!, `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`]
    const [file, before] = [join(moved, 'node.yaml'), town.addresses[1]!.replace(/\/p2p\/.*/, '')]
    await town.nodes.get(1)!.stop()
    writeFileSync(file, readFileSync(file, 'utf8').replace(before, after))
    await town.start(1)
    await psephosJson(['governance', 'propose', 'address', after, '--home', moved, '--yes'])
    await until('the first node knows the move', async () => (await town.client.governance()).amendments[0])

    const again = await psephos(run('--skip', '70', '--rate', '15', '--seconds', '2', '--warm-up', '0'))
    assert.equal(again.exitCode, 0, again.stderr)
    assert.doesNotMatch(again.stderr, /gets no ballots/)
    assert.equal(again.stdout.match(/^12D3\w+ +[1-9]/gm)?.length, 2)
    assert.match(again.stdout, /^refused +10 known$/m)
    assert.match(again.stdout, /^finalised +20$/m)
    assert.match(again.stdout, /^from when it was due( +\d+){4}$/m)
    const archive = join(directory, 'election.bel')
    const exporting = ['export', election.uuid, '--out', archive, '--hints', '--home', home]
    const { hints } = await psephosJson<{ hints: string }>(exporting)
    const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', archive, '--hints', hints])
    assert.deepEqual([audit.ok, audit.ballots], [true, VOTERS])
  })

  it('refuses what cannot be: ballots of another election, too few of them, a file that is damaged', async () => {
    await expectFailure(
      run('--rate', '200'),
      'too-few-ballots',
      /has 110 ballots, but 200 a second need 13000/,
    )
    const other = ['load', 'run', 'NoSuchElection1', '--ballots', ballots, '--rate', '1', '--home', home]
    await expectFailure(other, 'wrong-election', new RegExp(election.uuid))
    await expectFailure(
      ['load', 'run', election.uuid, '--ballots', election.roll, '--rate', '1', '--home', home],
      'ballots-malformed',
      /is not a file of prepared ballots/,
    )
    const prepare = ['load', 'prepare', election.uuid, '--out', ballots, '--home', home, '--credentials']
    const voters = join(town.directory, 'voters.csv')
    await expectFailure([...prepare, voters], 'credentials-invalid', /line 1: there is no valid credential/)
    const credentials = join(town.directory, `letters-${election.uuid}`, 'credentials.csv')
    await expectFailure([...prepare, credentials, '--count', '111'], 'too-few-credentials', /has 110/)
    await expectFailure([...prepare, credentials], 'file-exists', /load\.ballots/)
    assert.ok(readFileSync(ballots).length > 0)
  })
})
