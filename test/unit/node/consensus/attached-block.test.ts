/** What a node does with the block in a gossiped message, and without a block that it never got. */
import assert from 'node:assert/strict'
import { toHex } from '../../../../core/base/bytes.ts'
import { blockId, encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { transactionsRoot } from '../../../../core/ledger/blocks/transactions-root.ts'
import type { Block, BlockHeader } from '../../../../core/ledger/types.ts'
import { encodeCertifiedBlock, encodeEnvelope } from '../../../../network/messages/blocks.ts'
import type { GossipHandler, Topic, ValidationResult } from '../../../../network/types.ts'
import { START_WAIT_MS } from '../../../../node/block-sync/limits.ts'
import { REPEAT_INTERVAL_MS } from '../../../../node/consensus/limits.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { aBlockOfBallots } from '../../../support/ledger/compact-blocks.ts'
import { aForgedBlock, aProposal } from '../../../support/ledger/forged-blocks.ts'
import { aNodeNetwork, minHeight, nameOf } from '../../../support/node/node-network.ts'
import { messageOf, signedBy } from '../../../support/node/statements.ts'

/** A running node, and what the proposer of its first round can send to it. */
async function aStage() {
  const network = aNodeNetwork(4)
  const transport = network.hub.transport(nameOf(0))
  const handlers = new Map<Topic, GossipHandler>()
  transport.subscribe = (topic, handler) => void handlers.set(topic, handler)
  await network.start(0, { transport })
  await network.run(START_WAIT_MS + 500)
  const { networkId } = network
  const { whole } = aBlockOfBallots(1)
  const ballot = whole.transactions[0]!
  const headerOf = (transactions: readonly Uint8Array[]): BlockHeader => ({
    ...whole.header,
    networkId,
    height: 1,
    time: network.clock.now(),
    transactionsRoot: transactionsRoot(transactions),
  })
  const propose = (
    header: BlockHeader,
    transactions: Uint8Array[],
    repeat = 1,
  ): Promise<ValidationResult> => {
    const statement = { kind: 'proposal', height: 1, round: 0, blockId: toHex(blockId(header)) } as const
    const message = messageOf(signedBy(networkId, 1, statement))
    const block = encodeBlock({ header, transactions })
    return handlers.get('consensus')!('cheat', encodeEnvelope({ message, block, repeat }))
  }
  return { network, ballot, headerOf, propose, announce: handlers.get('blocks')! }
}

describe('T32 a gossiped block', () => {
  it('is held against its sender if it names a transaction twice', async () => {
    const { network, ballot, headerOf, propose } = await aStage()
    const twice = [ballot.bytes, ballot.bytes]
    assert.equal(await propose(headerOf(twice), twice), 'reject')
    await network.stopAll()
  })

  it('is forwarded with whole transactions only once', async () => {
    const { network, ballot, headerOf, propose } = await aStage()
    const header = headerOf([ballot.bytes])
    assert.equal(await propose(header, [ballot.bytes]), 'accept')
    await network.run(REPEAT_INTERVAL_MS)
    assert.equal(await propose(header, [ballot.bytes], 2), 'ignore')
    assert.equal(await propose(header, [ballot.hash], 3), 'accept')
    await network.stopAll()
  })

  it('is not decoded if it is announced for another height than the next', async () => {
    const { network, headerOf, announce } = await aStage()
    // Decoding would show that this is no transaction, and the verdict would be `reject`.
    const block = encodeBlock({ header: { ...headerOf([]), height: 5 }, transactions: [new Uint8Array(99)] })
    const payload = encodeCertifiedBlock({ block, certificate: new Uint8Array(200) })
    assert.equal(await announce('cheat', payload), 'ignore')
    await network.stopAll()
  })
})

/** The proposer of the first round of the first height. */
const CHEAT = 1
const VICTIM = 3
const OTHERS = [0, 2]

describe('a proposer that contradicts itself and then stays silent', () => {
  it('does not stop the network, although one validator alone sees a quorum for a block that it lacks', async () => {
    const network = aNodeNetwork(4, SILENT, () => 20)
    const { hub, networkId, clock, running } = network
    for (const index of [...OTHERS, VICTIM]) await network.start(index)
    await hub.transport('cheat').start()
    // The validators are caught up, and the first height has not begun.
    await network.run(500)
    const state = running.get(VICTIM)!.node.chain.state()
    const [hidden, first, second] = [0, 1, 2].map((ms) => aForgedBlock(state, [], clock.now() + ms))
    const tell = (index: number, payload: Uint8Array): void =>
      hub.whisper('cheat', nameOf(index), 'consensus', payload)
    const prepare = ({ header }: Block): Uint8Array => {
      const statement = { kind: 'prepare', height: 1, round: 0, blockId: toHex(blockId(header)) } as const
      return encodeEnvelope({ message: messageOf(signedBy(networkId, CHEAT, statement)) })
    }

    // After two proposals of one round the victim drops the third, which the others forward.
    for (const block of [first!, second!]) tell(VICTIM, aProposal(networkId, CHEAT, block))
    tell(VICTIM, prepare(hidden!))
    for (const index of OTHERS) {
      tell(index, aProposal(networkId, CHEAT, hidden!))
      tell(index, prepare(second!))
    }

    await network.runUntil(() => minHeight(network) > 0, 60_000, 'the first block')
    for (const { failures } of running.values()) assert.deepEqual(failures, [])
    await network.stopAll()
  })
})
