/** Strikes that lack signatures: they can be retracted, and they lapse. */
import { strict as assert } from 'node:assert'
import { MAX_STRIKE_RETRACTIONS } from '../../../../core/ledger/limits.ts'
import { votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { requireElectionLists, withElection } from '../../../../core/ledger/state/state.ts'
import { withRegistrarRequests } from '../../../../core/ledger/state/update.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { aCopy } from '../../../support/client/certified-peers.ts'
import { atSecond, aVote, credentialOf, frozenWith, replacing } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import {
  aStrike,
  closeElection,
  extend,
  recordOf,
  restart,
  runUntil,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { aNetwork, DAY_MS, opened, reach, UUID } from './stage.ts'

const MONTH: Partial<ElectionDraft> = { closesAt: atSecond(30 * 86_400) }
/** When a strike lapses that was first signed within the first hour. */
const LAPSE = atSecond(3600) + 4 * DAY_MS

function withTickets(): TestChain {
  const chain = aNetwork()
  tickets.freezeElection(chain, tickets.holdExchange(chain, { voters: 2 }), {
    ...tickets.TWO_OF_THREE,
    ...MONTH,
  })
  tickets.openElection(chain)
  return chain
}

/** Returns the numbers of the strikes that lack signatures, and of those that are made. */
function strikesOf(chain: TestChain): readonly number[] {
  const record = recordOf(chain, UUID)
  return [undecidedStrikes(record), votersOnPaper(record) + (record.tickets?.waiting ?? 0)]
}

const byCredential: typeof tickets.aTicketStrike = (chain, name, voters, isRetraction) =>
  aStrike(chain, UUID, name, voters, isRetraction)

for (const [what, open, list] of [
  ['credential', () => opened({}, MONTH), byCredential],
  ['ticket', withTickets, tickets.aTicketStrike],
] as const)
  describe(`the half-signed strike of a ${what}`, () => {
    let halfSigned: TestChain
    before(() => {
      halfSigned = open()
      extend(halfSigned, [list(halfSigned, 'registrar 1', [0, 1])])
      restart(halfSigned)
    })

    it('is completed for each voter by any list of another registrar', () => {
      const chain = aCopy(halfSigned)
      extend(chain, [], LAPSE - 2)
      extend(chain, [list(chain, 'registrar 2', [1])], LAPSE - 1)
      assert.deepEqual(strikesOf(chain), [1, 1])
      restart(chain)
    })

    it('T46 lapses after four days, at the full hour', () => {
      const chain = aCopy(halfSigned)
      extend(chain, [], LAPSE - 1)
      extend(chain, [list(chain, 'registrar 2', [1])], LAPSE)
      assert.deepEqual(recordOf(chain, UUID).requests?.strikes, [
        { lapsesAt: 0, voters: 1 },
        { lapsesAt: LAPSE + 4 * DAY_MS, voters: 1 },
      ])
      restart(chain)
      extend(chain, [list(chain, 'registrar 1', [1])])
      assert.deepEqual(strikesOf(chain), [1, 1])
    })

    it('stays unfinished after it has lapsed, until it is retracted', () => {
      const chain = aCopy(halfSigned)
      extend(chain, [], LAPSE)
      assert.deepEqual(strikesOf(chain), [2, 0])
      extend(chain, [list(chain, 'registrar 1', [0], true)])
      restart(chain)
      assert.deepEqual(strikesOf(chain), [1, 0])
    })

    it('T46 can be retracted, and neither list nor retraction works again', () => {
      const chain = aCopy(halfSigned)
      const [signature, retraction] = [false, true].map((is) => list(chain, 'registrar 1', [0], is))
      const foreign = list(chain, 'registrar 2', [0], true)
      assertRefused(chain, foreign, 'already-struck', 'check', /still lacks signatures/)
      extend(chain, [retraction!])
      assert.deepEqual(strikesOf(chain), [1, 0])
      restart(chain)
      for (const again of [signature!, retraction!]) assertRefused(chain, again, 'wrong-step', 'check')
      extend(chain, [list(chain, 'registrar 2', [0])])
      assert.deepEqual(strikesOf(chain), [2, 0])
    })

    it('is final once it is made', () => {
      const chain = aCopy(halfSigned)
      extend(chain, [list(chain, 'registrar 2', [0])])
      assertRefused(chain, list(chain, 'registrar 1', [0], true), 'already-struck', 'check')
    })

    it('counts neither for a removed key nor for its successor', () => {
      const chain = aCopy(halfSigned)
      changeOffices(chain, aChange('registrar', { leaving: 'registrar 1', joining: 'registrar 4' }))
      extend(chain, [list(chain, 'registrar 2', [0])])
      const act = end.succeeding('registrar', 'registrar 1', 'registrar 4')
      extend(
        chain,
        [2, 3].map((seat) => end.requestedBy(chain, `registrar ${seat}`, UUID, act)),
      )
      extend(chain, [list(chain, 'registrar 2', [1])])
      assert.deepEqual(strikesOf(chain), [2, 0])
      restart(chain)
      extend(chain, [list(chain, 'registrar 4', [0, 1])])
      assert.deepEqual(strikesOf(chain), [0, 2])
    })
  })

describe('a half-signed strike', () => {
  function withSpare(): TestChain {
    const chain = aNetwork()
    frozenWith(chain, aDraftWith({ provisions: { spares: 1 } }, MONTH), [6])
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0])], atSecond(10))
    return chain
  }

  it("T46 does not let one registrar void the ballot of a voter's new code two weeks later", () => {
    const chain = withSpare()
    end.agreeOn(chain, UUID, replacing(0, 6))
    extend(chain, [aVote(chain, UUID, 6)], atSecond(14 * 86_400))
    extend(chain, [aStrike(chain, UUID, 'registrar 3', [0])])
    assert.deepEqual([recordOf(chain, UUID).voted, strikesOf(chain)], [1, [1, 0]])
  })

  it('goes with a voter who is removed', () => {
    const chain = withSpare()
    end.agreeOn(chain, UUID, { kind: 'remove', credential: credentialOf(0) })
    restart(chain)
    assert.deepEqual(strikesOf(chain), [0, 0])
  })

  it('keeps the time of its first signature', () => {
    const chain = opened({}, { ...MONTH, registrarThreshold: 3 })
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0])])
    extend(chain, [aStrike(chain, UUID, 'registrar 2', [0])], atSecond(86_400))
    assert.deepEqual(recordOf(chain, UUID).requests?.strikes, [{ lapsesAt: LAPSE, voters: 1 }])
  })

  it('keeps the ballot out of the count if its second signature comes just after the closing', () => {
    const chain = opened()
    end.castVotes(chain, UUID, 0, 1)
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0])])
    extend(chain, [aStrike(chain, UUID, 'registrar 2', [0])], atSecond(21))
    extend(chain, [])
    end.decryptBy(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[1n, 0n]])
  })

  it('is noted if the deadline cuts it off', () => {
    const chain = opened({ releaseMs: 1000 })
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0, 1])])
    reach(chain, 20)
    runUntil(chain, atSecond(21))
    assert.equal(recordOf(chain, UUID).ending?.unfinishedStrikes, 2)
  })

  it('is noted at the deadline even if it lapsed before the closing', () => {
    const chain = opened({ releaseMs: 1000 }, MONTH)
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0])])
    closeElection(chain, UUID)
    assert.equal(end.statusTextOf(chain, UUID), 'closed: strikes')
    runUntil(chain, MONTH.closesAt! + 1000)
    assert.equal(recordOf(chain, UUID).ending?.unfinishedStrikes, 1)
  })

  it('drops a release whose signers could not see it, in version 5', () => {
    const chain = opened({ release: true }, {}, 5)
    reach(chain, 20)
    const release = end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, end.RELEASE))
    extend(chain, [...release, aStrike(chain, UUID, 'registrar 3', [0])])
    extend(chain, [])
    assert.equal(end.statusTextOf(chain, UUID), 'closed: release')
  })

  it('voids the signatures under a release that were given before it, in version 5', () => {
    const chain = opened({ release: true }, {}, 5)
    reach(chain, 20)
    const [first, last] = end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, end.RELEASE))
    extend(chain, [first!, aStrike(chain, UUID, 'registrar 3', [0])])
    assertRefused(chain, last!, 'change-invalid', 'check', /strikes have changed/)
  })

  it('T45 is retracted only so often by one registrar', () => {
    const chain = opened()
    const election = requireElectionLists(chain.state, UUID)!
    const strikeSteps = [MAX_STRIKE_RETRACTIONS - 1, 0, 0]
    chain.state = withElection(
      chain.state,
      withRegistrarRequests(election, () => ({ strikeSteps })),
    )
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0, 1])])
    extend(chain, [aStrike(chain, UUID, 'registrar 1', [0], true)])
    assertRefused(chain, aStrike(chain, UUID, 'registrar 1', [1], true), 'strike-invalid', 'check', /4096/)
  })
})

describe('a draft without paper ballots', () => {
  it('takes neither strikes nor totals', () => {
    const chain = opened({ paper: false })
    for (const list of [byCredential, tickets.aTicketStrike])
      assertRefused(chain, list(chain, 'registrar 1', [0]), 'wrong-phase', 'check', /no paper/)
    reach(chain, 20)
    const totals = { ballots: 0, counts: [[0n, 0n]] }
    const stated = end.requestedBy(chain, 'registrar 1', UUID, { kind: 'totals', totals })
    assertRefused(chain, stated, 'totals-invalid', 'check', /no paper/)
  })
})
