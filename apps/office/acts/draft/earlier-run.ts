/** Recognises a draft that an earlier run of a program has published, however long ago. */
import { asResult } from '../../../../client/index.ts'
import { equalBytes } from '../../../../core/base/index.ts'
import { isUuid } from '../../../../core/election/index.ts'
import {
  type AccompaniedDraft,
  draftedAt,
  type ElectionRecord,
  type Genesis,
  missingPieces,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import { serialiseDraft } from '../../importing/drafts/exchange-drafts.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { readTime } from '../../importing/tables/times.ts'
import type { SigningSession } from '../../network/session.ts'
import { type PlanContext, type PublicationPlan, planPublication } from './plan.ts'

/** How far the time from which `+2m` has counted can be from the block that has the draft. */
const PLANNING_MS = 3_600_000

/** Reads a draft as the run did that has published its first election. Undefined if no run has. */
export async function fetchEarlierPlan(
  json: unknown,
  context: PlanContext,
  session: SigningSession,
): Promise<PublicationPlan | undefined> {
  if (!isFields(json)) return undefined

  const { uuid } = json
  const stated = typeof uuid === 'string' && isUuid(uuid) ? await context.findRecord(uuid) : undefined
  // At the time 0, no opening is in the past.
  const then = stated
    ? { now: findPlanningTime(json, stated), genesis: await fetchDraftGenesis(stated, session) }
    : { now: 0 }

  const plan = await planPublication(json, { ...context, ...then })
  return plan.ok && (await context.findRecord(plan.value.elections[0]!)) ? plan.value : undefined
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

/** Returns the network as it was when an election was drafted, because its officers are a draft's defaults. */
async function fetchDraftGenesis(
  { draft }: ElectionRecord,
  { client, genesis }: SigningSession,
): Promise<Genesis> {
  if (genesis.at(0) === genesis.next) return genesis.next
  const read = await asResult(client.records(draft.uuid))
  const drafted = read.ok ? read.value.acts.find(({ kind }) => kind === 'draft') : undefined
  return drafted ? genesis.at(drafted.height) : genesis.next
}

/** Returns the records of a plan's elections, if the chain has them all, with their exchanges and files. */
export async function fetchPublishedRecords(
  { content: { drafts, exchanges } }: PublicationPlan,
  context: PlanContext,
): Promise<readonly ElectionRecord[] | undefined> {
  const records: ElectionRecord[] = []
  for (const draft of [...drafts, ...exchanges.flat()]) {
    const record = await context.findRecord(draft.uuid)
    if (!record || !isRecordOf(record, draft, context) || missingPieces(record) > 0) return undefined
    records.push(record)
  }
  return records.slice(0, drafts.length)
}

function isRecordOf(
  record: ElectionRecord,
  draft: AccompaniedDraft,
  { administrator }: PlanContext,
): boolean {
  return (
    equalBytes(record.administrator, administrator) && serialiseDraft(record.draft) === serialiseDraft(draft)
  )
}
