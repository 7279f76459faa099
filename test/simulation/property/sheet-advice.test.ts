/** A sheet is counted as its author meant it, or its refusal has options that lead to that count. */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { csvLine } from '../../../core/base/csv.ts'
import { runsByDepth } from '../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { runCommand } from '../../support/processes/command-line.ts'

const NAMES = ['Ann', 'Mel', 'Ward', 'Lund, Bo', "O'Neil", 'Pool for $5', 'The "Reds"', 'Go!', '李']

/** Columns that have no votes, with the cell of each row. */
const EXTRAS: Readonly<Record<string, (row: number) => string>> = {
  Timestamp: (row) => `2027-05-02 10:${10 + row}`,
  'E-mail': (row) => `voter${row}@example.org`,
  ID: (row) => `${row + 1}`,
  Apt: (row) => ['1A', '2B', '3A'][row % 3]!,
  Precinct: (row) => ['1', '2A', '2B', '3'][row % 4]!,
  Box: (row) => `${1 + (row % 2)}`,
  'Town; or "village"': (row) => ['Rye', 'Ely'][row % 2]!,
  'Fee, in $USD': (row) => `${row}.50`,
}

/** Every answer is first on one ballot. The other ballots are random. */
const aSheet = fc.shuffledSubarray(NAMES, { minLength: 3, maxLength: 3 }).chain((answers) =>
  fc.record({
    answers: fc.constant(answers),
    rankings: fc
      .array(fc.shuffledSubarray(answers, { minLength: 3 }), { minLength: 2, maxLength: 8 })
      .map((more) => [...answers.map((_, i) => [...answers.slice(i), ...answers.slice(0, i)]), ...more]),
    layout: fc.constantFrom('places', 'points', 'marks', '1st,2nd,3rd', 'Best,Next,Worst'),
    extras: fc.shuffledSubarray(Object.keys(EXTRAS), { maxLength: 3 }),
    extrasBefore: fc.nat(3),
  }),
)
type Sheet = typeof aSheet extends fc.Arbitrary<infer T> ? T : never

/** The method of each layout, and the cells and points for the first, second and third answer. */
function countingOf(layout: string) {
  if (layout === 'points') return { method: 'score', cells: ['9', '4', '0'], points: [9, 4, 0] }
  if (layout === 'marks') return { method: 'approval', cells: ['x', 'x', ''], points: [1, 1, 0] }
  return { method: 'borda', cells: ['1', '2', '3'], points: [2, 1, 0] }
}

function headingsOf({ layout, answers }: Sheet): readonly string[] {
  return layout.includes(',') ? layout.split(',') : answers
}

function count(sheet: Sheet, options: readonly string[]) {
  const { answers, rankings, layout, extras, extrasBefore } = sheet
  const { method, cells } = countingOf(layout)
  const line = (votes: readonly string[], others: readonly string[]): string =>
    csvLine([...others.slice(0, extrasBefore), ...votes, ...others.slice(extrasBefore)])
  const rows = rankings.map((ranking, row) =>
    line(
      layout.includes(',') ? ranking : answers.map((name) => cells[ranking.indexOf(name)]!),
      extras.map((name) => EXTRAS[name]!(row)),
    ),
  )
  return inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'ballots.csv')
    writeFileSync(file, [line(headingsOf(sheet), extras), ...rows].join('\n'))
    return JSON.parse((await runCommand(['count', file, '--method', method, ...options, '--json'])).stdout)
  })
}

function assertRight(
  { answers, rankings, layout, extras }: Sheet,
  json: Awaited<ReturnType<typeof count>>,
): void {
  const { points } = countingOf(layout)
  const sumOf = (name: string): number => rankings.reduce((sum, one) => sum + points[one.indexOf(name)]!, 0)
  assert.equal(json.error, undefined)
  assert.deepEqual([...json.answers].sort(), [...answers].sort())
  assert.deepEqual(json.points, json.answers.map(sumOf))
  assert.deepEqual(
    json.files[0].leftOut,
    extras.map((name) => `column "${name}"`),
  )
}

/** Returns the first suggested option that is true of the sheet, as a shell passes it on. */
function trueAdvice(sheet: Sheet, refusal: string): readonly string[] {
  for (const [option] of refusal.matchAll(/--[a-z-]+ (?:"[^"]*"|(?:'[^']*'|\\')+)/g)) {
    const [flag = '', list = ''] = `${execFileSync('sh', ['-c', `printf '%s\\n' ${option}`])}`.split('\n')
    const names = list.split(list.includes(';') ? /; ?/ : ', ').filter(Boolean)
    const isTrue =
      flag === '--leave-out'
        ? names.every((name) => sheet.extras.includes(name.normalize('NFKC')))
        : flag === flagOf(sheet) && names.join() === headingsOf(sheet).join()
    if (isTrue) return [flag, list]
  }
  return assert.fail(`no option is true in: ${refusal}`)
}

function flagOf({ layout }: Sheet): string {
  return layout.includes(',') ? '--places' : '--answers'
}

describe('a sheet with other columns beside the votes', () => {
  const RUNS = { seed: 2027, numRuns: runsByDepth(60) }

  it('is counted at once if an option names the columns of the votes', async () => {
    const property = fc.property(aSheet, async (sheet) => {
      assertRight(sheet, await count(sheet, [flagOf(sheet), `${headingsOf(sheet).join(';')};`]))
    })
    await fc.assert(property, RUNS)
  })

  it('is counted rightly, at once or with options copied from its refusals', async () => {
    const followed = new Set<string>()
    const property = fc.property(aSheet, async (sheet) => {
      const options: string[] = []
      let json = await count(sheet, options)
      for (let step = 0; !json.ok && step <= sheet.extras.length; step++) {
        options.push(...trueAdvice(sheet, json.error.detail))
        json = await count(sheet, options)
      }
      assertRight(sheet, json)
      followed.add(options[0] ?? 'none')
    })
    await fc.assert(property, RUNS)
    assert.deepEqual([...followed].sort(), ['--answers', '--leave-out', '--places', 'none'])
  })
})
