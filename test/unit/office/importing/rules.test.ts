/** The rules in a draft file. */

import { strict as assert } from 'node:assert'
import { rulesIn } from '../../../../apps/office/acts/draft/preview.ts'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { checkEligible } from '../../../../apps/office/importing/drafts/eligible.ts'
import { identifyDrafts, readPollDraft } from '../../../../apps/office/importing/drafts/poll-file.ts'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { type CodedError, type Result, unwrap } from '../../../../core/base/result.ts'
import type { ElectionRules } from '../../../../core/election/rules/types.ts'
import { draftBody } from '../../../../core/ledger/record/companion.ts'
import { aGenesis, aTrustee } from '../../../support/ledger/ledger-builders.ts'
import { termsText } from '../../../support/office/terms.ts'

const AROUND = { genesis: aGenesis({ trustees: [aTrustee('one')] }), now: 0, newUuid: () => 'aaaaaaaaaaaaaa' }
const PLAIN = 'answers: [No, Yes, 2027], min: 1, max: 1'
const MOTION = `${PLAIN}, motion: {for: Yes, against: No}`
const BUDGET = `${PLAIN}, budget: 900, currency: EUR, tooCostly: skip`
const LISTS = 'lists: [{name: North, candidates: [Ada, Bo]}, {name: South, candidates: [Ada]}]'

const fileOf = (question: string, more = ''): unknown =>
  unwrap(
    readStructured(
      utf8(`name: Club\nopensAt: +1d\nclosesAt: +3d\nquestions: [{question: Q, ${question}}]\n${more}`),
    ),
  )
const read = (question: string, more = ''): ReturnType<typeof readDraft> =>
  readDraft(fileOf(question, more), AROUND)
const rulesOf = (question: string, more = ''): ElectionRules | undefined =>
  rulesIn(unwrap(read(question, more)))
const ruleOf = (question: string): unknown => rulesOf(question)?.questions[0]
const faultOf = (result: Result<unknown, CodedError>): string =>
  result.ok ? 'accepted' : result.error.detail
const atLeast = (numerator: number, denominator: number): object => ({
  comparison: 'at-least',
  numerator,
  denominator,
})

describe('slips in a draft file', () => {
  it('leave a field without a value at its default', () => {
    assert.deepEqual(read(PLAIN, 'paper: true\nrelease:'), read(PLAIN, 'paper: true'))
    assert.deepEqual(unwrap(read(PLAIN, 'paper:\ndescription:\ntelephone:')), unwrap(read(PLAIN)))
  })

  it('name the field that a question lacks', () => {
    for (const [question, expected] of [
      ['answers: [A, B], min: 1', /^question 1.*"max" is missing$/],
      ['answers: [A, B], min: 1, max: ', /"max" is missing$/],
      ['answers: [A, ~], min: 1, max: 1', /"answers 2" is missing$/],
      ['options: [A, B], min: 1, max: 1', /unknown field "options", and "answers" is missing/],
      ['method: stv, seats: 1', /"answers" is missing$/],
    ] as const)
      assert.match(faultOf(read(question)), expected)
  })
})

