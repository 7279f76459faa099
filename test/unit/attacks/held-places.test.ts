import { strict as assert } from 'node:assert'
import { createVerdictQueue } from '../../../network/gossip/verdict-queue.ts'
import { MAX_CONNECTIONS, PROTOCOL_LIMITS, TOPIC_LIMITS, type Topic } from '../../../network/index.ts'
import { createAdmission } from '../../../network/requests/admission.ts'
import { Assembly } from '../../../node/agreement/assembly.ts'
import {
  ASSEMBLY_TIMEOUT_MS,
  MAX_ASSEMBLIES,
  MAX_ASSEMBLIES_PER_PEER,
} from '../../../node/agreement/limits.ts'
import { SILENT } from '../../../node/index.ts'
import { meteredTransport } from '../../../node/metrics/events.ts'
import { Instruments } from '../../../node/metrics/instruments.ts'
import { Standings } from '../../../node/sync/standings.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import { aBlockOfBallots } from '../../support/ledger/referring-blocks.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'

const STRANGERS = Array.from({ length: MAX_CONNECTIONS }, (_, i) => `stranger ${i}`)
const SILENT_STRANGERS = STRANGERS.slice(0, 2 * MAX_ASSEMBLIES)
const isKept = (peer: string): boolean => peer.endsWith('validator')
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** A queue whose subscriber accepts the honest validator's messages at once, and holds all others. */
function aQueue(topic: Topic) {
  const asked: string[] = []
  const held: (() => void)[] = []
  const dropped: string[] = []
  const { judge } = createVerdictQueue(
    async (from) => {
      asked.push(from)
      if (from !== 'honest validator') await new Promise<void>((resolve) => held.push(resolve))
      return 'accept'
    },
    TOPIC_LIMITS[topic],
    (from) => dropped.push(from),
    () => ({ signal: new AbortController().signal, stop: () => undefined }) as never,
    isKept,
    async () => undefined,
  )
  return { judge, asked, held, dropped }
}

describe('T32 peers that hold the places of a queue', () => {
  for (const topic of ['consensus', 'blocks', 'transactions'] as const)
    for (const size of [1, TOPIC_LIMITS[topic].payloadBytes])
      it(`do not keep a validator's ${topic} out with messages of ${size} bytes`, async () => {
        // A handler holds the largest consensus messages only within the limits of the assembly.
        const { judge, asked } = aQueue(topic)
        const first = topic === 'consensus' ? new Uint8Array(1) : new Uint8Array(size)
        for (const from of STRANGERS) void judge(from, first)
        const payload = new Uint8Array(size)
        for (let i = 0; i < 9; i++) for (const from of STRANGERS) void judge(from, payload)
        for (let i = 0; i < 3000; i++) void judge('faulty validator', payload)
        const votes = [1, 2, 3].map(() => judge('honest validator', payload))
        await turn()
        assert.equal(asked.filter((from) => from === 'honest validator').length, 3)
        assert.deepEqual(await Promise.all(votes), ['accept', 'accept', 'accept'])
      })

  it('take turns with a peer that comes later', async () => {
    const { judge, asked, held } = aQueue('transactions')
    for (let i = 0; i < 500; i++) void judge('stranger', new Uint8Array(1))
    await turn()
    void judge('observer', new Uint8Array(1))
    for (const letGo of held.slice(0, 2)) letGo()
    await turn()
    assert.ok(asked.includes('observer'))
  })

  it('have at most half of its bytes each', () => {
    const { judge, dropped } = aQueue('blocks')
    const payload = new Uint8Array(TOPIC_LIMITS.blocks.queuedBytes / 16)
    for (let i = 0; i < 9; i++) void judge('stranger', payload)
    assert.deepEqual(dropped, ['stranger'])
  })
})

describe('T32 peers that hold the places for requests', () => {
  it('do not keep a validator from asking', () => {
    for (const limits of Object.values(PROTOCOL_LIMITS)) {
      const admission = createAdmission(limits, isKept)
      const entered = STRANGERS.filter((peer) => admission.enter(peer))
      assert.equal(entered.length, limits.streams)
      const faulty = STRANGERS.filter(() => admission.enter('faulty validator'))
      assert.equal(faulty.length, limits.streamsPerPeer)
      assert.ok(admission.enter('honest validator'))
    }
  })
})

describe('T32 peers that send a block and never its transactions', () => {
  const { whole, referring, find } = aBlockOfBallots(2)
  const lacking = whole.transactions[0]!
  const invented = { ...referring, items: ['ab'.repeat(32)] }

  /** A node that lacks one transaction, which only the honest validator sends. */
  async function aStage() {
    const clock = createManualClock(0)
    const hub = createMemoryHub({ now: () => clock.now(), setTimer: (ms, call) => clock.setTimer(ms, call) })
    const transport = Object.assign(hub.transport('us'), { isKept })
    await transport.start()
    for (const name of [...SILENT_STRANGERS, 'faulty validator', 'honest validator']) {
      const peer = hub.transport(name)
      peer.handle('transactions', async function* () {
        if (name !== 'honest validator') await new Promise(() => {})
        yield lacking.bytes
      })
      await peer.start()
    }
    const assembly = new Assembly({
      clock,
      transport,
      logger: SILENT,
      find: (id) => (id === lacking.id ? undefined : find(id)),
      nodes: () => SILENT_STRANGERS,
      onFailure: (error) => assert.ifError(error),
    })
    return { clock, assembly, transport }
  }

  it('wait for a few copies only', async () => {
    const { clock, assembly } = await aStage()
    let waiting = 64
    for (let i = 0; i < 64; i++) void assembly.complete(invented, 'stranger 0').then(() => waiting--)
    await clock.settle()
    assert.equal(waiting, MAX_ASSEMBLIES_PER_PEER)
  })

  for (const [kind, bait] of Object.entries({ invented, true: referring }))
    it(`do not keep a validator's block from becoming whole with ${kind} references`, async () => {
      const { clock, assembly } = await aStage()
      for (const [i, from] of ['faulty validator', ...SILENT_STRANGERS].entries()) {
        void assembly.complete(bait, from)
        void assembly.complete({ ...bait, id: `${i}` }, from)
      }
      const completing = assembly.complete(referring, 'honest validator')
      await clock.advance(ASSEMBLY_TIMEOUT_MS)
      assert.deepEqual(await completing, whole)
    })

  it('are asked for final blocks after the validators, also with metrics on', async () => {
    const { clock, transport } = await aStage()
    const standings = new Standings({ clock, transport: meteredTransport(transport, new Instruments()) })
    standings.claimForAll(1)
    const first = standings.above(0).slice(0, 2)
    assert.ok(first.every(({ peer }) => isKept(peer)))
  })

  it('are found out at once if the block is whole already', async () => {
    const { clock, assembly } = await aStage()
    await assembly.complete(referring, 'honest validator')
    const completing = assembly.complete(invented, 'stranger 0')
    await clock.advance(ASSEMBLY_TIMEOUT_MS)
    assert.equal(await completing, false)
  })
})
