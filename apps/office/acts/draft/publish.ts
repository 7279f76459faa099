/**
 * Publishes a plan. It skips what an interrupted run has published, so it can be repeated.
 *
 * Remaining risks (docs/security/risks.md):
 * - An administrator can make an exchange too short, or omit a group. Registrars notice a missing group by
 *   giving their own list to `roll exchange --voters`.
 * - An administrator can tell a poll's electorates different things, or supply false times for the letters.
 *   Registrars should print letters from their own `election show --json`.
 * - An administrator can omit a ballot paper, or withdraw a draft until its roll is accepted.
 * - False drafts slow down the list of elections. If two ids differ only in capitals, a clerk's desk on
 *   Windows or macOS opens only one of the elections.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { asResult, unlessUnknown } from '../../../../client/error.ts'
import type { Member } from '../../../../client/group/member.ts'
import { readDescription } from '../../../../client/queries/translations.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { compact } from '../../../../core/base/lists.ts'
import { anyQuestionsJson } from '../../../../core/election/formats/questions-json.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { exchangeFault } from '../../../../core/ledger/record/exchange.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionDraft, ElectionRecord } from '../../../../core/ledger/types.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { count } from '../../base/format/text.ts'
import { fetchPublished } from '../../importing/drafts/appearance/published.ts'
import { hasUnequalWeights } from '../../importing/drafts/default-terms.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { saveTranslations } from '../../importing/drafts/translations.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import { fetchModel } from '../../network/queries/members.ts'
import { versionIn } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import { weightsOf } from '../../register/codes/weight-report.ts'
import type { ApprovedPlan } from '../plan.ts'
import { hasDraft, type PlanContext, type PublicationPlan, publicationOf } from './plan.ts'
import { idTaken, requireUncancelled, sendDrafts, sendFiles } from './send-drafts.ts'

/** Reads what a plan must know of the network, and adds the list of voters if there is one. */
export async function fetchPlanContext(
  { client, trust, key, genesis }: SigningSession,
  list?: VoterList,
): Promise<PlanContext> {
  const { elections, total } = await client.currentElections(1)
  return {
    networkId: trust.networkId,
    administrator: key.publicKey,
    offices: genesis,
    genesis: genesis.next,
    renewTrustee: genesis.renewTrustee,
    liveElections: elections,
    drafted: total,
    version: versionIn(await client.governance()),
    list,
    listed: list && weightsOf(list.voters),
    listedScale: list?.weightScale,
    hasUnequalWeights: list && hasUnequalWeights(list.voters),
    now: Date.now(),
    newUuid: () => createUuid(systemRandom),
    ...lookUpIn(
      async () => client,
      (uuid) => unlessUnknown(client.election(uuid)),
    ),
  }
}

/** Returns the ways in which a plan reads other elections and their files. */
export function lookUpIn(
  connect: () => Promise<Client>,
  find: (uuid: string) => Promise<Pick<Member, 'record'> | undefined>,
): Pick<PlanContext, 'findRecord' | 'fetchFiles'> {
  return {
    findRecord: async (uuid) => (await find(uuid))?.record,
    fetchFiles: async (record) => fetchPublished(await connect(), record),
  }
}

/** Plans a published election once more, so that the files of `context` can be sent for it. */
export function planFilesOf({ record }: Member, context: PlanContext): PublicationPlan {
  const draft = { ...record.draft, companion: record.companion!, files: [...context.files!.values()] }
  return publicationOf({ drafts: [draft] }, context)
}

/** Fails if the file states the uuid of an existing election, unless the plan repeats an earlier run. */
export async function requireUnusedUuid(plan: PublicationPlan, session: SigningSession): Promise<void> {
  const draft = plan.content.drafts[0]!
  const { uuid } = draft
  if (
    !isFields(plan.json) ||
    plan.json.uuid !== uuid ||
    !(await unlessUnknown(session.client.election(uuid)))
  )
    return

  const record = await fetchOwnRecord(session, uuid)
  const { name } = record.draft
  if (hasEndedWithoutResult(record)) throw new Refusal('election-exists', t.ended({ name }), 'new-uuid')
  if (plan.content.exchanges.length === 0 && !hasDraft(record, draft))
    throw new Refusal('election-exists', t.differs({ name }), 'new-uuid')
}

