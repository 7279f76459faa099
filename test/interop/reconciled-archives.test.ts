/** Shows sealed ballots, reversed strikes and voided results to the verifiers that are not the product's. */

import { strict as assert } from 'node:assert'
import type { Reconciliation } from '../../core/ledger/types.ts'
import { refusedByTool } from '../support/election/oracle.ts'
import * as end from '../support/ledger/endings.ts'
import { aChange, changeOffices } from '../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  closeElection,
  recordOf,
} from '../support/ledger/ledger-builders.ts'
import { type HeldElection, queryPeer, withRecord } from '../support/ledger/plain-evidence.ts'
import { RECONCILED, type ReconciledElection, SEALED, UNSTRUCK } from '../support/ledger/reconciled.ts'
import { DISCLOSED } from '../support/ledger/secrecy.ts'
import { verify } from '../support/plain-verifier/verify.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

function hold({ play }: ReconciledElection): Promise<HeldElection> {
  const chain = aChain()
  play(chain)
  return queryPeer(chain, aDraft().uuid)
}

for (const one of [...RECONCILED, ...DISCLOSED])
  describe(`an election in which ${one.name}`, () => {
    let held: HeldElection
    before(async () => {
      held = await hold(one)
    })

    it('has an archive that the official tool accepts', function () {
      requireBeleniosTool(this)
      assert.deepEqual(refusedByTool(held.evidence.archive), [])
    })

    if (!one.hasTickets)
      it('gives the plain verifier the result that was counted by hand', () => {
        const { result, sealed, isVoided } = verify(held.evidence)
        const row = result[0]!.some(Array.isArray) ? result[0]!.toSorted() : result[0]
        assert.deepEqual([row, sealed, isVoided], [one.result, one.urn?.sealed, one.isVoided])
      })
  })

describe('the plain verifier, with a reconciled election', () => {
  it('refuses other sealed ballots, weights or acceptance than the ballots and signatures give', async () => {
    const held = await hold(SEALED)
    const honest = recordOf(held.chain, held.uuid).reconciliation!
    const { isAccepted: _, ...unaccepted } = honest
    const forgeries: readonly (readonly [Reconciliation, RegExp])[] = [
      [{ ...honest, sealed: { ballots: 1, weight: 1n } }, /other ballots stayed sealed/],
      [{ ...honest, struckWeight: 1n }, /another weight/],
      [{ struckWeight: 2n }, /not struck off/],
      [unaccepted, /another declaration/],
    ]
    for (const [reconciliation, fault] of forgeries)
      assert.throws(() => verify(withRecord(held, { reconciliation })), fault)
  })

  it('follows the successors that the administrator and the last registrar have seated', async () => {
    const chain = aChainOfVersion(6)
    const uuid = anOpenElection(chain)
    for (const n of [1, 2, 3])
      changeOffices(chain, aChange('registrar', { leaving: `registrar ${n}`, joining: `registrar ${n + 3}` }))
    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 1', 'registrar 4'), ['administrator 1'])
    end.agreeOn(chain, uuid, end.succeeding('registrar', 'registrar 2', 'registrar 5'), ['registrar 4'])
    closeElection(chain, uuid)
    end.decryptBy(chain, uuid)
    end.agreeOn(chain, uuid, end.declaring(), ['registrar 4', 'registrar 5'])
    assert.deepEqual(verify((await queryPeer(chain, uuid)).evidence).declaration?.signers, [0, 1])
  })

  it('refuses a record that hides a voiding, or that strikes were taken back', async () => {
    const held = await hold(UNSTRUCK)
    assert.throws(() => verify(withRecord(held, { phase: 'tallied' })), /disagree on a voiding/)
    assert.throws(() => verify(withRecord(held, { unstrikes: [] })), /took back other strikes/)
  })
})
