import { strict as assert } from 'node:assert'
import { write } from '../../../tools/simulate/adversaries/speech.ts'
import { squatter } from '../../../tools/simulate/adversaries/squatter.ts'
import { createDice } from '../../../tools/simulate/dice.ts'
import { aStage, blocksOf, proposalOf, roundChangeOf, seatOf, toldTo } from './stage.ts'

describe('the squatter', () => {
  it('votes for what it hears of, without being asked, and asks for each round once', () => {
    const stage = aStage()
    const { hands, sent } = stage.hands(3)
    const adversary = squatter.conspire(createDice('run'))()
    const block = stage.block([])
    const proposal = proposalOf(stage, 0, block)
    adversary.hear?.(seatOf(0), write(proposal), hands)
    const told = toldTo(stage, seatOf(1), sent.splice(0))
    assert.deepEqual(
      told.map(({ kind, signed }) => [kind, signed.validator]),
      [
        ['prepare', 3],
        ['commit', 3],
      ],
    )
    const { signed } = proposal.message
    assert.deepEqual(blocksOf(told, 'commit'), blocksOf([{ ...proposal.message }], signed.statement.kind))

    const asking = write({
      message: { kind: 'roundChange', signed: roundChangeOf(stage, 0, block, 2), prepares: [] },
    })
    adversary.hear?.(seatOf(0), asking, hands)
    adversary.hear?.(seatOf(2), asking, hands)
    assert.deepEqual(
      toldTo(stage, seatOf(1), sent).map(({ kind }) => kind),
      ['roundChange'],
    )
  })
})
