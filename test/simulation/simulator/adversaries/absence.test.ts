/** The three adversaries of [R24]. */
import { strict as assert } from 'node:assert'
import { proposerOf } from '../../../../consensus/quorum.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { verifySignature } from '../../../../core/crypto/signatures.ts'
import { decodePulse, encodePulse } from '../../../../network/messages/pulse.ts'
import { FAREWELL } from '../../../../node/consensus/idle/pulses.ts'
import { encodePulseForSigning } from '../../../../node/keys/signing-rules.ts'
import { intermittent } from '../../../tools/simulate/adversaries/intermittent.ts'
import { nonProposer } from '../../../tools/simulate/adversaries/non-proposer.ts'
import { write } from '../../../tools/simulate/adversaries/speech.ts'
import { voteHider } from '../../../tools/simulate/adversaries/vote-hider.ts'
import { createDice } from '../../../tools/simulate/dice.ts'
import type { Gossiped, Sending } from '../../../tools/simulate/types.ts'
import { aStage, N, proposalOf, saying, seatOf, toldTo, voteOf } from './stage.ts'

function pulseOf(validator: number, awakeUntil: number): Gossiped {
  const pulse = { validator, height: 1, awakeUntil, sequence: 1, signature: new Uint8Array(64) }
  return { topic: 'pulses', payload: encodePulse(pulse) }
}

describe('the non-proposer', () => {
  it('sends its votes, and no proposal', async () => {
    const stage = aStage()
    const [block, { hands }] = [stage.block(), stage.hands(3)]
    const adversary = nonProposer.conspire(createDice('run'))()
    assert.deepEqual(await saying(adversary, proposalOf(stage, 3, block), hands), [])

    const vote = voteOf(stage, 'prepare', 3, block)
    assert.deepEqual(toldTo(stage, seatOf(0), await saying(adversary, vote, hands)), [vote.message])
  })
})

describe('the intermittent validator', () => {
  it('signs farewells, is silent at times, and replays the farewell of another validator', async () => {
    const stage = aStage()
    const { hands } = stage.hands(3)
    const vote = voteOf(stage, 'prepare', 3, stage.block())
    const adversary = intermittent.conspire(createDice('run'))()
    adversary.hear?.(seatOf(0), pulseOf(0, FAREWELL), hands)

    const sent: Sending[] = []
    const voteCounts = new Set<number>()
    for (let tick = 0; tick < 40; tick++) {
      sent.push(...(await adversary.tick!(hands)))
      voteCounts.add((await saying(adversary, vote, hands)).length)
    }
    assert.deepEqual(voteCounts, new Set([0, 1]))

    const pulses = sent.map(({ payload }) => unwrap(decodePulse(payload)))
    assert.deepEqual(new Set(pulses.map(({ awakeUntil }) => awakeUntil)), new Set([FAREWELL]))
    assert.deepEqual(new Set(pulses.map(({ validator }) => validator)), new Set([0, 3]))
    const own = pulses.find(({ validator }) => validator === 3)!
    const signed = encodePulseForSigning(hands.networkId, own)
    assert.ok(verifySignature(signed, own.signature, hands.validatorKeys[3]!))
  })
})

describe('the vote hider', () => {
  it("passes on all commits but its victim's, and asks once for round 1 at the victim's turn", () => {
    const stage = aStage()
    const block = stage.block()
    const victim = proposerOf(stage.height, 0, N)
    const [self, third] = [(victim + 1) % N, (victim + 2) % N]
    const { hands, sent } = stage.hands(self)
    const adversary = voteHider.conspire({ ...createDice('run'), between: () => victim })()

    for (const author of [victim, third]) {
      const messages = [write(voteOf(stage, 'commit', author, block)), pulseOf(author, 5)]
      for (const message of messages)
        assert.equal(adversary.hear?.(seatOf(author), message, hands), author !== victim)
    }
    assert.deepEqual(
      toldTo(stage, seatOf(victim), sent).map(({ kind, signed }) => [kind, signed.validator]),
      [
        ['roundChange', self],
        ['commit', third],
      ],
    )
  })
})
