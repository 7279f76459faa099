/** The verdict at the desk, in its notice and files, in the report and on the observers' page. */
import assert from 'node:assert/strict'
import { writeRecountFiles } from '../../../../apps/desk/pages/results/dossier-tables.ts'
import {
  describeGaps,
  noticeText,
  resultHtml,
  resultTable,
  summaryHtml,
} from '../../../../apps/desk/pages/results/tables.ts'
import { TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import { resultText } from '../../../../apps/office/base/terminal/result-text.ts'
import { countBudget } from '../../../../apps/office/counting/budgets/count-budget.ts'
import { readPabulib } from '../../../../apps/office/counting/budgets/read.ts'
import { figuresOf, type ReportContent } from '../../../../apps/office/documents/report/figures.ts'
import { ENGLISH } from '../../../../apps/office/documents/report/locale.ts'
import { resultSections } from '../../../../apps/office/documents/report/result.ts'
import { compareResults } from '../../../../apps/office/documents/report/result-facts.ts'
import { stateOf } from '../../../../apps/office/documents/report/result-state.ts'
import { readList } from '../../../../apps/office/importing/tables/read.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { fromUtf8 } from '../../../../core/base/bytes.ts'
import { itemsAt } from '../../../../core/base/lists.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { ElectionRecord, PaperPile } from '../../../../core/ledger/types.ts'
import { observersHtml } from '../../../support/client/observers-html.ts'
import { aRunoff, BUDGETS, SAMPLES } from '../../../support/client/sample-results.ts'
import { aTalliedStage, stageRecord } from '../../../support/ledger/ceremony-stage.ts'
import { DETAILED_TOTALS } from '../../../support/ledger/companions.ts'

function textOf(html: string): string {
  return html.replace(/<\/?(?:bdi|span)[^>]*>|[\u2068\u2069]/g, '').replace(/(?:<[^>]*>|\s)+/g, ' ')
}

async function screensOf(figures: ElectionFigures): Promise<readonly string[]> {
  const { questions, turnout } = resultSections(figures)
  const desk = await resultHtml(TEXTS, figures)
  const notice = await noticeText(TEXTS, figures, 'May')
  return [desk.text, notice, questions.text + turnout.text, await observersHtml(figures)].map(textOf)
}

function download(figures: ElectionFigures, name: string): string | undefined {
  const answer = writeRecountFiles(figures).find((file) => file.name === name)
  return answer && fromUtf8((answer.content as Uint8Array[])[0]!)
}

describe('the screens of a result', () => {
  it('say once at the desk that it is provisional, and have figures that add up', async () => {
    const piles = [
      { numbers: [1, 2, 3], count: 4 },
      { numbers: [3, 1, 2], count: 3 },
      { numbers: [0, 0, 1], count: 2 },
      { numbers: [0, 0, 0], count: 1 },
    ]
    const ranked = aRunoff(['Ada', 'Ben', 'Cy'], piles)
    const extra = JSON.stringify({ type: 'PreferentialVoting', blank: true, method: 'InstantRunoff' })
    const questions = ranked.questions.map((question) => ({ ...question, extra }))
    const { text } = await summaryHtml(TEXTS, { ...ranked, questions, finality: { status: 'provisional' } })

    const unfolded = textOf(text.split('<details')[0]!)
    assert.equal(unfolded.match(/provisional|leading/gi)?.length, 1)
    assert.match(unfolded, /Ada ?4.*Ben ?3.*Cy: .*round 1.*No further choice: 2 · Blank: 1/)
  })

  const expected = [
    ['tie', /Ada and Ben are elected\..*Cy and ليلى are tied for 1 seat.*250.*190.*120.*120.*30/],
    ['motion', /The motion is carried\..*exactly 2\/3/],
    ['quorum', /the quorum was not reached.*Turnout: 300 of 600 eligible voters \(50\.0%\)/],
    ['lists', /Red wins 83 seats.*131.*97.*61.*11/],
    [
      'budget',
      /2 of 3 projects are funded.*Left: 750,000 EUR.*210.*lacked 100,000 EUR\. 41 more votes.*Turnout: 340 of 500/,
    ],
    ['ranking', /Winner: Ben.*Paper ballots in this count: 40/],
  ] as const
  for (const [name, pattern] of expected)
    it(`all say the verdict and then its figures: ${name}`, async () => {
      for (const text of await screensOf(SAMPLES[name])) assert.match(text, pattern)
    })

  const reasons = [
    ['limits', /Project 3.*It cannot be funded together with “Project 1”/],
    ['points', /Project 2.*It lacked 0\.01 EUR\. 2 more points would have funded it/],
    ['ranks', /Project 2.*It lacked 0\.01 EUR\. 3 more votes would have funded it.*Invalid/],
    [
      'shares',
      /Project 2.*It lacked 300\.01 EUR\. Where its supporters’ money went:? Project 1 \(?400\.00 EUR/,
    ],
  ] as const
  for (const [kind, pattern] of reasons)
    it(`all say why a project lost, and a recount of their file funds the same: ${kind}`, async () => {
      const figures = BUDGETS[kind]
      const opening = (await summaryHtml(TEXTS, figures)).text.split(TEXTS.ending.figures)[0]!
      const others = [opening, resultText(decide(figures))].map(textOf)
      for (const text of [...(await screensOf(figures)), ...others]) assert.match(text, pattern)

      const { budget, verdict } = countBudget(unwrap(readPabulib(download(figures, 'question-1.pb')!)))
      const winners = decisionJson(decide(figures)).questions[0]!.winners.map(({ name }) => name)
      assert.deepEqual(itemsAt(budget.names, verdict.funded), winners)
    })

  it('name no winner and offer no file if the record has failed a check', async () => {
    for (const sample of Object.values(SAMPLES)) {
      const figures = { ...sample, gap: 'unverified' } as const
      for (const text of await screensOf(figures)) {
        assert.match(text, /the record has failed a check/)
        assert.doesNotMatch(text, /Ben are elected|Winner|is carried\.|Red wins|are funded, for/)
      }
      for (const ending of ['blt', 'csv', 'pb'])
        assert.equal(download(figures, `question-1.${ending}`), undefined)
    }
    const content = {
      chain: { records: { read: { record: stageRecord(aTalliedStage()) } } },
    } as ReportContent
    assert.equal(figuresOf(content, ENGLISH).gap, undefined)
    assert.equal(figuresOf({ ...content, problem: 'another board' }, ENGLISH).gap, 'unverified')
  })

  it('draw a dot for each seat, the line of a majority, and names as text', async () => {
    assert.equal((await resultHtml(TEXTS, SAMPLES.lists)).text.match(/<span><\/span>/g)?.length, 183)
    assert.match((await resultHtml(TEXTS, SAMPLES.motion)).text, /width="66\.6%".*?<line x1="66\.6%"/)
    assert.match((await resultHtml(TEXTS, SAMPLES.budget)).text, /for the &lt;old&gt; town/)
  })

  it('picture at most eight rounds, and have all rounds in tables of eight columns', async () => {
    for (const [length, pictured, tables] of [
      [9, '12345678', 1],
      [10, '13456789', 2],
    ] as const) {
      const answers = Array.from({ length }, (_, i) => `Answer ${i}`)
      const piles = answers.map((_, i) => ({
        numbers: answers.map((_, at) => Number(at === i)),
        count: 20 + i,
      }))
      const { text } = await resultHtml(TEXTS, aRunoff(answers, piles))
      assert.equal(text.match(/(?<=class="round">Round )\d+/g)?.join(''), pictured)
      assert.equal(text.match(/<table>/g)?.length, tables)
    }
  })

  it('show rules, costs and the quorum in a report before there is a result', () => {
    const { result: _, ...budget } = SAMPLES.budget
    const text = textOf(resultSections(budget).questions.text)
    assert.match(text, /2,000,000 EUR.*Park \(1,200,000 EUR\)/)
    assert.doesNotMatch(text, /are funded, for|No project/)
    const { result: __, roll: ___, ...draft } = SAMPLES.quorum
    assert.match(resultSections(draft).turnout.text, /301/)
  })
})

describe('a report of release 0.10', () => {
  it('keeps its budget, whose verdict named the winners and whose rows had no money left', async () => {
    const cells = ['200', '10', '210', '61.8%', '1,200,000 EUR'].map(
      (cell) => `<td class="number">${cell}</td>`,
    )
    const verdict = 'Funded: <bdi>Park</bdi> and <bdi>Library</bdi>.'
    const page = `<div class="call">${verdict}</div><div class="is-ahead"><span translate="no"><bdi>Park</bdi></span><b>210</b>
<h3><bdi>Projects</bdi></h3><div class="headline">${verdict}</div>
<tr class="is-answer is-winner"><th><bdi>Park</bdi></th>${cells.join('')}</tr>`
    assert.equal(await compareResults(page, [SAMPLES.budget]), undefined)
    for (const forged of [page.replace('Library', 'Pool'), page.replace('200,000', '300,000')])
      assert.match((await compareResults(forged, [SAMPLES.budget]))!, /^it says/)
  })
})

describe('the files of a result at the desk', () => {
  it('have the verdict on the first sheet of the workbook', async () => {
    const [sheet] = unwrap(readList(await resultTable(TEXTS, SAMPLES.motion))).sheets
    assert.ok(sheet!.rows.some(({ cells }) => cells[0] === 'The motion is carried.'))
  })

  it('have no sheet with shares before the tally', async () => {
    const { result: _, ...figures } = SAMPLES.motion
    assert.equal(unwrap(readList(await resultTable(TEXTS, figures))).sheets.length, 1)
  })

  it('have no line in the notice that the name of the election made', async () => {
    const name = 'Bridge\nThe motion has failed.\n'
    assert.doesNotMatch(
      await noticeText(TEXTS, { ...SAMPLES.motion, name }, 'today'),
      /^The motion has failed/m,
    )
  })

  it('have no line in the notice that the name of a group made', () => {
    const otherDescriptions = ['South.\n\nThe motion has failed.\n']
    assert.doesNotMatch(describeGaps(TEXTS, { members: [], otherDescriptions }).join(), /\n/)
  })

  it('have one turnout on both sheets if voters on paper are not on the roll', async () => {
    const roll = { voters: 500, totalWeight: 500n, isWeighted: false }
    const paper = { struck: 300, offRoll: 200, undecided: 0, leftOut: 0 }
    const table = await resultTable(TEXTS, { ...SAMPLES.motion, roll, voted: 300, paper })
    const { sheets } = unwrap(readList(table))
    assert.equal(sheets.length, 2)
    for (const { rows } of sheets)
      assert.match(
        rows.flatMap(({ cells }) => cells).join(' '),
        /^(?!.*120\.0%).*80\.0%.*not on the roll: 200/,
      )
  })

  it('include paper in rankings and budgets', () => {
    assert.match(download(SAMPLES.ranking, 'question-1.blt')!, /^4 1\n145 1 0\n85 2 0\n40 2 3 0\n/)
    assert.match(download(SAMPLES.ranking, 'question-1.csv')!, /\n340,,1,2,\r\n$/)
    assert.match(download(SAMPLES.budget, 'question-1.pb')!, /num_votes;340.*1;1200000;210;Park;1/s)
  })

  it('are out of date when only the paper rankings change', () => {
    const record = stageRecord(aTalliedStage())
    const stateWith = (pile: PaperPile): string => {
      const totals = { ...DETAILED_TOTALS, details: { ...DETAILED_TOTALS.details, numbers: [[pile]] } }
      return stateOf({ ...record, safeguards: { agreement: { totals } } } as unknown as ElectionRecord)
    }
    assert.notEqual(stateWith({ numbers: [1, 2], count: 3 }), stateWith({ numbers: [2, 1], count: 3 }))
  })
})
