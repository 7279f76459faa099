/**
 * Daemons that die: one of four, two, then all. Ballots that were reported final stay, and operators are told
 * by the other daemons, by the dashboard in Chromium, and by the alerts in a real Prometheus. The observers' page
 * shows who signed.
 */
import { strict as assert } from 'node:assert'
import { randomInt } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { asResult } from '../../../client/error.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { readArchive } from '../../../core/election/archive/read-archive.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { tracker } from '../../../core/election/ballots/tracker.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { aContext, skippingPages } from '../../support/browser/clock.ts'
import { type PagesTown, startWithPages } from '../../support/browser/town.ts'
import { officialRejections } from '../../support/processes/official-tool.ts'
import {
  HERE,
  MAIN,
  psephos,
  requireBuild,
  startNode,
  until,
  untilPrinted,
} from '../../support/processes/processes.ts'
import { type Prometheus, startPrometheus } from '../../support/processes/prometheus.ts'
import {
  anElectionOpenAtOnce,
  type PreparedTownElection,
  type RunningTown,
  skipToClosing,
  someOffices,
  statusOf,
} from '../../support/processes/town.ts'
import { BELENIOS_TOOL } from '../../support/programs/belenios-tool.ts'
import { has } from '../../support/programs/needs.ts'
import { PROMETHEUS } from '../../support/programs/prometheus.ts'
import {
  assertNamesStayText,
  untilDashboardIsAlone,
  untilDashboardSays,
  untilKeepersShow,
  untilTotalsAgree,
} from './watching.ts'

const VALIDATORS = 4
/** The voters who vote all at once while the first daemon dies. The first eight have their own steps. */
const CROWD = Array.from({ length: byDepth(12, 24) }, (_, i) => 8 + i)
/** The places of the daemons that get SIGKILL. Each quorum has one of them. The others stop in order. */
const PROCESSES = byDepth([2, 3], [0, 1, 2, 3])
/** Longer than a height takes with every round's timer running out once. */
const SILENCE_MS = 6000

const HALTED = 'PsephosNetworkHalted'
const down = (place: number): string => `PsephosValidatorDown node-${place + 1}`
/** The alerts of this test. Some of the others measure the machine. */
const WATCHED: readonly string[] = [HALTED, ...[0, 1, 2, 3].map(down)]

/** A slow block or a slow machine may need attention. */
const WORKING = /All is well|Working, but/

interface Readiness {
  readonly status: number
  readonly failing: readonly string[]
}

/** Who is reported final, and for what they voted. */
type Reported = Map<string, { readonly voter: number; readonly yes: boolean }>

describe('an election whose daemons die', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('names them to operators, and finishes with every ballot that was reported final, in one state', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const browser = await startChromium()
      const skipAllTo = skippingPages(browser, skipTo)
      let town: PagesTown | undefined
      let prometheus: Prometheus | undefined
      try {
        // Prometheus has the real time, so the election opens at that time.
        await skipAllTo(Date.now() - 3_600_000)
        town = await aMortalTown(join(directory, 'town'))
        const election = await anElectionOpenAtOnce(town, 8 + CROWD.length, skipAllTo)
        if (has(PROMETHEUS)) prometheus = await startPrometheus(directory, town.http)
        const reported: Reported = new Map()
        await untilReady(town, [0, 1, 2, 3])
        // Daemons in one process share the metrics of libp2p, so this asks one that has its own.
        const dashboard = await (await aContext(browser)).newPage()
        await dashboard.goto(`${town.http[0]}/`)
        await untilDashboardSays(dashboard, WORKING, [])
        const keepers = await dashboard.context().newPage()
        await keepers.goto(`${town.pages[0]}results.html#keepers`)
        await untilKeepersShow(keepers, town, [0, 1, 2, 3])
        await assertNamesStayText(dashboard, 'node-2')

        await killOneWhileVoting(town, election, reported)
        await untilSaid(town, 0, /node-4 is stopped or unreachable/)
        await untilDashboardSays(dashboard, /needs attention.*node-4 is stopped/s, ['node-4'])
        await untilKeepersShow(keepers, town, [0, 1, 2])
        await untilReady(town, [0])
        await untilFiring(prometheus, [down(3)])

        await town.kill(2)
        await Promise.all([assertStandstill(town, election), untilOperatorsKnow(town, prometheus)])
        await untilDashboardSays(dashboard, /Not working.*node-3 and node-4 are stopped/s, [
          'node-3',
          'node-4',
        ])
        await untilTotalsAgree(dashboard)
        await untilKeepersShow(keepers, town, [0, 1, 2])

        await comeBack(town, prometheus)
        await untilDashboardSays(dashboard, WORKING, [])
        await vote(town, election, reported, 5, true)
        await untilKeepersShow(keepers, town, [0, 1, 2, 3])
        await keepers.close()

        await loseAll(town, dashboard)
        await untilDashboardSays(dashboard, WORKING, [])
        await browser.close()
        await skipToClosing(town, election.uuid, skipTo)
        await finish(town, election, reported)
      } finally {
        await browser.close()
        await prometheus?.stop()
        await town?.close()
      }
    }))
})

