/** Recognises a draft that an earlier run has published, however long ago. */

import { asResult } from '../../../../client/error.ts'
import { readOriginals } from '../../../../client/queries/group.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { ok } from '../../../../core/base/result.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { draftedAt } from '../../../../core/ledger/protocol-version.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { missingPieces } from '../../../../core/ledger/record/preconditions.ts'
import { hasEndedWithoutResult, isBeforeCount, statusOf } from '../../../../core/ledger/record/status.ts'
import { allTrustees } from '../../../../core/ledger/record/trustees.ts'
import type { ElectionRecord, Party } from '../../../../core/ledger/types.ts'
import { OfficeError } from '../../base/error.ts'
import { hashToUuid } from '../../importing/drafts/exchange-drafts.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { readTime } from '../../importing/tables/times.ts'
import { canHaveResult, recordsIn } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { electionName } from '../requests/faults.ts'
import { findOwnRecord, hasDraft, type PlanContext, type PublicationPlan, planPublication } from './plan.ts'

/** How far the time from which `+2m` has counted can be from the block that has the draft. */
const PLANNING_MS = 3_600_000

/** Plans a draft file. If an earlier run has published it, or a part of it, returns that run's plan. */
export async function planDraftOnce(
  json: unknown,
  context: PlanContext,
  { client, genesis }: SigningSession,
): ReturnType<typeof planPublication> {
  if (!isFields(json)) return planPublication(json, context)

  // Two runs that see the same elections choose the same id, so the ledger takes only one of their drafts.
  const seed = JSON.stringify([toHex(context.networkId), toHex(context.administrator), json, context.drafted])
  const id = hashToUuid(seed)
  const planWith = (more: Partial<PlanContext>) =>
    planPublication(json, { ...context, newUuid: () => id, ...more })
  const nameOf = ({ publicKey }: Party): string =>
    genesis.institutionOf(publicKey)?.holder.name ?? toHex(publicKey)
  const usual = await planWith({})
  // At the time 0, no opening is in the past. An older network can have this draft already.
  const timeless = usual.ok ? usual : await planWith({ now: 0, version: undefined })

  const name = timeless.ok && timeless.value.content.drafts[0]!.name
  const stated = typeof json.uuid === 'string' && isUuid(json.uuid) ? json.uuid : undefined
  const namesakes = (context.liveElections ?? []).filter((one) => one.name === name && canHaveResult(one))
  for (const { uuid } of stated ? [{ uuid: stated }] : namesakes) {
    const latest = await findOwnRecord(uuid, context)
    if (!latest) continue

    // While a corrected copy runs, the file of its original does not stand for a new election.
    const originals = stated ? [] : await readOriginals(client, latest)
    for (const record of [latest, ...recordsIn(originals)]) {
      const now = findPlanningTime(json, record)
      // Once the count has begun, a file without dates and id stands for the next election.
      if (!stated && now > 0 && !isBeforeCount(latest)) continue

      // The officers of that time are the draft's defaults, and its trustees have the keys of that time.
      const { draft } = record
      const read = genesis.at(0) === genesis.next ? undefined : await asResult(client.records(draft.uuid))
      const drafted = read?.ok && read.value.acts.find(({ kind }) => kind === 'draft')
      const plan = await planWith({
        now,
        genesis: drafted ? genesis.at(drafted.height) : genesis.next,
        renewTrustee: (trustee) =>
          allTrustees(draft).find((one) => nameOf(one) === nameOf(trustee)) ?? trustee,
        newUuid: () => draft.uuid,
      })
      if (
        plan.ok &&
        equalBytes(record.administrator, context.administrator) &&
        hasDraft(record, plan.value.content.drafts[0]!)
      )
        return ok({ ...plan.value, warnings: [] })
    }
  }
  return timeless.ok && (await context.findRecord(timeless.value.elections[0]!)) ? timeless : usual
}

/** Returns the moment from which times such as `+2m` give the times of this election; 0 if there is none. */
function findPlanningTime(json: Readonly<Record<string, unknown>>, record: ElectionRecord): number {
  const { opensAt, closesAt } = record.draft
  const { earliest = closesAt, latest = closesAt } = provisionsOf(record).closing ?? {}
  const times = Object.entries({ opensAt, closesAt, earliestClosing: earliest, latestClosing: latest })
  const moments = times.flatMap(([field, time]) => {
    const offset = readTime(String(json[field]), 0)
    return offset.ok ? [time - offset.value] : []
  })
  return moments.find((moment) => Math.abs(moment - draftedAt(record)) <= PLANNING_MS) ?? 0
}

/**
 * Returns the records of a plan's elections, if the chain has them all with their
 * exchanges and files. Fails if all have ended without a result.
 */
export async function fetchPublishedRecords(
  { content: { drafts, exchanges } }: PublicationPlan,
  context: PlanContext,
  { reporter }: SigningSession,
): Promise<readonly ElectionRecord[] | undefined> {
  const found: ElectionRecord[] = []
  for (const draft of [...drafts, ...exchanges.flat()]) {
    const record = await findOwnRecord(draft.uuid, context)
    if (!record || !hasDraft(record, draft) || missingPieces(record) > 0) return undefined
    found.push(record)
  }

  const records = found.slice(0, drafts.length)
  const ended = records
    .filter(hasEndedWithoutResult)
    .map((record) => `${electionName(record)} was published before, and is ${statusOf(record)}`)
  if (ended.length === records.length)
    throw new OfficeError(
      'election-exists',
      `${ended[0]}. For a new election, give another "uuid", or another name if the draft has none`,
    )
  for (const line of ended) reporter.warn(line)
  return records
}
