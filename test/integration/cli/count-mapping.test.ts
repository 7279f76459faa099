import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { say } from '../../../apps/office/base/diagnostics/message.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertFails, assertShows, failure } from '../../support/doors/outcomes.ts'
import { anXlsx } from '../../support/office/workbooks.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const FILES = {
  'a.csv': 'Board\t2027\nWho\tNext\tBest\nKim\tAnn\tBob\nLee\tAnn\tBob\nTotal\t3\t3\nMax\tBob\tAnn\n',
  'b.csv': 'Best\tWho\tNext\nAnn\tA\tBob\nAnn\tB\tBob\nBob\tC\tAnn\nAnn\tD\tBob\n',
  'sum.csv': 'Who,Ann,Bob,Cy\nKim,1,2,3\nTotal,2,1,3\n',
  'bare.csv': '7,2,1\n8,2,1\n',
  'two.xlsx': anXlsx(
    ['A', 'B'].map((name) => ({
      name,
      rows: [
        ['Ann', 'Bob'],
        ['1', '2'],
        ['2', '1'],
      ],
    })),
  ),
}
const SAVE = 'a.csv --heading-row 2 --skip-rows 5 --places Best,Next --save-mapping m.json'

type Count = (line: string, mapping?: object) => Promise<CommandRun>

/** Gives a test the command `psephos count` in a folder with these files. */
function counting(use: (count: Count) => Promise<void>): Promise<void> {
  return inTemporaryDirectory((directory) => {
    for (const [name, content] of Object.entries(FILES)) writeFileSync(join(directory, name), content)
    return use((line, mapping) => {
      if (mapping) writeFileSync(join(directory, 'own.json'), JSON.stringify(mapping))
      const words = `${line} --method borda${mapping ? ' --mapping own.json' : ''}`.split(' ')
      return runCommand([
        'count',
        ...words.map((word) => (word.includes('.') ? join(directory, word) : word)),
      ])
    })
  })
}

function pointsIn({ stdout }: CommandRun): string {
  const { answers, points, error } = JSON.parse(stdout)
  return error?.detail ?? `${answers}: ${points}`
}

describe('psephos count with a mapping', () => {
  it('shows the mapping, saves it, and counts by it again', () =>
    counting(async (count) => {
      assertShows((await count(SAVE)).stderr, 'Who -', 'Next place 2', 'Best place 1')
      const again = await count('a.csv --mapping m.json --json')
      const { headingRow, skippedRows, columns } = JSON.parse(again.stdout).files[0].mapping
      assert.deepEqual([headingRow, skippedRows, columns], [2, [5], { place: ['Best', 'Next'] }])
      assert.equal(pointsIn(again), 'Ann,Bob: 1,2')
    }))

  it('applies the numbers of rows to no other file or sheet', () =>
    counting(async (count) => {
      await count(SAVE)
      assertFails(await count('b.csv --mapping m.json'), 'rankings-invalid', 'line 5')
      assert.equal(pointsIn(await count('b.csv --mapping m.json --skip-rows none --json')), 'Ann,Bob: 3,1')
      assert.equal(
        pointsIn(await count('a.csv b.csv --mapping m.json --skip-rows none --json')),
        'Ann,Bob: 4,3',
      )
      assertFails(await count('a.csv b.csv --mapping m.json --skip-rows 3'), 'usage', '2 sheets')
      await count('two.xlsx --sheet A --skip-rows 3 --save-mapping x.json')
      assert.equal(pointsIn(await count('two.xlsx --mapping x.json --json')), 'Ann,Bob: 1,0')
      assertFails(await count('two.xlsx --sheet B --mapping x.json'), 'rankings-invalid', 'line 3')
    }))

  it('doubts a row unless the mapping states the rows of this file', () =>
    counting(async (count) => {
      const mapping = { columns: { answer: ['Ann', 'Bob'] }, skippedRows: [] }
      assert.equal(pointsIn(await count('sum.csv --json', mapping)), 'Ann,Bob: 1,1')
      const other = { ...mapping, fileHash: '00' }
      assertFails(await count('sum.csv', other), 'rankings-invalid', '--skip-rows 3')
      assertShows((await count('sum.csv --skip-rows 3', other)).stderr, '"Cy"')
    }))

  it('names columns without a heading, and lets options override them', () =>
    counting(async (count) => {
      const mapping = { headingRow: 0, columns: { answer: [1, 3, 2] }, answers: ['Cy', 'Ann', 'Bob'] }
      assert.equal(pointsIn(await count('bare.csv --leave-out 1 --json', mapping)), 'Ann,Bob: 2,0')
      const two = { ...mapping, columns: { answer: [3, 2] }, answers: ['Ann', 'Bob'] }
      assert.equal(pointsIn(await count('bare.csv --copies 1 --json', two)), 'Ann,Bob: 15,0')
    }))

  it('refuses a mapping that contradicts itself or the sheet', () =>
    counting(async (count) => {
      const columns = { answer: ['Ann', 'Bob'] }
      for (const [fields, reason] of [
        [{ columns: { ...columns, place: ['Cy'] } }, failure('rankings-invalid', '"answer"', '"place"')],
        [{ columns: { ...columns, copies: [2] } }, failure('rankings-invalid', '"Ann"')],
        [{ columns: { answer: ['Ann', 'Dan'] } }, failure('rankings-invalid', '"Dan"')],
        [{ columns: { answer: [2, 3] } }, failure('rankings-invalid', '--heading-row')],
        [
          { columns: { answer: ['Ann', 3] }, headings: ['Ann'] },
          failure('rankings-invalid', 'column 3', say.lists.otherColumns({ number: 3 })),
        ],
        [{ columns: { name: ['Who'] } }, failure('mapping-invalid', 'own.json', '"columns"', '"name"')],
        [{ answers: ['A'] }, failure('rankings-invalid', '"answers"')],
        [{ answers: ['A', 'a'] }, failure('mapping-invalid', 'answers')],
        [{ headingRow: 9 }, failure('rankings-invalid', 'line 9')],
        [{ skippedRows: [4] }, failure('rankings-invalid', 'line 3')],
      ] as const)
        assertShows((await count('sum.csv', { columns, skippedRows: [], ...fields })).stderr, reason)
    }))
})
