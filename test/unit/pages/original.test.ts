/** The pages show an election's own texts, in their stored order and beside their translations. */

import { strict as assert } from 'node:assert'
import { userText } from '../../../apps/pages/parts/element.ts'
import { setLanguage, setTranslations, translationOf } from '../../../apps/pages/parts/original.ts'
import { linked } from '../../../apps/pages/parts/prose.ts'
import { openRules } from '../../../apps/pages/vote/rules.ts'
import type { NumbersQuestion } from '../../../core/election/question-types.ts'
import type { QuestionRule } from '../../../core/election/rules/types.ts'
import { observersHtml } from '../../support/client/observers-html.ts'
import { figuresWith } from '../../support/client/sample-results.ts'
import { COMPANION } from '../../support/ledger/companions.ts'

/** Creates a stand-in for an element. Its text omits what is folded. */
function createElement(tag: string): object {
  const children: unknown[] = []
  return {
    setAttribute: () => {},
    classList: new Set(),
    append: (...parts: unknown[]) => children.push(...parts),
    toString: () => (tag === 'details' ? '' : children.join('')),
  }
}

async function unfoldedRule(rule: QuestionRule, answers: readonly string[]): Promise<string> {
  const election = { questions: [{ answers }], rules: { questions: [rule] } }
  const session = { election, language: () => 'en', addTexts: async (texts: unknown) => () => texts }
  const rules = await openRules(session as never, () => 1)
  return [rules.sides(0), rules.counting(0)].join('')
}

describe('blank lines and folded rules: an administrator that pads texts with invisible characters', () => {
  before(() => Object.assign(globalThis, { document: { createElement } }))
  after(() => {
    Reflect.deleteProperty(globalThis, 'document')
    setLanguage('')
    setTranslations({})
  })

  it('cannot push the original of a question away from its translation', () => {
    setLanguage('en')
    for (const invisible of ['\u200b', '\u2800', '\u3164', '\u00ad', '\u0301', '.']) {
      const original = `${`${invisible}\n`.repeat(200)}Close the pool?`
      setTranslations({ en: { [original]: `Keep the pool?${`\n${invisible}`.repeat(50)}` } })
      assert.match(String(linked(original)), /^Keep the pool\?.* Close the pool\?$/)
    }
  })

  it('leaves honest texts their lines and paragraphs', () => {
    assert.equal(String(linked('One\n- two\n \n\n3\n')), 'One\n- two\n\n3')
  })

  it('cannot fold away which answer carries a motion', async () => {
    const answers = [`No${' '.repeat(200)}`, 'Yes']
    assert.match(await unfoldedRule(COMPANION.rules.questions[0]!, answers), /No.*is a vote for the motion/)
    assert.match(await unfoldedRule(COMPANION.rules.questions[0]!, ['No', 'Yes']), /No.*is a vote for/)
    assert.equal(await unfoldedRule(COMPANION.rules.questions[0]!, ['Yes', 'No']), '')
    assert.doesNotMatch(await unfoldedRule({ kind: 'seats', seats: 1, tieOrder: [1, 0] }, answers), /tie/)
  })
})

describe('the length of a translation: an administrator that pushes an original out of sight with a long translation', () => {
  after(() => {
    setLanguage('')
    setTranslations({})
  })

  it('has only the original shown', () => {
    setLanguage('en')
    setTranslations({ en: { Ada: 'B'.repeat(104), Ben: 'A'.repeat(105) } })
    assert.equal(translationOf('Ada')?.text.length, 104)
    assert.equal(translationOf('Ben'), undefined)
  })
})

describe('the direction of a text: an administrator that turns the words of an answer round with controls of direction', () => {
  after(() => Reflect.deleteProperty(globalThis, 'document'))

  it('has voters read them in the stored order, as registrars do', () => {
    const shown: unknown[] = []
    const append = (...parts: unknown[]): unknown => shown.push(...parts)
    Object.assign(globalThis, { document: { createElement: () => ({ setAttribute: () => {}, append }) } })
    userText('\u202e\u2066Ann\u2069 \u2066instead of\u2069 \u2066Bob\u2069\u202c')
    userText('\u200fAnn \u070finstead of \u061cBob')
    assert.deepEqual(shown, ['Ann instead of Bob', 'Ann instead of Bob'])
  })
})

const APPROVAL: NumbersQuestion = {
  type: 'NonHomomorphic',
  question: 'Who?',
  answers: ['Ada', 'Ben'],
  extra: JSON.stringify({ type: 'ScoreVoting', method: 'Approval' }),
}

describe('the names in a result: an administrator who writes misleading texts', () => {
  it('cannot rename the winner on the page of results by a translation', async () => {
    setTranslations({ en: { Ada: 'Ben', Ben: 'Ada' } })
    setLanguage('en')
    try {
      const page = await observersHtml(figuresWith(APPROVAL, { result: [[]], numbers: [[[1, 0]]] }))
      assert.match(page, /Winner[^<]*Ada/)
    } finally {
      setTranslations({})
    }
  })
})
