/**
 * Audits the same archive with `psephos audit`, on one core and on all cores, and with the official tool's
 * `election verify`. Each audit is a whole process. `taskset`, if it exists, pins the audit to one core,
 * because Node.js compiles and collects garbage on threads of its own. The commands take turns several times,
 * and their medians are compared. They do not inherit this process's environment, which may contain settings
 * for Node.js. The benchmark needs the official tool: run `scripts/install-belenios-tool`, or set
 * BELENIOS_TOOL to its path.
 */
import { spawnSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { writeHints } from '../../../apps/office/audit/hints.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aQuestion } from '../../support/election/builders.ts'
import { aWholeElection } from '../../support/election/whole-election.ts'
import { beleniosTool } from '../../support/programs/belenios-tool.ts'
import { PSEPHOS } from './daemons.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const SIX = [aQuestion({ answers: ['a', 'b', 'c', 'd', 'e', 'f'], min: 1, max: 1 })]
const ROUNDS = 5
const ONE_CORE = spawnSync('taskset', ['-c', '0', 'true']).status === 0 ? ['taskset', '-c', '0'] : []

/** Prints `audit.belenios`, `audit.one-core` and `audit.all-cores`, and the last two again with hints. */
export async function run(report: BenchReporter, { ballots }: BenchOptions): Promise<void> {
  progress(`making ${ballots} ballots`)
  const { archive, election } = aWholeElection({
    seed: 'bench',
    questions: SIX,
    weights: Array.from({ length: ballots }, () => 1n),
  })
  await inTemporaryDirectory(async (directory) => {
    const file = join(directory, `${election.uuid}.bel`)
    await writeFile(file, archive)
    const hints = await writeHints(file, { progress, signal: () => new AbortController().signal })
    const cores = availableParallelism()
    const audit = (threads: number, ...more: readonly string[]): readonly string[] => {
      const pinned = threads === 1 ? ONE_CORE : []
      return [...pinned, ...PSEPHOS, 'audit', file, '--threads', String(threads), '--json', ...more]
    }
    const audits = Object.entries({
      'one-core': audit(1),
      'all-cores': audit(cores),
      'one-core.hints': audit(1, '--hints', hints!),
      'all-cores.hints': audit(cores, '--hints', hints!),
    })
    const official = [...ONE_CORE, beleniosTool ?? 'belenios-tool', 'election', 'verify']
    const commands = [official, ...audits.map(([, command]) => command)]
    const seconds: number[][] = commands.map(() => [])
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, command] of commands.entries()) seconds[i]!.push(timed(command, directory))
    const [tool = 0, ...rates] = seconds.map((some) => ballots / median(some))
    const size = `${ballots} ballots of 6 ciphertexts, ${(archive.length / 1e6).toFixed(1)} MB; median of ${ROUNDS}`
    const against = ['belenios-tool election verify', tool] as const
    report('audit.belenios', tool, 'ballots/s', { note: size })
    const one = ONE_CORE.length > 0 ? 'pinned to one core' : '1 thread'
    for (const [i, [how]] of audits.entries()) {
      const note = how.startsWith('one') ? one : `${cores} threads`
      report(`audit.${how}`, rates[i]!, 'ballots/s', { against, note })
    }
  })
}

/** Runs a process, which must succeed, and returns its duration in seconds. */
export function timed([command, ...args]: readonly string[], directory: string): number {
  const start = performance.now()
  const run = spawnSync(command!, args, {
    cwd: directory,
    env: { PATH: process.env.PATH, BELENIOS_USE_URANDOM: '1' },
    // A shuffle of 10,000 ballots has some megabytes.
    maxBuffer: 256 * 1024 * 1024,
  })
  if (run.status !== 0) throw new Error(`${args.join(' ')}: ${run.error?.message ?? run.stderr.toString()}`)
  return (performance.now() - start) / 1000
}
