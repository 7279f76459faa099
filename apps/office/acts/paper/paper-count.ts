/** Plans and signs a registrar's totals of the paper ballots, after the election has closed. */

import {
  agreedTotals,
  areSameTotals,
  type ElectionRecord,
  faultOfTotals,
  findRegistrarActError,
  type PaperTotals,
  registrarSeatOf,
} from '../../../../core/ledger/index.ts'
import { type Problem, problemLine } from '../../base/diagnostics/problem.ts'
import { OfficeError } from '../../base/error.ts'
import { sheetOf } from '../../counting/ballots/paper-figures.ts'
import { type AnyRequested, idOf, waitingActs } from '../../network/queries/request-status.ts'
import { type SignatureProgress, signaturesOf } from '../../network/queries/signatures.ts'
import {
  lastTotals,
  type StatedTotals,
  statedTotals,
  totalsOutcome,
  totalsWarnings,
} from '../../network/queries/totals-status.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import { byElectorate } from '../draft/plan.ts'
import type { ActPlan, ApprovedPlan } from '../plan.ts'
import { reopeningProblems } from '../requests/reopening.ts'
import { planRequests } from '../requests/requests.ts'
import { sendRequests, timeAfter } from '../requests/send.ts'
import { findUnusualShares } from './unusual-shares.ts'

/** `number` counts this registrar's statements. */
export interface TotalsPlan extends ActPlan<{ readonly totals: PaperTotals; readonly number: number }> {
  /** Whether there is nothing to sign, because another signature of this registrar would change nothing. */
  readonly isStated: boolean
  /** This registrar's earlier totals, if they differ. */
  readonly replaced: PaperTotals | undefined
  /** The totals that count now, if they differ. */
  readonly agreed: PaperTotals | undefined
  readonly rivals: readonly StatedTotals[]
  readonly signatures: SignatureProgress
}

const WITHOUT_RANKINGS: Problem = {
  code: 'rankings-missing',
  message: (t) => t.totals.withoutRankings,
  advice: 'add "rankings" to the file (psephos election paper --help)',
}

/**
 * Plans the statement of the registrar with this public key. Each ballot paper has totals of its own. `group` has
 * all elections of the poll or series.
 */
export function planTotals(
  record: ElectionRecord,
  registrar: Uint8Array,
  totals: PaperTotals,
  time: number,
  group: readonly ElectionRecord[] = [record],
): TotalsPlan {
  requireCurrent([record])
  const fault = totals.details && faultOfTotals(record, totals)
  if (fault !== undefined) throw new OfficeError('totals-invalid', fault)

  const last = lastTotals(record, registrar, time)
  const standing = statedTotals(record, time)
  const same = standing.filter((stated) => areSameTotals(stated.totals, totals))
  const rivals = standing.filter((stated) => stated.registrar !== last?.registrar && !same.includes(stated))
  const ifOther = (other?: PaperTotals): PaperTotals | undefined =>
    other && !areSameTotals(other, totals) ? other : undefined

  const problems = [...totalsWarnings(record, totals), ...findUnusualShares(record, totals)]
  // A registrar who changes totals that the others share, as for a late letter, has no dispute with them.
  if (rivals.some((stated) => last === undefined || !areSameTotals(stated.totals, last.totals)))
    problems.push({ code: 'totals-differ', message: (t) => t.totals.differ, isAdvisory: true })
  const warnings = [...reopeningProblems(group, time)]
  if (sheetOf(record).hasDetails && totals.details === undefined) warnings.push(WITHOUT_RANKINGS)

  const signers = same.map((stated) => stated.registrar)
  const next = findNextSignature(record, registrar, totals, time)
  const reason = next && 'asked' in next && !next.isRetraction ? next.asked.request.reason : ''
  return {
    act: 'totals',
    office: 'registrar',
    elections: [record.draft.uuid],
    content: { totals, number: (last?.number ?? 0) + 1 },
    problems,
    warnings,
    acts: [{ record, act: { kind: 'totals', totals }, reason }],
    isStated: next === undefined,
    replaced: ifOther(last?.totals),
    agreed: ifOther(agreedTotals(record)),
    rivals,
    signatures: signaturesOf(record, signers),
  }
}

/**
 * Returns what a registrar must sign to stand for these totals; undefined if it does so already. To return to
 * the agreed totals, it retracts its signature under other ones.
 */
function findNextSignature(
  record: ElectionRecord,
  publicKey: Uint8Array,
  totals: PaperTotals,
  time: number,
  reason?: string,
): { readonly asked: AnyRequested; readonly isRetraction: boolean } | { readonly fault: string } | undefined {
  const seat = registrarSeatOf(record, publicKey)
  const signed = waitingActs([record], time).find(
    ({ request, signers }) => request.change.kind === 'totals' && signers.includes(seat),
  )
  if (totalsOutcome(record, { registrar: seat, totals }) === 'agreed')
    return signed && { asked: signed, isRetraction: true }

  const change = { kind: 'totals', totals } as const
  const fault = findRegistrarActError(record, change, time)
  if (fault !== undefined) return { fault }
  const asked = planRequests([{ record, change }], reason, { publicKey }, time)[0]!
  return signed && idOf(signed) === idOf(asked) ? undefined : { asked, isRetraction: false }
}

/** Publishes the totals, and returns the record that has them. */
export function signTotals(plan: ApprovedPlan<TotalsPlan>, session: SigningSession): Promise<ElectionRecord> {
  return publishTotals(plan, session)
}

/** The totals of several ballot papers, which a registrar approves together. */
export interface JointTotalsPlan extends ActPlan<readonly TotalsPlan['content'][]> {
  readonly parts: readonly TotalsPlan[]
}

/** Joins the plans of the papers with these names. A warning that all of them share appears once. */
export function joinTotals(parts: readonly TotalsPlan[], names: readonly string[]): JointTotalsPlan {
  const named = (problem: Problem, name: string): Problem => ({
    ...problem,
    message: (t) => `${name}: ${problem.message(t)}`,
  })
  return {
    act: 'totals',
    office: 'registrar',
    elections: parts.flatMap(({ elections }) => elections),
    content: parts.map(({ content }) => content),
    problems: byElectorate(
      names,
      parts.map(({ problems }) => problems),
      problemLine,
      named,
    ),
    warnings: parts[0]?.warnings ?? [],
    acts: parts.flatMap(({ acts = [] }) => acts),
    parts,
  }
}

/** Publishes a request for each paper, so that a dispute about one box holds up no other. */
export async function signJointTotals(
  { parts, disclosure }: ApprovedPlan<JointTotalsPlan>,
  session: SigningSession,
): Promise<void> {
  for (const part of parts) await publishTotals({ ...part, disclosure }, session)
}

async function publishTotals(plan: TotalsPlan, session: SigningSession): Promise<ElectionRecord> {
  const { record, time } = await session.client.election(plan.elections[0]!)
  const reason = plan.disclosure?.elections.includes(record.draft.uuid) ? plan.disclosure.reason : undefined
  const next = findNextSignature(record, session.key.publicKey, plan.content.totals, timeAfter(time), reason)
  if (next !== undefined && 'fault' in next) throw new OfficeError('totals-invalid', next.fault)
  return next ? (await sendRequests(session, [next.asked], next.isRetraction))[0]!.record : record
}
