/** When the count of a single election begins: rules C1 and C2. */
import { strict as assert } from 'node:assert'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { restsUntil } from '../../../../core/ledger/blocks/idle.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { CountAwaits } from '../../../../core/ledger/types.ts'
import { atSecond, aVote, credentialOf, frozenWith, RANGE } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aDecryption,
  aRequestSignature,
  aStrike,
  extend,
  recordOf,
  restart,
  runUntil,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused } from '../../../support/ledger/rejections.ts'
import { aNetwork, assertImpossible, DAY_MS, opened, reach, UUID } from './stage.ts'

const standing = (chain: TestChain): string => end.statusTextOf(chain, UUID)
const deadlineOf = (chain: TestChain): number => recordOf(chain, UUID).course!.heldUntil!

interface Reason {
  readonly provisions?: Provisions
  /** Gives the election the reason, and closes it. */
  readonly close: (chain: TestChain) => void
  /** Takes the reason away. */
  readonly lift: (chain: TestChain) => void
  readonly atDeadline?: string
}

const closeWith = (create: (chain: TestChain) => Transaction) => (chain: TestChain) => {
  extend(chain, [create(chain)])
  reach(chain, 20)
}
const release = (chain: TestChain): void => end.agreeOn(chain, UUID, end.RELEASE)

const REASONS: Readonly<Partial<Record<CountAwaits, Reason>>> = {
  ballots: {
    provisions: { leastBallots: 2 },
    close: closeWith((chain) => aVote(chain, UUID, 0)),
    lift: (chain) => end.strikeOff(chain, UUID, 0),
    atDeadline: 'failed',
  },
  release: { provisions: { release: true }, close: (chain) => reach(chain, 20), lift: release },
  strikes: {
    close: closeWith((chain) => aStrike(chain, UUID, 'registrar 3', [0])),
    lift: (chain) => extend(chain, [aStrike(chain, UUID, 'registrar 3', [0], true)]),
  },
  request: {
    close: closeWith((chain) => end.requestedBy(chain, 'registrar 3', UUID, end.CANCEL)),
    lift: (chain) => extend(chain, [end.requestedBy(chain, 'registrar 3', UUID, end.CANCEL, true)]),
  },
  standstill: { close: (chain) => reach(chain, 29), lift: release },
}

describe('a closed election', () => {
  it('is counted in the block that closes it, if it has no reason to wait', () => {
    const chain = opened()
    extend(chain, [], atSecond(20) - 1)
    assert.equal(standing(chain), 'open')
    reach(chain, 20)
    const count = { begunAt: atSecond(20), failsAt: atSecond(20) + 30 * DAY_MS }
    assert.deepEqual([standing(chain), recordOf(chain, UUID).ending], ['decrypting', { revision: 0, count }])
  })

  for (const [awaits, { provisions, close, lift, atDeadline = 'decrypting' }] of Object.entries(REASONS)) {
    const closed = (): TestChain => {
      const chain = opened({ ...provisions, releaseMs: 30_000 })
      close(chain)
      assert.equal(standing(chain), `closed: ${awaits}`)
      restart(chain)
      return chain
    }

    it(`that awaits "${awaits}" is counted in the block after that reason ends`, () => {
      const chain = closed()
      lift(chain)
      assert.equal(standing(chain), `closed: ${awaits}`)
      extend(chain, [])
      assert.equal(standing(chain), 'decrypting')
    })

    it(`that awaits "${awaits}" is ${atDeadline} at its deadline`, () => {
      const chain = closed()
      const deadline = chain.state.head.time + 30_000
      runUntil(chain, deadline - 1)
      assert.equal(standing(chain), `closed: ${awaits}`)
      extend(chain, [], deadline)
      assert.equal(standing(chain), atDeadline)
    })
  }

  it('takes no ballot and no decryption', () => {
    const chain = opened({ release: true })
    reach(chain, 20)
    assertRefused(chain, aVote(chain, UUID, 0), 'not-open', 'check')
    assertRefused(chain, aDecryption(chain, UUID, 'validator 1'), 'wrong-phase', 'check')
  })

  it('does not wait for a release that lacks signatures, or for a request that has expired', () => {
    const chain = opened()
    const request = { ...end.requestOfAct(chain, UUID, end.CANCEL), expiresAt: atSecond(22) }
    extend(chain, [aRequestSignature(chain, 'registrar 3', request)])
    extend(chain, [end.requestedBy(chain, 'registrar 3', UUID, end.RELEASE)], atSecond(20))
    extend(chain, [], atSecond(22) - 1)
    assert.equal(standing(chain), 'closed: request')
    reach(chain, 22)
    assert.equal(standing(chain), 'decrypting')
  })

  it('can be reopened, and then gets a new deadline and needs a new release', () => {
    const chain = opened({ release: true, closing: RANGE })
    reach(chain, 20)
    const reopening = { kind: 'move', from: atSecond(20), to: atSecond(24) } as const
    const acts = [end.RELEASE, reopening].flatMap((act) =>
      end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, act)),
    )
    extend(chain, [...acts, aVote(chain, UUID, 0)])
    assert.equal(standing(chain), 'open')
    reach(chain, 24)
    assert.deepEqual([standing(chain), deadlineOf(chain)], ['closed: release', atSecond(24) + DAY_MS])
  })
})

