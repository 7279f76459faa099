/**
 * Lists, rankings and grades in both directions: the audit accepts the elections of the official tool's
 * demonstration scripts for them (demo-l, demo-nh, demo-stv and demo-mj, with smaller weights), and the tool
 * accepts an archive of ours with questions of all types.
 */
import { strict as assert } from 'node:assert'
import { countNumbers } from '../../client/counting/count-numbers.ts'
import { toHex } from '../../core/base/bytes.ts'
import { GENERATOR, multiply } from '../../core/crypto/group.ts'
import { auditArchive } from '../../core/election/audit/audit.ts'
import type { QuestionOutcome } from '../../core/election/audit/report.ts'
import { encodeNumbers } from '../../core/election/numbers/encode-points.ts'
import { encryptNumbers } from '../../core/election/numbers/encrypt.ts'
import { anArchiveOfAnyType } from '../support/election/any-election.ts'
import { seeded } from '../support/election/builders.ts'
import { refusedByTool } from '../support/election/oracle.ts'
import { runToolElection, type ToolElectionOptions } from '../support/election/tool-election.ts'
import { inToolDirectory, requireBeleniosTool } from '../support/programs/belenios-tool.ts'

/** Audits what the tool wrote, and returns its questions with their votes. */
function audited(
  questions: readonly unknown[],
  answers: readonly (readonly unknown[])[],
  options: Partial<ToolElectionOptions> = {},
): readonly QuestionOutcome[] {
  return inToolDirectory((directory) => {
    const { archives } = runToolElection(directory, {
      questions,
      weights: answers.map(() => undefined),
      votes: answers.map((one, voter) => ({ voter, answers: one })),
      singles: 3,
      ...options,
    })
    // The last one is complete, and the others grow towards it.
    for (const archive of archives.slice(-9)) {
      const failed = auditArchive(archive).checks.filter(({ ok }) => !ok)
      assert.deepEqual(failed, [])
    }
    return auditArchive(archives.at(-1)!).outcomes
  })
}

const many = <T>(count: number, value: T): readonly T[] => Array.from({ length: count }, () => value)
const shufflers = [1, 2]

/** The winners, and how many ballots are valid, blank and invalid. */
function counted(outcome: QuestionOutcome | undefined): readonly unknown[] {
  assert.equal(outcome?.type, 'NonHomomorphic')
  const { winners, valid, blank, invalid } =
    countNumbers(outcome.question, outcome.votes ?? [])?.outcome ?? assert.fail('the method is unknown')
  return [winners.map((answer) => outcome.question.answers[answer]).join(''), valid, blank, invalid.length]
}

