/** What a signature will do, as a client reads it from a real chain. */
import { strict as assert } from 'node:assert'
import { withConsequences } from '../../../../apps/office/acts/consequences/consequences.ts'
import { type ActPlan, hashOfPlan, type PlannedAct } from '../../../../apps/office/acts/plan.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'
import { aClientOn, type EndingScene } from '../../../support/client/ending-scenes.ts'
import { anElection, EQUAL_WEIGHTS, ones, range } from '../../../support/client/secrecy-scenes.ts'
import { paperTotals } from '../../../support/desk/ending.ts'
import { credentialOf } from '../../../support/ledger/changes.ts'
import {
  agreeOn,
  CANCEL,
  castVotes,
  requestedBy,
  strikeOff,
  unstriking,
} from '../../../support/ledger/endings.ts'
import { aChainOfVersion, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { accepting } from '../../../support/ledger/secrecy.ts'

const RELEASE = { kind: 'release', figures: new Uint8Array(32) } as const
const SECRET = { leastBallots: 3 }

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
    const scene = anElection({
      weights: ones(22),
      online: range(0, 10),
      struck: range(10, 20),
      provisions: SECRET,
    })

    for (const act of [striking(20), removing(21), stating(paperTotals(10, 0)), RELEASE])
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
    assert.deepEqual(await codesOf(scene, RELEASE), ['count-sealed'])
    assert.deepEqual(await codesOf(scene, removing(1)), ['has-ballot'])
  })

  it('have the other ballots, if a removal leaves fewer than an early closing has needed', async () => {
    const scene = anElection({ online: range(0, 4), leastVoters: 4, isOpen: true })
    const { closesAt } = recordOf(scene.chain, scene.uuid).draft
    assert.deepEqual(await codesOf(scene, removing(0)), ['has-ballot'])

    agreeOn(scene.chain, scene.uuid, { kind: 'move', from: closesAt, to: closesAt - 1000 })
    assert.deepEqual(await codesOf(scene, removing(0)), ['has-ballot', 'ballots-too-few'])
  })

  it('have no disclosure if the draft counts every ballot', async () => {
    const scene = anElection({ online: [0], struck: [1] })

    for (const act of [RELEASE, stating(paperTotals(0, 1))])
      assert.deepEqual(await codesOf(scene, act), [], act.kind)
  })

  it('are a disclosure at a closing only if no release follows it, and never at a strike', async () => {
    const weights = EQUAL_WEIGHTS.with(0, 100n)
    const running = { weights, online: range(0, 5), isOpen: true, provisions: SECRET }
    const withoutRelease = anElection({ ...running, hasRelease: false })
    const { disclosure } = await preview(withoutRelease, { kind: 'close' })

    assert.deepEqual([disclosure?.codes, disclosure?.isOptional], [['count-sealed'], true])
    assert.equal((await preview(anElection(running), { kind: 'close' })).disclosure, undefined)
    assert.equal((await preview(withoutRelease, striking(1))).disclosure, undefined)
  })

  it('find a rare weight among more than 500 others', async () => {
    const weights = range(1, 621).map(BigInt)
    const scene = anElection({ weights, online: range(0, 10), provisions: { ...SECRET, paper: false } })
    assert.deepEqual(await codesOf(scene, RELEASE), ['count-sealed'])
  })

  it('do not call the ballots too few if the voting only gets shorter', async () => {
    const scene = anElection({ online: [0], provisions: { leastBallots: 3 }, isOpen: true })
    assert.deepEqual(await codesOf(scene, { kind: 'move', from: 2, to: 1 }), [])
  })
})

