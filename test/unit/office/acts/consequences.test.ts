/** What a signature will do, as a client reads it from a real chain. */
import { strict as assert } from 'node:assert'
import { withConsequences } from '../../../../apps/office/acts/consequences/consequences.ts'
import { type ActPlan, hashOfPlan, type PlannedAct } from '../../../../apps/office/acts/plan.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import type { PaperTotals } from '../../../../core/ledger/index.ts'
import { aClientOn, type EndingScene } from '../../../support/client/ending-scenes.ts'
import { anElection, EQUAL_WEIGHTS, range } from '../../../support/client/secrecy-scenes.ts'
import { paperTotals } from '../../../support/desk/ending.ts'
import { credentialOf } from '../../../support/ledger/changes.ts'
import { agreeOn, CANCEL, castVotes, requestedBy, strikeOff } from '../../../support/ledger/endings.ts'
import { extend, recordOf } from '../../../support/ledger/ledger-builders.ts'

const RELEASE = { kind: 'release', figures: new Uint8Array(32) } as const
async function preview(scene: EndingScene, act: PlannedAct['act']): Promise<ActPlan> {
  const acts = [{ record: recordOf(scene.chain, scene.uuid), act }]
  const plan: ActPlan = { act: 'test', office: 'registrar', elections: [], content: [], problems: [], acts }
  return withConsequences(await aClientOn(scene), plan)
}

async function codesOf(scene: EndingScene, act: PlannedAct['act']): Promise<readonly string[]> {
  return (await preview(scene, act)).problems.map(({ code }) => code)
}

const stating = (totals: PaperTotals) => ({ kind: 'totals', totals }) as const
const removing = (voter: number) => ({ kind: 'remove', credential: credentialOf(voter) }) as const
const striking = (...voters: readonly number[]) =>
  ({
    kind: 'strike',
    voters: voters.map((voter) => ({ name: `V${voter}`, key: credentialOf(voter) })),
  }) as const

