/**
 * Those who follow a network without a vote, by a genesis file and addresses: `psephos light`, which trusts
 * nobody, and `psephos start --observe`.
 */
import { strict as assert } from 'node:assert'
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  expectFailure,
  HERE,
  type NodeProcess,
  psephos,
  psephosJson,
  startNode,
  until,
} from '../support/processes/processes.ts'
import { aroundSuite } from '../support/processes/suite.ts'
import { anElectionOpenAtOnce, aTownHere, type RunningTown, statusOf } from '../support/processes/town.ts'

interface Head {
  readonly height: number
  readonly block: string
  readonly validators: readonly string[]
}
interface Synced {
  readonly head: Head
  readonly from: number
  readonly blocks: number
  readonly peers: readonly { readonly peer: string }[]
}

/** Waits until a node has all that another has finalised by now. */
async function reaches(home: string, other: string): Promise<void> {
  const { height } = await statusOf(other)
  await until(`${home} reaches height ${height}`, async () => {
    const mine = await statusOf(home)
    return mine.height >= height && !mine.isCatchingUp ? true : undefined
  })
}

async function addressOf(home: string): Promise<string> {
  return (await statusOf(home)).addresses[0] ?? assert.fail(`${home} has an address`)
}

describe('without a vote', () => {
  let directory: string
  let town: RunningTown
  let skipTo: SkipTo
  aroundSuite((runTests) =>
    withDirectoryAndClock(async (temporary, skip) => {
      directory = temporary
      skipTo = skip
      town = await aTownHere(join(directory, 'town'), 4)
      try {
        await runTests()
      } finally {
        await town.close()
      }
    }),
  )

  it('a light client synchronises, goes on from its store, watches until it is stopped, and shows what it trusts', async () => {
    const store = join(directory, 'light')
    const network = ['--genesis', town.genesis]
    const first = await psephosJson<Synced>(['light', 'sync', ...network, '--store', store])
    assert.equal(first.from, 0)
    assert.ok(first.peers.length >= 2)
    assert.ok(first.head.height > 0)
    assert.equal(first.head.validators.length, 4)
    const home = ['--home', town.homes[2] ?? '']
    const second = await psephosJson<Synced>(['light', 'sync', ...home, '--store', store])
    assert.ok(second.from >= first.head.height)
    await watches(town, store)
    await refuseStores(town, directory, store)
    const show = ['light', 'show', ...network, '--store', store]
    const shown = await psephosJson<{ head: Head; heights: readonly number[] }>(show)
    assert.ok(shown.head.height >= second.head.height)
    assert.ok(shown.heights.includes(shown.head.height))
  })

  it("a node runs in a validator's home, and leaves its key and its guards alone", async () => {
    const home = town.homes[3] ?? ''
    assert.equal(await town.nodes.get(3)?.stop(), 0)
    town.nodes.delete(3)
    const guards = ['journal', 'last-signed'].map((name) => join(home, 'data', name))
    const before = guards.map((path) => readFileSync(path))
    town.nodes.set(3, await startNode(home, ['--observe'], HERE))
    await reaches(home, town.homes[0] ?? '')
    const { role, isTrustee, height } = await statusOf(home)
    assert.deepEqual([role, isTrustee], ['observer', false])
    await wake(town)
    const follows = async () => ((await statusOf(home)).height > height + 2 ? true : undefined)
    await until('it follows', follows)
    const { validators } = await statusOf(town.homes[0] ?? '')
    // It may have voted on the block after its last one before it was stopped.
    assert.ok((validators[3]?.lastHeard?.height ?? 0) <= height + 1, 'nobody hears it')
    assert.deepEqual(
      guards.map((path) => readFileSync(path)),
      before,
    )
    assert.equal(await town.nodes.get(3)?.stop(), 0)
    await town.start(3)
    await reaches(home, town.homes[0] ?? '')
    assert.equal((await statusOf(home)).role, 'validator')
  })

  it('T28 a node follows and serves everything from a genesis file and one address', async () => {
    const { uuid, credentials } = await anElectionOpenAtOnce(town, 2, skipTo)
    await town.client.vote(uuid, credentials[0] ?? '', [[1, 0]], MAX_WAIT_MS)
    const home = join(directory, 'observer')
    const observer = await firstStart(town, home)
    await serves(town, home, uuid, join(directory, 'archive.bel'))
    await outlivesItsPeer(town, home, credentials[1] ?? '', uuid)
    const again = await secondStart(town, home, observer)
    await refusals(town, home, directory)
    assert.equal(await again.stop(), 0)
  })
})

async function firstStart(town: RunningTown, home: string): Promise<NodeProcess> {
  const peer = await addressOf(town.homes[0] ?? '')
  const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
  const options = ['--observe', '--genesis', town.genesis, '--peer', peer, '--listen', listen]
  const observer = await startNode(home, options, HERE)
  await reaches(home, town.homes[1] ?? '')
  assert.equal(statSync(home).mode & 0o777, 0o700)
  assert.deepEqual(readFileSync(join(home, 'genesis.json')), readFileSync(town.genesis))
  for (const name of ['keys/validator.key', 'keys/trustee.seed', 'data/journal', 'data/last-signed'])
    assert.equal(existsSync(join(home, name)), false, name)
  const status = await statusOf(home)
  assert.deepEqual([status.role, status.isTrustee, status.name], ['observer', false, 'observer'])
  await until('it has the history, and has verified the proofs', async () => {
    const { height, proofsVerifiedTo, history } = await statusOf(home)
    const isWhole = !history?.missingBlocks && !history?.missingElections
    return isWhole && height === proofsVerifiedTo ? true : undefined
  })
  return observer
}

