/**
 * Drafts a poll that has several electorates. Each electorate can have its own exchanges, and the exchanges
 * of all electorates take place at the same times.
 */

import { asResult } from '../../../client/index.ts'
import { equalBytes, type Refusal, type Result } from '../../../core/base/index.ts'
import type { ElectionDraft, IdentifiedPoll } from '../../../core/ledger/index.ts'
import { sendFiles } from '../appearance/send.ts'
import { OfficeError, orFail } from '../error.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { pollOf } from '../records/poll-text.ts'
import { draftExchanges, type ExchangedDraft, planAll } from './draft-exchanged.ts'
import { contentOf, exchangePreview, exchangeWarnings, sizesPreview } from './exchange-drafts.ts'
import type { ExchangeFields } from './exchange-field.ts'
import type { ExchangeSurroundings } from './exchange-plan.ts'
import { identifiedDrafts, type PollDraft } from './poll-file.ts'
import { idTaken, knownUuids, requireUncancelled, sendDrafts } from './send-drafts.ts'

/** A poll before it is drafted. */
export interface PlannedPoll extends IdentifiedPoll {
  /** The names of the electorates, in the order of the drafts. */
  readonly names: readonly string[]
  /** The exchanges of each electorate; empty if the poll has no exchanges. */
  readonly exchanged: readonly ExchangedDraft[]
  readonly warnings: readonly string[]
}

/** A poll whose drafts are all final on the chain. */
export interface DraftedPoll {
  readonly id: string
  readonly electorates: readonly {
    readonly name: string
    readonly election: string
    /** The electorate's exchanges, in the order of their numbers. */
    readonly exchanges?: readonly ElectionDraft[]
  }[]
}

/** Computes the uuids of a poll, and plans its exchanges if its electorates have any. */
export async function planPoll(
  connection: Connection,
  signingKey: SigningKey,
  poll: PollDraft,
  exchanges: readonly ExchangeFields[] | undefined,
  surroundings: Omit<ExchangeSurroundings, 'drafted' | 'listed'>,
  ofFile: <T>(result: Result<T, Refusal>) => T,
): Promise<PlannedPoll> {
  const origin = { networkId: connection.trust.networkId, administrator: signingKey.publicKey }
  const identified = orFail(identifiedDrafts(poll, origin))
  const names = poll.names.electorates
  if (exchanges === undefined) return { ...identified, names, exchanged: [], warnings: [] }
  const elections = identified.drafts.map((election, i) => ({ election, exchange: exchanges[i]! }))
  const exchanged = await planAll(connection, signingKey, elections, surroundings, ofFile)
  const warnings = byElectorate(names, exchanged, ({ plan, election }) => exchangeWarnings(plan, election))
  return { ...identified, names, exchanged, warnings }
}

/** Returns preview lines with the names of the electorates, and the times and sizes of their exchanges. */
export function pollPreview({ names, exchanged }: PlannedPoll, timeZone: string): readonly string[] {
  const [first] = exchanged
  return [
    `electorates  ${names.join(', ')}`,
    ...(first === undefined ? [] : exchangePreview(first.plan, first.election, timeZone)),
    ...byElectorate(names, exchanged, ({ plan }) => sizesPreview(plan)).map((line) => `   ${line}`),
  ]
}

/**
 * Calls `linesOf` for each electorate, and prefixes each returned line with the electorate's name. A line
 * that all electorates share appears once, without a name.
 */
function byElectorate(
  names: readonly string[],
  exchanged: readonly ExchangedDraft[],
  linesOf: (one: ExchangedDraft) => readonly string[],
): readonly string[] {
  const all = exchanged.map((one) => linesOf(one).map((line) => line.trim()))
  const common = (all[0] ?? []).filter((line) => all.every((lines) => lines.includes(line)))
  return [
    ...common,
    ...all.flatMap((lines, i) =>
      lines.filter((line) => !common.includes(line)).map((line) => `${names[i]}: ${line}`),
    ),
  ]
}

/**
 * Drafts the exchanges and then the electorates, skipping any that already exist. All uuids are derived from
 * the contents of the file, so an interrupted command can be run again. This works only if the file has
 * absolute times: "+10m" would give a different time on each run, and so a different poll.
 */
export async function draftPoll(
  connection: Connection,
  { id, drafts, exchanged }: PlannedPoll,
  signingKey: SigningKey,
  timeoutS: number,
  prompter: Pick<Prompter, 'progress'>,
): Promise<DraftedPoll> {
  const known =
    exchanged.length === 0
      ? await knownUuids(connection)
      : await draftExchanges(connection, exchanged, signingKey, timeoutS, prompter)
  for (const draft of drafts) if (known.has(draft.uuid)) await requireSame(connection, draft, signingKey)
  if (known.has(id)) await requireOwnId(connection, id, signingKey)
  for (const draft of drafts)
    if (draft.files && known.has(draft.uuid))
      await sendFiles(connection, draft, signingKey, timeoutS, prompter)
  const missing = drafts.filter(({ uuid }) => !known.has(uuid))
  prompter.progress(`drafting ${missing.length} elections of poll ${id}`)
  await sendDrafts(connection, missing, signingKey, timeoutS, prompter)
  await requireOwnId(connection, id, signingKey)
  const { electorates } = await connection.client.poll(id)
  if (electorates.length !== drafts.length)
    throw new OfficeError(
      'refused',
      `poll ${id} has only ${electorates.length} of ${drafts.length} electorates`,
    )
  return {
    id,
    electorates: electorates.map(({ name, read }) => {
      const election = read.record.draft.uuid
      const exchanges = exchanged.find((one) => one.election.uuid === election)?.exchanges
      return { name, election, ...(exchanges && { exchanges }) }
    }),
  }
}

/** Fails if an election already has the poll's id. */
async function requireOwnId({ client }: Connection, id: string, signingKey: SigningKey): Promise<void> {
  const election = await asResult(client.election(id))
  if (!election.ok || (await pollOf(client, id)) !== undefined) return
  const { record } = election.value
  if (!equalBytes(record.administrator, signingKey.publicKey)) throw idTaken(record)
  throw new OfficeError(
    'election-exists',
    `your election "${record.draft.name}" has the id of this poll; give the poll another name or other times`,
  )
}

/**
 * Fails if the network has a different draft under this electorate's uuid. That can happen because a poll's
 * uuids do not depend on the registrars, the trustees or the description.
 */
async function requireSame(
  { client }: Connection,
  draft: ElectionDraft,
  signingKey: SigningKey,
): Promise<void> {
  const { record } = await client.election(draft.uuid)
  if (!equalBytes(record.administrator, signingKey.publicKey)) throw idTaken(record)
  requireUncancelled(record)
  if (contentOf(record.draft) === contentOf(draft)) return
  throw new OfficeError(
    'election-exists',
    `you have already drafted "${draft.name}" with other registrars, trustees or texts, and a draft cannot ` +
      'be changed; give the poll another name or other times',
  )
}
