import { strict as assert } from 'node:assert'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { MAX_TOTALS_MS } from '../../../../core/ledger/limits.ts'
import { countUncertainBallots } from '../../../../core/ledger/paper/uncertain.ts'
import { resultOf } from '../../../../core/ledger/record/result.ts'
import { evictEndedElectionLists } from '../../../../core/ledger/state/eviction.ts'
import type { State } from '../../../../core/ledger/state/state.ts'
import { atSecond, credentialOf, RANGE } from '../../../support/ledger/changes.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aChainOfVersion,
  aDecryption,
  extend,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { RECONCILING } from '../../../support/ledger/reconciled.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { accepting, DISCLOSED, openWithRoll, sealWeighted } from '../../../support/ledger/secrecy.ts'
import { aNetwork, assertImpossible, assertSurvivesRestart, reach, UUID } from './stage.ts'

const times = (count: number, weight: bigint): bigint[] => Array(count).fill(weight)
const sealedIn = (chain: TestChain): number => recordOf(chain, UUID).reconciliation?.sealed?.ballots ?? 0

/** Closes an election in which all these voters said yes, and one more voted on paper if the draft has paper. */
function closed(weights: readonly bigint[], provisions: Provisions, accepts?: readonly [boolean, boolean]) {
  const chain = aNetwork()
  openWithRoll(chain, provisions, { weights: [...weights, 1n], ...(accepts && { accepts }) })
  end.castVotes(chain, UUID, ...weights.keys())
  if (provisions.paper) end.strikeOff(chain, UUID, weights.length)
  reach(chain, 20)
  return chain
}

describe('the count of online ballots', () => {
  const [whole, part] = [{ leastBallots: 3 }, { leastBallots: 3, paper: true }]
  const rows = [
    ['three equal votes are the whole result', times(3, 1n), whole, 0],
    ['three votes of one high weight are the whole result', times(3, 5n), whole, 0],
    ['nine ballots stand beside paper', times(9, 1n), part, 9],
    ['ten ballots stand beside paper', times(10, 1n), part, 0],
    ['one of two weights has nine voters', [...times(10, 1n), ...times(9, 2n)], whole, 19],
    ['each weight has ten voters', [...times(10, 1n), ...times(10, 2n)], whole, 0],
    ['the draft counts every ballot', [1n, 2n], { paper: true }, 0],
  ] as const
  for (const [name, weights, provisions, sealed] of rows)
    it(`T48 seals ${sealed} if ${name}`, () => {
      const chain = closed(weights, provisions)
      assert.deepEqual([end.statusTextOf(chain, UUID), sealedIn(chain)], ['decrypting', sealed])
    })

  it('is the whole result if the ballot box is empty', () => {
    const chain = aNetwork()
    openWithRoll(chain, RECONCILING, { weights: times(3, 1n) })
    end.castVotes(chain, UUID, 0, 1, 2)
    reach(chain, 20)
    end.agreeOn(chain, UUID, end.noOnPaper(0))
    end.releaseAndCount(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[3n, 0n]])
  })

  it('is sealed if a removal after an early closing leaves fewer than leastVoters', () => {
    const chain = aNetwork()
    openWithRoll(chain, { release: true, closing: { ...RANGE, leastVoters: 3 } }, { weights: times(4, 1n) })
    end.castVotes(chain, UUID, 0, 1, 2)
    end.agreeOn(chain, UUID, { kind: 'move', from: atSecond(20), to: atSecond(18) })
    reach(chain, 18)
    end.agreeOn(chain, UUID, { kind: 'remove', credential: credentialOf(0) })
    end.releaseAndCount(chain, UUID)
    assert.equal(sealedIn(chain), 2)
  })

  it('is accepted with the roll only if all its signers say so', () => {
    assert.equal(sealedIn(closed([1n, 2n, 4n], whole, [true, true])), 0)
    assert.equal(sealedIn(closed([1n, 2n, 4n], whole, [true, false])), 3)
    assert.equal(sealedIn(closed([1n, 2n, 4n], whole, [false, true])), 3)
    const older = () => openWithRoll(aChainOfVersion(6), whole, { weights: [1n], accepts: [true, true] })
    assert.throws(older, /wrong-version/)
  })

  it('of two ballots begins if the release accepts it, and not otherwise', () => {
    const chain = closed(times(2, 1n), whole)
    assertImpossible(chain, UUID, end.RELEASE, /needs 3 ballots/)
    extend(chain, accepting(chain, UUID))
    extend(chain, [])
    end.decryptBy(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[2n, 0n]])
  })

  it('is no longer accepted if the voting reopens', () => {
    const chain = closed([1n, 2n, 4n], { ...whole, release: true, closing: RANGE })
    const move = { kind: 'move', from: atSecond(20), to: atSecond(30) } as const
    const reopening = end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, move))
    extend(chain, [...accepting(chain, UUID), ...reopening])
    reach(chain, 30)
    end.releaseAndCount(chain, UUID)
    assert.equal(sealedIn(chain), 3)
  })
})