/** A client that knows only the observer gets everything from it. */
async function serves(town: RunningTown, home: string, uuid: string, out: string): Promise<void> {
  const only = ['--genesis', town.genesis, '--peer', await addressOf(home)]
  const exported = await psephosJson<{ ballots: number }>(['export', uuid, '--out', out, ...only])
  assert.equal(exported.ballots, 1)
  const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', out])
  assert.deepEqual([audit.ok, audit.ballots], [true, 1])
}

/** The addresses of the other validators are in the genesis file. */
async function outlivesItsPeer(
  town: RunningTown,
  home: string,
  credential: string,
  uuid: string,
): Promise<void> {
  await town.kill(0)
  await town.client.vote(uuid, credential, [[0, 1]], MAX_WAIT_MS)
  await reaches(home, town.homes[1] ?? '')
}

async function secondStart(town: RunningTown, home: string, observer: NodeProcess): Promise<NodeProcess> {
  const address = await addressOf(home)
  await observer.kill()
  const again = await startNode(home, ['--observe'], HERE)
  await reaches(home, town.homes[1] ?? '')
  assert.equal(await addressOf(home), address, 'the same key and the same port')
  return again
}

async function refusals(town: RunningTown, home: string, directory: string): Promise<void> {
  const start = ['start', '--log-level', 'silent', '--home']
  const refuses = (args: readonly string[], code: string, message: RegExp): Promise<void> =>
    expectFailure(args, code, message, { program: HERE })
  const observe = (...words: string[]): string[] => [...start, ...words, '--observe']
  const other = join(directory, 'other')
  await psephosJson(['testnet', other])
  const genesis = join(other, 'genesis.json')
  await refuses(observe(join(directory, 'nothing')), 'home-missing', /--genesis FILE/)
  await refuses(observe(home, '--genesis', genesis), 'wrong-network', /another --home/)
  await refuses(observe(home, '--name', 'other'), 'usage', /node\.yaml/)
  await refuses([...start, home, '--genesis', genesis], 'usage', /--genesis is for --observe/)
  const full = join(directory, 'full')
  mkdirSync(full)
  writeFileSync(join(full, 'letter.txt'), 'not a home')
  await refuses(observe(full, '--genesis', town.genesis), 'home-exists', /not empty/)
  const lost = join(directory, 'lost')
  const peer = ['--peer', '/ip4/127.0.0.1/tcp/7000']
  await refuses(observe(lost, '--genesis', town.genesis, ...peer), 'malformed', /\/p2p\/PEER/)
  assert.equal(existsSync(lost), false, 'nothing is made where an option is wrong')
}

/** Restarts a validator, which ends a rest of the network. */
async function wake(town: RunningTown): Promise<void> {
  await town.kill(2)
  await town.start(2)
}

/** Two heads, a line each, and then an end in order. */
async function watches(town: RunningTown, store: string): Promise<void> {
  const line = /^\S.* {2}height (\d+) {2}\S+Z {2}[0-9a-f]{16} {2}by (?:one peer|[2-4] peers)$/gm
  const args = ['light', 'watch', '--genesis', town.genesis, '--store', store, '--json']
  let waking: Promise<void> | undefined
  const run = await psephos(args, {
    onStderr: (text, child) => {
      const lines = [...text.matchAll(line)].length
      if (lines >= 1) waking ??= wake(town)
      // The client does not wait for slow peers at each head. A second signal would end it at once.
      if (lines >= 2 && /by [2-4] peers$/m.test(text) && !child.killed) child.kill('SIGINT')
    },
  })
  await waking
  assert.equal(run.exitCode, 0, run.stderr)
  const heights = [...run.stderr.matchAll(line)].map((match) => Number(match[1]))
  assert.ok((heights[1] ?? 0) > (heights[0] ?? 0), run.stderr)
  const { heads, head } = JSON.parse(run.stdout) as { heads: number; head: Head }
  assert.equal(heads, heights.length)
  assert.equal(head.height, heights.at(-1))
}

async function refuseStores(town: RunningTown, directory: string, store: string): Promise<void> {
  const other = join(directory, 'other-town')
  await psephosJson(['testnet', other, '--validators', '1'])
  const genesis = join(other, 'genesis.json')
  const sync = ['light', 'sync', '--store']
  await expectFailure([...sync, store, '--genesis', genesis], 'wrong-network', /store is of network/)
  await expectFailure(
    [...sync, join(directory, 'other-light'), '--genesis', genesis, '--peer', town.addresses[0] ?? ''],
    'no-peer',
    /no peer answers/,
  )
  const full = join(directory, 'full-store')
  mkdirSync(full)
  writeFileSync(join(full, 'letter.txt'), 'no store')
  await expectFailure([...sync, full, '--genesis', town.genesis], 'store-foreign', /something else/)
}
