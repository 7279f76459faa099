import { strict as assert } from 'node:assert'
import { decodeMessage, encodeMessage } from '../../../consensus/message.ts'
import type { Message } from '../../../consensus/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { decodeBlock, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { decodeEnvelope, encodeEnvelope } from '../../../network/messages/blocks.ts'
import type { Transport } from '../../../network/types.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { aNodeNetwork, anOpenElection, castThrough, minHeight } from '../../support/node/node-network.ts'

/**
 * Answers the first prepare of each height with altered copies of the proposal that name an invented
 * transaction.
 */
function baitWith(strangers: readonly Transport[], copies: number): { sent: number } {
  const count = { sent: 0 }
  let proposal: { readonly message: Message & { kind: 'proposal' }; readonly block: Uint8Array } | undefined
  strangers[0]!.subscribe('consensus', async (_from, payload) => {
    const envelope = unwrap(decodeEnvelope(payload))
    const message = unwrap(decodeMessage(envelope.message))
    if (message.kind === 'proposal') proposal = { message, block: envelope.block! }
    const isAnswer = message.signed.statement.height === proposal?.message.signed.statement.height
    if (message.kind !== 'prepare' || proposal === undefined || !isAnswer) return 'ignore'
    const altered = encodeMessage({ ...proposal.message, prepares: [message.signed] })
    const { header } = unwrap(decodeBlock(proposal.block))
    const block = encodeBlock({ header, transactions: [sha256('none')] })
    proposal = undefined
    for (let copy = 0; copy < copies; copy++) {
      const bait = encodeEnvelope({ message: altered, block, repeat: ++count.sent })
      void strangers[copy % strangers.length]!.publish('consensus', bait)
    }
    return 'ignore'
  })
  return count
}

describe('T32 a stranger that sends proposals again with invented transactions, and never answers', () => {
  for (const ids of [1, 20])
    it(`delays no ballot with ${ids} peer ids`, async () => {
      const network = aNodeNetwork(4, SILENT, () => 20)
      for (let index = 0; index < 4; index++) await network.start(index)
      await network.runUntil(() => minHeight(network) > 0, 10_000, 'the start')
      const { uuid } = await anOpenElection(network, 3)
      const strangers = Array.from({ length: ids }, (_, i) => network.hub.transport(`stranger ${i}`))
      const count = baitWith(strangers, 240)
      for (const stranger of strangers) {
        stranger.handle('offered', async function* (_from, _request, signal) {
          await new Promise((resolve) => signal.addEventListener('abort', resolve))
        })
        await stranger.start()
      }
      await network.runUntil(() => count.sent > 0, 60_000, 'the first copies')
      await network.run(100)
      await castThrough(network, 0, uuid, 0, [[1, 0]])
      await network.runUntil(() => network.record(0, uuid)?.ballots === 1, 3000, 'the ballot')
      for (const [, { failures }] of network.running) assert.deepEqual(failures, [])
      await network.stopAll()
    })
})
