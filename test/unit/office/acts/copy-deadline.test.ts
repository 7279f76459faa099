/** How long the copy of an election with paper voters waits for its release, and what its preview says. */

import { strict as assert } from 'node:assert'
import { viewDifferences } from '../../../../apps/office/acts/draft/differences.ts'
import { planPublication } from '../../../../apps/office/acts/draft/plan.ts'
import { plannedRecords, viewDrafts } from '../../../../apps/office/acts/draft/view.ts'
import { englishLines } from '../../../../apps/office/acts/view-lines.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import { draftBy } from '../../../support/ledger/companions.ts'
import { agreeOn, CANCEL } from '../../../support/ledger/endings.ts'
import { upgradeTo } from '../../../support/ledger/governance-builders.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'
import { aPlanContext } from '../../../support/office/publication.ts'

/** One registrar signs a strike, and the election is cancelled. Publishes a copy with these terms. */
async function publishCopy(protocolVersion: number, terms: object = {}) {
  const chain = b.aChain(
    b.aGenesis({ protocolVersion, noticeBlocks: 2, trustees: [b.aTrustee('trustee 1')] }),
  )
  const corrects = b.anOpenElection(chain)
  b.extend(chain, [b.aStrike(chain, corrects, 'registrar 1', [0])])
  agreeOn(chain, corrects, CANCEL)
  if (protocolVersion < 7) upgradeTo(chain, 7)

  const questions = [{ question: 'Build it?', answers: ['Yes', 'No'], min: 1, max: 1 }]
  const file = { corrects, uuid: 'Second1Bridge2', name: 'Again', questions, opensAt: '+1d', closesAt: '+2d' }
  const plan = unwrap(
    await planPublication(
      { ...file, ...terms },
      {
        ...aPlanContext(chain, chain.state.head.time),
        findRecord: async (uuid) => electionRecord(chain.state, uuid),
      },
    ),
  )
  b.extend(chain, [draftBy(chain, plan.content.drafts[0]!)])
  const parts = [viewDrafts(plan), viewDifferences([plan.original!], plannedRecords(plan))]
  return { record: b.recordOf(chain, file.uuid), preview: englishLines(parts).join('\n') }
}

describe('the copy of an election with a half-signed strike', () => {
  it('has no deadline, and its preview names none', async () => {
    const { record, preview } = await publishCopy(7)
    assert.equal(record.reconciliation?.hasNoDeadline, true)
    assert.match(preview, /waits until the registrars release it/)
    assert.doesNotMatch(preview, /Release count within|They have up to/)
  })

  it("waits for its release, although it has the original's `release: false`", async () => {
    const { record } = await publishCopy(7, { release: false })
    assert.equal(provisionsOf(record).release, true)
  })

  it('has no deadline after an upgrade from protocol version 6', async () => {
    const { record } = await publishCopy(6)
    assert.equal(record.reconciliation?.hasNoDeadline, true)
  })
})