describe('elections of other types than the ledger’s', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('can have an independent in the tool, but no blank vote and no vote for a list alone', () => {
    const value = {
      answers: [
        ['Ada', 'Ada'],
        ['Oak', 'Bo'],
      ],
      question: 'Which list?',
    }
    const voting = (row: readonly number[]) =>
      audited([{ type: 'Lists', value }], [[[row, [0, 0]]]], { singles: 1 })
    assert.deepEqual(voting([1, 1])[0]?.votes?.[0], [1n, 1n])
    for (const row of [
      [0, 0],
      [1, 0],
    ])
      assert.throws(() => voting(row), /generate-ballot/)
  })

  it('are accepted from the tool: lists, with weights', () => {
    const lists = [
      ['List 1', 'Ada', 'Bo'],
      ['List 2', 'Cy'],
      ['List 3', 'Di', 'Ed', 'Flo'],
    ]
    const none = [
      [0, 0, 0],
      [0, 0],
      [0, 0, 0, 0],
    ]
    const choose = (list: number, row: readonly number[]) => [none.map((own, i) => (i === list ? row : own))]
    const answers = [
      choose(1, [1, 1]),
      choose(2, [1, 1, 1, 1]),
      choose(0, [1, 1, 0]),
      choose(0, [1, 0, 1]),
      choose(2, [1, 1, 0, 0]),
    ]
    const question = { type: 'Lists', value: { answers: lists, question: 'Which list?' } }
    const [outcome] = audited([question], answers, { weights: [1n, 2n, 3n, 4n, 9n] })
    assert.deepEqual(outcome?.votes, [
      [7n, 3n, 4n],
      [1n, 1n],
      [11n, 11n, 2n, 2n],
    ])
  })

  it('are accepted from the tool: rankings beside homomorphic questions', () => {
    const questions = [
      { answers: ['A', 'B'], min: 0, max: 1, question: 'One?' },
      { answers: ['C', 'D'], blank: true, min: 1, max: 1, question: 'Two?' },
      {
        type: 'NonHomomorphic',
        value: { answers: ['X', 'Y', 'Z'], question: 'In which order?' },
        extra: { type: 'PreferentialVoting', blank: true, method: 'Schulze' },
      },
    ]
    // A tenth of the demonstration's voters.
    const answers = [
      ...many(2, [
        [1, 0],
        [1, 0, 0],
        [1, 2, 3],
      ]),
      ...many(2, [
        [0, 1],
        [0, 0, 1],
        [3, 1, 2],
      ]),
      ...many(1, [
        [1, 0],
        [1, 0, 0],
        [2, 3, 1],
      ]),
      ...many(1, [
        [0, 0],
        [0, 1, 0],
        [3, 2, 1],
      ]),
    ]
    const [first, second, third] = audited(questions, answers, { shufflers })
    assert.deepEqual(
      [first?.votes, second?.votes],
      [
        [3n, 2n],
        [3n, 1n, 2n],
      ],
    )
    assert.deepEqual(counted(third), ['Y', 6, 0, 0])
  })

  it('are accepted from the tool: rankings for several seats, and grades', () => {
    const value = { answers: ['A', 'B', 'C', 'D'], question: 'Who?' }
    const questions = [
      {
        type: 'NonHomomorphic',
        value,
        extra: { type: 'PreferentialVoting', blank: true, seats: 2, method: 'STV' },
      },
      {
        type: 'NonHomomorphic',
        value,
        extra: { type: 'ScoreVoting', blank: true, method: 'MajorityJudgment', grades: ['+', 'o', '-'] },
      },
    ]
    const answers = [
      ...many(3, [
        [1, 2, 3, 4],
        [1, 2, 3, 3],
      ]),
      ...many(2, [
        [0, 0, 1, 2],
        [2, 1, 3, 3],
      ]),
      [
        [5, 0, 5, 5],
        [0, 0, 0, 0],
      ],
      [
        [0, 0, 0, 0],
        [3, 0, 1, 1],
      ],
    ]
    const threshold = { size: 3, threshold: 2 }
    const outcomes = audited(questions, answers, { shufflers, singles: 1, threshold })
    assert.deepEqual(outcomes.map(counted), [
      ['AC', 5, 1, 1],
      ['A', 5, 1, 1],
    ])
  })

  it('are accepted from the tool when nobody voted', () => {
    const question = { type: 'NonHomomorphic', value: { answers: ['X', 'Y'], question: 'In which order?' } }
    const [outcome] = audited([question], [], { weights: [undefined], shufflers })
    assert.deepEqual(outcome?.votes, [])
  })

  it('are accepted by the tool from us, with a point that encodes no numbers', () => {
    const archive = anArchiveOfAnyType({
      questions: [{ type: 'NonHomomorphic', question: 'In which order?', answers: ['X', 'Y'] }],
      voters: 2,
      votes: [0, 1].map((voter) => ({ voter, answers: [[1, 2]] })),
      otherAnswers: ({ credential }, vote, { fingerprint, publicKey }) => {
        const s0 = `${fingerprint}|${toHex(credential)}`
        const point = multiply(GENERATOR, 99n)
        return vote === 0 ? [encryptNumbers(publicKey, s0, point, seeded('any'))] : undefined
      },
    })
    assert.deepEqual(refusedByTool(archive), [])
  })

  it('are accepted by the tool from us, with voters who agreed on the same randomness', () => {
    const archive = anArchiveOfAnyType({
      questions: [{ type: 'NonHomomorphic', question: 'In which order?', answers: ['X', 'Y'] }],
      voters: 4,
      votes: [0, 1, 2, 3].map((voter) => ({ voter, answers: [[1, 2]] })),
      otherAnswers: ({ credential }, vote, { fingerprint, publicKey }) => {
        const s0 = `${fingerprint}|${toHex(credential)}`
        return [encryptNumbers(publicKey, s0, encodeNumbers([vote, 1]), seeded('the same'))]
      },
    })
    assert.equal(auditArchive(archive).ok, true)
    assert.deepEqual(refusedByTool(archive), [])
  })

  it('are accepted by the tool from us, with a voter who voted twice', () => {
    const numbers = { type: 'NonHomomorphic', answers: ['x', 'y', 'z'], question: 'Rank' } as const
    const archive = anArchiveOfAnyType({
      questions: [
        { type: 'Lists', answers: [['L1', 'a', 'b'], ['L2'], ['L3', 'd']], question: 'Which list?' },
        { ...numbers, extra: '{"b":1,"a":[2.50,{"2":"é","1":"]"}]}' },
        { question: 'H', answers: ['A', 'B'], blank: true, min: 1, max: 2 },
        numbers,
      ],
      voters: 4,
      votes: [0, 1, 2, 0].map((voter, i) => {
        const lists = [[1, i % 2, 1], [0], [0, 0]]
        return { voter, answers: [lists, [i, 2, 255], [0, 1, 1], [3, 2, 1]] }
      }),
    })
    assert.deepEqual(
      auditArchive(archive)
        .checks.filter(({ ok, detail }) => !ok || detail !== undefined)
        .map(({ id, ok }) => [id, ok]),
      // The note that no factor proofs came with the archive.
      [['A16', true]],
    )
    assert.deepEqual(refusedByTool(archive), [])
  })
})
