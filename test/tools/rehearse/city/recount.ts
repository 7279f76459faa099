/** Verifies and counts the city's archive with commands, as an observer does. */
import { execFile } from 'node:child_process'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import type { AuditSummary } from '../../../../apps/office/audit/timed-audit.ts'
import { table } from '../../../../apps/office/base/format/text.ts'
import { beleniosTool } from '../../../support/programs/belenios-tool.ts'
import { measured } from '../../bench/measured.ts'
import type { NewspaperChecks } from '../newspaper.ts'
import { type MeteredStep, ProcessMeter, told } from './meter.ts'
import { type CityRankings, plainRounds, type RunoffVotes } from './rankings.ts'

interface Runoff {
  readonly winners: readonly string[]
  readonly rounds: readonly { readonly votes: RunoffVotes }[]
}

export async function audit(
  archive: string,
  { orders }: CityRankings,
  checks: NewspaperChecks,
): Promise<MeteredStep> {
  const { answer, ...used } = await measured<AuditSummary>(['audit', archive])
  checks.equal('the audit accepts every ballot', [answer.ok, answer.ballots], [true, orders.length])
  return told({ name: 'psephos audit', ...used })
}

/** Counts the archive, prints the rounds, and compares them with a plain count. */
export async function countRounds(
  archive: string,
  rankings: CityRankings,
  checks: NewspaperChecks,
): Promise<MeteredStep> {
  const { answer, ...used } = await measured<Runoff>(['count', archive])
  const rounds = answer.rounds.map(({ votes }) => votes)
  checks.equal('every round equals a plain count of the rankings', rounds, plainRounds(rankings))
  const rows = rankings.candidates
    .map((name, i) => [name, ...rounds.flatMap((votes) => votes[i] ?? [])])
    .sort((one, other) => other.length - one.length)
  const head = ['round', ...rounds.map((_, i) => i + 1)]
  process.stdout.write(`\n${table([head, ...rows])}\nElected: ${answer.winners.join(', ')}\n\n`)
  return told({ name: 'psephos count', ...used })
}

/** Runs the official tool. The archive must be the only one in its directory. */
export async function verifyOfficially(archive: string, checks: NewspaperChecks): Promise<MeteredStep> {
  const meter = new ProcessMeter()
  await meter.enter('belenios-tool election verify')
  const running = promisify(execFile)(beleniosTool!, ['election', 'verify'], {
    cwd: dirname(archive),
    env: { BELENIOS_USE_URANDOM: '1' },
    maxBuffer: Number.POSITIVE_INFINITY,
  })
  const pid = running.child.pid!
  meter.watch([pid])
  checks.add('the official tool accepts the archive', await running.then(() => undefined, String))
  meter.forget(pid)
  return (await meter.stop())[0]!
}
