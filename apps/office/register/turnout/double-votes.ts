/**
 * Finds people who voted on paper but were not struck off in time, which means that their electronic ballot
 * also counts.
 */

import type { Client } from '../../../../client/connection/client.ts'
import type { Member } from '../../../../client/group/member.ts'
import { madeStrikes } from '../../../../client/records/strikes.ts'
import type { RecordedAct } from '../../../../client/records/types.ts'
import type { CertifiedVoter } from '../../../../client/types.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { batchesOf } from '../../../../core/base/collections.ts'
import { MAX_PROVED_VOTERS } from '../../../../core/ledger/limits.ts'
import { currentCredential, firstCredential } from '../../../../core/ledger/record/course.ts'
import { listStruckTickets } from '../../../../core/ledger/tickets/ticket-evidence.ts'
import type { ElectionRecord, MadeUnstrike } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../../base/diagnostics/reporter.ts'
import { interrupted } from '../../base/error.ts'
import type { PaperVoter } from './paper-voters.ts'

export interface StruckKeys {
  readonly credentials: ReadonlySet<string>
  readonly tickets: ReadonlySet<string>
}

/** Returns the credentials and tickets that enough registrars have asked to strike off, in hexadecimal. */
export async function struckKeys(client: Client, uuid: string): Promise<StruckKeys> {
  const keys = await client.struckOff(uuid)
  const { record } = await client.election(uuid)
  const credentials = withFirstKeys(record, keys)
  if (record.tickets === undefined) return { credentials, tickets: new Set() }

  const history = await client.records(uuid)
  const named = new Map<RecordedAct, readonly string[] | undefined>()
  for (const act of history.acts) {
    if (act.by?.office !== 'registrar' || act.tickets === undefined) continue
    const list = await client.transaction(fromHex(act.transaction ?? '', 32) ?? new Uint8Array(32))
    if (list?.kind !== 'ticketStrike' && list?.kind !== 'request')
      throw new Refusal('untrusted-answer', say.striking.unshown({ height: `${act.height}` }))
    // A retraction names its tickets as a strike does.
    const strike = list.kind === 'request' ? { ...list, isRetraction: false } : list
    named.set(act, listStruckTickets(strike, uuid)?.map(toHex))
  }
  return { credentials, tickets: madeStrikes(history.read.record, history, (act) => named.get(act)) }
}

/** Returns the credentials and tickets whose strikes these acts of an election have taken back. */
export async function takenBackKeys(
  client: Client,
  record: ElectionRecord,
  made: readonly MadeUnstrike[] = record.unstrikes ?? [],
): Promise<StruckKeys> {
  const ids = new Set<unknown>(made.map(({ id }) => toHex(id)))
  const acts = ids.size === 0 ? [] : (await client.records(record.draft.uuid)).acts

  const keysIn = (field: 'voters' | 'tickets'): readonly string[] =>
    acts.flatMap(({ request }) =>
      request && ids.has(request.id) ? ((request[field] ?? []) as string[]) : [],
    )
  return { credentials: withFirstKeys(record, keysIn('voters')), tickets: new Set(keysIn('tickets')) }
}

/** Adds the first credentials of voters whose codes were replaced, because a register has these. */
function withFirstKeys(record: ElectionRecord, keys: Iterable<string>): ReadonlySet<string> {
  return new Set([...keys, ...Array.from(keys, (key) => firstKey({ record }, key))])
}

/**
 * Returns the paper voters who also have an electronic ballot that counts. Fails if only a voter's ticket is
 * known, because a ticket does not show whether the voter voted.
 */
export async function votedTwice(
  client: Client,
  uuid: string,
  voters: readonly (PaperVoter & { readonly isTicket?: boolean | undefined })[],
  reporter: Reporter,
): Promise<readonly PaperVoter[]> {
  const { record } = await client.election(uuid)
  const keys = voters.map(({ credential }) => credential)
  const standings = await lookUpVoters(client, record, keys, reporter)
  const stranger = voters.find(({ isTicket }, i) => isTicket || !standings[i]!.isOnRoll)
  if (stranger === undefined) return voters.filter((_, i) => standings[i]!.tracker !== undefined)
  throw new Refusal('credential-unknown', say.register.ticketOnly({ name: stranger.name }))
}

export type LookUpReporter = Pick<Reporter, 'progress' | 'signal'>

/** Asks the network about each credential, or about the one that has replaced it. */
export async function lookUpVoters(
  client: Client,
  record: Pick<ElectionRecord, 'draft' | 'changes'>,
  credentials: readonly Uint8Array[],
  reporter?: LookUpReporter,
): Promise<readonly CertifiedVoter[]> {
  const standings: CertifiedVoter[] = []
  const reportProgress = reporter && throttleProgress(reporter)
  for (const batch of batchesOf(credentials, MAX_PROVED_VOTERS)) {
    if (reporter?.signal().aborted) interrupted(reporter.signal().reason)
    reportProgress?.(() => `${standings.length} of ${credentials.length} voters looked up`)
    const keys = batch.map((key) => currentCredential(record, key) ?? key)
    standings.push(...(await client.voters(record.draft.uuid, keys)))
  }
  return standings
}

/** Returns the first credential of the voter who has this one. Both are in hexadecimal. */
export function firstKey({ record }: Pick<Member, 'record'>, key: string): string {
  return toHex(firstCredential(record, fromHex(key)!))
}

/** Like {@link takenBackKeys}, but leaves out the acts with these ids in hexadecimal. */
export function fetchUnseenUnstrikes(
  client: Client,
  { record }: Member,
  seen: readonly string[] = [],
): Promise<StruckKeys> {
  return takenBackKeys(
    client,
    record,
    record.unstrikes?.filter(({ id }) => !seen.includes(toHex(id))),
  )
}
