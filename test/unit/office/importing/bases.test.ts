/** Bases, answers that cannot win and cents, from a draft file to its verdict. */

import { strict as assert } from 'node:assert'
import { collectProblems } from '../../../../apps/office/importing/drafts/draft-field.ts'
import { readDraft } from '../../../../apps/office/importing/drafts/draft-file.ts'
import { checkRuled } from '../../../../apps/office/importing/drafts/rules.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeCompanion, withCompanionLine } from '../../../../core/election/rules/companion.ts'
import { MAX_BUDGET_WITH_CENTS } from '../../../../core/election/rules/limits.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import { aChainOfVersion, aGenesis, aTrustee, extend } from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { termsText } from '../../../support/office/terms.ts'

const HALF = 'more than 1/2 of valid votes'
const QUESTION = { question: 'Who?', answers: ['Ada', 'Bo', 'Cy'], blank: true, min: 1, max: 1 }
const COUNCIL = { seats: 21, method: 'dhondt' }
const BUDGET = { budget: 1, currency: 'EUR', costs: [1, 1, 1], tooCostly: 'skip' }

const read = (rule: object) =>
  collectProblems((draft) => checkRuled({ questions: [{ ...QUESTION, ...rule }] }, draft))

function faultOf(rule: object): string {
  const result = read(rule)
  return result.ok ? 'accepted' : result.error.detail
}

function draftOf(rule: object) {
  const file = { name: 'Club', opensAt: '+1d', closesAt: '+3d', questions: [{ ...QUESTION, ...rule }] }
  const genesis = aGenesis({ trustees: [aTrustee('one')] })
  return unwrap(readDraft(file, { genesis, now: 0, newUuid: () => 'aaaaaaaaaaaaaa' }))
}

/** Returns the sentences and rows of a result of 103 ballots. `votes` begins with the blank ones. */
function resultOf(rule: object, votes: readonly number[]): string {
  const decision = decide({
    uuid: 'u',
    name: 'Club',
    description: '',
    ...unwrap(read(rule)),
    result: [votes.map(BigInt)],
    roll: { voters: 200, totalWeight: 200n, isWeighted: false },
    ballots: 103,
    voted: 103,
    votedWeight: 103n,
  })
  const { headline, reasons, table } = resultView(decision, ENGLISH_VERDICTS).questions[0]!
  const rows = table!.rows.flatMap(({ name, cells, mark }) => [name, ...cells, mark])
  return [...headline, ...reasons, ...rows].filter(Boolean).join(' ')
}

function termsOf(rule: object): string {
  const draft = draftOf(rule)
  return termsText({ ...draft, draft })
}

