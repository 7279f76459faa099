/** `npm run town`: runs seeds of the town's model, and counts how they end. */
import { parseArgs } from 'node:util'
import { groupBy } from '../../../core/base/collections.ts'
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { withMemoized } from '../../support/basics/memoized-arithmetic.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { describeAcceptances } from './acceptances.ts'
import { PLANTED_FAULTS } from './setting.ts'
import { runTown, type TownRun } from './town.ts'

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '200' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    'no-desks': { type: 'boolean', default: false },
    large: { type: 'boolean', default: false },
    fault: { type: 'string' },
  },
})
const seeds = values.seed
  ? [Number(values.seed)]
  : Array.from({ length: Number(values.seeds) }, (_, i) => i + Number(values.from))
const fault = PLANTED_FAULTS.find((name) => name === values.fault)
if (fault !== values.fault) throw new Error(`--fault must be one of ${PLANTED_FAULTS.join(', ')}`)
const options = { fault, isLarge: values.large, hasDesks: !values['no-desks'] }
const flags = `${values.large ? ' --large' : ''}${fault ? ` --fault ${fault}` : ''}`
const ends: string[] = []
const events: string[] = []
const findings: string[] = []
const acceptances: ReturnType<typeof describeAcceptances>[] = []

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
    const hasListener = options.hasDesks || seed % 10 === 0
    const run = await withMemoized(() => runTown(seed, folder, { ...options, hasListener }))
    ends.push(run.isFault ? `FAULT: ${run.end}` : run.end)
    events.push(...run.town.events)
    findings.push(...run.town.warnings.findings)
    acceptances.push(describeAcceptances(run.town))
    if (values.seed) printStory(run)
    if (seed % 100 === 0) print(`${seed} seeds`)
    if (!run.isFault) continue
    process.exitCode = 1
    print(`${run.end} (${[...run.town.events].join(', ')})`)
    print(`  npm run town -- --seed ${seed}${flags}`)
  }
})
printCounts('Seeds with', events)
printCounts('Findings', findings)
printCounts(
  'Districts, by the acceptances that they needed',
  acceptances.flatMap(({ districts }) => districts),
)
printCounts(
  'Whole votes, by the acceptances that they needed',
  acceptances.flatMap(({ votes }) => votes),
)
printCounts('Ends', ends)
