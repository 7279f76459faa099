import { strict as assert } from 'node:assert'
import type { NetworkEvent } from '../../../client/api/events.ts'
import { toHex } from '../../../core/base/bytes.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { RecordedChain } from '../../support/client/listeners.ts'
import {
  aChange,
  aMotion,
  aMotionFor,
  anApproval,
  aPublication,
  withAddresses,
} from '../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, extend, keyOf } from '../../support/ledger/ledger-builders.ts'

const [ONE, TWO] = ['validator 1', 'validator 2']
const at = (host: string): string[] => [`/dns4/${host}.example/tcp/7000/p2p/One`]
const joins = (office: 'registrar' | 'validator', joining: string, from: number): Measure => ({
  kind: 'offices',
  changes: [aChange(office, { joining })],
  from,
})

/** Returns a chain with a listener that reads each block. */
async function aListenedChain(protocolVersion?: number) {
  const genesis = aGenesis({ noticeBlocks: 2, ...(protocolVersion && { protocolVersion }) })
  const recorded = new RecordedChain(aChain(withAddresses(genesis, at('old'))))
  const { chain } = recorded
  const read = await recorded.listen()
  const heard: NetworkEvent[] = []

  /** Adds a block, and returns the types of its events. */
  const add = async (...transactions: readonly Transaction[]): Promise<string> => {
    extend(chain, transactions)
    const events = await read()
    for (const { time } of events) assert.equal(time, chain.state.head.time)
    heard.push(...events)
    return events.map(({ type }) => type).join(' ')
  }
  return { recorded, chain, heard, add }
}

describe('the events of motions', () => {
  it('say which motion was decided, and which one has lapsed because of that', async () => {
    const { recorded, chain, heard, add } = await aListenedChain()
    const won = aMotionFor(chain, ONE, joins('registrar', 'Ada', 5))
    const lost = aMotionFor(chain, TWO, joins('registrar', 'Bob', 90))
    assert.equal(await add(won), 'proposed')
    assert.equal(await add(lost), 'proposed')
    assert.deepEqual(await (await recorded.listen())(), heard)
    assert.equal(await add(anApproval(chain, TWO, won)), 'decided lapsed')
    assert.deepEqual([await add(), await add()], ['', 'joined'])

    const about = (name: string) => ({
      subject: toHex(chain.networkId),
      measure: {
        kind: 'offices',
        changes: [{ office: 'registrar', joining: { name, publicKey: toHex(keyOf(name)) } }],
      },
    })
    assert.deepEqual(
      heard.slice(0, 4).map(({ time: _, cursor: __, ...event }) => event),
      [
        { type: 'proposed', ...about('Ada'), motion: toHex(transactionId(won)), proposer: ONE },
        { type: 'proposed', ...about('Bob'), motion: toHex(transactionId(lost)), proposer: TWO },
        { type: 'decided', ...about('Ada') },
        { type: 'lapsed', ...about('Bob'), motion: toHex(transactionId(lost)) },
      ],
    )
    const resumeAfter = async (i: number) => (await recorded.listen({ after: heard[i]!.cursor }))()
    assert.deepEqual(await resumeAfter(0), [heard[2], heard[4]])
    assert.deepEqual(await resumeAfter(3), [heard[4]])
  })

  it('have the lapse of a motion in the block that drops it, also for a slow listener', async () => {
    const { recorded, chain, heard, add } = await aListenedChain()
    const motions = ['Ada', 'Bob'].map((name, i) => aMotionFor(chain, ONE, joins('registrar', name, 5 + i)))
    assert.equal(await add(...motions), 'proposed proposed')
    const [readSlowly, readFiltered] = [
      await recorded.listen(),
      await recorded.listen({ organiser: toHex(keyOf(ONE)) }),
    ]
    const slow = await readSlowly()

    for (
      let open = motions.length;
      chain.state.head.height < 8;
      open = governance(chain.state).motions.length
    )
      assert.equal(await add(), governance(chain.state).motions.length < open ? 'lapsed' : '')
    assert.equal(heard.length, 4)
    assert.deepEqual([...slow, ...(await readSlowly())], heard)
    assert.deepEqual(await readFiltered(), [])
  })

  it('have the lapse of an admission whose seat is not accepted', async () => {
    const { recorded, chain, heard, add } = await aListenedChain()
    const motion = aMotionFor(chain, ONE, joins('validator', 'Ada', 6))
    assert.equal(await add(motion, anApproval(chain, TWO, motion)), 'decided')
    const readSlowly = await recorded.listen()
    await readSlowly()

    while (chain.state.inside.amendments.length > 0)
      assert.equal(await add(), chain.state.inside.amendments.length > 0 ? '' : 'lapsed')
    await add()
    assert.deepEqual(await readSlowly(), heard.slice(1))
  })

  it('do not call an upgrade lapsed that was decided and took effect between two reads', async () => {
    const { recorded, chain, add } = await aListenedChain(6)
    const motion = aMotion(chain, ONE, { from: 4 })
    assert.equal(await add(motion), 'proposed')
    const readSlowly = await recorded.listen()
    await readSlowly()

    assert.deepEqual(
      [await add(anApproval(chain, TWO, motion)), await add(), await add()],
      ['decided', '', 'upgraded'],
    )
    assert.deepEqual(
      (await readSlowly()).map(({ type }) => type),
      ['upgraded'],
    )
  })
})

describe("a validator's move", () => {
  it('is one event, for a live listener and for a later one', async () => {
    const { recorded, chain, heard, add } = await aListenedChain()
    await add()
    assert.deepEqual([await add(aPublication(chain, ONE, at('new'))), await add()], ['moved', ''])

    const moved = { type: 'moved', subject: toHex(keyOf(ONE)), name: ONE, addresses: at('new') }
    assert.deepEqual(
      heard.map(({ time: _, cursor: __, ...event }) => event),
      [moved],
    )
    assert.deepEqual(await (await recorded.listen())(), heard)
  })
})
