/** Results that lack votes on paper, at the desk and in the report of a poll. */
import { strict as assert } from 'node:assert'
import { tasksOf } from '../../../apps/desk/model/tasks/index.ts'
import { describeGaps } from '../../../apps/desk/pages/results/tables.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { singleMember } from '../../../apps/office/network/queries/selection.ts'
import type { CountedMember } from '../../../client/queries/group-result.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import {
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'

const DRAFT = aDraft()

/** An election with a result. Its voters on paper had tickets, but no credentials. */
function anElection(absent: number) {
  const chain = aChain()
  extend(chain, [aPreparation(chain.networkId, DRAFT, aRoll(3)).draft])
  const tickets = { named: absent, waiting: 0, opened: absent, absent }
  const record = { ...recordOf(chain, DRAFT.uuid), phase: 'tallied', result: [[1n, 0n]], tickets }
  return { record: record as unknown as ElectionRecord, ceremony: electionCeremony(chain.state, DRAFT.uuid)! }
}

describe('votes on paper', () => {
  it('are asked for although none of their voters had a credential', () => {
    const files = { hasDraft: false, isDraftComplete: false, isPrinted: false }
    const election = anElection(2)
    const tasks = tasksOf({
      now: 0,
      ...singleMember(election),
      files,
      registrar: keyOf('registrar 1'),
      nameOf: () => '',
    })
    assert.equal(tasks.find(({ id }) => id === 'totals')?.state, 'todo')
  })

  it('are not asked for because one other registrar has named a voter', () => {
    const { record, ceremony } = anElection(0)
    const paper = { named: 1, struck: 0, totals: [] }
    const election = { record: { ...record, paper } as unknown as ElectionRecord, ceremony }
    const files = { hasDraft: false, isDraftComplete: false, isPrinted: false }
    const tasks = tasksOf({
      now: 0,
      ...singleMember(election),
      files,
      registrar: keyOf('registrar 1'),
      nameOf: () => '',
    })
    assert.ok(!tasks.some(({ id }) => id === 'totals'))
  })

  it('that one group of a poll lacks are named beside the sum', () => {
    const electorates = [0, 2].map(
      (absent) => ({ name: `Ward ${absent}`, read: anElection(absent) }) as unknown as CountedMember,
    )
    assert.deepEqual(describeGaps(TEXTS, { members: electorates }), [
      'Ward 2: The votes on paper are still being counted and are not included.',
    ])
  })
})
