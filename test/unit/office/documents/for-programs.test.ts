/** What programs rely on in the CSV rows and in the JSON of records. */
import { strict as assert } from 'node:assert'
import { recordsJson } from '../../../../apps/office/documents/text/records-text.ts'
import { resultRows } from '../../../../client/records/result-rows.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { aRuledElection, RULED_QUESTIONS } from '../../../support/ledger/companions.ts'
import { recordOf } from '../../../support/ledger/ledger-builders.ts'

describe('a result for programs', () => {
  let record: ElectionRecord
  before(() => {
    const { chain, uuid } = aRuledElection()
    record = recordOf(chain, uuid)
  })

  function answersIn(method: string, figure: RegExp): readonly string[] {
    const extra = JSON.stringify({ type: 'PreferentialVoting', blank: true, method })
    const questions = RULED_QUESTIONS.map((one) => ('extra' in one ? { ...one, extra } : one))
    const { companion: _, ...plain } = { ...record, draft: { ...record.draft, description: '', questions } }
    return resultRows(plain, []).flatMap((row) => (figure.test(row[5] ?? '') ? row[1]! : []))
  }

  it('has rounds and pairs in the order of the draft, whoever wins', () => {
    assert.deepEqual(answersIn('InstantRunoff', /round: 1$/), ['Red', 'Green', 'Blue'])
    assert.deepEqual(answersIn('Schulze', /^Ranking/), ['Red', 'Blue', 'Green'])
    assert.deepEqual(answersIn('Schulze', /column: 1$/), ['1 Red', '2 Green', '3 Blue'])
  })

  it('has no decision in the records if their audit has failed', () => {
    const records = {
      read: { record, height: 1, time: 0 },
      acts: [],
      blocks: [],
    } as unknown as ElectionRecords
    assert.ok('decision' in recordsJson(records))
    assert.ok(!('decision' in recordsJson(records, 'a false ballot')))
  })
})