describe('paper totals', () => {
  /** Returns the totals that are signed without an acceptance: the votes, and the number of sealed ballots. */
  async function signed(scene: EndingScene, totals: PaperTotals): Promise<readonly number[] | string> {
    const { disclosure } = await preview(scene, stating(totals))
    if (disclosure && !disclosure.isOptional) return disclosure.codes.join()
    const { counts, sealed } = disclosure?.sealing?.[scene.uuid] ?? totals
    return [...counts[0]!.map(Number), sealed?.ballots ?? 0]
  }

  /** Ten voters have voted online, so the box is a subtotal. */
  function aBox(strikes: number, version = 7, weights = ones(45)): EndingScene {
    const chain = aChainOfVersion(version)
    return anElection({
      chain,
      weights,
      online: range(35, 45),
      struck: range(0, strikes),
      provisions: SECRET,
    })
  }

  function stated(strikes: number, yes: number, no: number, version?: number): EndingScene {
    const scene = aBox(strikes, version)
    agreeOn(scene.chain, scene.uuid, stating(paperTotals(yes, no)))
    return scene
  }

  it('keep a box of nine sealed however it voted, and publish one of ten', async () => {
    assert.deepEqual(await signed(aBox(9), paperTotals(5, 4)), [0, 0, 9])
    assert.deepEqual(await signed(aBox(10), paperTotals(10, 0)), [10, 0, 0])
    assert.equal(await signed(aBox(9, 6), paperTotals(5, 4)), 'totals-revealing')
  })

  it('publish three ballots that are the whole result, but not two', async () => {
    const whole = (voters: number): EndingScene =>
      anElection({ struck: range(0, voters), provisions: SECRET })
    assert.deepEqual(await signed(whole(3), paperTotals(3, 0)), [3, 0, 0])
    assert.deepEqual(await signed(whole(2), paperTotals(1, 1)), [0, 0, 2])
  })

  for (const version of [6, 7])
    it(`take every correction in version ${version}, although a voter took the ballot home`, async () => {
      const scene = stated(21, 14, 6, version)
      for (const [yes, no] of [
        [6, 14],
        [13, 6],
      ] as const)
        assert.deepEqual(await signed(scene, paperTotals(yes, no)), [yes, no, 0])
    })

  it('keep up to nine late letters sealed, with or without their strikes', async () => {
    const scene = stated(20, 14, 6)
    assert.deepEqual(await signed(scene, paperTotals(14, 7)), [14, 6, 1])
    strikeOff(scene.chain, scene.uuid, ...range(20, 30))
    assert.deepEqual(await signed(scene, paperTotals(15, 14)), [14, 6, 9])
    assert.deepEqual(await signed(scene, paperTotals(15, 15)), [15, 15, 0])
    assert.equal(await signed(stated(20, 14, 6, 6), paperTotals(14, 7)), 'difference-revealing')
  })

  it('keep a letter sealed that brings the box back to its miscounted number', async () => {
    const scene = stated(20, 15, 6)
    agreeOn(scene.chain, scene.uuid, stating(paperTotals(14, 6)))
    assert.deepEqual(await signed(scene, paperTotals(14, 7)), [14, 6, 1])
    assert.deepEqual(await signed(scene, paperTotals(15, 6)), [14, 6, 1])
  })

  it('keep a letter sealed that comes after an acceptance, although a voter took the ballot home', async () => {
    const scene = stated(21, 14, 6)
    extend(scene.chain, accepting(scene.chain, scene.uuid))
    assert.deepEqual(await signed(scene, paperTotals(15, 6)), [14, 6, 1])
  })

  it('withdraw swapped totals if their correction comes with a late letter', async () => {
    assert.deepEqual(await signed(stated(21, 14, 6), paperTotals(6, 15)), [0, 0, 21])
    const scene = stated(20, 14, 6)
    strikeOff(scene.chain, scene.uuid, 20)
    assert.deepEqual(await signed(scene, paperTotals(6, 15)), [0, 0, 21])
    assert.deepEqual(await signed(scene, paperTotals(6, 14)), [6, 14, 0])
  })

  it('withdraw the totals if a voter leaves the box, whose strike is taken back', async () => {
    const scene = stated(20, 14, 6)
    agreeOn(scene.chain, scene.uuid, unstriking(0))
    assert.deepEqual(await signed(scene, paperTotals(13, 6)), [0, 0, 19])
  })

  it('need an answer before they drop sealed ballots', async () => {
    const scene = aBox(20)
    agreeOn(scene.chain, scene.uuid, stating({ ...paperTotals(14, 6), sealed: { ballots: 1, weight: 1n } }))
    const { problems } = await preview(scene, stating(paperTotals(6, 14)))
    assert.deepEqual(
      problems.map(({ code, isAdvisory }) => [code, isAdvisory]),
      [['sealed-dropped', false]],
    )
  })

  it('keep a letter sealed after an accepted box, although a voter took the ballot home', async () => {
    const scene = aBox(3)
    extend(scene.chain, accepting(scene.chain, scene.uuid))
    assert.deepEqual(await signed(scene, paperTotals(1, 1)), [1, 1, 0])
    agreeOn(scene.chain, scene.uuid, stating(paperTotals(1, 1)))
    assert.deepEqual(await signed(scene, paperTotals(2, 1)), [1, 1, 1])
  })

  it('keep a box sealed that has a large holder, also one without a strike', async () => {
    const box = (holder: number): EndingScene => aBox(12, 7, ones(45).with(holder, 100n))
    const totals = { ...paperTotals(105, 6), ballots: 12 }
    assert.deepEqual(await signed(box(0), totals), [0, 0, 12])
    assert.deepEqual(await signed(box(20), totals), [0, 0, 12])
    assert.deepEqual(await signed(box(20), paperTotals(6, 6)), [6, 6, 0])
  })

  it('count totals of version 6 as public that only one registrar has signed and retracted', async () => {
    const scene = aBox(10, 6)
    for (const isRetraction of [false, true])
      extend(scene.chain, [
        requestedBy(scene.chain, 'registrar 1', scene.uuid, stating(paperTotals(6, 4)), isRetraction),
      ])
    assert.deepEqual(await signed(scene, paperTotals(4, 6)), [4, 6, 0])
    strikeOff(scene.chain, scene.uuid, 10)
    assert.equal(await signed(scene, paperTotals(6, 5)), 'difference-revealing')
  })

  it('keep a letter sealed that a copy adds to the totals of its original', async () => {
    const original = stated(10, 6, 4)
    agreeOn(original.chain, original.uuid, CANCEL)
    const copy = anElection({ original, struck: range(0, 11), provisions: SECRET })

    assert.deepEqual(await signed(copy, paperTotals(7, 4)), [6, 4, 1])
    assert.deepEqual(await signed(copy, paperTotals(6, 4)), [6, 4, 0])
  })

  it('keep a letter sealed that gives a copy as many ballots as its original had', async () => {
    const original = stated(11, 2, 9)
    agreeOn(original.chain, original.uuid, CANCEL)
    const copy = anElection({ original, struck: range(0, 10), provisions: SECRET })
    agreeOn(copy.chain, copy.uuid, stating(paperTotals(6, 4)))

    assert.deepEqual(await signed(copy, paperTotals(7, 4)), [6, 4, 1])
  })
})