describe('the deadline of a closed election', () => {
  it('moves by the time in which the network stalls', () => {
    const chain = opened({ release: true, releaseMs: 30_000 })
    reach(chain, 20)
    reach(chain, 1020)
    // The heartbeat and one round count.
    assert.deepEqual([standing(chain), deadlineOf(chain)], ['closed: release', atSecond(1020 + 30 - 4)])
  })

  it('runs while the network rests, which it does until ten minutes before', () => {
    const chain = opened({ release: true, releaseMs: 1_500_000 })
    runUntil(chain, atSecond(20))
    runUntil(chain, atSecond(100))
    const rests = [0, 1].map(() => {
      extend(chain, [], restsUntil(chain.state))
      return chain.state.head.time
    })
    assert.deepEqual(rests, [atSecond(700), atSecond(920)])
    assert.deepEqual([restsUntil(chain.state), deadlineOf(chain)], [undefined, atSecond(1520)])
  })

  it('leaves the registrars all the time to reopen that the draft states, unless it states a deadline', () => {
    const closing = { ...RANGE, reopenMs: 3 * DAY_MS }
    const waits = [{ closing }, { closing, releaseMs: 60_000 }].map((provisions) => {
      const chain = opened(provisions)
      reach(chain, 100)
      return deadlineOf(chain) - atSecond(100)
    })
    assert.deepEqual(waits, [3 * DAY_MS, 60_000])
  })
})

describe('a standstill over the closing', () => {
  it('T48 lets the cancellation that waited in the mempools come before the count', () => {
    const chain = opened({}, { closesAt: atSecond(28_800) })
    end.castVotes(chain, UUID, 0)
    const waited = end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, end.CANCEL))
    extend(chain, waited, atSecond(40_000))
    assert.equal(standing(chain), 'cancelled')
    assertRefused(chain, aDecryption(chain, UUID, 'validator 1'), 'wrong-phase', 'check')
  })

  it('is a gap of 15 s more than the heartbeat and a round', () => {
    const standings = [-1, 0].map((ms) => {
      const chain = opened()
      extend(chain, [], atSecond(29) + ms)
      return standing(chain)
    })
    assert.deepEqual(standings, ['decrypting', 'closed: standstill'])
  })

  it('holds the count for the time to reopen, which a further standstill begins anew', () => {
    const chain = opened({ closing: RANGE })
    reach(chain, 400)
    reach(chain, 500)
    runUntil(chain, atSecond(510) - 1)
    assert.equal(standing(chain), 'closed: standstill')
    reach(chain, 510)
    assert.equal(standing(chain), 'decrypting')
  })
})

