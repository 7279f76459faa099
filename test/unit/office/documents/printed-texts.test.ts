/** Registrars refuse the texts that a letter cannot print clearly. */
import { strict as assert } from 'node:assert'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { drawPagedLetter } from '../../../../apps/office/documents/letters/back.ts'
import { shortenDescription } from '../../../../apps/office/documents/letters/description.ts'
import { questionsError, returnCodesError } from '../../../../apps/office/importing/drafts/return-codes.ts'

const asking = (answers: readonly string[]) => [{ question: 'Who?', answers, blank: false, min: 1, max: 1 }]
const flag = (region: string): string =>
  String.fromCodePoint(0x1f3f4, ...[...`${region}\x7f`].map((tag) => 0xe0000 + tag.charCodeAt(0)))

const TWINS = {
  'the tags of a flag': [flag('gbsct'), flag('gbwls')],
  'a private character': ['\ue000田', '\ue001田'],
  'a mark that the letter drops': ['Yes', 'Yes\u070f'],
  'a space that only the letter shows': ['Yes', 'Yes\u200b'],
  'a variation selector': ['Yes', 'Yes\ufe0f'],
  'a grapheme joiner': ['Yes', 'Yes\u034f'],
  'a Hangul filler': ['Yes', 'Yes\u3164'],
}

describe('the description in letters and e-mails', () => {
  it('has no marks of Markdown, and shows where a link leads', () =>
    assert.equal(
      shortenDescription('## Pool\n\nRead **this**:\n- [the plan](https://town.example/plan)\n* 2 * 3'),
      'Pool Read this: • the plan (https://town.example/plan) • 2 * 3',
    ))
})

describe('the texts beside check numbers', () => {
  for (const [what, answers] of Object.entries(TWINS))
    it(`are refused if they differ only in ${what}`, () =>
      assert.match(textOf(questionsError(asking(answers))!.words), /occurs twice/))

  it('may have a private character if the rest differs', () =>
    assert.equal(questionsError(asking(['\ue000田', '\ue000山'])), undefined))

  it('are printed without direction marks', () => {
    const back = { papers: [{ name: 'Pool', questions: asking(['نعم\u200f', 'لا']) }] }
    const { text } = drawPagedLetter({ back, language: { tag: 'en' } }, { name: 'Ada', front: [] })
    assert.ok(text.includes('<bdi>نعم</bdi>'))
  })

  it('are refused if the name of the election is blank', () => {
    for (const name of [' ', '\u3164', '\u070f']) {
      const draft = { name, questions: asking(['Yes', 'No']), trustees: [], trusteeThreshold: 2 }
      assert.match(textOf(returnCodesError(draft, [])!), /Give the election a name/)
    }
  })
})
