/** How measurements print their figures: one line for each, or with `--json` one JSON object on each line. */
import { percentile } from '../../../apps/cli/load/recorder.ts'

/**
 * What the command line sets. A measurement gets its defaults from the table in `main.ts`, and 0 for an
 * option that it does not take.
 */
export interface BenchOptions {
  readonly ballots: number
  readonly validators: number
  readonly voters: number
  /** Ballots that are cast each second. */
  readonly rate: number
  readonly seconds: number
  /** Seconds for which a voter reads each screen. */
  readonly reading: number
  /** Seconds for which daemons have no voter before the measurement. */
  readonly idle: number
  /** The size in percent of the full one. */
  readonly scale: number
  /** How often each build is measured. The figures are medians. */
  readonly rounds: number
}

/**
 * Prints a figure. `against` names a reference of the same unit that was measured in the same run; the ratio
 * to it is printed, too.
 */
export type BenchReporter = (
  bench: string,
  value: number,
  unit: string,
  more?: { readonly note?: string; readonly against?: readonly [name: string, value: number] },
) => void

export function createReport(isJson: boolean): BenchReporter {
  return (bench, value, unit, { note, against } = {}) => {
    const reference = against && { name: against[0], value: against[1], ratio: value / against[1] }
    const ratio =
      reference && `  (${round(reference.ratio)} x ${reference.name}: ${round(reference.value)} ${unit})`
    const text = `${bench.padEnd(36)} ${String(round(value)).padStart(10)} ${unit}${ratio ?? ''}${note ? `  ${note}` : ''}`
    const line = isJson ? JSON.stringify({ bench, value, unit, note, reference }) : text
    process.stdout.write(`${line}\n`)
  }
}

export function progress(text: string): void {
  process.stderr.write(`${text}\n`)
}

export function median(values: readonly number[]): number {
  return percentile(values, 0.5)
}

export function msOf(work: () => unknown): number {
  const start = performance.now()
  work()
  return performance.now() - start
}

/**
 * Returns the milliseconds of the fastest of several runs. The first ones run code that the engine has not
 * compiled yet.
 */
export function fastestMs(runs: number, work: () => unknown): number {
  return Math.min(...Array.from({ length: runs }, () => msOf(work)))
}

function round(value: number): number {
  return Number(value.toPrecision(3))
}
