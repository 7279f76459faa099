/** `npm run town`: runs seeds of the town's model, and counts how they end. */
import { parseArgs } from 'node:util'
import { groupBy } from '../../../core/base/index.ts'
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { withMemoized } from '../../support/basics/memoized-arithmetic.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { runTown, type TownRun } from './town.ts'

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '200' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    'no-desks': { type: 'boolean', default: false },
    'old-plans': { type: 'boolean', default: false },
    'quorum-by-strikes': { type: 'boolean', default: false },
  },
})
const seeds = values.seed
  ? [Number(values.seed)]
  : Array.from({ length: Number(values.seeds) }, (_, i) => i + Number(values.from))
const flag = (['quorum-by-strikes', 'old-plans'] as const).find((name) => values[name])
const rules = flag ?? 'current'
const ends: string[] = []
const events: string[] = []
const findings: string[] = []
const acceptances: (readonly string[])[] = []

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}

function printStory({ town, story }: TownRun): void {
  print(JSON.stringify(town.setting))
  print(story.join('\n'))
  for (const { uuid, people, struck } of town.wards) {
    print(`\n${uuid}`)
    for (const person of people) print(JSON.stringify({ ...person, isStruck: struck.has(person) }))
  }
}

function printCounts(heading: string, lines: readonly string[]): void {
  print(`\n${heading}`)
  for (const [line, { length }] of groupBy(lines.toSorted(), (one) => one))
    print(`${String(length).padStart(6)}  ${line}`)
}

await tryEnableNativeHasher()
await inTemporaryDirectory(async (folder) => {
  for (const seed of seeds) {
    const run = await withMemoized(() => runTown(seed, rules, folder, { hasDesks: !values['no-desks'] }))
    ends.push(run.isFault ? `FAULT: ${run.end}` : run.end)
    events.push(...run.town.events)
    findings.push(...run.town.warnings.listFindings())
    acceptances.push(run.town.warnings.listAcceptances())
    if (values.seed) printStory(run)
    if (seed % 100 === 0) print(`${seed} seeds`)
    if (!run.isFault) continue
    process.exitCode = 1
    print(`${run.end} (${[...run.town.events].join(', ')})`)
    print(`  npm run town -- --seed ${seed}${flag ? ` --${flag}` : ''}`)
  }
})
printCounts('Seeds with', events)
printCounts('Findings', findings)
const accepting = acceptances.filter((kinds) => kinds.length > 0)
printCounts(
  `${accepting.length} of ${seeds.length} seeds needed an accepted disclosure, for`,
  accepting.flat(),
)
printCounts('Ends', ends)
