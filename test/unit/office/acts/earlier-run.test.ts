/** When a plan that a program signs again counts as done by an earlier run. */

import { strict as assert } from 'node:assert'
import { planDeclaration } from '../../../../apps/office/acts/declaration/declaration.ts'
import { fetchEarlierOutcomes } from '../../../../apps/office/acts/earlier-run.ts'
import { planRelease } from '../../../../apps/office/acts/release/release.ts'
import { planChange } from '../../../../apps/office/acts/requests/changes.ts'
import { type AnyPlan, planRetraction } from '../../../../apps/office/acts/requests/plan.ts'
import { idOf } from '../../../../apps/office/network/queries/request-status.ts'
import type { SigningSession } from '../../../../apps/office/network/session.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { aCopy } from '../../../support/client/certified-peers.ts'
import { aClosedMayor, countMayor, declareAll } from '../../../support/client/declared.ts'
import {
  aClientOn,
  aVotedElection,
  type EndingScene,
  release,
} from '../../../support/client/ending-scenes.ts'
import { aGroup } from '../../../support/groups.ts'
import { strikeOff } from '../../../support/ledger/endings.ts'
import { closeElection, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { atTimeOf } from '../../../support/office/chain-time.ts'
import { registrar, signPlan } from '../../../support/office/plans.ts'

/** Returns the states of the plan's requests if the registrar has nothing left to sign. */
async function repeated(
  scene: EndingScene,
  plan: AnyPlan,
  number = 1,
): Promise<readonly string[] | undefined> {
  const session = { client: await aClientOn(scene), key: registrar(number) } as SigningSession
  return (await fetchEarlierOutcomes(plan, session))?.map(({ state }) => state)
}

const recordsOf = ({ chain, uuid }: EndingScene) => [recordOf(chain, uuid)]

function aClosedElection(): EndingScene {
  const scene = aVotedElection({ paper: true, release: true }, [2, 1])
  closeElection(scene.chain, scene.uuid)
  return scene
}

describe('a plan that is signed again', () => {
  it('is done for a registrar who has signed its request, and for all once the act is made', () => {
    const scene = aClosedElection()
    return atTimeOf(scene.chain, async () => {
      const plan = planRelease(recordsOf(scene).map(memberFor), registrar(1))
      assert.equal(await repeated(scene, plan), undefined)

      signPlan(scene.chain, plan, 1)
      assert.deepEqual(
        [await repeated(scene, plan), await repeated(scene, plan, 2)],
        [['waiting'], undefined],
      )

      signPlan(scene.chain, plan, 2)
      assert.deepEqual(await repeated(scene, plan, 3), ['made'])
    })
  })

  it('is not done by a release with other figures', () => {
    const scene = aClosedElection()
    return atTimeOf(scene.chain, async () => {
      const plan = planRelease(recordsOf(scene).map(memberFor), registrar(1))
      strikeOff(scene.chain, scene.uuid, 0)
      release(scene, [2, 3])
      assert.equal(await repeated(scene, plan), undefined)
    })
  })

  it('is done by a declaration only with the same lot and remark', () => {
    const { chain, uuid } = aClosedMayor()
    countMayor(chain, uuid)
    return atTimeOf(chain, async () => {
      const lots = [{ question: 0, order: [1, 0] }]
      const group = aGroup(recordsOf({ chain, uuid }))
      const plan = planDeclaration(group, registrar(1), { lots: { [uuid]: lots }, reason: 'Drawn' })
      for (const [declared, states] of [
        [{ lots, reason: 'Drawn' }, ['made']],
        [{ lots, reason: 'Drawn again' }, undefined],
        [{ lots: [{ question: 0, order: [0, 1] }], reason: 'Drawn' }, undefined],
      ] as const) {
        const copy = aCopy(chain)
        declareAll(copy, [uuid], declared)
        assert.deepEqual(await repeated({ chain: copy, uuid }, plan), states)
      }
    })
  })

  it('is done as a retraction only for the registrar who has retracted', () => {
    const scene = aVotedElection({ release: true }, [1, 0])
    return atTimeOf(scene.chain, async () => {
      const cancel = planChange(recordsOf(scene).map(memberFor), { kind: 'cancel' }, 'Storm', registrar(1))
      signPlan(scene.chain, cancel, 1)
      const retraction = planRetraction(recordsOf(scene), idOf(cancel.requests[0]!), registrar(1))
      assert.equal(await repeated(scene, retraction), undefined)

      signPlan(scene.chain, retraction, 1)
      assert.deepEqual(await repeated(scene, retraction), ['lapsed'])
      assert.equal(await repeated(scene, retraction, 2), undefined)
      assert.equal(await repeated(scene, cancel), undefined)
    })
  })
})
