/** The result that the recount page draws for a file. */
import assert from 'node:assert/strict'
import { drawRecountedVotes, type RecountSources } from '../../../apps/pages/results/recount/votes.ts'
import type { AuditReport } from '../../../core/election/audit/report.ts'
import type { Question } from '../../../core/election/types.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { drawnText } from '../../support/client/drawn-text.ts'

const QUESTION: Question = { question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }
const DRAFT = { uuid: 'GnV4KBVfcnFcae', name: 'Town vote', description: '', questions: [QUESTION] }
const RECORD = { draft: DRAFT, result: [[7n, 3n]], ballots: 10, voted: 10 } as unknown as ElectionRecord

function aReport(question: Question): AuditReport {
  return {
    ok: true,
    election: DRAFT.uuid,
    name: DRAFT.name,
    roll: { voters: 20, totalWeight: 20n, isWeighted: false },
    ballots: 10,
    counted: 10,
    questions: [question],
    outcomes: [{ type: 'Homomorphic', question, votes: [6n, 4n] }],
    checks: [],
  }
}

function recountedText(sources: RecountSources): Promise<string> {
  return drawnText((words) => drawRecountedVotes(words, sources, false), ' ')
}

describe('the recounted votes of a file', () => {
  it('have a turnout with its condition, also if the page has drawn no result before', async () => {
    assert.match(
      await recountedText({ report: aReport(QUESTION) }),
      /electronic ballots alone: Turnout: 10 of 20/,
    )
  })

  it('stand beside the certified votes', async () => {
    assert.match(await recountedText({ report: aReport(QUESTION), record: RECORD }), /Yes 6 7 No 4 3$/)
  })

  it('cannot give the certified votes to other answers or another question', async () => {
    for (const forged of [{ answers: ['No', 'Yes'] }, { blank: true }, { question: 'Stop it?' }]) {
      const text = await recountedText({ report: aReport({ ...QUESTION, ...forged }), record: RECORD })
      assert.match(text, /Build it\? Answer Certified Yes 7 No 3$/)
    }
  })
})
