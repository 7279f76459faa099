/** A request waits while the registrars decide something else. */

import { strict as assert } from 'node:assert'
import { planChange } from '../../../../apps/office/acts/requests/changes.ts'
import { changePlan, planCosigning, planRetraction } from '../../../../apps/office/acts/requests/plan.ts'
import { newRequest, planRequests } from '../../../../apps/office/acts/requests/requests.ts'
import { REQUEST_MS } from '../../../../apps/office/base/limits.ts'
import { dormantRequests, idOf, waitingActs } from '../../../../apps/office/network/queries/request-status.ts'
import { requestsOf } from '../../../../apps/office/network/queries/requests.ts'
import { statedTotals } from '../../../../apps/office/network/queries/totals-status.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import type { WholeAct } from '../../../../core/ledger/types.ts'
import { aCouncilVote, castCouncilBallots } from '../../../support/desk/short-paper.ts'
import { aGroup } from '../../../support/groups.ts'
import { credentialOf, frozenWith } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import {
  agreeOn,
  CANCEL,
  castVotes,
  noOnPaper,
  statusTextOf,
  strikeOff,
  unstriking,
} from '../../../support/ledger/endings.ts'
import { hideIfNeeded } from '../../../support/ledger/hidden-totals.ts'
import { aChain, aDraft, extend, recordOf, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../../support/office/chain-time.ts'
import { registrar, signPlan } from '../../../support/office/plans.ts'

const LATER_MS = 60_000

/** Lets a registrar ask for an act as the office does, and returns the request's id. */
function ask(chain: TestChain, uuids: readonly string[], change: WholeAct, number = 1): string {
  const wishes = uuids
    .map((uuid) => recordOf(chain, uuid))
    .map((record) => ({ record, change: hideIfNeeded(record, change, chain.state.head.time) as WholeAct }))
  const requests = planRequests(wishes, 'Too few ballots', registrar(number), chain.state.head.time)
  signPlan(chain, changePlan(requests), number)
  return idOf(requests[0]!)
}

function laterClosing(chain: TestChain, uuid: string): WholeAct {
  const from = closingOf(recordOf(chain, uuid))
  return { kind: 'move', from, to: from + LATER_MS }
}

function aClosedCouncil() {
  const chain = aChain()
  const vote = aCouncilVote(chain, 3)
  castCouncilBallots(chain, vote)
  extend(chain, [], vote.closesAt)
  const records = () => vote.uuids.map((uuid) => recordOf(chain, uuid))
  return { chain, uuids: vote.uuids, library: vote.uuids[2]!, records }
}

/** Registrar 1 asks to cancel the short paper. The two others reopen it, and it gets enough ballots. */
function aReopenedCouncil() {
  const council = aClosedCouncil()
  const { chain, uuids, library } = council
  const id = ask(chain, [library], { kind: 'cancel' })
  agreeOn(chain, uuids, laterClosing(chain, library), ['registrar 2', 'registrar 3'])
  castVotes(chain, library, 2)
  return { ...council, id }
}

function aClosedPaperVote(whileOpen?: typeof laterClosing) {
  const chain = aChain()
  const { closesAt } = aDraft()
  const closing = { earliest: closesAt, latest: closesAt + 10 * LATER_MS, reopenMs: 0, leastVoters: 3 }
  const uuid = frozenWith(chain, aDraftWith({ provisions: { paper: true, release: true, closing } }))
  extend(chain, [], recordOf(chain, uuid).draft.opensAt)
  strikeOff(chain, uuid, 0, 1)
  if (whileOpen) agreeOn(chain, uuid, whileOpen(chain, uuid))
  extend(chain, [], closingOf(recordOf(chain, uuid)))
  return { chain, uuid }
}

describe('a cancellation from before a reopening', () => {
  it('is no task, and its plan names the reopening instead of signing', () => {
    const { chain, records, id } = aReopenedCouncil()
    return atTimeOf(chain, () => {
      assert.deepEqual(
        requestsOf(records(), Date.now()).filter(({ missing }) => missing > 0),
        [],
      )
      assert.throws(() => planCosigning(aGroup(records(), 'papers'), id, registrar(3)), {
        code: 'change-invalid',
        message: /out of date.*Closing on .* instead of .*The board has decided so/s,
      })
    })
  })

  it('does not add to a new request, which takes all signatures again', () => {
    const { chain, library } = aReopenedCouncil()
    const cancel = (number: number, reason?: string) =>
      planChange([recordOf(chain, library)].map(memberFor), { kind: 'cancel' }, reason, registrar(number))
    return atTimeOf(chain, () => {
      assert.throws(() => cancel(3), { code: 'usage', remedy: 'give-reason' })

      signPlan(chain, cancel(3, 'Too few ballots'), 3)
      assert.equal(statusTextOf(chain, library), 'open')

      signPlan(chain, cancel(1), 1)
      assert.equal(statusTextOf(chain, library), 'cancelled')
    })
  })

  it('stays in the list until its signer takes it back', () => {
    const { chain, records, id } = aReopenedCouncil()
    return atTimeOf(chain, () => {
      assert.deepEqual(dormantRequests(records()).map(idOf), [id])

      signPlan(chain, planRetraction(records(), id, registrar(1)), 1)
      assert.deepEqual(dormantRequests(records()), [])
    })
  })

  it('leaves the release as the task for which the next count waits', () => {
    const { chain, records, library } = aReopenedCouncil()
    extend(chain, [], closingOf(recordOf(chain, library)))

    const due = requestsOf([recordOf(chain, library)], chain.state.head.time, records())
    assert.deepEqual(
      [statusTextOf(chain, library), due.map(({ kind }) => kind)],
      ['closed: request', ['release']],
    )
  })
})

describe('a later decision', () => {
  it('outdates a request in all its elections, although it is made in only one', () => {
    const { chain, uuids, library, records } = aClosedCouncil()
    ask(chain, uuids, laterClosing(chain, library))
    assert.equal(waitingActs(records(), chain.state.head.time).length, 3)

    agreeOn(chain, library, CANCEL, ['registrar 2', 'registrar 3'])
    assert.deepEqual(waitingActs(records(), chain.state.head.time), [])
  })

  const TOTALS = noOnPaper(2) as WholeAct

  it('is no move from before the closing, which the rounded expiry of release 0.8 can hide', () => {
    const { chain, uuid } = aClosedPaperVote(laterClosing)
    const step = REQUEST_MS / 12
    const expiresAt = Math.ceil((chain.state.head.time + REQUEST_MS) / step) * step
    signPlan(
      chain,
      changePlan(newRequest([{ record: recordOf(chain, uuid), change: TOTALS }], '', expiresAt)),
      1,
    )

    assert.equal(statedTotals(recordOf(chain, uuid), chain.state.head.time).length, 1)
  })

  const REMOVAL = { kind: 'remove', credential: credentialOf(3) } as const
  const DECISIONS = {
    'a reopening': laterClosing,
    'agreed totals': () => noOnPaper(1),
    'an undone strike': () => unstriking(0),
    'the removal of a voter': () => ({ kind: 'remove', credential: credentialOf(2) }) as const,
  }
  for (const [request, decision, isOutdated] of [
    [{ kind: 'cancel' }, 'agreed totals', true],
    [{ kind: 'cancel' }, 'an undone strike', true],
    [{ kind: 'cancel' }, 'the removal of a voter', false],
    [TOTALS, 'a reopening', true],
    [TOTALS, 'an undone strike', true],
    [REMOVAL, 'a reopening', false],
  ] as const)
    it(`${isOutdated ? 'outdates' : 'keeps'} a request "${request.kind}" if it is ${decision}`, () => {
      const { chain, uuid } = aClosedPaperVote()
      const id = ask(chain, [uuid], request)

      agreeOn(chain, uuid, DECISIONS[decision](chain, uuid), ['registrar 2', 'registrar 3'])
      extend(chain, [], Math.max(chain.state.head.time + 1, closingOf(recordOf(chain, uuid))))

      const [record, { time }] = [recordOf(chain, uuid), chain.state.head]
      assert.deepEqual(waitingActs([record], time).map(idOf), isOutdated ? [] : [id])
      assert.deepEqual(dormantRequests([record], time).map(idOf), isOutdated ? [id] : [])
      assert.ok(statedTotals(record, time).every(({ registrar }) => registrar !== 0))
    })
})
