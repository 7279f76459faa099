/** The files that `election result --save` writes. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { countFiles } from '../../../../apps/office/counting/ballots/count-file.ts'
import { countBudget } from '../../../../apps/office/counting/budgets/count-budget.ts'
import { readPabulib } from '../../../../apps/office/counting/budgets/read.ts'
import {
  resultFileOf,
  type SaveOptions,
  saveResult,
} from '../../../../apps/office/documents/results/result-file.ts'
import { readList } from '../../../../apps/office/importing/tables/read.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { figuresWithoutPaper, ruledFigures } from '../../../support/client/ruled-figures.ts'

const TABLE = [['question'], ['Build it?']]

function saved(name: string, options: SaveOptions = {}, figures = ruledFigures()): Promise<Buffer> {
  return inTemporaryDirectory(async (directory) => {
    const save = join(directory, name)
    await saveResult((await resultFileOf({ ...options, save }))!, figures, TABLE)
    return readFileSync(save)
  })
}

/** The figures of a tie between Voss and Haddad. `extra` completes the question's method. */
function aTie(extra: object, more: Partial<ElectionFigures> = {}): ElectionFigures {
  const stated = JSON.stringify({ type: 'PreferentialVoting', method: 'InstantRunoff', ...extra })
  return {
    uuid: 'aaaaaaaaaaaaaa',
    name: 'Town',
    description: '',
    questions: [{ type: 'NonHomomorphic', question: 'Mayor?', answers: ['Voss', 'Haddad'], extra: stated }],
    result: [[]],
    numbers: [
      [
        [1, 2],
        [2, 1],
      ],
    ],
    ballots: 2,
    voted: 2,
    ...more,
  }
}

/** Saves the ballots as BLT and as CSV, and returns the winners of the count of each file. */
function recount(figures: ElectionFigures): Promise<readonly string[]> {
  return inTemporaryDirectory((directory) =>
    Promise.all(
      ['a.blt', 'a.csv'].map(async (name) => {
        const save = join(directory, name)
        await saveResult((await resultFileOf({ save, ballots: true }))!, figures, TABLE)
        const { answers, outcome } = await countFiles([save], {})
        return outcome.winners.map((winner) => answers[winner]).join()
      }),
    ),
  )
}

describe('the count of a saved result', () => {
  it('follows the order for ties, and a declared lot', async () => {
    assert.deepEqual(await recount(aTie({})), ['Voss', 'Voss'])
    assert.deepEqual(await recount(aTie({ tieOrder: [1, 0] })), ['Haddad', 'Haddad'])
    const lots = [{ question: 0, order: [1, 0] }]
    assert.deepEqual(await recount(aTie({ lot: true }, { lots })), ['Haddad', 'Haddad'])
  })

  it('elects nobody before the lot is drawn, or from one electorate of a poll', async () => {
    assert.deepEqual(await recount(aTie({ lot: true })), ['', ''])
    assert.deepEqual(await recount(aTie({}, { gap: 'part-of-poll' })), ['', ''])
  })

  it('funds no project after a missed quorum', async () => {
    const budget = unwrap(readPabulib(String(await saved('a.pb', {}, ruledFigures(8)))))
    assert.throws(() => countBudget(budget), /has funded no project/)
  })
})

describe('a saved result', () => {
  it('begins a workbook with the verdict, keeps names as text, and has the table in a second sheet', async () => {
    const { sheets } = unwrap(readList(await saved('result.xlsx')))
    const [cover = [], table] = sheets.map(({ rows }) => rows.map(({ cells }) => cells))
    const text = cover.map((cells) => cells.join('|')).join('\n')
    assert.match(
      text,
      /The motion is carried.*\nAda\|3\|.*\n007\|2\|.*\n=1\+1\|2\|.*Winner: Red.*Turnout: 7/s,
    )
    assert.deepEqual(table, TABLE)
  })

  it('keeps the table on the first sheet if the election has no rules', async () => {
    const { rules: _, ...figures } = ruledFigures()
    const { sheets } = unwrap(readList(await saved('result.xlsx', {}, figures)))
    assert.deepEqual(
      sheets[0]!.rows.map(({ cells }) => cells),
      TABLE,
    )
  })

  it('has rankings as far as they count in BLT, and unchanged in CSV', async () => {
    assert.match(String(await saved('ballots.blt')), /^4 1 0\r?$/m)
    assert.match(String(await saved('ballots.csv', { ballots: true })), /Red,Green,Blue\r\n1,1,2,2\r\n/)
  })

  it('marks the funded projects only if the quorum is reached', async () => {
    assert.match(String(await saved('budget.pb')), /2;600;4;Park;1\s+1;500;2;Pool;0/)
    assert.match(String(await saved('budget.pb', {}, ruledFigures(8))), /2;600;4;Park\s/)
  })

  it('has no ballots after a missed quorum', async () => {
    await assert.rejects(saved('a.blt', {}, ruledFigures(8)), /quorum was missed/)
    await assert.rejects(saved('a.csv', { ballots: true }, ruledFigures(8)), /quorum was missed/)
  })

  it('lets no other program elect a withdrawn answer', async () => {
    const withdrawn = [
      { kind: 'withdraw', question: 3, answer: 1 } as const,
      { kind: 'withdraw', question: 4, answer: 0 } as const,
    ]
    const figures = { ...ruledFigures(), withdrawn }
    assert.match(String(await saved('a.blt', {}, figures)), /^-1$/m)
    await assert.rejects(saved('a.csv', { ballots: true }, figures), { remedy: 'save-blt' })
    const budget = String(await saved('a.pb', {}, figures))
    assert.match(budget, /Project 2 was withdrawn.*Pool;1/s)
    assert.doesNotMatch(budget, /Park/)
  })

  it('is not written for a recount while paper ballots are missing', async () => {
    for (const name of ['ballots.blt', 'budget.pb'])
      await assert.rejects(saved(name, {}, figuresWithoutPaper()), /not written.*paper ballots is missing/)
  })

  it('refuses options that do not fit the file or the election', async () => {
    const figures = ruledFigures()
    const twice = { ...figures, questions: [...figures.questions, figures.questions[4]!] }
    await assert.rejects(saved('a.blt', {}, twice), {
      remedy: 'choose-question',
      values: { numbers: [5, 6] },
    })
    await assert.rejects(saved('a.pb', { question: 1 }), { values: { numbers: [4] } })
    await assert.rejects(
      saved('a.pb', {}, { ...figures, rules: { questions: [] } }),
      /no question has a budget/,
    )
    await assert.rejects(saved('a.csv', { question: 1 }), /the table has all questions/)
    await assert.rejects(saved('a.xlsx', { ballots: true }), /must end in \.csv or \.blt/)
    await assert.rejects(saved('a.txt'), /must end in/)
    await assert.rejects(resultFileOf({ ballots: true }), { remedy: 'give-result-file' })
  })
})
