/**
 * `npm run bench -- growth [NAME...]`: how the cost of commands and daemons grows when the job is ten times
 * as large.
 *
 * Each job is done three times: as small as possible, which shows what the start of a process costs; small;
 * and ten times as large. A figure is that of the large job beside that of the small one, both without that
 * of the smallest. So a ratio of 10 means that the cost grows as the job does. Processor time is that of a
 * whole process with all its threads, which other programs hardly change. Memory is the most that the process
 * had. It often grows less than the job, because a process frees memory only when it has to.
 */
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { SETTINGS } from './growth/settings.ts'
import { type BenchReporter, createReport, progress } from './report.ts'

const FACTOR = 10
/**
 * A cost grows faster than the job if its ratio is this many times that of the sizes. Measurements differ by
 * some percent.
 */
const TOLERANCE = 1.2
/** What is measured, its unit, and the smallest growth that is more than chance. */
const COLUMNS = [
  ['cpu', 'cpuMs', 'ms', 150],
  ['memory', 'peak', 'MB', 15],
] as const

/** What was used, by the name of the step and of the column. */
type Costs = ReadonlyMap<string, number>

/** Measures the named jobs, or all of them. */
export async function run(words: readonly string[]): Promise<void> {
  const names = words.filter((word) => word !== '--json')
  const known = Object.keys(SETTINGS)
  const unknown = names.find((name) => !known.includes(name))
  if (unknown !== undefined) return help(unknown)
  const report = createReport(words.includes('--json'))
  for (const name of names.length === 0 ? known : names) await measure(report, name)
}

function help(unknown: string): void {
  const rows = Object.entries(SETTINGS).map(([name, { what }]) => `  ${name.padEnd(12)} ${what}`)
  const text = ['usage: npm run bench -- growth [NAME...] [--json]', '', ...rows, ''].join('\n')
  const isAsked = unknown === '--help'
  process[isAsked ? 'stdout' : 'stderr'].write(isAsked ? text : `error: there is no ${unknown}\n\n${text}`)
  process.exitCode = isAsked ? 0 : 2
}

async function measure(report: BenchReporter, name: string): Promise<void> {
  const { unit, sizes } = SETTINGS[name]!
  const [smallest, small] = sizes
  const [start, before, after] = [
    await costsOf(name, smallest),
    await costsOf(name, small),
    await costsOf(name, FACTOR * small),
  ]
  // The smallest job is taken off both sizes, as its cost is off both costs. This matters for validators: 19
  // others are 19 times as many as one.
  const larger = (FACTOR * small - smallest) / (small - smallest)
  const steady: string[] = []
  for (const [cost, whole] of after) {
    const [least = 0, tenth = 0] = [start.get(cost), before.get(cost)]
    const [value, reference] = [whole - least, tenth - least]
    const [, , measure, chance] = COLUMNS.find(([column]) => cost.endsWith(column))!
    if (value < chance) {
      steady.push(cost)
      continue
    }
    const isFaster = value > TOLERANCE * larger * Math.max(reference, chance)
    const note = `${FACTOR * small} ${unit}; with the start ${Math.round(whole)} ${measure}`
    report(`growth.${name}.${cost}`, value, measure, {
      against: [`${small} ${unit}`, reference],
      note: isFaster ? `${note}; GROWS FASTER THAN THE JOB` : note,
    })
  }
  const note = `of ${after.size} costs grow little or not at all with the ${unit}: ${steady.join(', ')}`
  report(`growth.${name}.steady`, steady.length, 'costs', { note })
}

async function costsOf(name: string, size: number): Promise<Costs> {
  const { unit, hold } = SETTINGS[name]!
  progress(`${name}: ${size} ${unit}`)
  const costs = new Map<string, number>()
  await inTemporaryDirectory((directory) =>
    hold(size, directory, (step, used) => {
      for (const [column, of, measure] of COLUMNS) {
        const value = used[of]
        if (value === undefined) continue
        progress(`  ${step}.${column}: ${Math.round(value)} ${measure}`)
        costs.set(`${step}.${column}`, value)
      }
    }),
  )
  return costs
}