describe('the rules in a draft file', () => {
  it('are absent unless the file states one', () => {
    for (const question of [PLAIN, LISTS, 'answers: [A, B], method: stv, seats: 2, tieOrder: [B, A]'])
      assert.equal(unwrap(read(question)).companion, undefined)
  })

  it('name the answers of a motion, and have exact majorities', () => {
    assert.deepEqual(
      ruleOf(`${MOTION}, majority: [At least 2/3 of valid votes, at least １２.５ ％ of eligible voters]`),
      {
        kind: 'motion',
        yes: 1,
        no: 0,
        majorities: [
          { ...atLeast(2, 3), base: 'valid' },
          { ...atLeast(125, 1000), base: 'eligible' },
        ],
      },
    )
  })

  it('have seats, lists, budgets and mistakes', () => {
    assert.deepEqual(ruleOf(`${PLAIN}, seats: 2, tieOrder: [2027, No, Yes]`), {
      kind: 'seats',
      seats: 2,
      tieOrder: [2, 0, 1],
    })
    assert.deepEqual(
      ruleOf(`${LISTS}, seats: 3, method: dhondt, threshold: at least 5%, candidates: personal-votes`),
      {
        kind: 'lists',
        seats: 3,
        method: 'dhondt',
        threshold: atLeast(5, 100),
        candidates: 'personal-votes',
        unfilled: 'stay-empty',
      },
    )
    for (const costs of ['[900, 50, 50]', '{2027: 50, Yes: 50, No: 900}'])
      assert.deepEqual(ruleOf(`${BUDGET}, costs: ${costs}, minimumVotes: 4, ties: cheaper-first`), {
        kind: 'budget',
        amount: 900,
        currency: 'EUR',
        costs: [900, 50, 50],
        tooCostly: 'skip',
        minimumVotes: 4,
        tieOrder: [1, 2, 0],
      })
    assert.deepEqual(ruleOf('answers: [A, B], method: instant-runoff, mistakes: invalid'), {
      kind: 'ranked',
      mistakes: 'invalid',
    })
  })

  it('have a quorum of people or of weights', () => {
    for (const [text, counts, needs] of [
      ['at least 1/4 of eligible voters', 'people', atLeast(1, 4)],
      ['at least 100% of total weight', 'weights', atLeast(100, 100)],
      ['more than 30 voters', 'people', 31],
      ['at least 500 weight', 'weights', 500],
    ] as const)
      assert.deepEqual(rulesOf(PLAIN, `quorum: ${text}`)?.quorum, { counts, needs })
  })

  it('are refused if anything would have to be guessed or dropped', () => {
    for (const [question, message, more] of [
      [MOTION, /"majority" is missing/],
      [`${MOTION}, majority: 2/3 of valid votes`, /"more than" or "at least"/],
      [`${MOTION}, majority: at least 2/3`, /must end with/],
      [`${MOTION}, majority: at least 66.7 % of valid votes`, /is not 2\/3; write 2\/3, or 667\/1000/],
      [`${MOTION}, majority: at least 0.5 of valid votes`, /no fraction/],
      [`${MOTION}, majority: more than 100% of valid votes`, /never be reached/],
      [`${MOTION}, majority: at least 1/1000001 of valid votes`, /at most 1000000/],
      [`${MOTION}, seats: 1`, /"seats" does not fit/],
      [`${PLAIN}, majority: at least 2/3 of valid votes`, /does not say what it decides/],
      [`${PLAIN}, seats: 1, ties: cheaper-first`, /answer-order/],
      [`${PLAIN}, seats: 1, tieOrder: [No, No, Yes]`, /each answer once/],
      [`${PLAIN}, seat: 1`, /seat/],
      [`${LISTS}, seats: 3, method: dhondt`, /who takes a list's seats/],
      [`${BUDGET}, costs: [1.000, 2, 3]`, /costs 1: .*like 1500 or 99.50/],
      [`${BUDGET}, costs: [901, 2, 3]`, /costs 1: .*from 0 to 900/],
      [`${BUDGET}, costs: [1, 2]`, /each of the 3 answers/],
      [`${BUDGET}, costs: [1,000,2]`, /like 1500 or 99.50/],
      [`${BUDGET}, costs: {No: 1, Yes: 2}`, /"2027" has none/],
      ['answers: [A, B], method: borda, mistakes: invalid', /only instant-runoff/],
      ['answers: [A, B], method: stv, seats: 3', /3 is more than the number of answers/],
      [LISTS.replace('Bo', 'ada'), /could not tell them apart/],
      [PLAIN, /write it like/, 'quorum: 50'],
      [PLAIN, /state their sum/, 'quorum: at least 1/2 of total weight\neligible: 20'],
      [`${PLAIN}, seats: 1`, /electorates of a poll/, `uuid: ${'a'.repeat(30)}`],
    ] as const)
      assert.match(faultOf(read(question, more)), message, question)
  })

  it('must state the eligible voters if the roll will not have them all', () => {
    const share = 'quorum: at least 1/2 of eligible voters'
    const [unstated, stated] = [rulesOf(PLAIN, share), rulesOf(PLAIN, `${share}\neligible: 2`)]
    assert.ok(checkEligible(unstated, []).ok)
    assert.ok(checkEligible(rulesOf(PLAIN, 'quorum: at least 3 voters'), [{}]).ok)
    assert.ok(checkEligible(stated, [{}], [1n, 1n]).ok)
    assert.match(faultOf(checkEligible(unstated, [{}])), /say how many may vote/)
    assert.match(faultOf(checkEligible(stated, [{}], [1n, 5n])), /people: 2, weight: 6/)
    assert.match(faultOf(checkEligible(stated, [{ weights: { 5: 2 } }])), /state their sum/)
  })

  it('are the same for all electorates of a poll', () => {
    const poll = unwrap(readPollDraft(fileOf(`${PLAIN}, seats: 2`, 'electorates: [A, B]'), AROUND))
    const key = new Uint8Array(32)
    const { drafts } = unwrap(identifyDrafts(poll, { networkId: key, administrator: key }))
    for (const i of [0, 1])
      assert.match(termsText({ ...drafts[i]!, draft: drafts[i]! }), /2 seats.*all groups of voters together/s)
  })

  it('are shown to registrars with costs and translations, or named as missing', () => {
    const draft = unwrap(
      read(`${BUDGET}, costs: [1, 2, 3]`, 'quorum: at least 3 voters\ntranslations: {de: {No: Ja}}'),
    )
    const terms = termsText(draftBody(draft, new Uint8Array(32)))
    assert.match(terms, /2\sEUR: Yes.*budget is 900\sEUR.*at least 3 voters.*- No\s+= Ja/s)
    assert.doesNotMatch(terms, /Companion|does not have/)
    assert.match(termsText({ draft }), /does not have/)
  })
})
