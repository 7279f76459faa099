/**
 * Recounts a large archive of yes/no ballots with `psephos audit` on all cores, with its hints and without.
 * Each audit is a whole process. Its memory is the most that the system ever counted for it. The ballots are
 * made beforehand (`made-archive.ts`).
 */
import { availableParallelism } from 'node:os'
import { madeArchive } from './made-archive.ts'
import { measured } from './measured.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

/** Prints `audit.hints`, `audit.exact` and `audit.memory`. */
export async function run(report: BenchReporter, { ballots }: BenchOptions): Promise<void> {
  const { archive, hints } = await madeArchive(ballots)
  const fast = await measured(['audit', archive, '--hints', hints])
  const exact = await measured(['audit', archive])
  const tenth = await madeArchive(Math.ceil(ballots / 10))
  const small = await measured(['audit', tenth.archive, '--hints', tenth.hints])
  const note = `${ballots} yes/no ballots, ${availableParallelism()} cores`
  report('audit.exact', exact.seconds, 's', { note })
  report('audit.hints', fast.seconds, 's', { note, against: ['without hints', exact.seconds] })
  report('audit.memory', fast.peak, 'MB', {
    note: 'with hints',
    against: ['a tenth of the ballots', small.peak],
  })
}
