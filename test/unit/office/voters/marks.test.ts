/** Status columns that say who has come to a polling station. */
import { strict as assert } from 'node:assert'
import { areMarks } from '../../../../apps/office/reading/voters/proposal/marks.ts'
import { groupValues } from '../../../../apps/office/reading/voters/values.ts'

const hasMarks = (cells: string): boolean => areMarks([...groupValues(cells.split(',')).values()])

describe('a status column', () => {
  it('has marks also if most people stayed away', () => {
    for (const cells of ['Voted,absent,absent,Postal', 'Present,Absent', 'Voted,Did not vote,Did not vote'])
      assert.ok(hasMarks(cells), cells)
  })

  it('has none if it only names ways to vote', () => assert.ok(!hasMarks('absent,absent,proxy')))
})
