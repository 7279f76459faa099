/** What a clerk reads when the desk refuses a file of paper rankings. */
import assert from 'node:assert/strict'
import { errorText } from '../../../../apps/desk/pages/frame/errors.ts'
import { loadTexts } from '../../../../apps/locales/compiled/desk.ts'
import { readPaperRankings } from '../../../../apps/office/counting/paper/paper-files.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { MAYOR } from '../../../support/desk/paper-ballots.ts'
import { aDraft } from '../../../support/ledger/ledger-builders.ts'

const draft = aDraft({ questions: [{ ...MAYOR, answers: ['A', 'B', 'C'] }] })

describe('a refused file of paper rankings', () => {
  for (const [text, value] of [
    ['A,B,Z\n1,2,3\n2,1,3\n', /Z/],
    ['1st,2nd\nA,Z\nB,A\n', /Z/],
    ['A,B,C\n1,2,3\n2,1,3\n2,1.5,3\n', /1\.5/],
    ['A,B,C\n1,2,3\n2,1,3\n1,2,256\n', /256/],
    ['3 1\n1 1 2 0\n1 9 0\n0\n"A"\n"B"\n"C"\n"T"\n', /3/],
    ['1,2\n2,1\n', /./],
  ] as const)
    it(`is explained in the clerk's language, without options: ${JSON.stringify(text)}`, async () => {
      const read = readPaperRankings(utf8(text), { draft }, 0)
      assert.ok(!read.ok)
      const english = errorText(await loadTexts('en'), read.error)
      const japanese = errorText(await loadTexts('ja'), read.error)
      for (const shown of [english, japanese]) assert.match(shown, value)
      assert.doesNotMatch(english, /--|psephos/)
      assert.doesNotMatch(japanese, /[a-z]{3}/)
    })
})