describe('the consequences of a signature', () => {
  it('are none in an ordinary vote', async () => {
    const scene = anElection({ online: [0, 1, 2], struck: [3, 4, 5], provisions: { leastBallots: 3 } })

    for (const act of [striking(6), removing(7), stating(paperTotals(2, 1)), RELEASE])
      assert.deepEqual(await codesOf(scene, act), [], act.kind)
  })

  it('count the online and paper ballots of a cancelled election', async () => {
    const { problems } = await preview(anElection({ online: [0, 1], struck: [2] }), { kind: 'cancel' })

    assert.match(problems.map(problemLine).join(), /: 3 cast ballots stop counting/)
    assert.deepEqual(await codesOf(anElection({}), { kind: 'cancel' }), [])
  })

  it('name the struck voters who have voted online, and a further one changes the plan', async () => {
    const scene = anElection({ online: [0], isOpen: true })
    const shown = await preview(scene, striking(0, 1, 2))
    castVotes(scene.chain, scene.uuid, 5)
    const afterStranger = await preview(scene, striking(0, 1, 2))
    castVotes(scene.chain, scene.uuid, 1)

    assert.match(shown.problems.map(problemLine).join(), /stop counting: "V0"\./)
    assert.equal(hashOfPlan(afterStranger), hashOfPlan(shown))
    assert.notEqual(hashOfPlan(await preview(scene, striking(0, 1, 2))), hashOfPlan(shown))
  })

  it('have the other ballots, if a removal or a release leaves too few', async () => {
    const scene = anElection({ online: [0, 1, 2], provisions: { leastBallots: 3 } })
    assert.deepEqual(await codesOf(scene, removing(0)), ['has-ballot', 'ballots-too-few'])

    agreeOn(scene.chain, scene.uuid, removing(0))
    assert.deepEqual(await codesOf(scene, RELEASE), ['ballots-too-few'])
    assert.deepEqual(await codesOf(scene, removing(1)), ['has-ballot'])
  })

  it('have the wait for the trustees, if a removal leaves fewer ballots than an early closing has needed', async () => {
    const scene = anElection({ online: range(0, 4), leastVoters: 4, isOpen: true })
    const { closesAt } = recordOf(scene.chain, scene.uuid).draft
    assert.deepEqual(await codesOf(scene, removing(0)), ['has-ballot'])

    agreeOn(scene.chain, scene.uuid, { kind: 'move', from: closesAt, to: closesAt - 1000 })
    assert.deepEqual(await codesOf(scene, removing(0)), ['has-ballot', 'count-needs-permission'])
  })

  it('only warn of a lone ballot or a late letter if the draft lets a lone ballot be counted', async () => {
    const scene = anElection({ online: [0], struck: [1] })

    for (const act of [RELEASE, stating(paperTotals(0, 1))]) {
      const { problems, disclosure } = await preview(scene, act)
      assert.deepEqual([problems.length, disclosure], [1, undefined], act.kind)
    }
  })

  it('are a disclosure at a closing only if no release follows it, and never at a strike', async () => {
    const weights = EQUAL_WEIGHTS.with(0, 100n)
    const running = { weights, online: range(0, 5), isOpen: true, provisions: { leastBallots: 3 } }
    const withoutRelease = anElection({ ...running, hasRelease: false })

    assert.deepEqual((await preview(withoutRelease, { kind: 'close' })).disclosure?.codes, [
      'count-revealing',
    ])
    assert.equal((await preview(anElection(running), { kind: 'close' })).disclosure, undefined)
    assert.equal((await preview(withoutRelease, striking(1))).disclosure, undefined)
  })

  it('do not call the ballots too few if the voting only gets shorter', async () => {
    const scene = anElection({ online: [0], provisions: { leastBallots: 3 }, isOpen: true })
    assert.deepEqual(await codesOf(scene, { kind: 'move', from: 2, to: 1 }), [])
  })

  it('have the vote of a large holder, online or on paper, only if that holder has voted', async () => {
    const weights = EQUAL_WEIGHTS.with(0, 100n).with(1, 100n)
    const large = anElection({ weights, online: [0, 2, 3, 4], struck: [1, 5, 6, 7] })
    const small = anElection({ weights, online: [2, 3, 4], struck: [5, 6, 7] })

    assert.deepEqual(await codesOf(large, RELEASE), ['count-revealing'])
    assert.deepEqual(await codesOf(large, stating({ ...paperTotals(101, 2), ballots: 4 })), [
      'totals-revealing',
    ])
    assert.deepEqual(await codesOf(small, RELEASE), [])
    assert.deepEqual(await codesOf(small, stating(paperTotals(2, 1))), [])
  })

  it('have the vote of a late letter, also after totals that only one registrar has signed and retracted', async () => {
    const scene = anElection({ struck: range(0, 5) })
    extend(scene.chain, [requestedBy(scene.chain, 'registrar 1', scene.uuid, stating(paperTotals(3, 2)))])
    extend(scene.chain, [
      requestedBy(scene.chain, 'registrar 1', scene.uuid, stating(paperTotals(3, 2)), true),
    ])
    strikeOff(scene.chain, scene.uuid, 5)

    assert.deepEqual(await codesOf(scene, stating(paperTotals(3, 3))), ['difference-revealing'])
    assert.deepEqual(await codesOf(scene, stating(paperTotals(5, 4))), [])
  })

  it('have the vote of a late letter that takes the place of a ballot that was counted twice', async () => {
    const scene = anElection({ struck: range(0, 4) })
    agreeOn(scene.chain, scene.uuid, stating(paperTotals(3, 2)))
    strikeOff(scene.chain, scene.uuid, 4)

    assert.deepEqual(await codesOf(scene, stating(paperTotals(2, 3))), ['difference-revealing'])
  })

  it('have the votes of unanimous totals, also if the original had the same totals', async () => {
    const original = anElection({ struck: range(0, 3) })
    agreeOn(original.chain, original.uuid, stating(paperTotals(3, 0)))
    agreeOn(original.chain, original.uuid, CANCEL)
    const copy = anElection({ original, struck: range(3, 6) })

    assert.deepEqual(await codesOf(copy, stating(paperTotals(3, 0))), ['totals-revealing'])
  })

  it('have the vote that a copy adds to the totals of its original, but not totals that are public', async () => {
    const original = anElection({ struck: range(0, 5) })
    agreeOn(original.chain, original.uuid, stating(paperTotals(3, 2)))
    agreeOn(original.chain, original.uuid, CANCEL)
    const copy = anElection({ original, struck: range(0, 6) })

    assert.deepEqual(await codesOf(copy, stating(paperTotals(4, 2))), ['difference-revealing'])
    assert.deepEqual(await codesOf(copy, stating(paperTotals(3, 2))), [])
  })
})
