/** One voter, administrator or registrar sends as much as it can, or the largest values that it can. */

import { strict as assert } from 'node:assert'
import { compareBytes, toHex } from '../../../core/base/bytes.ts'
import { base58Digits } from '../../../core/election/voters/base58.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { upgradeToVersion4 } from '../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  anOpenElection,
  aPaperCount,
  aTrustee,
  beleniosOf,
  cast,
  closeElection,
  extend,
  GENESIS_TIME,
  keyOf,
  QUESTIONS,
  recordOf,
  restart,
  signed,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { fill, numberedDrafts } from '../../support/ledger/many-drafts.ts'
import { assertLastRefused, assertRefused, executeForged } from '../../support/ledger/rejections.ts'
import { rollChunksBy, rollSignatureBy } from '../../support/ledger/roll-builders.ts'

const DAY_MS = 86_400_000

function draftBy(chain: TestChain, name: string, changes: Partial<ElectionDraft>): Transaction {
  return signed(chain.networkId, { kind: 'draft', draft: aDraft(changes), administrator: keyOf(name) }, name)
}

/** The places of a draft that fills a quota. Each sixteen answers take one more place. */
const PLACES_PER_DRAFT = byDepth(8, 1)

/** Fills so many places with drafts of the first administrator, which open `waitMs` after their block. */
function addDrafts(chain: TestChain, places: number, waitMs: number): void {
  const [count, perBlock] = [places / PLACES_PER_DRAFT, 128 / PLACES_PER_DRAFT]
  const answers = Array.from({ length: 16 * (PLACES_PER_DRAFT - 1) + 2 }, (_, i) => `${i}`)
  const questions = [{ ...QUESTIONS[0]!, answers }]
  for (let from = 0; from < count; from += perBlock) {
    const opensAt = chain.state.head.time + 100 + waitMs
    const drafts = numberedDrafts(from, Math.min(perBlock, count - from), {
      questions,
      opensAt,
      closesAt: opensAt + 1,
    })
    // A validator has to accept the block that reaches the limit, too.
    if (from + perBlock >= count) extend(chain, drafts, undefined, () => true)
    else fill(chain, drafts)
  }
}

describe('T45 a voter who casts without end, before version 5,', () => {
  function aBusyVoter(chain: TestChain): (voter?: number) => Transaction {
    const uuid = anOpenElection(chain, { draft: { closesAt: GENESIS_TIME + DAY_MS } })
    let count = 0
    return (voter = 0) => cast(aBallot(beleniosOf(chain, uuid), voter, undefined, `ballot ${count++}`))
  }

  it('gets six ballots a minute onto the board, also after a restart, and keeps no other voter out', () => {
    const chain = aChainOfVersion(4)
    const ballot = aBusyVoter(chain)
    for (let minute = 1; minute <= 3; minute++) {
      extend(chain, [ballot(), ballot()], GENESIS_TIME + minute * 60_000)
      restart(chain)
      for (let i = 0; i < 4; i++) extend(chain, [ballot()])
      assertRefused(chain, ballot(), 'too-often', 'check')
      restart(chain)
      assertRefused(chain, ballot(), 'too-often', 'check')
      extend(chain, [ballot(1)])
    }
  })

  it('gets no more with the help of a proposer', () => {
    const chain = aChainOfVersion(4)
    const ballot = aBusyVoter(chain)
    const ballots = (count: number): Transaction[] => Array.from({ length: count }, () => ballot())
    assertLastRefused(chain, ballots(7).sort(byId), 'too-often')
    extend(chain, ballots(5))
    assertLastRefused(chain, ballots(2).sort(byId), 'too-often')
  })

  it('is refused by the pools of an older network, whose blocks stay valid', () => {
    const chain = aChainOfVersion(3)
    const ballot = aBusyVoter(chain)
    for (let i = 0; i < 6; i++) extend(chain, [ballot()])
    const seventh = ballot()
    assert.equal(checkTransaction(chain.state, seventh, chain.state.head.time + 1).ok, false)
    extend(chain, [seventh])
  })
})

