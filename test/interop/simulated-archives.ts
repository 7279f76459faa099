/** Gives the elections of a simulated run to the official tool and to the plain verifier. */
import { statusOf } from '../../core/ledger/record/status.ts'
import { refusedByTool } from '../support/election/oracle.ts'
import { evidenceOf } from '../support/ledger/plain-evidence.ts'
import { verify } from '../support/plain-verifier/verify.ts'
import { type ElectionRunOptions, runElection } from '../tools/simulate/elections/run.ts'
import { SAFE_VERSION } from '../tools/simulate/elections/world/cast.ts'
import { exchangesIn } from '../tools/simulate/elections/world/contests.ts'
import type { ElectionWorld } from '../tools/simulate/elections/world/world.ts'

/** What the verifiers say of one archive. */
export interface JudgedArchive {
  /** The election's status, and `copy` or `motion` if it is one. */
  readonly what: string
  readonly isVerifiedPlainly: boolean
  readonly complaints: readonly string[]
}

/**
 * Runs a seed, and judges the archive of each election that has opened. Throws if the run has a violation.
 */
export async function judgeArchives(
  options: Pick<ElectionRunOptions, 'seed' | 'profile'>,
): Promise<readonly JudgedArchive[]> {
  const judged: JudgedArchive[] = []
  const inspect = async (world: ElectionWorld): Promise<void> => {
    for (const contest of world.contests) {
      const role = contest.original ? 'copy' : contest.part === 'motion' ? 'motion' : 'election'
      for (const { uuid } of exchangesIn(contest)) judged.push(...(await judge(world, uuid, 'exchange')))
      judged.push(...(await judge(world, contest.draft.uuid, role)))
    }
  }
  const { violation } = await runElection({ ...options, inspect })
  if (violation !== undefined)
    throw new Error(`seed ${options.seed}: ${violation.checker}: ${violation.detail}`)
  return judged
}

async function judge(world: ElectionWorld, uuid: string, role: string): Promise<readonly JudgedArchive[]> {
  const { site, plan } = world
  const record = world.record(uuid)
  if (record?.board === undefined) return []
  const { signal } = new AbortController()
  const evidence = await evidenceOf(site.genesis, uuid, (protocol, request) =>
    site.answer(protocol, 'verifier', request, signal),
  )
  const complaints = [...refusedByTool(evidence.archive)]
  const isOlder = plan.upgrades && plan.version === SAFE_VERSION
  const isVerifiedPlainly =
    record.result !== undefined && role !== 'exchange' && record.tickets === undefined && !isOlder
  try {
    if (isVerifiedPlainly) verify(evidence)
  } catch (error) {
    complaints.push(`the plain verifier: ${String(error)}`)
  }
  return [{ what: `${statusOf(record)} ${role}`, isVerifiedPlainly, complaints }]
}
