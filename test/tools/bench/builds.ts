/** Compares this build with the newest release. The two alternate, because a machine's speed changes. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { makeOnce } from '../../support/releases/make-once.ts'
import { NEWEST_RELEASE, RELEASED_DIRECTORY, wholeRelease } from '../../support/releases/released.ts'
import { PSEPHOS } from './daemons.ts'
import { type BenchReporter, median, progress } from './report.ts'

export type Build = 'own' | 'released'
export type ByBuild<T> = Readonly<Record<Build, readonly T[]>>

export const RELEASE: string = `release ${NEWEST_RELEASE}`
/** Minimum share of the due ballots that must become final in time for a build to keep up. */
const KEPT_UP = 0.9

/** Returns a build's command. The release is built first if necessary. */
export function programOf(build: Build): readonly string[] {
  if (build === 'own') return PSEPHOS

  // The tests' build of a release lacks the wide kernel, which would make the comparison unfair.
  const directory = `${RELEASED_DIRECTORY}-bench`
  if (!existsSync(directory)) {
    wholeRelease()
    makeOnce(directory, (cwd) => {
      cpSync(RELEASED_DIRECTORY, cwd, { recursive: true })
      execFileSync('npm', ['run', 'build'], { cwd })
    })
  }
  return [process.execPath, join(directory, 'dist', 'program', 'main.js')]
}

/** Measures both builds in each round. They take turns to go first. */
export async function alternate<T>(
  rounds: number,
  measure: (build: Build) => Promise<T>,
): Promise<ByBuild<T>> {
  const results: Record<Build, T[]> = { own: [], released: [] }
  for (let round = 1; round <= rounds; round++)
    for (const build of round % 2 === 1 ? (['own', 'released'] as const) : (['released', 'own'] as const)) {
      progress(`round ${round} of ${rounds}: ${build === 'own' ? 'this build' : RELEASE}`)
      results[build].push(await measure(build))
    }
  return results
}

export interface BuildComparer<T> {
  /** Prints the median of a figure, beside the release's. */
  figure(name: string, unit: string, read: (result: T) => number | null, note?: string): void
  /** Prints the rate. Says if a build has not kept up, because the processor times then compare badly. */
  rate(due: number, read: (result: T) => number): void
}

export function createComparer<T>(
  report: BenchReporter,
  bench: string,
  { own, released }: ByBuild<T>,
): BuildComparer<T> {
  const figure: BuildComparer<T>['figure'] = (name, unit, read, note = '') => {
    const middle = (results: readonly T[]): number =>
      median(results.map((result) => read(result) ?? Number.NaN))
    report(`${bench}.${name}`, middle(own), unit, { against: [RELEASE, middle(released)], note })
  }
  const rate: BuildComparer<T>['rate'] = (due, read) => {
    const hasKeptUp = [own, released].every((results) => median(results.map(read)) >= KEPT_UP * due)
    figure(
      'rate',
      'a second',
      read,
      `of ${due} that were due${hasKeptUp ? '' : '; a build did not keep up: lower --rate'}`,
    )
  }
  return { figure, rate }
}
