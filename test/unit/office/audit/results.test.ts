/** What an audit says about the votes for lists, rankings and grades. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { decideAudited } from '../../../../apps/office/audit/results.ts'
import { loadArchiveFacts } from '../../../../apps/office/documents/report/archive.ts'
import { reportPage } from '../../../../apps/office/documents/report/page.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import type { NumbersQuestion } from '../../../../core/election/question-types.ts'
import { htmlErrors } from '../../../support/desk/html.ts'
import { aCountedArchive } from '../../../support/election/counted-election.ts'

const archive = readFileSync('test/vectors/belenios/every-type-of-question.bel')
const audit = auditArchive(archive)

const ranked = (extra?: object): NumbersQuestion => {
  const question = { type: 'NonHomomorphic', question: 'Who?', answers: ['Ada', 'Bo'] } as const
  return extra === undefined ? question : { ...question, extra: JSON.stringify(extra) }
}

describe('the results in an audit', () => {
  it('have a table for lists, and the explained count of rankings', async () => {
    const { text = '' } = await decideAudited(audit)
    assert.match(text, /^Which list\?\n[\s\S]*\n {2}Right +2 .*\n {4}Cy +2\n {4}Bo +1\n/)
    assert.match(
      text,
      /\nIn which order\?\n\n {2}By the electronic ballots alone: Winner: Y\n.*paper.*\n\n {2}Condorcet-Schulze for 1 seat\n {2}2 ballots: 2 valid, 0 blank/,
    )
    assert.match(text, /\nAgreed\?\n[\s\S]* Yes +1 /)
  })

  it('are in the JSON with every question', async () => {
    const [lists, ranking, plain] = (await decideAudited(audit)).fields.results!
    assert.deepEqual(lists?.votes, [
      [0, 0],
      [2, 1, 2],
    ])
    assert.deepEqual(ranking?.ballots, { all: 2, blank: 0, valid: 2, invalid: 0 })
    assert.deepEqual([ranking?.method, ranking?.winners?.length], ['schulze', 1])
    assert.deepEqual(plain?.votes, [1])
  })

  it('are missing if a check failed', async () => {
    const { text, fields } = await decideAudited({ ...audit, ok: false })
    assert.deepEqual([text, fields], [undefined, {}])
  })

  it('are in the report, as text', () => {
    const name = '</pre><script>alert(1)</script>'
    const outcomes = audit.outcomes.map((outcome) =>
      outcome.type === 'NonHomomorphic'
        ? { ...outcome, question: { ...outcome.question, answers: [name, 'Y', 'Z'] } }
        : outcome,
    )
    const page = reportPage({ board: { facts: loadArchiveFacts(archive), audit: { ...audit, outcomes } } })
    assert.match(page, /Which list\?.*Right.*Condorcet-Schulze for 1 seat.*Agreed\?|Agreed\?.*Which list\?/s)
    assert.ok(page.includes('&lt;/pre&gt;&lt;script&gt;'))
    assert.ok(!page.includes('<script'))
  })

  it('explain every kind of count in a report that is valid HTML, and never show an unusual number, which can mark a ballot', async () => {
    const counted = aCountedArchive()
    const page = reportPage({ board: { facts: loadArchiveFacts(counted), audit: auditArchive(counted) } })
    assert.deepEqual(await htmlErrors(page), [])
    for (const text of ['Winners: ', 'More ballots prefer', 'Middle grade', 'Points', 'over 10'])
      assert.ok(page.includes(text), text)
    assert.doesNotMatch(page, />119</)
  })

  it('need a method that psephos knows', async () => {
    const ballots = [
      [1, 2],
      [0, 0],
    ]
    const outcomes = [{ type: 'NonHomomorphic', question: ranked(), votes: ballots }] as const
    const { text = '' } = await decideAudited({ ...audit, outcomes })
    assert.match(text, / 2 ballots .*, 1 blank\n.*names no counting method.*psephos count/)
    assert.match(text, /^ {4}Ada {5}1 {2}1 {2}0\n {4}Bo {6}1 {2}0 {2}1$/m)
  })
})
