/** The plans of requests, judged without a front end. The ledger must take what they plan. */

import { strict as assert } from 'node:assert'
import { planSignature } from '../../../../apps/office/acts/cosign.ts'
import { planDeclaration } from '../../../../apps/office/acts/declaration/declaration.ts'
import { lotsFrom, requireDeclaredLot } from '../../../../apps/office/acts/declaration/named-lots.ts'
import { planTotals } from '../../../../apps/office/acts/paper/paper-count.ts'
import { planRelease } from '../../../../apps/office/acts/release/release.ts'
import { planChange, planDraftWithdrawal } from '../../../../apps/office/acts/requests/changes.ts'
import {
  type AnyPlan,
  planCosigning,
  planRetraction,
  settledOutcomes,
} from '../../../../apps/office/acts/requests/plan.ts'
import { checkedReason } from '../../../../apps/office/acts/requests/requests.ts'
import { withReadTotals } from '../../../../apps/office/network/queries/hidden-totals.ts'
import { idOf, waitingActs } from '../../../../apps/office/network/queries/request-status.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { MAX_CHANGE_REASON_BYTES } from '../../../../core/ledger/limits.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import { aClosedMayor, countMayor } from '../../../support/client/declared.ts'
import {
  agree,
  aVotedElection,
  decrypt,
  type EndingScene,
  release,
  strike,
  yesOnPaper,
} from '../../../support/client/ending-scenes.ts'
import { soon, voted } from '../../../support/desk/ending.ts'
import { aGroup } from '../../../support/groups.ts'
import { agreed, frozenPoll, frozenWith, published, replacing } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { electorateDrafts, strikeOff } from '../../../support/ledger/endings.ts'
import { ENVELOPE_KEY } from '../../../support/ledger/hidden-totals.ts'
import { aChain, closeElection, extend, keyOf, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../../support/office/chain-time.ts'
import { registrar, signPlan } from '../../../support/office/plans.ts'

const CANCEL = { kind: 'cancel' } as const

const recordsOf = ({ chain, uuid }: EndingScene) => [recordOf(chain, uuid)]
const idIn = ({ requests }: AnyPlan): string => idOf(requests[0]!)
const problemsOf = ({ problems }: AnyPlan) =>
  problems.map(({ code, field }) => [code, ...[field].flat().slice(1)])

function aFrozenScene(): EndingScene {
  const chain = aChain()
  return { chain, uuid: frozenWith(chain, aDraftWith({ provisions: { spares: 1 } }), [6]) }
}

describe('the plan of a change', () => {
  it('joins a waiting request with the same reason or none, and otherwise needs a reason', () => {
    const scene = aFrozenScene()
    const cancel = (number: number, reason?: string) =>
      planChange(recordsOf(scene).map(memberFor), CANCEL, reason, registrar(number))
    return atTimeOf(scene.chain, () => {
      assert.throws(() => cancel(1), { code: 'usage', remedy: 'give-reason' })
      assert.throws(() => cancel(9, 'Storm'), { code: 'unknown-registrar' })
      const first = cancel(1, ' Storm ')
      signPlan(scene.chain, first, 1)

      assert.deepEqual([idIn(cancel(2)), idIn(cancel(2, 'Storm'))], [idIn(first), idIn(first)])
      assert.notEqual(idIn(cancel(2, 'Flood')), idIn(first))
      assert.notDeepEqual(cancel(2, 'Flood').content, first.content)
      assert.equal(settledOutcomes(cancel(2)), undefined)

      signPlan(scene.chain, cancel(2), 2)
      assert.deepEqual(cancel(3).requests, [])
      assert.deepEqual(
        settledOutcomes(cancel(3))?.map(({ state }) => state),
        ['made'],
      )
    })
  })

  it('makes a new request after a retraction, which only a signer can plan', () => {
    const scene = aFrozenScene()
    const cancel = () => planChange(recordsOf(scene).map(memberFor), CANCEL, 'Storm', registrar(1))
    return atTimeOf(scene.chain, () => {
      const first = cancel()
      signPlan(scene.chain, first, 1)
      assert.throws(() => planRetraction(recordsOf(scene), idIn(first), registrar(2)), {
        code: 'change-invalid',
      })
      signPlan(scene.chain, planRetraction(recordsOf(scene), idIn(first), registrar(1)), 1)

      assert.throws(() => planCosigning(aGroup(recordsOf(scene)), idIn(first), registrar(2)))
      const second = cancel()
      assert.notEqual(idIn(second), idIn(first))
      signPlan(scene.chain, second, 1)
      signPlan(
        scene.chain,
        planCosigning(aGroup(recordsOf(scene)), idIn(second).toUpperCase(), registrar(2)),
        2,
      )
      assert.equal(statusOf(recordsOf(scene)[0]!), 'cancelled')
    })
  })

  it('signs no request about a voter by its id alone', () => {
    const scene = aFrozenScene()
    const { chain, uuid } = scene
    extend(chain, agreed(chain, uuid, replacing(0, 6)).slice(0, 1))
    return atTimeOf(chain, () => {
      const [record] = recordsOf(scene)
      const { act: change, reason, expiresAt, id, elections } = record!.requests!.waiting[0]!
      const named = idOf({
        record: record!,
        request: { change, reason, expiresAt },
        whole: { id, elections },
      })
      assert.throws(() => planCosigning(aGroup([record!]), named, registrar(2)), {
        remedy: 'sign-by-voter',
        values: { kind: 'replace' },
      })
    })
  })

  it('is one request for all electorates of a poll, which cannot be signed for only some', () => {
    const chain = aChain()
    const uuids = frozenPoll(chain, electorateDrafts(chain, { release: true }))
    const records = () => uuids.map((uuid) => recordOf(chain, uuid))
    return atTimeOf(chain, () => {
      const plan = planChange(records().map(memberFor), CANCEL, 'Storm', registrar(1))
      assert.deepEqual(plan.elections, uuids)
      assert.equal(plan.requests[0]?.whole?.elections, 2)
      signPlan(chain, plan, 1)

      assert.throws(
        () => planCosigning(aGroup(records().slice(1)), idIn(plan), registrar(2)),
        /further elections/,
      )
      signPlan(chain, planCosigning(aGroup(records()), idIn(plan), registrar(2)), 2)
      assert.deepEqual(records().map(statusOf), ['cancelled', 'cancelled'])
    })
  })

  it('takes one line as its reason, up to the ledger’s limit in bytes', () => {
    const longest = 'x'.repeat(MAX_CHANGE_REASON_BYTES)
    assert.equal(checkedReason(` ${longest} `), longest)
    assert.throws(() => checkedReason(`${longest.slice(1)}é`), /shorten it/)
    for (const reason of [' ', 'two\nlines']) assert.throws(() => checkedReason(reason), /one line/)
  })

  for (const [votes, canVoid] of [
    [[2, 2], true],
    [[5, 0], false],
  ] as const)
    it(`${canVoid ? 'voids' : 'does not void'} a result of ${votes.join(':')} with one paper ballot too many`, () => {
      const scene = aVotedElection({ paper: true, release: true }, votes)
      closeElection(scene.chain, scene.uuid)
      release(scene)
      decrypt(scene)
      agree(scene, { kind: 'totals', totals: yesOnPaper(1) })
      return atTimeOf(scene.chain, () => {
        const plan = () => planChange(recordsOf(scene).map(memberFor), CANCEL, 'A list is lost', registrar(1))
        if (canVoid) signPlan(scene.chain, plan(), 1)
        else assert.throws(plan, /no verdict is withheld/)
      })
    })
})

describe('the plan to withdraw a draft', () => {
  it('is only for its administrator, until the roll is accepted', () => {
    const [chain, draft] = [aChain(), aDraftWith({ provisions: { release: true } })]
    const signature = published(chain, draft)
    const withdraw = (name: string) =>
      planDraftWithdrawal([recordOf(chain, draft.uuid)], 'Typo', { publicKey: keyOf(name) })
    return atTimeOf(chain, () => {
      const { office, elections } = withdraw('administrator 1')
      assert.deepEqual([office, elections], ['administrator', [draft.uuid]])
      assert.throws(() => withdraw('registrar 1'), { code: 'unknown-administrator' })

      extend(chain, [signature(1), signature(2)])
      assert.throws(() => withdraw('administrator 1'), { code: 'change-invalid' })
    })
  })
})

describe('the plan of a release', () => {
  it('waits for the closing, names the work that it would cut off, and changes with the figures', () => {
    const scene = aVotedElection({ paper: true, release: true }, [2, 1])
    const { chain, uuid } = scene
    const plan = () => planRelease(recordsOf(scene).map(memberFor), registrar(1))
    return atTimeOf(chain, () => {
      assert.throws(plan, { code: 'change-invalid' })
      closeElection(chain, uuid)
      const before = plan()
      assert.deepEqual([problemsOf(before), before.warnings], [[], []])

      strikeOff(chain, uuid, 0)
      assert.notDeepEqual(plan().content, before.content)
      strike(scene, 1, [3, 4])
      assert.deepEqual(problemsOf(plan()), [['strikes-unfinished', 2]])
      agree(scene, CANCEL, [3])
      assert.deepEqual(problemsOf(plan()), [['strikes-unfinished', 2], ['request-waits']])

      const uncarried = new Map([[uuid, ['Ada', 'Ben', 'Cy']]])
      assert.deepEqual(
        problemsOf(planRelease(recordsOf(scene).map(memberFor), registrar(1), { uncarried }))[1],
        ['strikes-uncarried', 3],
      )
      for (const number of [1, 2]) signPlan(chain, plan(), number)
      assert.deepEqual(plan().requests, [])
    })
  })

  for (const [ballots, problems] of [
    [2, []],
    [3, [['paper-differs', 3, 2]]],
  ] as const)
    it(`compares ${ballots} paper ballots with 2 strikes if the election is reconciled`, () => {
      const scene = aVotedElection({ paper: true, release: true, reconcile: true }, [2, 1])
      strikeOff(scene.chain, scene.uuid, 3, 4)
      closeElection(scene.chain, scene.uuid)
      agree(scene, { kind: 'totals', totals: yesOnPaper(ballots) })
      return atTimeOf(scene.chain, () =>
        assert.deepEqual(problemsOf(planRelease(recordsOf(scene).map(memberFor), registrar(1))), problems),
      )
    })
})

describe('the plan of paper totals', () => {
  it('asks for a recount only if the others have signed totals that this registrar has not', () => {
    const chain = aChain()
    const terms = soon(chain)
    const provisions = { paper: true, release: true, reconcile: true, leastBallots: 3 } as const
    const scene = { chain, uuid: voted(chain, [aDraftWith({ provisions }, terms)], 1, 0)[0]! }
    extend(chain, [], terms.closesAt)
    const asksForRecount = (): boolean =>
      planTotals(
        withReadTotals(recordOf(chain, scene.uuid), [ENVELOPE_KEY]),
        keyOf('registrar 1'),
        yesOnPaper(2),
        chain.state.head.time,
      ).problems.some(({ code }) => code === 'totals-differ')

    agree(scene, { kind: 'totals', totals: yesOnPaper(1) }, [2])
    assert.ok(asksForRecount())
    agree(scene, { kind: 'totals', totals: yesOnPaper(1) }, [1])
    assert.ok(!asksForRecount())
  })

  it('tells the first and the further signers that it rules out a reopening', () => {
    const chain = aChain()
    const terms = soon(chain)
    const closing = {
      earliest: terms.closesAt!,
      latest: terms.closesAt! + 86_400_000,
      reopenMs: 0,
      leastVoters: 3,
    }
    const provisions = { paper: true, release: true, reconcile: true, leastBallots: 3, closing } as const
    const scene = { chain, uuid: voted(chain, [aDraftWith({ provisions }, terms)], 1, 0)[0]! }
    extend(chain, [], terms.closesAt)
    const totals = yesOnPaper(0)
    const first = planTotals(recordOf(chain, scene.uuid), keyOf('registrar 1'), totals, terms.closesAt!)
    agree(scene, { kind: 'totals', totals }, [1])
    return atTimeOf(chain, () => {
      const all = recordsOf(scene).map((record) => withReadTotals(record, [ENVELOPE_KEY]))
      const second = planSignature(aGroup(all), idOf(waitingActs(all)[0]!), registrar(2))
      for (const { warnings } of [first, second]) assert.equal(warnings?.[0]?.code, 'last-reopening')
    })
  })
})

describe('the plan of a declaration', () => {
  it('needs a result and a lot with exactly the tied names, and the declared lot never changes', () => {
    const scene = aClosedMayor()
    const { chain, uuid } = scene
    const group = () => aGroup(recordsOf(scene))
    const plan = (...names: string[]) =>
      planDeclaration(group(), registrar(1), { lots: lotsFrom(group(), names) })
    return atTimeOf(chain, () => {
      assert.throws(plan, { code: 'change-invalid' })
      countMayor(chain, uuid)
      assert.throws(plan, { code: 'tie-open' })
      for (const names of [['Ben'], ['Ben', 'Ben'], ['Ben', 'Cy'], ['Ben', 'Ada', 'Cy']])
        assert.throws(() => plan(...names), { code: 'lot-unfit' }, names.join())
      assert.notDeepEqual(plan('Ada', 'Ben').content, plan('Ben', 'Ada').content)

      for (const number of [1, 2]) signPlan(chain, plan('ben', 'Ada'), number)
      assert.deepEqual(recordOf(chain, uuid).ending?.declaration?.lots, [{ question: 0, order: [1, 0] }])
      assert.deepEqual(plan('Ben', 'Ada').requests, [])
      requireDeclaredLot(group(), ['Ben', 'ada'])
      for (const names of [['Ada', 'Ben'], []])
        assert.throws(() => requireDeclaredLot(group(), names), { code: 'lot-unfit' })
    })
  })
})
