/** Terminal, desk, report, observers' page, spreadsheet and API show the same result. */
import { strict as assert } from 'node:assert'
import { noticeText, resultHtml, resultTable } from '../../../../apps/desk/pages/results/tables.ts'
import { TEXTS as DESK_TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import { resultText } from '../../../../apps/office/base/terminal/result-text.ts'
import { resultSections } from '../../../../apps/office/documents/report/result.ts'
import { readList } from '../../../../apps/office/importing/tables/read.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { resultRows } from '../../../../client/records/result-rows.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { buildElectionResultJson } from '../../../../node/web/api/views.ts'
import { observersHtml } from '../../../support/client/observers-html.ts'
import { aGroup } from '../../../support/groups.ts'
import { aTalliedStage, stageRecord } from '../../../support/ledger/ceremony-stage.ts'

const QUESTIONS = [
  { question: 'Build it?', answers: ['Yes', 'No'], blank: true, min: 1, max: 1 },
  {
    type: 'Lists',
    question: 'Council',
    answers: [
      ['Red', 'Ada', 'Ben'],
      ['Blue', 'Cy'],
    ],
  },
] as const
const ELECTRONIC = [
  [100n, 1000n, 900n],
  [1200n, 1100n, 300n, 800n, 800n],
]
const ON_PAPER = [
  [50n, 333n, 17n],
  [150n, 1n, 149n, 250n, 250n],
]

/** The rows that people see, in order: name, electronic votes, paper votes and sum. */
const ROWS = [
  ['Yes', '1,000', '333', '1,333'],
  ['No', '900', '17', '917'],
  ['Blank', '100', '50', '150'],
  ['Red', '1,200', '150', '1,350'],
  ['Ada', '1,100', '1', '1,101'],
  ['Ben', '300', '149', '449'],
  ['Blue', '800', '250', '1,050'],
  ['Cy', '800', '250', '1,050'],
] as const
const CANDIDATES: readonly string[] = ['Ada', 'Ben', 'Cy']

interface Case {
  readonly title: string
  readonly isWeighted: boolean
  readonly hasPaper: boolean
  /** The headings above the numbers. */
  readonly headings: readonly string[]
  /** The share of each row. Blank votes and candidates have none. */
  readonly shares: readonly string[]
  /** All voters who voted, and their share of the roll. */
  readonly voted: readonly [voters: string, share: string]
}

const SHARES_WITH_PAPER = ['59.2%', '40.8%', '', '56.3%', '', '', '43.8%', '']

const CASES: readonly Case[] = [
  {
    title: 'weights and paper',
    isWeighted: true,
    hasPaper: true,
    headings: ['Electronic', 'On paper', 'Sum', 'Share'],
    shares: SHARES_WITH_PAPER,
    voted: ['1,500', '37.5%'],
  },
  {
    title: 'weights',
    isWeighted: true,
    hasPaper: false,
    headings: ['Votes by weight', 'Share'],
    shares: ['52.6%', '47.4%', '', '60.0%', '', '', '40.0%', ''],
    voted: ['1,100', '27.5%'],
  },
  {
    title: 'paper',
    isWeighted: false,
    hasPaper: true,
    headings: ['Electronic', 'On paper', 'Sum', 'Share'],
    shares: SHARES_WITH_PAPER,
    voted: ['2,400', '60.0%'],
  },
]

/** Returns a tallied record. The electronic ballots weigh 2,000, and 400 of 4,000 voters vote on paper. */
function aResult({ isWeighted, hasPaper }: Case): ElectionRecord {
  const { safeguards: _, ...record } = stageRecord(aTalliedStage())
  const totals = { ballots: 400, counts: ON_PAPER }
  const paper = {
    strikesRoot: new Uint8Array(32),
    lists: [],
    named: 400,
    struck: 400,
    withdrawn: 0,
    leftOut: 0,
    totals: record.draft.registrars.map((_, registrar) => ({ registrar, number: 1, totals })),
  }
  return {
    ...record,
    draft: { ...record.draft, questions: QUESTIONS },
    roll: { ...record.roll!, voters: 4000, totalWeight: isWeighted ? 9000n : 4000n, isWeighted },
    ballots: 2100,
    voted: isWeighted ? 1100 : 2000,
    votedWeight: 2000n,
    result: ELECTRONIC,
    ...(hasPaper && { paper }),
  }
}

/** Returns the HTML of the result on the desk, in the report and on the observers' page. */
async function documentsOf(record: ElectionRecord): Promise<readonly (readonly [string, string])[]> {
  const figures = recordFigures(record)
  const desk = await resultHtml(DESK_TEXTS, figures)
  const { questions, turnout } = resultSections(figures)
  return Object.entries({
    desk: desk.text,
    report: questions.text + turnout.text,
    page: await observersHtml(figures),
  })
}

/** Returns the texts of the cells in each row of the tables in a document. */
function cellsIn(html: string): readonly (readonly string[])[] {
  return [...html.matchAll(/<tr[^>]*>(.*?)<\/tr>/gs)].map(([, row = '']) =>
    row
      .split(/<\/t[hd]>/)
      .map((cell) => cell.replace(/<[^>]*>/g, ''))
      .filter((cell) => cell !== ''),
  )
}

const plain = (number: string): string => number.replaceAll(',', '')

for (const one of CASES)
  describe(`a result with lists, blank votes, ${one.title}`, () => {
    const { hasPaper, headings, shares, voted } = one
    const record = aResult(one)
    const figures = recordFigures(record)
    const rows = ROWS.map(([name, electronic, paper, sum], i) => ({
      name,
      electronic,
      paper: hasPaper ? paper : '',
      sum: hasPaper ? sum : electronic,
      numbers: hasPaper ? [electronic, paper, sum] : [electronic],
      share: shares[i],
    }))

    it("has the same tables at the desk, in the report and on the observers' page", async () => {
      const heading = ['Answer', ...headings]
      const lines = rows.map(({ name, numbers, share }) => [name, ...numbers, ...(share ? [share] : [])])
      const expected = [heading, ...lines.slice(0, 3), heading, ...lines.slice(3)]
      for (const [drawer, html] of await documentsOf(record)) {
        assert.deepEqual(cellsIn(html).slice(0, expected.length), expected, drawer)
        for (const figure of [...voted, '4,000']) assert.ok(html.includes(figure), `${drawer}: ${figure}`)
      }
    })

    it('has the same rows in a terminal and in the notice', async () => {
      const margin = (name: string): string => (CANDIDATES.includes(name) ? '    ' : '  ')
      const terminal = resultText(decide(figures)).replace(/ +/g, ' ')
      const lines = rows.map(({ name, numbers, share }) =>
        `${name} ${plain(numbers.join(' '))} ${share}`.trim(),
      )
      assert.match(terminal, new RegExp(lines.join('.*'), 's'))
      assert.ok(terminal.includes(`${plain(voted[0])} of 4000`))
      const notice = await noticeText(DESK_TEXTS, figures, 'May')
      assert.deepEqual(
        notice.split('\n').filter((line) => line.startsWith(' ')),
        rows.map(
          ({ name, sum, share }) => `${margin(name)}${name}: ${sum}${share ? ` (Share: ${share})` : ''}`,
        ),
      )
      assert.ok(notice.includes(`${voted[0]} of 4,000`) && notice.includes(voted[1]))
    })

    it('has the same numbers in CSV and in the workbook, with the blank vote first', async () => {
      const lines = rows.map(({ name, electronic, paper, sum }) => [name, electronic, paper, sum].map(plain))
      const expected = [lines[2], ...lines.slice(0, 2), ...lines.slice(3)]
      const csv = resultRows(record, ELECTRONIC).map((row) =>
        row.map((cell) => cell.replace('(blank)', 'Blank')),
      )
      const [sheet] = unwrap(readList(await resultTable(DESK_TEXTS, figures))).sheets
      for (const table of [csv, sheet!.rows.slice(1).map(({ cells }) => cells)]) {
        assert.deepEqual(
          table.slice(0, rows.length).map((row) => row.slice(1)),
          expected,
        )
        assert.equal(table[rows.length + 1]?.at(-1), plain(voted[0]))
      }
    })

    it('has the number of ballots in CSV, including replaced ones', () => {
      const amounts = hasPaper ? ['2100', '400', '2500'] : ['2100', '', '2100']
      assert.deepEqual(resultRows(record, ELECTRONIC)[rows.length], ['', 'ballots', ...amounts])
    })

    it('has the same numbers in the API', () => {
      const amounts = rows.map(({ electronic, paper, sum }) => ({
        electronic: Number(plain(electronic)),
        ...(hasPaper && { paper: Number(paper) }),
        sum: Number(plain(sum)),
      }))
      const answers = rows.map(({ name }, i) => ({ answer: name, ...amounts[i] }))
      const group = aGroup([record])
      const members = [{ ...group.members[0]!, read: { record, height: 1, time: 0 }, result: ELECTRONIC }]
      const view = buildElectionResultJson({ value: { ...group, members }, answerTo: () => [] } as never)
      assert.ok('voted' in view)
      assert.deepEqual(view.questions, [
        { question: 'Build it?', answers: answers.slice(0, 2), blank: amounts[2] },
        { question: 'Council', answers: answers.slice(3) },
      ])
      assert.equal(view.voted + view.votedOnPaper, Number(plain(voted[0])))
    })
  })