describe('a release', () => {
  it('ends the rest of the network, so that the next block begins the count', () => {
    const chain = opened({ release: true })
    runUntil(chain, atSecond(100))
    assert.notEqual(restsUntil(chain.state), undefined)
    release(chain)
    assert.deepEqual(recordOf(chain, UUID).ending?.release, { time: chain.state.head.time, signers: [0, 1] })
    assert.equal(restsUntil(chain.state), undefined)
  })

  const CHANGES: Readonly<Record<string, end.RequestedAct>> = {
    strike: { kind: 'strike', voters: [credentialOf(0)], step: 0 },
    'change of plans': { kind: 'withdraw', question: 0, answer: 0 },
  }
  for (const [what, act] of Object.entries(CHANGES))
    it(`cannot be completed after a ${what}, and is dropped by a later one`, () => {
      const chain = opened({ release: true, withdrawals: true })
      reach(chain, 20)
      const [released, changed] = [end.RELEASE, act].map((one) =>
        end.TWO_REGISTRARS.map((name) => end.requestedBy(chain, name, UUID, one)),
      )
      assertLastRefused(chain, [released![0]!, ...changed!, released![1]!], 'change-invalid', /have changed/)
      extend(chain, [...released!, ...changed!])
      extend(chain, [])
      assert.equal(standing(chain), 'closed: release')
    })

  it('is not undone by a request of one registrar, or by paper totals', () => {
    const chain = opened({ release: true })
    reach(chain, 20)
    extend(chain, [end.requestedBy(chain, 'registrar 1', UUID, end.RELEASE)])
    end.agreeOn(chain, UUID, { kind: 'totals', totals: { ballots: 0, counts: [[0n, 0n]] } })
    extend(chain, [end.requestedBy(chain, 'registrar 3', UUID, end.CANCEL)])
    const [second, third] = [2, 3].map((seat) =>
      end.requestedBy(chain, `registrar ${seat}`, UUID, end.RELEASE),
    )
    assertLastRefused(chain, [second!, third!], 'change-invalid', /released already/)
    extend(chain, [second!])
    extend(chain, [])
    const { ending } = recordOf(chain, UUID)
    assert.deepEqual([standing(chain), ending?.unfinishedStrikes], ['decrypting', undefined])
  })

  it('overrules a half-signed strike that its signers have seen', () => {
    const chain = opened({ release: true })
    extend(chain, [aStrike(chain, UUID, 'registrar 3', [0])])
    reach(chain, 20)
    end.agreeOn(chain, UUID, end.RELEASE)
    extend(chain, [])
    assert.deepEqual(
      [standing(chain), recordOf(chain, UUID).ending?.unfinishedStrikes],
      ['decrypting', undefined],
    )
  })

  it('T48 needs as many ballots as the draft states, in version 5', () => {
    const chain = opened({ release: true, leastBallots: 3 }, {}, 5)
    end.castVotes(chain, UUID, 0, 1, 2)
    reach(chain, 20)
    assert.equal(standing(chain), 'closed: release')
    end.strikeOff(chain, UUID, 2)
    assertImpossible(chain, UUID, end.RELEASE, /needs 3 ballots .* has 2/)
  })

  it('is part of closing a motion by hand, but no other election', () => {
    const provisions = { closing: RANGE, release: true, opensByHand: true } as const
    const standings = [true, false].map((isMotion) => {
      const chain = aNetwork()
      frozenWith(chain, end.meetingDraft(chain, 0))
      const uuid = frozenWith(
        chain,
        isMotion ? end.meetingDraft(chain, 1, provisions) : aDraftWith({ provisions }),
      )
      end.agreeOn(chain, uuid, { kind: 'open' })
      reach(chain, 14)
      end.castVotes(chain, uuid, 0, 1, 2)
      end.agreeOn(chain, uuid, { kind: 'close' })
      extend(chain, [], closingOf(recordOf(chain, uuid)))
      return end.statusTextOf(chain, uuid)
    })
    assert.deepEqual(standings, ['decrypting', 'closed: release'])
  })
})