describe('T45 an administrator', () => {
  it('cannot take all places for live elections', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    addDrafts(chain, 3072, 100 * 365 * DAY_MS)
    assertRefused(chain, draftBy(chain, 'administrator 1', {}), 'draft-invalid', 'check', /its share/)
    extend(chain, [draftBy(chain, 'administrator 2', {})])
  })

  it('cannot fill the state with elections that end at once', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    addDrafts(chain, 4096, 1)
    const times = { opensAt: GENESIS_TIME + 2 * DAY_MS, closesAt: GENESIS_TIME + 3 * DAY_MS }
    assertRefused(chain, draftBy(chain, 'administrator 1', times), 'draft-invalid', 'check', /tomorrow/)
    extend(chain, [draftBy(chain, 'administrator 2', { uuid: 'SecondVote12345' })])
    extend(chain, [draftBy(chain, 'administrator 1', times)], GENESIS_TIME + DAY_MS)
  })

  it('cannot use up the elections that the network can ever hold', () => {
    for (const chain of [aChain(aGenesis({ administrators: 2 })), aChainOfVersion(3)]) {
      const next = (uuid: string, name = 'administrator 1'): Transaction => draftBy(chain, name, { uuid })
      extend(chain, [next('FirstVote12345')])
      const { usedPlaces } = chain.state.inside
      const key = toHex(keyOf('administrator 1'))
      restart(chain)
      assert.deepEqual([...chain.state.inside.usedPlaces], [[key, 1]])
      assert.deepEqual(chain.state.inside.usedPlaces, usedPlaces)
      // Drafting so many would take minutes, so the state is given the count.
      const inside = { ...chain.state.inside, usedPlaces: new Map([[key, 65_535]]) }
      chain.state = { ...chain.state, inside }
      extend(chain, [next('LastVote123456')])
      if (chain.genesis.protocolVersion === 3) extend(chain, [next('FurtherVote123')])
      else {
        assertRefused(chain, next('FurtherVote123'), 'draft-invalid', 'check', /one key ever may/)
        extend(chain, [next('FurtherVote123', 'administrator 2')])
      }
    }
  })

  it('has fewer places for large drafts, which would slow down every block', () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const questions = [
      { ...QUESTIONS[0]!, answers: Array.from({ length: 120 }, (_, i) => `${i}`.padEnd(1000, 'x')) },
    ]
    const large = (name: string, number: number): Transaction =>
      draftBy(chain, name, {
        uuid: base58Digits(BigInt(number), 14),
        questions,
        opensAt: GENESIS_TIME + 19_000,
      })
    // Each takes 37 places: 1, and 29 for its bytes, and 7 for its answers.
    for (let number = 0; number < 83; number++)
      extend(chain, [large('administrator 1', number)], undefined, () => true)
    assertRefused(chain, large('administrator 1', 83), 'draft-invalid', 'check', /its share/)
    extend(chain, [large('administrator 2', 83)])
  })

  it('cannot draft a time that no calendar can show', () => {
    const chain = aChain()
    const closing = (closesAt: number): Transaction => draftBy(chain, 'administrator 1', { closesAt })
    const year10000 = Date.UTC(10_000, 0)
    for (const time of [9e15, year10000])
      assertRefused(chain, closing(time), 'draft-invalid', 'check', /10000/)
    extend(chain, [closing(year10000 - 1)])
  })

  it("cannot give an institution's name to a key of its own", () => {
    const chain = aChain(aGenesis({ trustees: [aTrustee('Athens')] }))
    const named = (name: string): Transaction =>
      draftBy(chain, 'administrator 1', {
        mandatoryTrustees: [{ name, publicKey: keyOf('administrator 1') }],
      })
    for (const name of ['Athens', ' ATHENS ', 'Ath\u200bens', 'validator 2'])
      assertRefused(chain, named(name), 'draft-invalid', 'check', /name/)
    extend(chain, [named('A notary')])
  })

  it('cannot split validators with a character that only some releases of Node.js know', () => {
    const chain = aChain()
    // Unicode has not assigned U+0378, so this engine stands for an older one.
    const draft = draftBy(chain, 'administrator 1', { mandatoryTrustees: [aTrustee('Notary \u0378')] })
    assert.ok(executeForged(chain, [draft]).ok)
  })
})

