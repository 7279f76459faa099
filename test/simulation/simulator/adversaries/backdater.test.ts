import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { blockId, decodeBlock } from '../../../../core/ledger/blocks/block.ts'
import type { Block } from '../../../../core/ledger/types.ts'
import { backdater } from '../../../tools/simulate/adversaries/backdater.ts'
import { read } from '../../../tools/simulate/adversaries/speech.ts'
import { createDice } from '../../../tools/simulate/dice.ts'
import type { Hands } from '../../../tools/simulate/types.ts'
import { aStage, blocksOf, proposalOf, saying, seatOf, toldTo, voteOf } from './stage.ts'

const SELF = 2

/** A block without ballots, dated after the closing. */
async function closingBlock(hands: Hands): Promise<Block> {
  const bytes = await hands.forgedBlock([], hands.closesAt + 5000)
  assert.ok(bytes)
  return unwrap(decodeBlock(bytes))
}

describe('the backdater', () => {
  it('dates a block that would close the election before the closing, with a ballot of its friend, and votes for it', async () => {
    const stage = aStage()
    const { hands } = stage.hands(SELF)
    const block = await closingBlock(hands)
    const adversary = backdater.conspire(createDice('run'))()
    const sendings = await saying(adversary, proposalOf(stage, SELF, block), hands)
    const other = unwrap(decodeBlock(read(sendings[0]!)!.block!))
    assert.equal(other.header.time, hands.closesAt - 1)
    assert.deepEqual(other.transactions, [hands.friendsBallot().bytes])
    assert.ok(stage.isValid(other))
    const told = toldTo(stage, seatOf(0), sendings)
    const id = toHex(blockId(other.header))
    for (const kind of ['proposal', 'prepare', 'commit'] as const)
      assert.deepEqual(blocksOf(told, kind), [id])
    const votes = await saying(adversary, voteOf(stage, 'commit', SELF, block), hands)
    assert.deepEqual(blocksOf(toldTo(stage, seatOf(0), votes), 'commit'), [id])
  })

  it('proposes what it should until the closing', async () => {
    const stage = aStage()
    const { hands } = stage.hands(SELF)
    const block = stage.block([0])
    const adversary = backdater.conspire(createDice('run'))()
    const told = toldTo(stage, seatOf(0), await saying(adversary, proposalOf(stage, SELF, block), hands))
    assert.deepEqual(blocksOf(told, 'proposal'), [toHex(blockId(block.header))])
  })

  it('lets nobody hear anybody from shortly before the closing until some seconds after it', async () => {
    const { hands } = aStage().hands(SELF)
    const create = backdater.conspire(createDice('run'))
    await create().tick?.(hands)
    const hears = [-1000, -100, 5000, 20_000].map((ms) =>
      create.reaches?.(seatOf(0), seatOf(1), hands.closesAt + ms),
    )
    assert.deepEqual(hears, [true, false, false, true])
  })
})
