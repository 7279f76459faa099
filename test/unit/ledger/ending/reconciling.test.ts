import { strict as assert } from 'node:assert'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { restsUntil } from '../../../../core/ledger/blocks/idle.ts'
import { countUncertainBallots, hasUncertainBallots } from '../../../../core/ledger/paper/uncertain.ts'
import { latestCountStartOf } from '../../../../core/ledger/record/course.ts'
import { isCancelledAfterCount, statusOf } from '../../../../core/ledger/record/status.ts'
import { findRegistrarActError } from '../../../../core/ledger/requests/acts.ts'
import { resolveUnstrikeAct } from '../../../../core/ledger/requests/unstrike.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { Act } from '../../../../core/ledger/types.ts'
import {
  atSecond,
  aVote,
  credentialOf,
  frozenPoll,
  frozenWith,
  RANGE,
} from '../../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aChainOfVersion,
  aRequestSignature,
  aStrike,
  extend,
  recordOf,
  restart,
  runUntil,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { RECONCILING } from '../../../support/ledger/reconciled.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import * as tickets from '../../../support/ledger/ticket-builders.ts'
import { aNetwork, assertImpossible, assertSurvivesRestart, opened, reach, UUID } from './stage.ts'

/** Closes an election in which these voters said yes online. */
function closed(
  voters: readonly number[],
  provisions: Provisions = RECONCILING,
  chain = aNetwork(),
): TestChain {
  frozenWith(chain, aDraftWith({ provisions }))
  reach(chain, 10)
  end.castVotes(chain, UUID, ...voters)
  reach(chain, 20)
  return chain
}

/** Counts three online ballots, after totals with so many paper ballots and no strike. */
function counted(paperBallots: number): TestChain {
  const chain = closed([0, 1, 2])
  end.agreeOn(chain, UUID, end.noOnPaper(paperBallots))
  end.releaseAndCount(chain, UUID)
  return chain
}

function assertNeedsReason(chain: TestChain, act: end.RequestedAct): void {
  const silent = aRequestSignature(chain, 'registrar 1', {
    ...end.requestOfAct(chain, UUID, act),
    reason: '',
  })
  assertRefused(chain, silent, 'change-invalid', 'check', /reason/)
}

const byTwo = (chain: TestChain, act: end.RequestedAct): readonly Transaction[] =>
  end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, act))
const strikeOf = (voter: number): Act => ({ kind: 'strike', voters: [credentialOf(voter)], step: 0 })

describe('an election that reconciles its paper', () => {
  it('takes no release before the totals, which show that a list is missing', () => {
    const chain = closed([0, 1, 2, 3])
    assertImpossible(chain, UUID, end.RELEASE, /first agree on the paper totals/)
    end.agreeOn(chain, UUID, end.noOnPaper(2))
    assert.equal(countUncertainBallots(recordOf(chain, UUID)).surplus, 2)
  })

  it('waits for a late list beyond any deadline, and lets the network rest meanwhile', () => {
    const chain = closed([0, 1, 2, 3], { paper: true, release: true, reconcile: true, releaseMs: 5000 })
    end.agreeOn(chain, UUID, end.noOnPaper(2))
    runUntil(chain, atSecond(3600))
    assert.equal(end.statusTextOf(chain, UUID), 'closed: release')
    assert.equal(latestCountStartOf(recordOf(chain, UUID)), undefined)
    assert.equal(restsUntil(chain.state), atSecond(4200))
    end.strikeOff(chain, UUID, 0, 1)
    end.releaseAndCount(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[2n, 0n]])
    assert.ok(!hasUncertainBallots(recordOf(chain, UUID)))
  })

  it('is released although one registrar keeps signing lists and totals alone', () => {
    const chain = closed([0, 1, 2])
    end.agreeOn(chain, UUID, end.noOnPaper(0))
    const [first, second] = byTwo(chain, end.RELEASE)
    const alone = (act: Act) => end.requestedBy(chain, 'registrar 3', UUID, act)
    extend(chain, [first!, alone(strikeOf(0)), second!, alone(strikeOf(1)), alone(end.noOnPaper(1))])
    extend(chain, [])
    assert.equal(end.statusTextOf(chain, UUID), 'decrypting')
  })

  const agreed = { 'a strike': strikeOf(1), 'a reversal': end.unstriking(0), 'new totals': end.noOnPaper(2) }
  for (const [name, act] of Object.entries(agreed))
    it(`loses its release when enough registrars sign ${name}`, () => {
      const chain = closed([0, 1, 2, 3])
      end.strikeOff(chain, UUID, 0)
      end.agreeOn(chain, UUID, end.noOnPaper(1))
      extend(chain, [...byTwo(chain, end.RELEASE), ...byTwo(chain, act)])
      extend(chain, [])
      assert.equal(end.statusTextOf(chain, UUID), 'closed: release')
    })

  it('finds a wrong strike by its weight, although the numbers agree', () => {
    const chain = aNetwork()
    frozenWith(chain, aDraftWith({ provisions: RECONCILING }), [], [2n, 5n])
    end.strikeOff(chain, UUID, 0)
    reach(chain, 20)
    end.agreeOn(chain, UUID, end.noOnPaper(1, 5n))
    const { surplus, missing, weightDifference } = countUncertainBallots(recordOf(chain, UUID))
    assert.deepEqual([surplus, missing, weightDifference], [0, 0, 3n])
    assert.ok(hasUncertainBallots(recordOf(chain, UUID)))
  })
})

