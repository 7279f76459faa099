/** The details of paper totals: weight, invalid ballots, and piles of rankings. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { MAX_PAPER_PILE_BYTES } from '../../../core/ledger/limits.ts'
import { faultOfTotals } from '../../../core/ledger/paper/budget-totals.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import { proveOutline, verifyOutline } from '../../../core/ledger/proofs/outline.ts'
import { unbalancedQuestion } from '../../../core/ledger/record/paper-details.ts'
import { maxPaperPiles, pilesOf } from '../../../core/ledger/record/piles.ts'
import { stateRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { PaperDetails, PaperPile, PaperTotals } from '../../../core/ledger/types.ts'
import { aDraftWith, COMPANION, DETAILED_TOTALS, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import { upgradeToVersion4 } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  aPaperCount,
  type ChainElectionOptions,
  closeElection,
  extend,
  recordOf,
  restart,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'

const { uuid } = aDraft()
const { details: DETAILS, ...BARE } = DETAILED_TOTALS

function closed(options: ChainElectionOptions = {}, chain = aChain()): TestChain {
  closeElection(
    chain,
    anOpenElection(chain, { voters: 5, draft: { questions: RULED_QUESTIONS }, ...options }),
  )
  return chain
}

const pile = (count: number, ...numbers: readonly number[]): PaperPile => ({ numbers, count })
const withDetails = (changes: Partial<PaperDetails>): PaperTotals => ({
  ...BARE,
  details: { ...DETAILS, ...changes },
})
const withPiles = (...piles: readonly PaperPile[]): PaperTotals => withDetails({ numbers: [[], [], piles] })
const withRow = (at: number, row: readonly bigint[]): PaperTotals => ({
  ...DETAILED_TOTALS,
  counts: BARE.counts.with(at, row),
})

describe('the details of paper totals', () => {
  it('are part of the agreement, and stand after a restart and a further statement of version 4', () => {
    const chain = closed({}, aChainOfVersion(4))
    const states = (name: string, totals: PaperTotals, number: number): PaperTotals | undefined => {
      extend(chain, [aPaperCount(chain, uuid, name, totals, number)])
      const before = recordOf(chain, uuid).paper
      restart(chain)
      assert.deepEqual(recordOf(chain, uuid).paper, before)
      return agreedTotals(recordOf(chain, uuid))
    }
    assert.equal(states('registrar 3', DETAILED_TOTALS, 1), undefined)
    assert.equal(states('registrar 1', BARE, 1), undefined)
    assert.equal(states('registrar 2', withPiles(pile(3, 1, 0, 0)), 1), undefined)
    assert.deepEqual(states('registrar 2', DETAILED_TOTALS, 2), DETAILED_TOTALS)
    assert.deepEqual(states('registrar 3', BARE, 2), DETAILED_TOTALS)
    assert.deepEqual(states('registrar 2', BARE, 3), BARE)
  })

  it('give no agreement if the registrars differ in one count alone', () => {
    const chain = closed()
    extend(chain, [
      aPaperCount(chain, uuid, 'registrar 1', DETAILED_TOTALS),
      aPaperCount(chain, uuid, 'registrar 2', withRow(0, [1n, 1n, 1n])),
    ])
    assert.equal(agreedTotals(recordOf(chain, uuid)), undefined)
  })

  it('have only whole numbers from 0 to 255 on a ballot', () => {
    const record = recordOf(closed(), uuid)
    const faultOf = (number: number) => faultOfTotals(record, withPiles(pile(3, 1, 0, number)))
    for (const number of [0, 255]) assert.equal(faultOf(number), undefined)
    for (const number of [-1, 0.5, 256]) assert.match(faultOf(number) ?? '', /from 0 to 255/)
  })

  it('are part of a request, and stand after a restart', () => {
    const chain = closed()
    const states = (name: string, totals: PaperTotals): PaperTotals | undefined => {
      extend(chain, [aPaperCount(chain, uuid, name, totals)])
      restart(chain)
      return agreedTotals(recordOf(chain, uuid))
    }
    assert.equal(states('registrar 3', DETAILED_TOTALS), undefined)
    assert.equal(states('registrar 1', BARE), undefined)
    assert.deepEqual(states('registrar 2', DETAILED_TOTALS), DETAILED_TOTALS)
    assert.deepEqual(states('registrar 2', BARE), DETAILED_TOTALS)
    assert.deepEqual(states('registrar 1', BARE), BARE)
  })

  it('are signed, and stay out of the list of elections, in version 4', () => {
    const chain = closed({}, aChainOfVersion(4))
    const stated = aPaperCount(chain, uuid, 'registrar 1', DETAILED_TOTALS)
    for (const totals of [BARE, withPiles(pile(3, 1, 0, 0))])
      assertRefused(chain, { ...stated, totals } as Transaction, 'bad-signature', 'verify')
    extend(chain, [stated])
    const proof = proveOutline(chain.state, uuid, ['paper'])!
    const { paper } = unwrap(verifyOutline(stateRoot(chain.state), proof, ['paper']))
    assert.deepEqual(paper?.totals[0]?.totals, BARE)
  })

  it('are required by rules, but not by a time zone', () => {
    const ruled = closed({ draft: aDraftWith(COMPANION, { questions: RULED_QUESTIONS }) })
    assertRefused(
      ruled,
      aPaperCount(ruled, uuid, 'registrar 1', BARE),
      'totals-invalid',
      'check',
      /has rules/,
    )
    const zoned = closed({ draft: aDraftWith({ timeZone: 'UTC' }, { questions: RULED_QUESTIONS }) })
    extend(zoned, [aPaperCount(zoned, uuid, 'registrar 1', BARE)])
  })

  it('need protocol version 4, and can then complete older totals', () => {
    const chain = closed({}, aChainOfVersion(3))
    const both = (totals: PaperTotals, number: number): readonly Transaction[] =>
      ['registrar 1', 'registrar 2'].map((name) => aPaperCount(chain, uuid, name, totals, number))
    extend(chain, both(BARE, 1))
    assertRefused(chain, both(DETAILED_TOTALS, 2)[0]!, 'wrong-version', 'check')
    upgradeToVersion4(chain)
    extend(chain, both(DETAILED_TOTALS, 2))
    assert.deepEqual(agreedTotals(recordOf(chain, uuid)), DETAILED_TOTALS)
  })

  it('are refused unless they account for every ballot in one way', () => {
    const chain = closed()
    const refused: readonly (readonly [PaperTotals, RegExp])[] = [
      [withDetails({ weight: 5n }), /cannot have a weight of 5/],
      [withDetails({ weight: 3n }), /cannot have a weight of 3/],
      [withDetails({ invalid: [1n, 0n] }), /one row for each/],
      [withDetails({ numbers: [] }), /one row for each/],
      [withDetails({ invalid: [2n ** 64n - 1n, 0n, 1n] }), /question 1: the votes do not fit/],
      [withDetails({ numbers: DETAILS.numbers.with(0, [pile(1, 1, 2)]) }), /question 1 has no rankings/],
      [withRow(0, [1n, 1n, 0n]), /question 1: the votes/],
      [withRow(0, [1n, 2n, 1n]), /question 1: the votes/],
      [withRow(0, [4n, 0n, 0n]), /question 1: the votes/],
      [withRow(1, [2n, 1n, 1n, 1n, 0n]), /question 2: the votes/],
      [withRow(1, [3n, 1n, 1n, 1n, 2n]), /question 2: the votes/],
      [withPiles(pile(2, 1, 0, 0)), /question 3: the votes/],
      [withPiles(pile(4, 1, 0, 0)), /question 3: the votes/],
      [withPiles(pile(3, 1, 0)), /needs 3 whole numbers/],
      [withPiles(pile(0, 0, 1, 0), pile(3, 1, 0, 0)), /at least one ballot/],
      [withPiles(pile(1, 1, 0, 0), pile(2, 0, 1, 0)), /distinct and ascending/],
      [withPiles(pile(1, 1, 0, 0), pile(2, 1, 0, 0)), /distinct and ascending/],
    ]
    for (const [totals, detail] of refused)
      assertRefused(chain, aPaperCount(chain, uuid, 'registrar 1', totals), 'totals-invalid', 'check', detail)
    assert.equal(faultOfTotals(recordOf(chain, uuid), withPiles(pile(3, 255, 0, 0))), undefined)
    assert.match(faultOfTotals(recordOf(chain, uuid), withPiles(pile(3, 256, 0, 0))) ?? '', /0 to 255/)
  })

  it('allow from min to max different answers on each valid ballot', () => {
    const question = { question: 'Who?', answers: ['A', 'B', 'C'], blank: false, min: 1, max: 2 }
    const details = { weight: 3n, invalid: [1n], numbers: [[]] }
    const fits = (...row: readonly bigint[]): boolean =>
      unbalancedQuestion([question], { ballots: 3, counts: [row], details }) === undefined
    assert.deepEqual([fits(1n, 1n, 0n), fits(2n, 1n, 1n)], [true, true])
    assert.deepEqual([fits(1n, 0n, 0n), fits(2n, 2n, 1n), fits(3n, 0n, 0n)], [false, false, false])
  })

  it('have a weight between the number of ballots and the weight of the roll', () => {
    const record = recordOf(closed({ draft: {}, voters: 3, weights: [2n, 3n, 5n] }), uuid)
    const fits = (ballots: number, weight: bigint): boolean => {
      const details = { weight, invalid: [weight], numbers: [[]] }
      return faultOfTotals(record, { ballots, counts: [[0n, 0n]], details }) === undefined
    }
    assert.deepEqual([fits(0, 0n), fits(3, 3n), fits(3, 10n)], [true, true, true])
    assert.deepEqual([fits(0, 1n), fits(3, 2n), fits(3, 11n)], [false, false, false])
  })

  it('have the same piles in whatever order the ballots were typed', () => {
    const typed = [pile(1, 10, 1), pile(1, 2, 1), pile(0, 1, 1), pile(2, 10, 1)]
    for (const order of [typed, typed.toReversed()])
      assert.deepEqual(pilesOf(order), [pile(1, 2, 1), pile(3, 10, 1)])
  })

  it('can fill their limit over several questions, and have no pile more', () => {
    const chain = closed()
    const answers = Array.from({ length: 28 }, (_, i) => `${i}`)
    const question: AnyQuestion = { type: 'NonHomomorphic', question: 'Who?', answers }
    const small = recordOf(chain, uuid)
    const record = {
      ...small,
      draft: aDraft({ questions: [question, question] }),
      roll: { ...small.roll!, voters: 8192 },
    }
    const half = maxPaperPiles(question) / 2
    assert.equal(2 * half * 32, MAX_PAPER_PILE_BYTES)
    const piles = (length: number): readonly PaperPile[] =>
      Array.from({ length }, (_, i) => pile(1, i >> 8, i & 255, ...new Array<number>(26).fill(0)))
    const totals = (more: number): PaperTotals => ({
      ballots: half + more,
      counts: [[], []],
      details: {
        weight: BigInt(half + more),
        invalid: [BigInt(more), 0n],
        numbers: [piles(half), piles(half + more)],
      },
    })
    assert.equal(faultOfTotals(record, totals(0)), undefined)
    assert.match(faultOfTotals(record, totals(1)) ?? '', /245792 bytes, at most 245760/)
    const largest = aPaperCount(chain, uuid, 'registrar 1', totals(0))
    assert.deepEqual(unwrap(decodeTransaction(encodeTransaction(largest))), largest)
  })
})
