/** Reads the times that `test/support/file-times.ts` logs, and keeps those of the slow files for later runs. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type FileTimes, TIMES_LOG } from '../../support/file-times.ts'
import type { FileSeconds } from './queue.ts'

const SAVED = join(import.meta.dirname, 'times.json')
/** The order of quicker files makes no difference. */
const MIN_SAVED_S = 10
const DEAREST_FILES = 30

export function loadSeconds(): FileSeconds {
  return JSON.parse(readFileSync(SAVED, 'utf8'))
}

export function readTimes(): readonly FileTimes[] {
  const lines = existsSync(TIMES_LOG) ? readFileSync(TIMES_LOG, 'utf8').split('\n') : []
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line))
}

/** Saves the newest time of each of these files. A file without one keeps its saved time. */
export function saveSeconds(files: readonly string[], times: readonly FileTimes[]): void {
  const seconds = new Map([
    ...Object.entries(loadSeconds()),
    ...times.map((row) => [row.file, row.wallS] as const),
  ])
  const slow = files.map((file) => [file, Math.round(seconds.get(file) ?? 0)] as const)
  const saved = Object.fromEntries(slow.filter(([, time]) => time >= MIN_SAVED_S))
  writeFileSync(SAVED, `${JSON.stringify(saved, null, 2)}\n`)
}

/** Returns a table of each suite's times, and of the files that took the most processor time. */
export function formatDearest(times: readonly FileTimes[]): string {
  const format = (name: string, rows: readonly FileTimes[]): string => {
    const sums = (['processorS', 'wallS'] as const).map((key) => rows.reduce((sum, row) => sum + row[key], 0))
    return `${sums.map((sum) => `${sum.toFixed(0)} s`.padStart(10)).join('')}  ${name}`
  }
  const suites = Map.groupBy(times, ({ file }) => file.split('/')[1]!)
  const dearest = times.toSorted((a, b) => b.processorS - a.processorS).slice(0, DEAREST_FILES)
  return [
    ` processor     clock  the dearest files, and the suites`,
    ...dearest.map((row) => format(row.file, [row])),
    ...suites.entries().map(([suite, rows]) => format(suite, rows)),
  ].join('\n')
}