describe('a rule that says what it counts', () => {
  it('counts blank ballots towards a threshold only if it says so', () => {
    const resultAt = (base: string) =>
      resultOf({ ...COUNCIL, threshold: `at least 5% ${base}` }, [3, 58, 37, 5])
    assert.match(resultAt(''), /Ada wins 12 .* Cy wins 1 .*Blank 3$/)
    assert.match(resultAt('of all ballots'), /Ada wins 13 seats. Bo wins 8 seats. Votes needed: 6/)
    assert.match(
      resultAt('of valid votes plus blank ballots'),
      /Ada wins 13 .*also counting blank ballots \(103\).*Blank 3 2.9%$/,
    )
  })

  it('divides the votes by the seats', () => {
    assert.match(
      resultOf({ max: 2, seats: 2, majority: `${HALF} per seat` }, [0, 80, 45, 25]),
      /^Ada and Bo are elected. Votes needed: 38, .*\(150 ÷ 2\). Ada 80 77.7%/,
    )
  })

  it('counts an answer that cannot win as an abstention', () => {
    const resultAt = (majority: string) => resultOf({ seats: 1, cannotWin: 'Cy', majority }, [0, 45, 38, 20])
    assert.match(resultAt(HALF), /^Ada is elected.*\(83\).*Cy 20 cannot win/)
    assert.match(resultAt(`${HALF} plus abstentions`), /^Nobody.*\(103\).*Cy 20 19.4% cannot win/)
    assert.match(resultOf({ max: 2, seats: 2, cannotWin: 'Cy' }, [0, 70, 20, 30]), /^Ada and Bo are/)
  })

  it('gives a motion a majority of each base', () => {
    const majority = [`${HALF} plus abstentions`, `${HALF} plus blank ballots`]
    assert.match(
      resultOf({ motion: { for: 'Ada', against: 'Bo' }, majority }, [3, 45, 38, 17]),
      /failed.*needed: 51.*\(100\).*needed: 44.*\(86\)/,
    )
  })

  it('spends a budget to the cent', () => {
    const rule = { ...BUDGET, budget: '3.30', costs: { Ada: '1.10', Bo: '2,2' }, cannotWin: 'Cy' }
    assert.match(
      resultOf(rule, [0, 2, 1, 100]),
      /^2 of 2 projects are funded.*Left: 0.00 EUR.*Cy 100 cannot win/,
    )
    assert.match(termsOf(rule), /2\.20 EUR: Bo/)
    assert.equal(faultOf({ ...rule, budget: MAX_BUDGET_WITH_CENTS }), 'accepted')
    assert.match(faultOf({ ...rule, budget: MAX_BUDGET_WITH_CENTS + 1 }), /must be whole numbers/)
  })

  it('is spelled out in the preview', () => {
    const previewOf = (rule: object) => termsOf({ seats: 2, majority: HALF, ...rule }).replaceAll('\n', ' ')
    assert.match(
      previewOf({ max: 2 }),
      /leaves out blank ballots and invalid.*counts once.*can win: Ada, Bo and Cy\./,
    )
    assert.match(
      previewOf({ majority: `${HALF} plus blank ballots` }),
      /The share of the valid ballots leaves out invalid ballots\./,
    )
    assert.match(previewOf({ blank: false }), /cannot abstain/)
    assert.doesNotMatch(previewOf({ blank: false, cannotWin: 'Cy' }), /cannot abstain/)
    assert.match(
      previewOf({ cannotWin: 'Cy', ties: 'answer-order' }),
      /Cy cannot win.*order wins: Ada and Bo\..*leaves out abstentions.*can win: Ada and Bo\./,
    )
  })

  it('is refused with a remedy if it does not fit its question', () => {
    for (const [rule, reason] of [
      [{ max: 2, seats: 2, cannotWin: 'Cy', majority: HALF }, /only abstain; add "per seat"/],
      [{ ...COUNCIL, max: 2, threshold: `${HALF} plus blank ballots` }, /several lists/],
      [{ ...COUNCIL, blank: false, threshold: `${HALF} plus blank ballots` }, /add blank: true/],
      [{ ...COUNCIL, threshold: 'at least 5% of everybody' }, /must end with/],
      [{ seats: 1, majority: `${HALF} plus abstentions` }, /name one in cannotWin/],
      [{ motion: { for: 'Ada', against: 'Bo' }, majority: `${HALF} per seat` }, /has no seats/],
      [{ seats: 1, cannotWin: 'Di' }, /no answer "Di"/],
      [{ ...BUDGET, cannotWin: 'Cy' }, /must cost 0/],
      [{ ...BUDGET, budget: '1.000' }, /like 1500 or 99.50/],
    ] as const)
      assert.match(faultOf(rule), reason)
  })

  it('needs protocol version 5 in the ledger', () => {
    for (const rule of Object.values({
      threshold: { ...COUNCIL, threshold: 'at least 5% of all ballots' },
      majority: { seats: 2, majority: `${HALF} per seat` },
      'majority 1': { motion: { for: 'Ada', against: 'Bo' }, majority: `${HALF} plus abstentions` },
      cannotWin: { seats: 1, cannotWin: 'Cy' },
      budget: { ...BUDGET, budget: 1.5 },
      'costs 2': { ...BUDGET, costs: [1, 0.5, 1] },
    })) {
      const { questions, rules } = unwrap(read(rule))
      const draft = aDraftWith({ rules: rules! }, { questions })
      const [older, newer] = [aChainOfVersion(4), aChainOfVersion(5)]
      assertRefused(older, draftBy(older, draft), 'wrong-version', 'check', /version 5/)
      extend(newer, [draftBy(newer, draft)])
    }
  })

  it('has one encoding, which is that of version 4 if there is one', () => {
    const all = `${HALF} plus invalid ballots plus abstentions plus blank ballots`
    assert.equal(faultOf({ seats: 1, majority: all }), 'accepted')
    assert.equal(faultOf({ ...BUDGET, budget: '1.00' }), 'accepted')
    const { companion, questions } = draftOf({ ...COUNCIL, threshold: HALF })
    const isAccepted = (ending: string): boolean => {
      const text = companion!.replace('"denominator":2}', `"denominator":2${ending}}`)
      return decodeCompanion(text, { questions, description: withCompanionLine('', text) }).ok
    }
    const listed = (...plus: string[]) => `,"base":${JSON.stringify({ counts: 'ballots', plus })}`
    assert.ok(isAccepted('') && isAccepted(listed('blank', 'invalid')))
    for (const other of [',"base":"valid"', listed(), listed('invalid', 'blank'), listed('blank', 'blank')])
      assert.ok(!isAccepted(other), other)
  })
})
