import { strict as assert } from 'node:assert'
import { createReader } from '../../../client/connect.ts'
import { readElection } from '../../../client/reads.ts'
import { toHex, unwrap } from '../../../core/base/index.ts'
import {
  buildBlock,
  electionCeremony,
  electionRecord,
  type Transaction,
  transactionId,
} from '../../../core/ledger/index.ts'
import { SILENT, sleep } from '../../../node/index.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { aHub, aPeer, startPeer, viewOf } from '../../support/client/certified-peers.ts'
import {
  aDraft,
  anOpenElection,
  extend,
  GENESIS_TIME,
  inputsOf,
  keyOf,
  signed,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'
import { startAloneOn } from '../../support/trustees/alone.ts'
import { heldBy, trusteeNamed } from '../../support/trustees/material.ts'

/** A client of a stranger that shows a head from before an election, and of honest peers. */
async function aClient(names: readonly string[], clockAheadMs = 0) {
  const chain = aNewestChain()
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
    let isDone = false
    const end = (): void => {
      isDone = true
    }
    work.then(end, end)
    for (let i = 0; i < 400 && !isDone; i++) await clock.advance(500)
    assert.ok(isDone, 'the client still waits')
    return work
  }
  return {
    delays,
    height: chain.state.head.height,
    read: async () => (await finish(readElection(reader, uuid))).height,
    sync: async () => unwrap(await finish(reader.light.sync())).head.height,
  }
}

describe('a quick peer that repeats an old head', () => {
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

  it('does not hide a ceremony from trustees without a validator @long', async () => {
    const names = ['t1', 't2', 't3', 't4']
    const chain = aNewestChain({ trustees: names.map(trusteeNamed), heartbeatMs: 10_000 })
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
