/** The result that the recount page draws for a file. */
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { TEXTS } from '../../../apps/locales/compiled/results.ts'
import { recountedVotes, type Sources } from '../../../apps/pages/results/recount/votes.ts'
import type { Words } from '../../../apps/pages/results/words.ts'
import { createFormat } from '../../../client/format/index.ts'
import type { AuditReport } from '../../../core/election/audit/index.ts'
import type { Question } from '../../../core/election/index.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'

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

/** Creates a stand-in for an element, which keeps only its text. */
function createElement(): object {
  const children: unknown[] = []
  return {
    setAttribute: () => {},
    append: (...parts: unknown[]) => children.push(...parts),
    replaceChildren: (...parts: unknown[]) => children.splice(0, children.length, ...parts),
    toString: () => children.join(' '),
  }
}

async function drawnText(sources: Sources): Promise<string> {
  const words = { language: 'en', texts: TEXTS, format: createFormat('en') } as Words
  const parts = recountedVotes(words, sources, false)
  while (parts.join(' ').includes(TEXTS.asking)) await setImmediate()
  return parts.join(' ').replace(/[\u2068\u2069]/g, '')
}

describe('the recounted votes of a file', () => {
  before(() => Object.assign(globalThis, { document: { createElement, createElementNS: createElement } }))
  after(() => Reflect.deleteProperty(globalThis, 'document'))

  it('have a turnout with its condition, also if the page has drawn no result before', async () => {
    assert.match(
      await drawnText({ report: aReport(QUESTION) }),
      /electronic ballots alone: Turnout: 10 of 20/,
    )
  })

  it('stand beside the certified votes', async () => {
    assert.match(await drawnText({ report: aReport(QUESTION), record: RECORD }), /Yes 6 7 No 4 3$/)
  })

  it('cannot give the certified votes to other answers or another question', async () => {
    for (const forged of [{ answers: ['No', 'Yes'] }, { blank: true }, { question: 'Stop it?' }]) {
      const text = await drawnText({ report: aReport({ ...QUESTION, ...forged }), record: RECORD })
      assert.match(text, /Build it\? Answer Certified Yes 7 No 3$/)
    }
  })
})
