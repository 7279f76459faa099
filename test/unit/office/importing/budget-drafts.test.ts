/** Drafts of a city's budget: each kind of ballot, its refusals, its words and its copy. */
import { strict as assert } from 'node:assert'
import { planPublication } from '../../../../apps/office/acts/draft/plan.ts'
import {
  answerLines,
  asElection,
  rulePreview,
  rulesIn,
  ruleText,
} from '../../../../apps/office/acts/draft/preview.ts'
import { candidatesOf } from '../../../../apps/office/acts/requests/subjects.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import { contentFields } from '../../../../apps/office/importing/drafts/copy.ts'
import { compareWithOriginal } from '../../../../apps/office/importing/drafts/differences.ts'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { faultOfChange } from '../../../../core/ledger/changes/allowed.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { draftBy } from '../../../support/ledger/companions.ts'
import { aChain, aGenesis, aTrustee, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { aPlanContext } from '../../../support/office/publication.ts'

const GENESIS = aGenesis({ trustees: [1, 2, 3].map((i) => aTrustee(`trustee ${i}`)) })
const chain = aChain(GENESIS)
const NOW = Date.parse('2027-03-01T12:00Z')
const TIMES = { timeZone: 'UTC', opensAt: '2027-03-09 08:00', closesAt: '2027-03-12 18:00' }
const BUDGET = {
  question: 'Which?',
  answers: ['Park', 'Pool', 'Lido', 'Trees'],
  costs: [400, 700, 600, 99.5],
  budget: 1000,
  currency: 'EUR',
  tooCostly: 'skip',
  min: 1,
  max: 3,
}
const GREEN = { name: 'Green', projects: ['Trees', 'Park'] }
const KINDS = {
  limits: {
    spending: { min: 400, max: '1000.00' },
    categories: [{ ...GREEN, budget: 450, spending: 500, choices: { min: 1 } }],
    exclusive: [['Lido', 'Pool']],
    minimumPercent: '1,5 %',
    poolLeftover: true,
  },
  rest: { tooCostly: 'stop', partFunding: '0%' },
  points: { ballot: 'points', min: 0, max: 10, maxPerProject: 3, categories: [GREEN] },
  ranks: { ballot: 'ranks', placeValues: [3, 2, 1], publicBallots: true, blank: true },
  shares: {
    equalShares: { completion: 'add1', comparison: true },
    ties: 'cheaper-first',
    publicBallots: true,
  },
}

function planFile(file: object, around: object = {}) {
  const json = unwrap(readStructured(utf8(JSON.stringify({ name: 'Budget', ...file, ...TIMES }))))
  return planPublication(json, { ...aPlanContext(chain, NOW), ...around })
}

async function draftOf(fields: object, more: object = {}): Promise<AccompaniedDraft> {
  return unwrap(await planFile({ questions: [{ ...BUDGET, ...fields }], ...more })).content.drafts[0]!
}

async function refusalOf(fields: object, more: object = {}, around: object = {}): Promise<string> {
  const plan = await planFile({ questions: [{ ...BUDGET, ...fields }], ...more }, around)
  return plan.ok ? 'accepted' : `${plan.error.code}: ${plan.error.detail}`
}

const ruleOf = (draft: AccompaniedDraft) => rulesIn(draft)!.questions[0] as BudgetRule

describe("the draft of a city's budget", () => {
  it('names projects by name in its limits and rules of funding', async () => {
    const { spending, categories, exclusive, minimumPercent, ballot } = ruleOf(await draftOf(KINDS.limits))
    assert.deepEqual(
      { spending, categories, exclusive, minimumPercent, ballot },
      {
        spending: { min: 400, max: 1000 },
        categories: [
          { name: 'Green', projects: [0, 3], amount: 450, spending: { max: 500 }, choices: { min: 1 } },
        ],
        exclusive: [[1, 2]],
        minimumPercent: 1.5,
        ballot: undefined,
      },
    )
  })

  it('takes more points than projects, and an empty ballot as a blank vote', async () => {
    const ballot = { kind: 'points', projects: BUDGET.answers, min: 1, max: 10, blank: true, most: 3 }
    assert.deepEqual(ruleOf(await draftOf(KINDS.points)).ballot, ballot)
  })

  for (const [kind, fields] of Object.entries(KINDS)) {
    it(`with ${kind} has an equal copy, with its translations`, async () => {
      const translations = { de: { Trees: 'Bäume', ...('categories' in fields && { Green: 'Grün' }) } }
      const draft = await draftOf(fields, { translations })
      const copy = unwrap(await planFile(contentFields(asElection(draft) as unknown as ElectionRecord)))
      const [again] = copy.content.drafts
      assert.deepEqual([again!.questions, ruleOf(again!)], [draft.questions, ruleOf(draft)])
      assert.match(again!.companion!, /Bäume/)
    })

    it(`with ${kind} shows projects, and says whether ballots become public`, async () => {
      const draft = await draftOf(fields)
      const [asked, rule] = [draft.questions[0]!, ruleOf(draft)]
      const text = [
        ruleText(asked, rule),
        ...answerLines(asked, rule),
        ...rulePreview(asked, rulesIn(draft), 0),
      ]
      assert.match(`${text}`, /99\.50 EUR: Trees/)
      assert.doesNotMatch(`${text}`, /project \d:|byte \d|place \d/)
      assert.equal(/becomes public.*buyer/.test(`${text}`), 'publicBallots' in fields)
    })

    it(`with ${kind} can be a poll, and a ballot paper`, async () => {
      const questions = [{ ...BUDGET, ...fields }]
      const translations = { de: { Trees: 'Bäume' } }
      const papers = ['City', 'East'].map((name) => ({ name, questions }))
      for (const file of [{ questions, electorates: ['East', 'West'] }, { papers }]) {
        const { drafts } = unwrap(await planFile({ ...file, translations })).content
        assert.deepEqual(drafts.map(ruleOf), Array(2).fill(ruleOf(await draftOf(fields))))
        assert.ok(drafts.every(({ companion }) => companion!.includes('Bäume')))
      }
    })
  }

  const many = (count: number) => ({
    answers: tabulate(count, (i) => `P${i}`),
    costs: tabulate(count, () => 10),
  })
  const halves = [0, 1].map((half) => ({
    name: `Half ${half}`,
    projects: many(100).answers.filter((_, i) => i % 2 === half),
    choices: { min: 6 },
  }))
  const REFUSALS: readonly (readonly [string, object, RegExp, object?, object?])[] = [
    ['unasked public ballots', { ...KINDS.ranks, publicBallots: undefined }, /publicBallots: .*buyer/],
    ['Equal Shares without ties', { ...KINDS.shares, ties: undefined }, /needs a rule for ties/],
    [
      'Equal Shares without a completion',
      { ...KINDS.shares, equalShares: true },
      /equalShares: .*completion/,
    ],
    [
      'Equal Shares with points',
      { ...KINDS.shares, ballot: 'points' },
      /equalShares: needs ballot: approvals/,
    ],
    ['rising place values', { ...KINDS.ranks, placeValues: [1, 2, 3] }, /placeValues: .*highest first/],
    ['a spending limit with points', { ...KINDS.points, spending: 900 }, /spending: a ballot with points/],
    ['part funding that skips', { partFunding: 80 }, /partFunding: needs tooCostly: stop/],
    ['an unknown project', { exclusive: [['Pool', 'Zoo']] }, /exclusive 1: .*no answer "Zoo"/],
    ['a least above the most', { spending: { min: 900, max: 800 } }, /spending, min: The minimum is above/],
    ['a range that no sum meets', { spending: { min: 510, max: 590 } }, /spending: No ballot can keep/],
    ['a least that 10 of 100 miss', { ...many(100), max: 10, spending: { min: 101 } }, /No ballot can keep/],
    ['categories that need too much', { ...many(100), max: 11, categories: halves }, /No ballot can keep/],
    ['too many points', { ...many(65), ballot: 'points', max: 10 }, /at most 64 projects fit.*at most 7 for/],
    ['241 packed projects', { ...many(241), ...KINDS.shares }, /at most 240 answers/],
    ['return codes with points', KINDS.points, /"returnCodes": Check numbers/, { returnCodes: true }],
    ['weights with ranks', KINDS.ranks, /must have one vote/, {}, { hasUnequalWeights: true }],
  ]
  for (const [title, fields, expected, more, around] of REFUSALS)
    it(`refuses ${title}`, async () => assert.match(await refusalOf(fields, more, around), expected))

  it('takes the most projects that fit', async () => {
    assert.equal(await refusalOf({ ...many(240), ...KINDS.shares }), 'accepted')
    assert.equal(await refusalOf({ ...many(64), ballot: 'points', max: 10 }), 'accepted')
  })

  it('shows a renamed project as a plain difference of a copy', async () => {
    const original = asElection(await draftOf(KINDS.points)) as unknown as ElectionRecord
    const copy = await draftOf({ ...KINDS.points, answers: BUDGET.answers.with(1, 'Bath') })
    assert.deepEqual(compareWithOriginal(original, asElection(copy)), [
      { path: ['questions', 0, 'answers', 1], before: 'Pool', after: 'Bath' },
    ])
  })

  it('lets each project of a packed ballot withdraw, by its name', async () => {
    const draft = await draftOf(KINDS.shares, { withdrawals: true })
    const own = aChain(GENESIS)
    extend(own, [draftBy(own, draft)])
    const record = recordOf(own, draft.uuid)
    const candidates = candidatesOf([record], 'election')
    assert.deepEqual(
      candidates.map(({ name }) => name),
      BUDGET.answers,
    )
    const { change } = candidates[3]!.wishes[0]!
    assert.equal(faultOfChange(record, change, 0), undefined)
    assert.match(`${faultOfChange(record, { ...change, answer: 4 }, 0)}`, /no such answer/)
  })

  it('warns of a project that no ballot can afford', async () => {
    const { warnings = [] } = unwrap(await planFile({ questions: [{ ...BUDGET, spending: 650 }] }))
    assert.ok(warnings.some(({ code }) => code === 'out-of-reach'))
  })

  it('warns of a project that costs more than its category has, unless leftovers can fund it', async () => {
    const warn = async (budget: number, poolLeftover = false) => {
      const questions = [{ ...BUDGET, categories: [{ ...GREEN, budget }], poolLeftover }]
      const { warnings = [] } = unwrap(await planFile({ questions }))
      return warnings.filter(({ code }) => code === 'over-category').map(problemLine)
    }
    assert.match(`${await warn(399)}`, /“Green”: Park\.$/)
    assert.deepEqual([await warn(400), await warn(399, true)], [[], []])
  })
})
