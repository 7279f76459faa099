import { strict as assert } from 'node:assert'
import type { OutputPassage } from '../../../apps/cli/layout/layout.ts'
import { promptAnswers } from '../../../apps/cli/voting/prompt-answers.ts'
import { readCandidates, readChoice, readGrade, readRanking } from '../../../apps/cli/voting/typed-answers.ts'
import { oneLine } from '../../../apps/office/base/format/text.ts'
import { readRuled } from '../../../apps/office/importing/drafts/rules.ts'
import { unwrap } from '../../../core/base/result.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { aPerson } from '../../support/processes/command-line.ts'

const WHO = { question: 'Who?', answers: ['Ada', 'Ben, sen.', '佐藤 花子'], min: 1, max: 2, blank: true }
const POOL = { question: 'Shall the pool be rebuilt?', answers: ['Yes', 'No'], min: 1, max: 1, blank: false }

describe('a vote in words', () => {
  it('is taken by the numbers or names of answers', () => {
    for (const [text, choice] of [
      ['1', [0, 1, 0, 0]],
      ['ada', [0, 1, 0, 0]],
      ['1, 3', [0, 1, 0, 1]],
      ['Ben, sen.', [0, 0, 1, 0]],
      ['佐藤　花子、２', [0, 0, 1, 1]],
      ['blank', [1, 0, 0, 0]],
    ] as const)
      assert.deepEqual(readChoice(WHO, text), choice, text)
  })

  it("keeps the draft's order, whatever order the voter sees", async () => {
    const lines: string[] = []
    const questions = unwrap(
      readRuled({ questions: [POOL, { question: 'Who?', answers: ['Ada', 'Bo'], method: 'score' }] }),
    ).questions
    const layout = { notes: [], rows: [{ answer: 1, statement: 'Mine\n  1  Yes' }, { answer: 0 }] }
    const context = { show: (line: OutputPassage) => void lines.push(String(line)) }
    const answers = await promptAnswers(questions, aPerson('2', '9', '3'), context, undefined, [
      layout,
      layout,
    ])
    assert.deepEqual(answers, [
      [0, 1],
      [3, 9],
    ])
    assert.match(lines.join('\n'), /2 +No\n +\| Mine\n +\| +1 +Yes\n +1 +Yes/)
  })

  for (const answers of [
    ['2', '4', '6', '12'],
    ['A', 'b', '２'],
    ['Ada', 'Ben', '1, 2'],
    ['0', '1', '2'],
    ['1', '2', '2030'],
    ['\u200f2', '\u200f4', '\u200f6'],
    ['2', 'A\u200d', '6'],
  ])
    it(`is the answer beside the typed label, or with the typed name, among ${answers.join(' / ')}`, async () => {
      const questions = unwrap(
        readRuled({
          questions: [
            { ...POOL, answers },
            { question: 'Order?', answers, method: 'schulze' },
          ],
        }),
      ).questions
      const list = { ...questions[0]!, type: 'Lists', answers: [['Party', ...answers]] } as AnyQuestion
      for (const question of [...questions, list])
        for (const name of answers)
          for (const isByName of [true, false]) {
            const lines: string[] = []
            const label = (): string =>
              lines
                .find((line) => line.endsWith(`  ${oneLine(name)}`))!
                .trim()
                .split(' ')[0]!
            let asked = 0
            const ask = async (): Promise<string> => [isByName ? name : label()][asked++] ?? assert.fail(name)
            const [choice] = await promptAnswers(
              [question],
              { ask },
              { show: (line) => void lines.push(String(line)) },
            )
            assert.deepEqual(
              choice!.slice(-answers.length),
              answers.map((one) => Number(one === name)),
            )
          }
    })

  it('does not join several labels into a name', () => {
    const method = { hasEqualPlaces: false, isBlankAllowed: false }
    assert.deepEqual(readRanking(['16', '18', '21'], method, '2 1'), [2, 1, 0])
    const read = (answers: string[], text: string) => readChoice({ ...POOL, max: 3, answers }, text)
    assert.deepEqual(read(['6', '9', '12'], '1 2'), [1, 1, 0])
    assert.deepEqual(read(['0', '1', 'AB'], 'a b'), [1, 1, 0])
    assert.deepEqual(read(['500', '1000'], '1 000'), [0, 1])
    assert.match(String(read(['6', '9', '12'], '1 2, 1')), /no answer "1 2"/)
    const answers = [
      ['Red', 'Ada', 'Ben'],
      ['1, 2', 'Cy'],
    ]
    assert.match(String(readCandidates({ answers }, '1,2')), /both a list and the number/)
  })

  it('labels no grade with the name of another', async () => {
    const grades = ['A1', 'A2', 'B1', 'C']
    const { questions } = unwrap(
      readRuled({
        questions: [{ question: 'Who?', answers: ['Ada', 'Bo'], method: 'majority-judgment', grades }],
      }),
    )
    const lines: string[] = []
    const context = { show: (line: OutputPassage) => void lines.push(String(line)) }
    assert.deepEqual(await promptAnswers(questions, aPerson('D', 'C'), context), [[3, 4]])
    assert.ok(lines.includes('  D  B1'))
  })

  it('is asked for again if it is no answer, or too many', () => {
    for (const [text, message] of [
      ['Cy', /no answer "Cy"/],
      ['4', /no answer "4"/],
      ['', /You chose 0/],
      ['1,2,3', /You chose 3/],
    ] as const)
      assert.match(String(readChoice(WHO, text)), message)
  })

  it('is repeated in words', async () => {
    const lines: string[] = []
    const context = { show: (line: OutputPassage) => void lines.push(String(line)) }
    const answers = await promptAnswers([WHO, POOL], aPerson('Cy', 'blank', 'no'), context)
    assert.deepEqual(answers, [
      [1, 0, 0, 0],
      [0, 1],
    ])
    assert.deepEqual(lines.slice(-3), ['\nYour vote:', '  Who?  blank', '  Shall the pool be rebuilt?  No'])
  })

  it('is asked for with the rule and the costs of a budget, and repeated with its sum', async () => {
    const lines: string[] = []
    const rule = {
      kind: 'budget',
      amount: 90,
      currency: 'EUR',
      costs: [60, 5, 40],
      tooCostly: 'skip',
    } as const
    await promptAnswers(
      [WHO],
      aPerson('ada, 3'),
      { show: (line) => void lines.push(String(line)) },
      { questions: [rule] },
    )
    assert.match(lines.join('\n'), /The budget is 90\sEUR.*60\sEUR: Ada.*Your projects cost 100\sEUR/s)
  })

  it('is asked for again until it keeps the limits of a budget, and names only projects', async () => {
    const budgets = [
      aBudget({ spending: { max: 1000 } }),
      aBudget({}, { kind: 'points', min: 5, max: 5, most: 3 }),
      aBudget({ spending: { min: 500 } }, { kind: 'ranks', min: 1, max: 2, values: [2, 1] }),
      aBudget({}, { kind: 'approvals', min: 1, max: 2, blank: true }),
    ]
    const lines: string[] = []
    const answers = await promptAnswers(
      budgets.map(({ question }) => question),
      aPerson(
        ...['1, 2', '1 3'],
        ...['5', '1=5', '1=1 1=2', '1=3', 'project 5: 3, 2=2'],
        ...['5, 4', '3, 1'],
        ...['', '1 2 3', 'blank'],
      ),
      { show: (line) => void lines.push(String(line)) },
      { questions: budgets.map(({ rule }) => rule) },
    )
    assert.deepEqual(answers, [
      [0, 1, 0, 1, 0, 0],
      [0, 2, 0, 0, 3],
      [2, 0, 1, 0, 0],
      [0, 0, 0, 0, 0],
    ])
    const text = lines.join('\n')
    assert.match(
      text,
      /1000.01 EUR chosen.*Project 2: 2, Project 5: 3.*1. Project 3, 2. Project 1.*\bblank\n.*public/s,
    )
    assert.doesNotMatch(text, /project 1: 1|place 1|byte 1/)
  })

  it('is refused if a question states an unknown method', () => {
    const question = { ...POOL, type: 'NonHomomorphic', extra: '{"method":"Unheard"}' } as const
    return assert.rejects(promptAnswers([question], aPerson(), { show: () => {} }), {
      code: 'answers-invalid',
    })
  })

  it('gives answers their places in the order of typing', () => {
    const names = ['Red', 'Green', 'Blue', 'Black']
    const rules = { hasEqualPlaces: true, isBlankAllowed: true }
    for (const [text, places] of [
      ['3, 1, 2', [2, 3, 1, 0]],
      ['3 1 2', [2, 3, 1, 0]],
      ['blue > red', [2, 0, 1, 0]],
      ['4, 1 = 2, Blue', [2, 2, 3, 1]],
      ['２；１', [2, 1, 0, 0]],
      ['Blank', [0, 0, 0, 0]],
    ] as const)
      assert.deepEqual(readRanking(names, rules, text), places, text)
    for (const [text, message] of [
      ['', /at least one answer/],
      ['Pink', /no answer "Pink"/],
      ['1, 2, 1', /^"Red" has two places/],
      ['1 = 2', /cannot share a place/],
      ['blank', /no answer "blank"/],
    ] as const)
      assert.match(
        String(readRanking(names, { hasEqualPlaces: false, isBlankAllowed: false }, text)),
        message,
      )
  })

  it('finds the list of the candidates', () => {
    const lists = {
      answers: [
        ['Engineers', 'Ada', 'Grace'],
        ['Masons', 'Sofia', 'Ada'],
      ],
    }
    for (const [text, answer] of [
      ['2', [1, 0, 1, 0, 0, 0]],
      ['grace, 1', [1, 1, 1, 0, 0, 0]],
      ['Masons', [0, 0, 0, 1, 1, 1]],
      ['Masons, Sofia', [0, 0, 0, 1, 1, 0]],
    ] as const)
      assert.deepEqual(readCandidates(lists, text), answer, text)
    for (const [text, message] of [
      ['', /at least one candidate/],
      ['5', /no list or candidate "5"/],
      ['Ada', /2 candidates with the name "Ada"/],
      ['Grace, Sofia', /from the lists "Engineers" and "Masons"/],
    ] as const)
      assert.match(String(readCandidates(lists, text)), message)
  })

  it('takes the name of an independent, but not one that a list shares with another choice', () => {
    const answers = [
      ['Ada', 'Ada'],
      ['Bo', 'Bo', 'Cy'],
      ['Cy', 'Cy'],
    ]
    assert.deepEqual(readCandidates({ answers }, 'ada'), [1, 1, 0, 0, 0, 0, 0])
    for (const text of ['Bo', 'Bo, 3', 'Cy'])
      assert.match(String(readCandidates({ answers }, text)), /both a list and a candidate/)
  })

  it('takes a grade by its name or number, and points up to the most', () => {
    const grades = { grades: ['Good', 'Poor'], most: 2 }
    assert.deepEqual(
      ['good', '2', '3'].map((text) => readGrade(grades, text)),
      [1, 2, 'There is no grade "3". Type its number, or its whole name.'],
    )
    assert.deepEqual(
      ['1', '-1', '+2'].map((text) => readGrade({ grades: ['+2', '+1', '0', '-1'], most: 4 }, text)),
      [2, 4, 1],
    )
    assert.deepEqual(
      ['0', '10', '11', 'x'].map((text) => readGrade({ grades: [], most: 10 }, text)),
      [0, 10, 'Type a whole number from 0 to 10.', 'Type a whole number from 0 to 10.'],
    )
  })

  it('is asked for in all kinds of questions, and repeated as people read it', async () => {
    const about = (question: string, extra: object): AnyQuestion => {
      const answers = ['Red', 'Blue']
      return { type: 'NonHomomorphic', question, answers, extra: JSON.stringify(extra) }
    }
    const questions: readonly AnyQuestion[] = [
      { type: 'Lists', question: 'Who?', answers: [['Masons', 'Sofia', 'Ada']] },
      about('Order?', { type: 'PreferentialVoting', method: 'Schulze' }),
      about('Grades?', { type: 'ScoreVoting', method: 'MajorityJudgment', grades: ['Good', 'Poor'] }),
      about('Points?', { type: 'ScoreVoting', method: 'Score', points: 9, blank: false }),
      about('Accepted?', { type: 'ScoreVoting', method: 'Approval' }),
      about('Numbers?', { type: 'Unheard' }),
    ]
    const lines: string[] = []
    const person = aPerson(
      ...['Ada', '2, 1', 'Poor', 'good', '0', '0', '10', '0', '9', 'blue', '200', 'blank'],
    )
    const answers = await promptAnswers(questions, person, { show: (line) => void lines.push(String(line)) })
    assert.deepEqual(answers, [
      [1, 0, 1],
      [2, 1],
      [2, 1],
      [0, 9],
      [0, 1],
      [0, 0],
    ])
    assert.match(lines.at(-1) ?? '', /everybody can see each ranking/)
    assert.deepEqual(lines.slice(-7, -1), [
      '  Who?  Masons: Ada',
      '  Order?  1. Blue, 2. Red',
      '  Grades?  Red: Poor, Blue: Good',
      '  Points?  Red: 0, Blue: 9',
      '  Accepted?  Blue',
      '  Numbers?  blank',
    ])
  })
})