describe('T45 one registrar of three', () => {
  function aClosedElection(chain: TestChain, weights?: readonly bigint[]) {
    const uuid = anOpenElection(chain, { voters: 5, ...(weights && { weights }) })
    closeElection(chain, uuid)
    let number = 0
    const statement = (registrar: number, yes: bigint, ballots = 3): Transaction =>
      aPaperCount(chain, uuid, `registrar ${registrar}`, { ballots, counts: [[yes, 0n]] }, ++number)
    const state = (registrar: number, yes: bigint): bigint | undefined => {
      extend(chain, [statement(registrar, yes)])
      restart(chain)
      return agreedTotals(recordOf(chain, uuid))?.counts[0]?.[0]
    }
    return { statement, state }
  }

  it('cannot undo paper totals that two have agreed on', () => {
    const { state } = aClosedElection(aChain())
    assert.deepEqual([state(1, 3n), state(2, 3n), state(2, 2n), state(3, 2n)], [undefined, 3n, 3n, 2n])
  })

  it('cannot change them by joining an old mistake of another registrar', () => {
    const { state } = aClosedElection(aChain())
    assert.deepEqual([state(1, 1n), state(2, 3n), state(3, 3n), state(3, 1n)], [undefined, undefined, 3n, 3n])
  })

  it('cannot undo totals from before the upgrade to version 4', () => {
    const chain = aChainOfVersion(3)
    const { state } = aClosedElection(chain)
    assert.deepEqual([state(1, 3n), state(2, 3n)], [undefined, 3n])
    upgradeToVersion4(chain)
    assert.equal(state(2, 2n), 3n)
  })

  it('cannot state more paper ballots or votes than the roll has', () => {
    const chain = aChain()
    const { statement } = aClosedElection(chain, [10n])
    assertRefused(chain, statement(1, 0n, 6), 'totals-invalid', 'check', /at most 5 voters/)
    assertRefused(chain, statement(1, 15n, 5), 'totals-invalid', 'check', /the 14 votes/)
    extend(chain, [statement(1, 14n, 5)])
  })

  it('cannot drop the signature of another one, unless that one has signed another roll', () => {
    const chain = aChain()
    const { uuid } = aDraft()
    extend(chain, [draftBy(chain, 'administrator 1', {})])
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 3))
    extend(chain, [rollSignatureBy(chain, uuid, 'registrar 2', 3)])
    assertRefused(
      chain,
      rollChunksBy(chain, uuid, 'registrar 1', 4)[0]!,
      'roll-invalid',
      'check',
      /has signed/,
    )
    extend(chain, rollChunksBy(chain, uuid, 'registrar 2', 5))
    extend(chain, [rollSignatureBy(chain, uuid, 'registrar 2', 5)])
    extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 4))
  })

  it('cannot replace its roll without end', () => {
    const chain = aChain()
    const { uuid } = aDraft()
    extend(chain, [draftBy(chain, 'administrator 1', {})])
    for (let voters = 1; voters <= 9; voters++)
      extend(chain, rollChunksBy(chain, uuid, 'registrar 1', voters))
    assertRefused(chain, rollChunksBy(chain, uuid, 'registrar 1', 10)[0]!, 'roll-invalid', 'check', /8 times/)
    extend(chain, rollChunksBy(chain, uuid, 'registrar 2', 10))
  })
})

function byId(one: Transaction, other: Transaction): number {
  return compareBytes(transactionId(one), transactionId(other))
}
