/**
 * Signs drafts and sends them. Callers use `knownUuids` to skip drafts that already exist, so that an
 * interrupted command can be run again.
 */

import { asResult, type CertifiedElection } from '../../../client/index.ts'
import { equalBytes, toHex } from '../../../core/base/index.ts'
import {
  type AccompaniedDraft,
  draftBody,
  type ElectionRecord,
  isDraft,
  missingPieces,
  signTransaction,
  statusOf,
  type TransactionOf,
  transactionId,
} from '../../../core/ledger/index.ts'
import { sendFiles } from '../appearance/send.ts'
import { isFailure, OfficeError } from '../error.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { send } from '../transact.ts'
import { contentOf } from './exchange-drafts.ts'

type SignedDraft = TransactionOf<'draft'>

export function signDraft(
  { trust }: Pick<Connection, 'trust'>,
  draft: AccompaniedDraft,
  { publicKey, privateKey }: SigningKey,
): SignedDraft {
  return signTransaction(trust.networkId, draftBody(draft, publicKey), privateKey) as SignedDraft
}

/** Returns the uuids of all elections on the network. */
export async function knownUuids({ client }: Pick<Connection, 'client'>): Promise<ReadonlySet<string>> {
  return new Set((await client.elections()).elections.map(({ uuid }) => uuid))
}

/**
 * Sends these drafts and their files, and waits until all are final. Fails if the network has another
 * election under one of their uuids.
 */
export async function sendDrafts(
  connection: Connection,
  drafts: readonly AccompaniedDraft[],
  signingKey: SigningKey,
  timeoutS: number,
  prompter?: Pick<Prompter, 'progress'>,
): Promise<readonly CertifiedElection[]> {
  if (drafts.every(({ files }) => files === undefined))
    return sendTogether(connection, drafts, signingKey, timeoutS)
  const final: CertifiedElection[] = []
  // The first draft goes ahead, so that the others can share its files.
  for (const group of [drafts.slice(0, 1), drafts.slice(1)]) {
    if (group.length > 0) await sendTogether(connection, group, signingKey, timeoutS)
    for (const draft of group) final.push(await sendFiles(connection, draft, signingKey, timeoutS, prompter))
  }
  return final
}

/** Finds the uuids of elections that an interrupted run drafted with this content, and that still lack files. */
export async function unfinishedUuids(
  { client }: Pick<Connection, 'client'>,
  draft: AccompaniedDraft,
  { publicKey }: SigningKey,
): Promise<readonly string[]> {
  if (draft.files === undefined) return []
  const { elections, administrators } = await client.elections()
  const uuids: string[] = []
  for (const [i, listed] of elections.entries()) {
    const { uuid, name } = listed
    if (!isDraft(listed) || name !== draft.name || administrators[i] !== toHex(publicKey)) continue
    const { record } = await client.election(uuid)
    if (missingPieces(record) > 0 && contentOf(record.draft) === contentOf({ ...draft, uuid }))
      uuids.push(uuid)
  }
  return uuids
}

async function sendTogether(
  connection: Connection,
  drafts: readonly AccompaniedDraft[],
  signingKey: SigningKey,
  timeoutS: number,
): Promise<readonly CertifiedElection[]> {
  const signed = drafts.map((draft) => signDraft(connection, draft, signingKey))
  await send(connection, signed).catch(async (error: unknown) => {
    if (isFailure(error, 'election-exists')) await requireUntaken(connection, signed)
    throw error
  })
  const final: CertifiedElection[] = []
  for (const [i, { uuid }] of drafts.entries()) {
    const election = await connection.client.waitFor(uuid, () => true, timeoutS * 1000)
    requireOwn(election.record, signed[i]!)
    requireUncancelled(election.record)
    final.push(election)
  }
  return final
}

/** Fails if another administrator has an election under the uuid of one of these drafts. */
async function requireUntaken({ client }: Connection, drafts: readonly SignedDraft[]): Promise<void> {
  for (const sent of drafts) {
    const read = await asResult(client.election(sent.draft.uuid))
    if (read.ok && !equalBytes(read.value.record.administrator, sent.administrator))
      throw idTaken(read.value.record)
  }
}

/**
 * Fails unless the ledger's record contains the draft that was sent. Another draft with the same uuid might
 * have reached the ledger first.
 */
function requireOwn(record: ElectionRecord, sent: SignedDraft): void {
  const { draft, administrator } = record
  if (equalBytes(transactionId({ ...sent, draft, administrator }), transactionId(sent))) return
  if (equalBytes(administrator, sent.administrator))
    throw new OfficeError(
      'election-exists',
      `you have drafted another election ${draft.uuid} at the same time`,
    )
  throw idTaken(record)
}

/** Fails if an earlier run of the command has drafted this election, and it was cancelled since. */
export function requireUncancelled(record: ElectionRecord): void {
  if (statusOf(record) !== 'cancelled') return
  throw new OfficeError(
    'election-exists',
    `"${record.draft.name}" was drafted before and has ended by a cancellation; ` +
      'give the new draft another name or other times',
  )
}

export function idTaken({ draft, administrator }: ElectionRecord): OfficeError {
  return new OfficeError(
    'id-taken',
    `the election ${draft.uuid} is not yours: ` +
      `the administrator with the key ${toHex(administrator)} took its id first. ` +
      'Give this id to no voter. Tell the validators, and draft your election again with another "uuid"',
  )
}