describe('taking back a strike', () => {
  it("needs enough registrars and a reason, and counts the voter's last ballot again", () => {
    const chain = opened(RECONCILING)
    end.castVotes(chain, UUID, 0, 1, 2)
    extend(chain, [aVote(chain, UUID, 0, 'No')])
    end.strikeOff(chain, UUID, 0, 3)
    reach(chain, 20)
    restart(chain)
    assertNeedsReason(chain, end.unstriking(0, 3))
    end.agreeOn(chain, UUID, end.noOnPaper(0))
    end.agreeOn(chain, UUID, end.unstriking(0, 3), ['registrar 1'])
    assert.equal(countUncertainBallots(recordOf(chain, UUID)).missing, 2)
    end.agreeOn(chain, UUID, end.unstriking(0, 3), ['registrar 3'])
    restart(chain)
    end.releaseAndCount(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[2n, 1n]])
    assert.ok(!hasUncertainBallots(recordOf(chain, UUID)))
  })

  it('lets the voter vote again, even in the block of the strike', () => {
    const chain = opened()
    end.castVotes(chain, UUID, 0)
    const acts = [strikeOf(0), strikeOf(1), end.unstriking(0, 1)].flatMap((act) => byTwo(chain, act))
    extend(chain, [...acts, aVote(chain, UUID, 0, 'No'), aVote(chain, UUID, 1)])
    reach(chain, 20)
    end.decryptBy(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[1n, 1n]])
  })

  it('refuses an empty list, a voter twice, and voters or tickets that are not struck off', () => {
    const chain = opened({ spares: 1 })
    end.strikeOff(chain, UUID, 0)
    end.agreeOn(chain, UUID, strikeOf(1), ['registrar 1'])
    end.agreeOn(chain, UUID, { kind: 'remove', credential: credentialOf(2) })
    assertImpossible(chain, UUID, end.unstriking(), /0 voters/)
    assertImpossible(chain, UUID, end.unstriking(0, 0), /twice/)
    for (const other of [1, 2, 3, 99])
      assertImpossible(chain, UUID, end.unstriking(0, other), /not struck off/)
    assertImpossible(chain, UUID, (one) => resolveUnstrikeAct(one, [], [credentialOf(0)]), /not struck off/)
  })

  it('has a limit on its voters, and on its repetitions', () => {
    const record = recordOf(opened(), UUID)
    const faultWith = (voters: number, length: number): string | undefined => {
      const later = {
        ...record,
        unstrikes: Array(length).fill({ id: credentialOf(0), time: 0, signers: [] }),
      }
      const keys = Array.from({ length: voters }, (_, i) => new Uint8Array(32).fill(i))
      return findRegistrarActError(later, resolveUnstrikeAct(later, keys.slice(0, 64), keys.slice(64)), 0)
    }
    assert.equal(faultWith(128, 1023), undefined)
    assert.match(faultWith(129, 0)!, /129 voters/)
    assert.match(faultWith(1, 1024)!, /1024 times/)
  })

  it('lets no earlier list strike the voter off again', () => {
    const chain = opened()
    const lists = [1, 2, 3].map((seat) => aStrike(chain, UUID, `registrar ${seat}`, [0]))
    extend(chain, lists.slice(0, 2))
    end.agreeOn(chain, UUID, end.unstriking(0))
    for (const list of lists) assertRefused(chain, list, 'wrong-step', 'check')
  })

  it('lets no earlier signature undo a new strike, but keeps requests about other voters', () => {
    const chain = opened()
    end.strikeOff(chain, UUID, 0, 1, 2)
    const [half, rest] = byTwo(chain, end.unstriking(0, 1))
    const [withheld] = byTwo(chain, end.unstriking(0, 2))
    extend(chain, [half!, end.requestedBy(chain, 'registrar 1', UUID, end.unstriking(2))])
    end.agreeOn(chain, UUID, end.unstriking(0))
    end.strikeOff(chain, UUID, 0)
    for (const old of [rest!, withheld!])
      assertRefused(chain, old, 'change-invalid', 'check', /taken back since/)
    end.agreeOn(chain, UUID, end.unstriking(2), ['registrar 2'])
    assert.equal(recordOf(chain, UUID).paper?.struck, 2)
  })

  it('is refused for the tickets of a batch, and for the credentials that it revealed', () => {
    const chain = tickets.anExchangedElection({ voters: 40 })
    const all = [...Array(40).keys()]
    tickets.nameTickets(chain, all)
    extend(chain, [])
    const [ticket] = tickets.openBatches(chain)[0]!.tickets
    assertImpossible(chain, UUID, (one) => resolveUnstrikeAct(one, [], [ticket!]), /strike is final/)
    const voter = tickets.credentialNumber(
      all.find((one) => tickets.ticketOf(one).join() === ticket!.join())!,
    )
    end.strikeOff(chain, UUID, voter)
    tickets.openTickets(chain)
    restart(chain)
    assertImpossible(chain, UUID, end.unstriking(voter), /strike is final/)
  })
})