async function aMortalTown(directory: string): Promise<PagesTown> {
  const offices = await someOffices(directory, VALIDATORS)
  const programs = offices.homes.map((_, place) => (PROCESSES.includes(place) ? MAIN : HERE))
  return startWithPages(offices, undefined, undefined, programs)
}

/** Casts a ballot and keeps what was reported final. */
async function vote(
  town: RunningTown,
  { uuid, credentials }: PreparedTownElection,
  reported: Reported,
  voter: number,
  yes: boolean,
) {
  const answers = [yes ? [1, 0] : [0, 1]]
  const cast = await town.client.vote(uuid, credentials[voter] ?? '', answers, MAX_WAIT_MS)
  reported.set(cast.tracker, { voter, yes })
}

/** SIGKILLs the last daemon at a random moment while many voters vote; then two more vote without it. */
async function killOneWhileVoting(
  town: RunningTown,
  election: PreparedTownElection,
  reported: Reported,
): Promise<void> {
  const afterMs = randomInt(2000)
  const killed = wait(afterMs).then(() => town.kill(3))
  const votes = [0, 1, 2, ...CROWD].map((voter) => vote(town, election, reported, voter, voter % 3 !== 1))
  await Promise.all([killed, ...votes]).catch((error: unknown) => {
    throw new Error(`the daemon was killed after ${afterMs} ms`, { cause: error })
  })
  await vote(town, election, reported, 3, true)
  await vote(town, election, reported, 0, false)
}

/** T29 Without a quorum nothing is finalised. */
async function assertStandstill(
  town: RunningTown,
  { uuid, credentials }: PreparedTownElection,
): Promise<void> {
  const survivor = town.homes[1] ?? ''
  const [before, other] = await Promise.all([statusOf(survivor), statusOf(town.homes[0] ?? '')])
  const cast = await asResult(town.client.vote(uuid, credentials[4] ?? '', [[1, 0]], SILENCE_MS))
  assert.ok(!cast.ok, 'nothing can be final without a quorum')
  assert.equal(cast.error.code, 'not-final-in-time')
  const after = await statusOf(survivor)
  // The survivors may still finish a block that the killed daemon has signed.
  assert.ok(
    after.height <= Math.max(before.height, other.height) + 1,
    `it has reached height ${after.height}`,
  )
  if (after.height === before.height) assert.equal(after.stateRoot, before.stateRoot)
}

/** Waits until status, top, readiness and alerts all say that the quorum is lost. */
async function untilOperatorsKnow(town: RunningTown, prometheus: Prometheus | undefined): Promise<void> {
  await untilSaid(town, 0, /needs 3 of the 4 .* only 2 are up. node-3 and node-4 are stopped/)
  await untilPrinted(
    ['top', '--once', '--home', town.homes[1] ?? ''],
    /^It waits: .*node-3\sand\snode-4\sare\sstopped/ms,
  )
  for (const place of [0, 1])
    await until(`node ${place + 1} is not ready, for both reasons`, async () => {
      const { status, failing } = await readinessOf(town, place)
      return (status === 503 && failing.join() === 'progress,validators') || undefined
    })
  await untilFiring(prometheus, [HALTED, down(2), down(3)])
}

/** One daemon brings finality back. The other has missed ballots, and reaches the same state. */
async function comeBack(town: RunningTown, prometheus: Prometheus | undefined): Promise<void> {
  const home = town.homes[0] ?? ''
  const { height } = await statusOf(home)
  await town.start(2)
  await until('finality returns', async () => (await statusOf(home)).height > height + 1 || undefined)
  await town.start(3)
  await until('node-4 catches up', async () => {
    const [mine, theirs] = await Promise.all([statusOf(town.homes[3] ?? ''), statusOf(home)])
    if (mine.isCatchingUp || mine.height !== theirs.height) return undefined
    assert.deepEqual([mine.stateRoot, mine.blockId], [theirs.stateRoot, theirs.blockId])
    return true
  })

  await untilReady(town, [0, 1, 2, 3])
  await untilFiring(prometheus, [])
  await until('status says nothing of it any more', async () => {
    const { stdout } = await psephos(['status', '--home', home])
    return /^It waits|stopped or unreachable/m.test(stdout) ? undefined : true
  })
}

