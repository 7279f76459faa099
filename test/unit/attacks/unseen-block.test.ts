/**
 * A faulty proposer shows one validator a quorum of prepares for a block that it keeps from that validator.
 */
import { strict as assert } from 'node:assert'
import { encodeMessage, statementBytes } from '../../../consensus/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { type Block, blockId } from '../../../core/ledger/index.ts'
import { encodeEnvelope } from '../../../network/index.ts'
import { SILENT } from '../../../node/index.ts'
import { aForgedBlock, aProposal } from '../../support/ledger/forged-blocks.ts'
import { signAs } from '../../support/ledger/ledger-builders.ts'
import { aNodeNetwork, leastHeight, nameOf } from '../../support/node/node-network.ts'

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
      const signature = signAs(nameOf(CHEAT), statementBytes(networkId, statement))
      const signed = { statement, validator: CHEAT, signature }
      return encodeEnvelope({ message: encodeMessage({ kind: 'prepare', signed }) })
    }

    // After two proposals of one round the victim drops the third, which the others forward.
    for (const block of [first!, second!]) tell(VICTIM, aProposal(networkId, CHEAT, block))
    tell(VICTIM, prepare(hidden!))
    for (const index of OTHERS) {
      tell(index, aProposal(networkId, CHEAT, hidden!))
      tell(index, prepare(second!))
    }

    await network.runUntil(() => leastHeight(network) > 0, 60_000, 'the first block')
    for (const { failures } of running.values()) assert.deepEqual(failures, [])
    await network.stopAll()
  })
})
