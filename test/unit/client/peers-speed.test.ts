/** How long a client waits for a peer, and why the quickest answer does not decide. */

import { strict as assert } from 'node:assert'
import { wrapReader } from '../../../client/connection/client.ts'
import { createReader } from '../../../client/connection/connect.ts'
import { asResult } from '../../../client/error.ts'
import { readElection } from '../../../client/queries/certified-reads.ts'
import { fetchList } from '../../../client/queries/election-list.ts'
import { createPeerSet, type PeerQuery } from '../../../client/rpc/peer-set.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { ok, unwrap } from '../../../core/base/result.ts'
import { MAX_PROVED_VOTERS } from '../../../core/ledger/limits.ts'
import { electionCeremony, electionRecord } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Transport } from '../../../network/types.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { createManualClock, type ManualClock } from '../../support/basics/manual-clock.ts'
import { aHub, aPeer, startPeer, viewOf } from '../../support/client/certified-peers.ts'
import {
  aBallot,
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aRoll,
  beleniosOf,
  cast,
  extend,
  GENESIS_TIME,
  inputsOf,
  keyOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'
import { startAloneOn } from '../../support/trustees/alone.ts'
import { heldBy, trusteeNamed } from '../../support/trustees/material.ts'

/** Lets time pass until the work is done, for at most ten minutes. */
async function timed<T>(clock: ManualClock, work: Promise<T>): Promise<{ value: T; ms: number }> {
  const since = clock.monotonic()
  let ms: number | undefined
  const end = (): void => {
    ms = clock.monotonic() - since
  }
  work.then(end, end)
  for (let i = 0; i < 1200 && ms === undefined; i++) await clock.advance(500)
  assert.ok(ms !== undefined, 'the client still waits')
  return { value: await work, ms }
}

/** How long a peer needs for a chunk, how many it sends, and their size. */
type Speed = readonly [ms: number, chunks: number, bytes: number]
const PROMPT: Speed = [0, 1, 1]
const DRIP: Speed = [9000, 4096, 1]

function peersOf(speeds: Record<string, Speed>) {
  const clock = createManualClock(0)
  const checked: string[] = []
  const transport: Transport = {
    ...createMemoryHub().transport('client'),
    peers: () => [],
    dial: async (address) => address,
    request: async function* (peer) {
      const [ms, chunks, bytes] = speeds[peer]!
      for (let i = 0; i < chunks; i++) {
        await sleep(clock, ms)
        yield new Uint8Array(bytes)
      }
    },
  }
  const options = { rotates: true, now: clock.monotonic, setTimer: clock.setTimer }
  const peers = createPeerSet(Object.keys(speeds), transport, undefined, options)
  const question: PeerQuery<number> = {
    protocol: 'elections',
    request: new Uint8Array(0),
    chunksMax: 4096,
    bytesMax: 2 ** 24,
    check: (_, peer) => ok(checked.push(peer)),
  }
  const ask = async (enough: number, more: Partial<PeerQuery<number>> = {}) => {
    const { value, ms } = await timed(clock, peers.query({ ...question, ...more }, enough))
    return { ms, from: value.answers.map(({ peer }) => peer).join(''), silent: value.silent.length }
  }
  return { clock, checked, ask }
}

describe('the wait for answers: a peer that answers slowly', () => {
  it('is replaced after two seconds, and costs nothing in the next rounds', async () => {
    const { ask } = peersOf({ a: DRIP, b: PROMPT, c: PROMPT })
    assert.deepEqual(await ask(2), { ms: 2000, from: 'bc', silent: 1 })
    for (let i = 0; i < 7; i++) assert.equal((await ask(2)).ms, 0)
  })

  it('delays only one query if no head is fresh, as on a resting network', async () => {
    const { ask } = peersOf({ a: DRIP, b: PROMPT, c: PROMPT })
    const waits: number[] = []
    for (let i = 0; i < 4; i++) waits.push((await ask(2, { settles: () => false })).ms)
    assert.deepEqual(waits, [2000, 0, 0, 0])
  })

  it('does not hold up a query to one peer, or to all', async () => {
    assert.deepEqual(await peersOf({ a: DRIP, b: PROMPT }).ask(1), { ms: 2000, from: 'b', silent: 1 })
    assert.deepEqual(await peersOf({ a: DRIP, b: PROMPT }).ask(8), { ms: 2000, from: 'b', silent: 1 })
  })

  it('is given up even if it is the only one', async () => {
    assert.deepEqual(await peersOf({ a: DRIP }).ask(2), { ms: 99_000, from: '', silent: 1 })
  })

  it('is waited for on a slow but steady line, and so is a second one', async () => {
    const { ask } = peersOf({ a: [2000, 100, 4000], b: [3000, 100, 4000] })
    assert.equal((await ask(2)).from, 'ab')
  })

  it('is waited for if the prompt answer proves nothing', async () => {
    const { ask } = peersOf({ a: PROMPT, b: [9000, 1, 1] })
    assert.equal((await ask(2, { settles: () => false })).from, 'ab')
  })

  it('has its late response checked, which may reveal a fork', async () => {
    const { ask, clock, checked } = peersOf({ a: PROMPT, b: [9000, 1, 1] })
    assert.equal((await ask(2)).from, 'a')
    await clock.advance(9000)
    assert.deepEqual(checked, ['a', 'b'])
  })

  it('does not push out another peer by delaying the comparison of their heads', async () => {
    const chain = aChain()
    extend(chain, [])
    const behind = viewOf(chain)
    extend(chain, [])
    const { hub, transport } = await aHub()
    const all = [await aPeer(hub, 'stranger', () => viewOf(chain)), await aPeer(hub, 'honest', () => behind)]
    const clock = createManualClock(0)
    const request = transport.request.bind(transport)
    transport.request = async function* (peer, protocol, bytes, signal) {
      await sleep(clock, protocol === 'light' ? 50_000 : peer === 'honest' ? 100 : 0)
      yield* request(peer, protocol, bytes, signal)
    }
    const reader = createReader(
      { trust: chain, peers: all.map(({ address }) => address) },
      { transport, now: clock.monotonic, setTimer: clock.setTimer },
    )
    const { value, ms } = await timed(clock, fetchList(reader, 0))
    assert.deepEqual([value.head.header.height, ms], [behind.state.head.height, 2100])
  })
})

/** A client of a stranger that shows a head from before an election, and of honest peers. */
async function aClient(names: readonly string[], clockAheadMs = 0) {
  const chain = aChain()
  extend(chain, [])
  const old = viewOf(chain)
  const uuid = anOpenElection(chain)
  const time = chain.state.head.time + 10_000
  extend(chain, [], time)
  const newest = viewOf(chain)
  const { hub, transport } = await aHub()
  const peers: string[] = []
  for (const name of names)
    peers.push((await aPeer(hub, name, () => (name === 'stranger' ? old : newest))).address)
  const clock = createManualClock(0)
  const delays = { stranger: 50, honest: 7000, oldBlock: 0 }
  const request = transport.request.bind(transport)
  transport.request = async function* (peer, protocol, bytes, signal) {
    await sleep(clock, peer === 'stranger' ? delays.stranger : delays.honest)
    if (peer !== 'stranger' && protocol === 'light') await sleep(clock, delays.oldBlock)
    yield* request(peer, protocol, bytes, signal)
  }
  const reader = createReader(
    { trust: chain, peers },
    { transport, now: clock.monotonic, setTimer: clock.setTimer, timeOfDay: () => time + clockAheadMs },
  )
  const finish = async <T>(work: Promise<T>): Promise<T> => {
    const { value, ms } = await timed(clock, work)
    assert.ok(ms <= 200_000, 'the client waits too long')
    return value
  }
  return {
    delays,
    height: chain.state.head.height,
    read: async () => (await finish(readElection(reader, uuid))).height,
    sync: async () => unwrap(await finish(reader.light.sync())).head.height,
  }
}

describe('the freshest head: a quick peer that repeats an old head', () => {
  for (const names of [
    ['stranger', 'a'],
    ['stranger', 'a', 'b', 'c'],
  ])
    it(`does not beat the slow honest ones among ${names.length} peers`, async () => {
      const { read, height } = await aClient(names)
      for (let i = 0; i < 3; i++) assert.equal(await read(), height)
    })

  it('does not keep a client from following the chain', async () => {
    const { sync, height } = await aClient(['stranger', 'a'])
    assert.equal(await sync(), height)
  })

  it('does not discredit a peer that is slow to show the old block', async () => {
    const { read, delays, height } = await aClient(['stranger', 'a'])
    Object.assign(delays, { stranger: 500, honest: 100, oldBlock: 7000 })
    assert.equal(await read(), height)
  })

  it('is measured against the highest verified head if the clock is behind', async () => {
    const { read, delays, height } = await aClient(['stranger', 'a'], -3_600_000)
    delays.honest = 100
    await read()
    delays.honest = 7000
    assert.equal(await read(), height)
  })

  it('does not beat them if the clock is ahead or the network stands still', async () => {
    const { read, height } = await aClient(['stranger', 'a'], 3_600_000)
    assert.equal(await read(), height)
  })

  it('does not hide a ceremony from trustees without a validator', async () => {
    const names = ['t1', 't2', 't3', 't4']
    const chain = aChain(aGenesis({ trustees: names.map(trusteeNamed), heartbeatMs: 10_000 }))
    const clock = createManualClock(GENESIS_TIME + 100)
    extend(chain, [])
    const old = viewOf(chain)
    const draft = aDraft({
      ...heldBy(3, names),
      opensAt: GENESIS_TIME + 900_000,
      closesAt: GENESIS_TIME + 1_800_000,
    })
    const administrator = keyOf('administrator 1')
    extend(chain, [signed(chain.networkId, { kind: 'draft', draft, administrator }, 'administrator 1')])
    let view = viewOf(chain)
    const hub = createMemoryHub({ now: () => clock.now(), setTimer: clock.setTimer })
    const pool = new Map<string, Transaction>()
    const submit = (all: readonly Transaction[]) => {
      for (const one of all) pool.set(toHex(transactionId(one)), one)
      return all.map(() => ({ code: 'accepted' as const, detail: '' }))
    }
    const peers: string[] = []
    for (const name of ['a', 'b', 'c', 'stranger']) {
      const transport = hub.transport(name)
      const handle = transport.handle.bind(transport)
      if (name !== 'stranger')
        transport.handle = (protocol, answer) =>
          handle(protocol, async function* (...question) {
            await sleep(clock, 2500)
            yield* answer(...question)
          })
      peers.push((await startPeer(transport, () => (name === 'stranger' ? old : view), { submit })).address)
    }
    for (const name of names)
      await startAloneOn({ hub, peers, submitted: [], decryptions: [] }, name, {
        ...chain,
        clock,
        logger: SILENT,
      })
    const step = () => electionCeremony(chain.state, draft.uuid)!.step
    while (electionRecord(chain.state, draft.uuid)!.phase === 'draft' && step() !== 'done') {
      await clock.advance(10_000)
      const all = [...pool.values()]
      pool.clear()
      const { rejected } = buildBlock(chain.state, all, clock.now(), inputsOf(chain, all))
      const refused = new Set(rejected.map(({ id }) => toHex(id)))
      extend(
        chain,
        all.filter((one) => !refused.has(toHex(transactionId(one)))),
        clock.now(),
      )
      view = viewOf(chain)
    }
    assert.equal(step(), 'done')
  })
})

describe('the freshest head: a quick peer with an old head', () => {
  it('does not hide a final ballot because the honest peer was late once', async () => {
    const chain = aVotersElection()
    const old = viewOf(chain)
    const { hub, transport } = await aHub()
    const liar = await aPeer(hub, 'liar', () => old)
    const honest = await aPeer(hub, 'honest', () => viewOf(chain))
    const clock = createManualClock(0)
    const request = transport.request.bind(transport)
    transport.request = async function* (peer, protocol, bytes, signal) {
      if (peer === 'honest' && protocol === 'cast') await sleep(clock, 3000)
      yield* request(peer, protocol, bytes, signal)
    }
    const reader = createReader(
      { trust: chain, peers: [liar.address, honest.address] },
      { transport, now: clock.monotonic, setTimer: clock.setTimer, sleep: (ms) => sleep(clock, ms) },
    )
    let isFinal: boolean | undefined
    void asResult(wrapReader(reader).vote(VOTERS_UUID, CREDENTIALS[0]!, [[1, 0]], 20_000)).then((voted) => {
      isFinal = voted.ok
    })
    while (isFinal === undefined) {
      await clock.advance(250)
      if (chain.ballots.size === 0 && honest.submitted.length > 0) extend(chain, honest.submitted.slice(0, 1))
    }
    assert.ok(isFinal)
  })

  for (const count of [1, MAX_PROVED_VOTERS])
    it(`does not hide a ballot from a look-up of ${count} because the honest peer is slow`, async () => {
      const chain = aChain()
      const uuid = anOpenElection(chain)
      const old = viewOf(chain)
      const { hub, transport } = await aHub()
      const liar = await aPeer(hub, 'liar', () => old)
      const honest = await aPeer(hub, 'honest', () => viewOf(chain))
      const clock = createManualClock(0)
      const request = transport.request.bind(transport)
      transport.request = async function* (peer, protocol, bytes, signal) {
        if (peer === 'honest') await sleep(clock, 200)
        yield* request(peer, protocol, bytes, signal)
      }
      const reader = createReader(
        { trust: chain, peers: [liar.address, honest.address] },
        { transport, now: clock.monotonic, setTimer: clock.setTimer, timeOfDay: () => chain.state.head.time },
      )
      // A client waits for every late peer until two peers have confirmed its clock.
      await timed(clock, readElection(reader, uuid))
      extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0, [[1, 0]]))])

      const credentials = aRoll(count).map(({ credential }) => credential)
      const { value } = await timed(clock, wrapReader(reader).voters(uuid, credentials))
      assert.ok(value[0]?.isOnRoll && value[0].tracker !== undefined)
    })
})
