/** Sheets of ballots name their columns and write their numbers as lists of voters do. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { orFail } from '../../../../apps/office/base/error.ts'
import { loadFiles } from '../../../../apps/office/counting/ballots/load-files.ts'
import { type ReadRankingsOptions, readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

/** Returns the first choice of each ballot. */
function firstChoices(text: string, options: ReadRankingsOptions = {}): readonly string[] {
  const { answers, ballots } = orFail(readRankings(utf8(text), options))
  return ballots.map((ballot) => answers[ballot.indexOf(1)]!)
}

describe('the letter of a column of ballots', () => {
  it('names it in each option', () => {
    const options = { places: ['D', 'c'], copies: ['B'], leaveOut: ['column A'] }
    const sheet = 'Box,Pile,Next,Best\nx,2,Ann,Bob\ny,1,Bob,Ann\n'
    assert.deepEqual(firstChoices(sheet, options), ['Bob', 'Bob', 'Ann'])
  })

  it('does not turn a ballot for answers with such names into a heading', () => {
    assert.deepEqual(firstChoices('B,A\nA,B\nA,B\n', { places: ['A', 'B'] }), ['B', 'A', 'A'])
    assert.deepEqual(firstChoices('C,B,A\nA,B\nA,B\n', { places: ['A', 'B', 'C'] }), ['C', 'A', 'A'])
  })

  it('does not turn a heading of such letters into a ballot', () => {
    assert.throws(() => firstChoices('A,B\nB,A\nB,A\n', { places: ['A', 'B'] }), /--heading-row 1/)
  })

  it('is refused if it is a heading in another file', () =>
    inTemporaryDirectory(async (folder) => {
      const files = [join(folder, 'north.csv'), join(folder, 'south.csv')]
      writeFileSync(files[0]!, 'B,1st,2nd\nbox,Ann,Bob\nbox,Bob,Ann\n')
      writeFileSync(files[1]!, '1st,2nd\nAnn,Bob\nBob,Ann\n')
      await assert.rejects(loadFiles(files, { leaveOut: ['B'] }), /"B" is a heading in/)
    }))

  it('is refused beside headings that are letters', () => {
    assert.throws(() => firstChoices('A,B,D\n1,2,3\n3,2,1\n', { leaveOut: ['C'] }), /no column "C"/)
  })
})

describe('a number of equal ballots', () => {
  const sheetWith = (count: string): string => `Count;1st;2nd\n${count};Ann;Bob\n5;Bob;Ann\n`

  it('can have groups of digits or an exponent', () => {
    for (const count of ['1 200', '1\u202f200', "1'200", '1.200E+03', '1,200.00'])
      assert.equal(firstChoices(sheetWith(count)).length, 1205, count)
  })

  it('is refused if it can be a fraction, or has lost digits', () => {
    for (const count of ['1.200', '1,000', '1.2E+03', '1.5'])
      assert.throws(() => firstChoices(sheetWith(count)), /line 2/, count)
  })
})
