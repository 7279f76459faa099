/** Defines the dashboard's graphs, and computes their lines and totals from the samples of a node's history. */
import type { HistorySample } from '../../../node/monitoring/api/types.ts'

type Samples = readonly HistorySample[]
type Metric = Exclude<keyof HistorySample, 'isCatchingUp'>
type Counter = Exclude<Metric, 'memoryBytes' | 'diskFreeBytes'>

/** One value for each sample. It is null if the sample has none. */
type Line = (samples: Samples) => (number | null)[]

export interface Graph {
  readonly title: string
  /** The lines by their names. A second line is dashed. */
  readonly lines: Readonly<Record<string, Line>>
  readonly format: (value: number) => string
  /** The axis reaches at least this value. */
  readonly minTop: number
  /** Sums up the samples in words. */
  readonly describe: (samples: Samples) => string
}

const finality = divideGrowth('consensusMs', 'blocks')
const traffic = {
  in: divideGrowth('receivedBytes', 'uptimeMs', 1000),
  out: divideGrowth('sentBytes', 'uptimeMs', 1000),
}

export const GRAPHS: readonly Graph[] = [
  {
    title: 'Ballots a second',
    lines: { ballots: divideGrowth('ballots', 'uptimeMs', 1000) },
    format: countText,
    minTop: 1,
    describe: (samples) =>
      `${countText(measureGrowth(samples, 'ballots'))} in this graph, ${countText(samples.at(-1)?.ballots ?? 0)} in all elections`,
  },
  {
    title: 'Time to finality',
    lines: { finality },
    format: millisecondsText,
    minTop: 100,
    describe: (samples) => {
      const last = finality(samples).findLast((ms) => ms !== null && ms > 0)
      return last ? `last ${millisecondsText(last)} to agree on a block` : 'no block was agreed here'
    },
  },
  {
    title: 'Rounds a block',
    lines: { rounds: divideGrowth('rounds', 'blocks') },
    format: countText,
    minTop: 2,
    describe: (samples) =>
      `${countText(measureGrowth(samples, 'rounds'))} rounds, ${countText(measureGrowth(samples, 'blocks'))} blocks`,
  },
  defineGauge('Mempool', 'mempool', countText, 4),
  {
    title: 'Traffic with peers, a second',
    lines: traffic,
    format: bytesText,
    minTop: 1000,
    describe: (samples) => {
      const [received, sent] = Object.values(traffic).map((line) => bytesText(line(samples).at(-1) ?? 0))
      return `${received} in, ${sent} out (dashed)`
    },
  },
  defineGauge('Memory', 'memoryBytes', bytesText, 1000),
  defineGauge('Free disk space', 'diskFreeBytes', bytesText, 1000),
]

function defineGauge(title: string, field: Metric, format: Graph['format'], minTop: number): Graph {
  const describe = (samples: Samples): string => {
    const values = samples.flatMap((sample) => sample[field] ?? [])
    const last = values.at(-1)
    return last === undefined
      ? 'not measured'
      : `last ${format(last)}, at most ${format(Math.max(...values))}`
  }
  const line: Line = (samples) => samples.map((sample) => sample[field] ?? null)
  return { title, lines: { [title]: line }, format, minTop, describe }
}

/**
 * Divides the growth of two counters. While the divisor stands still, the growth waits for a later sample. A node
 * that catches up has no value, because its counters then grow by old blocks.
 */
function divideGrowth(dividend: Counter, divisor: Counter, factor = 1): Line {
  return (samples) => {
    let base: HistorySample | undefined
    return samples.map((sample) => {
      const before = base
      if (before?.isCatchingUp === false && sample[divisor] === before[divisor]) return null

      base = sample
      if (before === undefined || before.isCatchingUp || sample.isCatchingUp) return null
      return (factor * (sample[dividend] - before[dividend])) / (sample[divisor] - before[divisor])
    })
  }
}

function measureGrowth(samples: Samples, counter: Counter): number {
  return (samples.at(-1)?.[counter] ?? 0) - (samples[0]?.[counter] ?? 0)
}

const NUMBERS = new Intl.NumberFormat('en', { maximumFractionDigits: 2 })
const ROUNDED = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 })

export function countText(value: number): string {
  return NUMBERS.format(value)
}

function millisecondsText(ms: number): string {
  return ms < 1000 ? `${ROUNDED.format(ms)} ms` : `${ROUNDED.format(ms / 1000)} s`
}

function bytesText(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, bytes)) / 3))
  return `${ROUNDED.format(bytes / 1000 ** power)} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`
}
