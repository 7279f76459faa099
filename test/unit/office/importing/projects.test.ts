/** A draft takes its projects from a table or a Pabulib file. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { importProjects } from '../../../../apps/office/acts/draft/project-files.ts'
import { findProjectFrame } from '../../../../apps/office/importing/drafts/appearance/load.ts'
import { readRuled } from '../../../../apps/office/importing/drafts/rules.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { MAX_BOOKLET_BYTES } from '../../../../core/election/rules/limits.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

type Fields = Record<string, unknown>

function imported(content: string | Uint8Array, fields: Fields = {}, options: Fields = {}) {
  return inTemporaryDirectory(async (directory) => {
    writeFileSync(join(directory, 'list'), content)
    const warnings: string[] = []
    const file = { questions: [{ projects: { file: 'list', ...options }, ...fields }] }
    const json = await importProjects(file, directory, { warn: (line) => warnings.push(line) })
    return { question: (json as { questions: Fields[] }).questions[0]!, warnings }
  })
}

const PABULIB = `META
key;value
description;Town
budget;1000
currency;EUR
vote_type;approval
rule;equalshares/add1
max_length;3
max_sum_cost;900
PROJECTS
project_id;cost;name;category
7;400;Park;green,play
8;1500;Tower;play
9;300;Park;green
VOTES
voter_id;vote
1;7,9
`

describe('the import of projects', () => {
  it('reads a workbook below its title, without its total, and tidies the names', async () => {
    const long = 'Very long '.repeat(30).trim()
    const rows = [
      ['Budget 2027'],
      ['Nr', 'Nazwa projektu', 'Koszt (zł)', 'Kategoria', 'Opis', 'Zdjęcie', 'Autor'],
      ['11', 'Plac\nzabaw', '40 000,50 zł', 'Sport; Zieleń', 'Nowy', 'a.jpg'],
      ['12', 'Ławki', '900', 'zieleń'],
      ['13', 'ławki', '800'],
      ['14', long, '1'],
      ['', 'Razem', '41701,50'],
    ]
    const { question, warnings } = await imported(anXlsx([{ name: 'A', rows }]), {
      categories: [{ name: 'Zieleń', budget: '5000' }],
    })
    assert.deepEqual(question, {
      answers: [
        { name: 'Plac zabaw', statement: 'Nowy', picture: 'a.jpg' },
        'Ławki (12)',
        'ławki (13)',
        { name: `${long.slice(0, 194)}…`, statement: long },
      ],
      costs: ['40 000,50 zł', '900', '800', '1'],
      categories: [
        { name: 'Sport', projects: ['Plac zabaw'] },
        { name: 'Zieleń', budget: '5000', projects: ['Plac zabaw', 'Ławki (12)'] },
      ],
    })
    assert.match(`${warnings}`, /totals: "Razem" \(41701,50\).*not read: Autor$/)
  })

  it('skips only rows that add up the rows above, and names all that look like totals', async () => {
    const rows = 'Park;400\nRazem;700\nTotal Green;1100\nEnsemble 2030;100\nPool;100\n;200\nTotal cost;1300'
    const { question, warnings } = await imported(`Name;Cost\n${rows}\n`)
    assert.deepEqual(question.answers, ['Park', 'Razem', 'Ensemble 2030', 'Pool'])
    assert.match(
      `${warnings}`,
      /totals: "Total Green".*200, "Total cost".*became projects.*"Razem".*"Ensemble 2030"/,
    )
  })

  it('applies limits without a list of categories or in another spelling, and names the unapplied lines', async () => {
    const withLines = (lines: string) => imported(PABULIB.replace('max_length;3', lines))
    const limitsOf = ({ categories }: Fields) =>
      (categories as Fields[]).map((one) => one.choices ?? one.spending)
    assert.deepEqual(limitsOf((await withLines('max_length_per_category;1')).question), [
      { max: 1 },
      { max: 1 },
    ])
    const { question } = await withLines('categories;Green,Play\nmax_sum_cost_per_category;500,700')
    assert.deepEqual(limitsOf(question), [{ max: 500 }, { max: 700 }])
    const { warnings } = await withLines(
      'max_length_per_category;1,2\ncomment;#1: 7 and 9 exclude each other.',
    )
    assert.match(`${warnings}`, /not applied: "max_length_per_category;1,2", "comment;#1: 7 and 9 exclude/)
  })

  it('takes stated headings, and a stated meaning of 12.500', async () => {
    const options = { columns: { name: 'What', cost: 'Sum' }, thousands: true }
    const { question } = await imported('What;Sum;Name\nPark;12.500;Ann\n', {}, options)
    assert.deepEqual(question, { answers: ['Park'], costs: ['12500'] })
  })

  const REFUSALS: readonly (readonly [string, string, RegExp, Fields?])[] = [
    ['no headings', 'Park,400\n', /no table of projects/],
    ['two columns of costs', 'Name,Cost,Budget\nPark,400,900\n', /"Cost" and "Budget"/],
    ['costs in thousands', 'Name;Koszt (tys. zł)\nPark;40\n', /thousands or millions/],
    ['a row without a cost', 'Name,Cost\nPark,400\nPool,\n', /row 3 needs a name, and a cost/],
    ['a cost that a comma splits', 'Name,Cost\nPark,1,500\n', /row 2 has more cells/],
    ['an unclear cost', 'Name;Cost\nPark;12.500\n', /12500 or 12\.5; .*thousands: true/],
    ['a project above the budget', 'Name,Cost\nPark,400\n', /"Park" costs 400/, { budget: '300' }],
    ['a misspelt category', 'Name,Cost\nPark,400\n', /category "Gren"/, { categories: [{ name: 'Gren' }] }],
  ]
  for (const [title, content, expected, fields] of REFUSALS)
    it(`refuses ${title}`, () => assert.rejects(imported(content, fields), expected))

  it('proposes the rules of a Pabulib file, but never public ballots', async () => {
    const { question, warnings } = await imported(PABULIB, { ties: 'open' })
    assert.match(`${warnings}`, /left out.*Tower/)
    const unasked = readRuled({ questions: [question] })
    assert.deepEqual(unasked.ok || unasked.error.problems?.map(({ code }) => code), ['public-unasked'])

    const { rules } = unwrap(readRuled({ questions: [{ ...question, publicBallots: true }] }))
    const { ballot, spending, categories, equalShares } = rules!.questions[0] as BudgetRule
    assert.deepEqual(ballot, { kind: 'approvals', projects: ['Park (7)', 'Park (9)'], min: 1, max: 2 })
    assert.deepEqual([spending, equalShares], [{ max: 900 }, { completion: 'add1' }])
    assert.deepEqual(
      categories?.map(({ projects }) => projects),
      [[0, 1], [0]],
    )
  })

  it('lets the draft replace and remove proposals', async () => {
    const { question } = await imported(PABULIB, { budget: '2000', ballot: 'ticks', spending: null })
    const rule = unwrap(readRuled({ questions: [question] })).rules!.questions[0] as BudgetRule
    assert.deepEqual([rule.costs, rule.spending, rule.ballot], [[400, 1500, 300], undefined, undefined])
  })

  it('shares the booklet among the pictures of 240 projects and their texts', () => {
    const answers = tabulate(240, (i) => ({ name: `${i}`, statement: 'x'.repeat(500) }))
    const { bytes, width } = findProjectFrame([{ budget: 1, answers }], undefined)
    assert.ok(width >= 390 && bytes >= 8000 && 240 * (bytes + 510) < MAX_BOOKLET_BYTES)
  })
})