describe('sealed online ballots', () => {
  const sealed = (): TestChain => {
    const chain = aNetwork()
    sealWeighted(chain)
    return chain
  }

  for (const { name, play, result } of DISCLOSED)
    it(`count as they were cast: ${name}`, async () => {
      const chain = aNetwork()
      play(chain)
      const [counted] = resultOf(recordOf(chain, UUID))!
      const plain = counted!.map((item) => (typeof item === 'bigint' ? Number(item) : [...item]))
      assert.deepEqual(Array.isArray(plain[0]) ? plain.sort() : plain, result)
      assert.equal(sealedIn(chain), 0)
      await assertSurvivesRestart(chain)
    })

  it('are opened only by enough registrars who accept the disclosure', () => {
    const chain = sealed()
    assertRefused(chain, end.requestedBy(chain, 'registrar 1', UUID, end.RELEASE), 'change-invalid', 'check')
    extend(chain, accepting(chain, UUID).slice(0, 1))
    assert.deepEqual([end.statusTextOf(chain, UUID), sealedIn(chain)], ['tallied', 2])
  })

  it('stay sealed after the declaration, and after 180 days', () => {
    const [declared, old] = [sealed(), sealed()]
    end.agreeOn(declared, UUID, end.declaring())
    extend(old, [], recordOf(old, UUID).ending!.count!.begunAt + MAX_TOTALS_MS)
    for (const chain of [declared, old])
      assertRefused(chain, accepting(chain, UUID)[0]!, 'change-invalid', 'check')
  })

  it('stay in memory until the declaration', () => {
    const chain = aNetwork()
    const isEvicted = (before: State): boolean =>
      evictEndedElectionLists(before, chain.state).evicted.length > 0
    const first = chain.state
    sealWeighted(chain)
    const provisional = chain.state
    assert.equal(isEvicted(first), false)
    end.agreeOn(chain, UUID, end.declaring())
    assert.equal(isEvicted(provisional), true)
  })

  it('take no decryption of the empty tally, and no declaration of the empty result, once they are opened', () => {
    const chain = aNetwork()
    openWithRoll(chain, { leastBallots: 3 }, { weights: [1n, 2n, 4n] })
    end.castVotes(chain, UUID, 0, 1, 2)
    reach(chain, 20)
    const ofEmpty = aDecryption(chain, UUID, 'validator 1')
    end.decryptBy(chain, UUID)
    const [first, second] = end.TWO_REGISTRARS.map((name) =>
      end.requestedBy(chain, name, UUID, end.declaring()),
    )
    extend(chain, [first!, ...accepting(chain, UUID)])
    assertRefused(chain, ofEmpty, 'decryption-invalid', 'verify')
    end.decryptBy(chain, UUID)
    assertRefused(chain, second!, 'change-invalid', 'check')
  })
})

describe('a sealed letter without a strike', () => {
  it('is uncertain by its own weight, although a lighter ballot is missing', () => {
    const chain = aNetwork()
    openWithRoll(chain, RECONCILING, { weights: [1n, 1n, 50n] })
    end.strikeOff(chain, UUID, 0)
    reach(chain, 20)
    const details = { weight: 0n, invalid: [0n], numbers: [[]] }
    const totals = { ballots: 0, counts: [[0n, 0n]], details, sealed: { ballots: 1, weight: 50n } }
    end.agreeOn(chain, UUID, { kind: 'totals', totals })
    const { sealedPaper } = countUncertainBallots(recordOf(chain, UUID))
    assert.equal(sealedPaper?.unstruck.weight, 50n)
  })
})