/** Returns the elections of the plan, once they are final with their exchanges and files. */
export async function signPublication(
  plan: ApprovedPlan<PublicationPlan>,
  session: SigningSession,
): Promise<readonly CertifiedElection[]> {
  const {
    poll,
    content: { drafts, exchanges },
  } = plan
  const { client, reporter } = session
  const { elections, omitted } = await client.currentElections(1)
  const known = setOf(elections, ({ uuid }) => uuid)
  // The ledger refuses a draft with the uuid of an old election, but not a poll with that id.
  if (poll && omitted > 0 && (await unlessUnknown(client.election(poll.id)))) known.add(poll.id)
  // Exchanges go first. A device that saw the election without them would hand in a credential that the
  // registrars can link to its voter.
  if (exchanges.length > 0) await publishExchanges(session, plan, known)

  const existing = drafts.filter(({ uuid }) => known.has(uuid))
  const missing = drafts.filter(({ uuid }) => !known.has(uuid))
  for (const draft of existing) requireSameDraft(await fetchOwnRecord(session, draft.uuid), draft, plan)
  if (poll && known.has(poll.id)) await requireOwnId(session, poll.id)

  const final = await Array.fromAsync(existing, (draft) => sendFiles(session, draft))
  for (const { uuid } of missing) reporter.progress(`drafting election ${uuid}`)
  if (missing.length > 0) final.push(...(await sendDrafts(session, missing)))
  if (!poll) return final

  const { id } = poll
  await requireOwnId(session, id)
  const count = (await client.group(id)).members.length
  if (count !== drafts.length) throw new Refusal('refused', t.partial({ id, count, all: drafts.length }))
  return final
}

/** Saves the translations that are too large for the network under `home`, and returns their paths. */
export async function storeTranslations(
  { content, papers, json }: PublicationPlan,
  home: string,
): Promise<readonly string[]> {
  const paths: (string | undefined)[] = []
  for (const [i, file] of (papers?.files ?? [json]).entries())
    if (readDescription(content.drafts[i]!.description).file) paths.push(await saveTranslations(file, home))
  return compact(paths)
}

async function publishExchanges(
  session: SigningSession,
  { poll, content: { drafts, exchanges } }: PublicationPlan,
  known: ReadonlySet<string>,
): Promise<void> {
  for (const [i, election] of drafts.entries())
    for (const exchange of exchanges[i]!)
      if (known.has(exchange.uuid))
        requireSameExchange(await fetchOwnRecord(session, exchange.uuid), exchange, election)
      // Devices may already have handed in credentials that the registrars can link to their voters.
      else if (known.has(election.uuid))
        throw new Refusal('election-exists', t.noExchanges({ uuid: election.uuid }), 'other-uuid')

  const planned = exchanges.flat()
  const missing = planned.filter(({ uuid }) => !known.has(uuid))
  const existing = planned.length - missing.length
  const whose = poll ? `${drafts.length} elections` : `election ${drafts[0]!.uuid}`
  const others = existing ? `; ${existing} ${existing === 1 ? 'is' : 'are'} there already` : ''
  session.reporter.progress(`drafting ${count(missing.length, 'exchange')} for ${whose}${others}`)
  await sendDrafts(session, missing)
}

const t = say.publication.errors

async function fetchOwnRecord({ client, key }: SigningSession, uuid: string): Promise<ElectionRecord> {
  const { record } = await client.election(uuid)
  if (!equalBytes(record.administrator, key.publicKey)) throw idTaken(record)
  return record
}

/** Equal uuids do not mean equal drafts: those of a poll cover neither its officers nor its description. */
function requireSameDraft(
  record: ElectionRecord,
  draft: ElectionDraft,
  { papers, poll }: PublicationPlan,
): void {
  if (papers && hasEndedWithoutResult(record))
    throw new Refusal('election-exists', t.ended({ name: draft.name }), 'new-nonce')
  requireUncancelled(record)
  if (hasDraft(record, draft)) return
  const message = t.differs({ name: draft.name })
  throw poll || papers
    ? new Refusal('election-exists', t.rename({ text: message }))
    : new Refusal('election-exists', message, 'new-uuid')
}

function requireSameExchange(record: ElectionRecord, exchange: ElectionDraft, election: ElectionDraft): void {
  const { opensAt, closesAt } = record.draft
  const fault =
    exchangeFault(record, { ...record, draft: election }) ??
    (anyQuestionsJson(record.draft.questions) === anyQuestionsJson(exchange.questions)
      ? undefined
      : 'voters') ??
    (opensAt === exchange.opensAt && closesAt === exchange.closesAt ? undefined : 'times')
  if (fault)
    throw new Refusal(
      'election-exists',
      t.otherExchange({ exchange: exchange.uuid, uuid: election.uuid, cause: fault }),
      'other-uuid',
    )
}

/** Fails if an election already has the poll's id. */
async function requireOwnId(session: SigningSession, id: string): Promise<void> {
  const { client } = session
  if (!(await asResult(client.election(id))).ok || (await fetchModel(client, id)).addsUp) return
  const { name } = (await fetchOwnRecord(session, id)).draft
  throw new Refusal('election-exists', t.pollId({ name }))
}