describe('fewer online ballots than the minimum', () => {
  it('T48 stay sealed in version 6, while the paper ballots and the other electorates count', async () => {
    const chain = aChainOfVersion(6)
    const [small, large] = frozenPoll(chain, end.electorateDrafts(chain, RECONCILING)) as [string, string]
    reach(chain, 10)
    const empty = recordOf(chain, small).tally
    end.castVotes(chain, small, 0)
    end.castVotes(chain, large, 0, 1)
    end.strikeOff(chain, small, 1, 2, 3)
    reach(chain, 20)
    end.agreeOn(chain, small, end.noOnPaper(3))
    end.agreeOn(chain, large, end.noOnPaper(0))
    end.releaseAndCount(chain, small, large)
    const { tally, voted, result, reconciliation } = recordOf(chain, small)
    assert.deepEqual([tally, voted, result], [empty, 0, [[0n, 0n]]])
    assert.deepEqual(reconciliation?.sealed, { ballots: 1, weight: 1n })
    assert.deepEqual(recordOf(chain, large).result, [[2n, 0n]])
    end.agreeOn(chain, [small, large], end.declaring())
    await assertSurvivesRestart(chain, small)
  })

  it('wait for the deadline of a draft that has one, and fail only if nothing else can decide', () => {
    for (const [paper, outcome] of [
      [true, 'decrypting'],
      [false, 'failed'],
    ] as const) {
      const chain = closed([0], { paper, leastBallots: 2, releaseMs: 5000 })
      assert.equal(end.statusTextOf(chain, UUID), 'closed: ballots')
      if (!paper) assertImpossible(chain, UUID, end.RELEASE, /needs 2 ballots/)
      runUntil(chain, atSecond(25))
      assert.equal(end.statusTextOf(chain, UUID), outcome)
    }
  })

  it('stay sealed if only the agreed totals show that there are paper ballots', () => {
    const chain = closed([0], { leastBallots: 2, releaseMs: 5000 })
    end.agreeOn(chain, UUID, end.noOnPaper(3))
    runUntil(chain, atSecond(25))
    assert.deepEqual(recordOf(chain, UUID).reconciliation?.sealed, { ballots: 1, weight: 1n })
  })

  it('can become enough by a reopening before the totals', () => {
    const chain = closed([0], { ...RECONCILING, closing: RANGE })
    end.agreeOn(chain, UUID, { kind: 'move', from: atSecond(20), to: atSecond(30) })
    end.castVotes(chain, UUID, 1)
    reach(chain, 30)
    end.agreeOn(chain, UUID, end.noOnPaper(0))
    end.releaseAndCount(chain, UUID)
    assert.deepEqual(recordOf(chain, UUID).result, [[2n, 0n]])
  })
})