/** Ends all daemons at once. After their restart, the network goes on by itself. */
async function loseAll(town: RunningTown, dashboard: Page): Promise<void> {
  const places = [...town.homes.keys()]
  const { height } = await statusOf(town.homes[0] ?? '')
  await Promise.all(places.map(town.kill))
  await untilDashboardIsAlone(dashboard)
  await Promise.all(
    places.map(async (place) => town.nodes.set(place, await startNode(town.homes[place]!, [], HERE))),
  )
  for (const home of town.homes)
    await until('finality returns', async () => (await statusOf(home)).height > height + 1 || undefined)
  await until('the client is back', async () => (await asResult(town.client.governance())).ok || undefined)
}

/** Waits for the result, and compares archive, audit and official tool with what was reported. */
async function finish(town: RunningTown, { uuid }: PreparedTownElection, reported: Reported): Promise<void> {
  const { record } = await town.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)
  const { archive } = await town.client.export(uuid)
  const audit = auditArchive(archive)
  assert.ok(audit.ok, JSON.stringify(audit.checks.filter(({ ok }) => !ok)))
  const onBoard = new Set(unwrap(readArchive(archive)).entries.map(({ json }) => tracker(sha256(json))))
  for (const one of reported.keys()) assert.ok(onBoard.has(one), `${one} was reported final and is missing`)
  // Voter 4's ballot waited while there was no quorum: it may have become final later, and counts then.
  const last = new Map([...reported.values()].map(({ voter, yes }) => [voter, yes]))
  const late = record.voted - last.size
  assert.ok(late === 0 || late === 1)
  const yes = [...last.values()].filter((one) => one).length
  assert.deepEqual(record.result, [[BigInt(yes + late), BigInt(last.size - yes)]])
  if (has(BELENIOS_TOOL)) assert.deepEqual(officialRejections(archive, uuid), [])
  const states = await until('all nodes at one height', async () => {
    const all = await Promise.all(town.homes.map(statusOf))
    return all.every(({ height }) => height === all[0]?.height) ? all : undefined
  })
  assert.equal(new Set(states.map(({ stateRoot }) => stateRoot)).size, 1)
}

/** Waits until exactly these of the watched alerts fire, and every node that runs is scraped. */
async function untilFiring(prometheus: Prometheus | undefined, expected: readonly string[]): Promise<void> {
  if (prometheus === undefined) return
  const up = VALIDATORS - expected.filter((alert) => alert !== HALTED).length
  await until(`firing: ${expected.join(', ') || 'nothing'}`, async () => {
    const scraped = await prometheus.query('psephos_consensus_height')
    const firing = (await prometheus.firing()).filter((alert) => WATCHED.includes(alert))
    return (scraped.size === up && firing.join() === [...expected].sort().join()) || undefined
  })
}

async function untilReady(town: RunningTown, places: readonly number[]): Promise<void> {
  for (const place of places)
    await until(`node ${place + 1} is ready`, async () => {
      const { status, failing } = await readinessOf(town, place)
      return (status === 200 && failing.length === 0) || undefined
    })
}

/** Waits until a node says it, and then until `psephos status` does. */
async function untilSaid(town: RunningTown, place: number, words: RegExp): Promise<void> {
  const codes = new Set(['silent-validators', 'no-quorum'])
  await until(`node ${place + 1}: ${words}`, async () => {
    const { situations } = (await (await get(`${town.http[place]}/consensus`)).json()) as Diagnostics
    const text = situations.filter(({ code }) => codes.has(code)).map((one) => one.text)
    return words.test(text.join('\n')) ? true : undefined
  })
  await untilPrinted(['status', '--home', town.homes[place] ?? ''], words)
}

/** Uses a new connection, because the node may close an idle one just when a request reuses it. */
function get(url: string): Promise<Response> {
  return fetch(url, { headers: { connection: 'close' } })
}

async function readinessOf(town: RunningTown, place: number): Promise<Readiness> {
  const answer = await get(`${town.http[place]}/readyz`)
  const { failing } = (await answer.json()) as Readiness
  return { status: answer.status, failing }
}