describe('a result with uncertain ballots', () => {
  it('is accepted only if enough registrars say so, with a reason', () => {
    for (const [last, isAccepted] of [
      [end.ACCEPT, true],
      [end.declaring(), undefined],
    ] as const) {
      const chain = counted(1)
      assertNeedsReason(chain, end.ACCEPT)
      end.agreeOn(chain, UUID, end.ACCEPT, ['registrar 1'])
      end.agreeOn(chain, UUID, end.declaring(), ['registrar 2'])
      restart(chain)
      end.agreeOn(chain, UUID, last, ['registrar 3'])
      assert.equal(recordOf(chain, UUID).reconciliation?.isAccepted, isAccepted)
      assertImpossible(chain, UUID, end.CANCEL, /can never change/)
    }
  })

  it('can be voided and repeated once a late box shows them, and keeps its figures', async () => {
    const chain = counted(0)
    assertImpossible(chain, UUID, end.CANCEL, /ballots are counted/)
    end.agreeOn(chain, UUID, end.noOnPaper(3))
    end.agreeOn(chain, UUID, end.CANCEL)
    assertImpossible(chain, UUID, end.ACCEPT, /cancelled/)
    const copy = { uuid: 'Second1Bridge2', opensAt: atSecond(70), closesAt: atSecond(80) }
    frozenWith(chain, aDraftWith({ corrects: UUID }, copy))
    const record = recordOf(chain, UUID)
    assert.deepEqual(
      [isCancelledAfterCount(record), record.result, record.course?.successor],
      [true, [[3n, 0n]], copy.uuid],
    )
    await assertSurvivesRestart(chain)
  })

  it('is not voided by a cancellation that was begun before the count', () => {
    const chain = closed([0, 1])
    const [half, rest] = byTwo(chain, end.CANCEL)
    extend(chain, [half!, ...byTwo(chain, end.noOnPaper(1))])
    end.releaseAndCount(chain, UUID)
    for (const old of [half!, rest!])
      assertRefused(chain, old, 'change-invalid', 'check', /made or retracted/)
  })

  it('is voided or accepted in all electorates of a poll, or in none', () => {
    const chain = aNetwork()
    const both = frozenPoll(chain, end.electorateDrafts(chain, { release: true })) as [string, string]
    reach(chain, 20)
    end.agreeOn(chain, both, end.RELEASE)
    extend(chain, [])
    end.decryptBy(chain, both[0])
    assertImpossible(chain, both, end.CANCEL, /all electorates are counted/)
    end.decryptBy(chain, both[1])
    assertImpossible(chain, both, end.CANCEL, /none of them is uncertain/)
    end.agreeOn(chain, both[0], end.noOnPaper(1))
    assertImpossible(chain, both[0], end.CANCEL, /must name all electorates/)
    const inOne: end.RequestedAct = (one) => ({
      ...end.declaring()(one),
      ...(one.paper && { acceptsDifference: true }),
    })
    assertImpossible(chain, both, inOne, /same in all electorates/)
    end.agreeOn(chain, both, end.CANCEL)
    assert.ok(both.every((uuid) => isCancelledAfterCount(recordOf(chain, uuid))))
  })
})

describe('protocol version 5', () => {
  it('takes neither the provision reconcile, nor a reversal, an acceptance or a voiding', () => {
    const chain = aChainOfVersion(5)
    assertRefused(chain, draftBy(chain, aDraftWith({ provisions: RECONCILING })), 'wrong-version', 'check')
    closed([0, 1], { paper: true, release: true }, chain)
    end.strikeOff(chain, UUID, 0)
    assertImpossible(chain, UUID, end.unstriking(0), /before protocol version 6/)
    end.releaseAndCount(chain, UUID)
    end.agreeOn(chain, UUID, end.noOnPaper(2))
    assertImpossible(chain, UUID, end.ACCEPT, /before protocol version 6/)
    assertImpossible(chain, UUID, end.CANCEL, /ballots are counted/)
  })
})

describe('a corrected copy that waits for its release', () => {
  const WAITING = { release: true, releaseMs: 5000 } as const

  for (const [what, version, struck, provisions, copies, status] of [
    ['has no deadline if its original has a strike', 7, 1, WAITING, 1, 'closed'],
    ['has no deadline if an earlier original has a strike', 7, 1, WAITING, 2, 'closed'],
    ['keeps its deadline without an earlier strike', 7, 0, WAITING, 1, 'decrypting'],
    ['keeps its deadline if it takes no paper', 7, 1, { ...WAITING, paper: false }, 1, 'decrypting'],
    ['keeps its deadline in version 6', 6, 1, WAITING, 1, 'decrypting'],
  ] as const)
    it(what, () => {
      const chain = aChainOfVersion(version)
      frozenWith(chain, aDraftWith({ provisions: WAITING }))
      reach(chain, 10)
      if (struck > 0) extend(chain, [aStrike(chain, UUID, 'registrar 1', [0])])

      let uuid = UUID
      for (let number = 1; number <= copies; number++) {
        end.agreeOn(chain, uuid, end.CANCEL)
        const fields = { uuid: `Second1Bridge${number}`, opensAt: atSecond(70), closesAt: atSecond(80) }
        uuid = frozenWith(chain, aDraftWith({ corrects: uuid, provisions }, fields))
      }
      runUntil(chain, atSecond(100))
      assert.equal(statusOf(recordOf(chain, uuid)), status)
      if (status !== 'closed') return

      end.agreeOn(chain, uuid, end.RELEASE)
      extend(chain, [])
      assert.equal(statusOf(recordOf(chain, uuid)), 'decrypting')
    })
})
