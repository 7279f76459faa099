/**
 * Reads the ballots that voters have replaced by voting again. They are fetched in batches, because one voter
 * can replace thousands of ballots.
 */
import { toHex } from '../../core/base/index.ts'
import type { AnyBallot } from '../../core/election/index.ts'
import { decodeTransaction, MAX_TRANSACTION_BYTES, transactionId } from '../../core/ledger/index.ts'
import { encodeIds, type PeerName, type Transport } from '../../network/index.ts'
import type { Client } from '../client.ts'
import { asResult } from '../error.ts'
import { REPLACED_BATCH_MS, REPLACED_TRIES } from '../limits.ts'
import { collect } from '../request.ts'

interface Source {
  readonly transport: Pick<Transport, 'request'>
  readonly client: Pick<Client, 'transaction'>
}

/**
 * Returns the ballots in the same order as `ids`, or undefined if one of them is not available from any peer.
 * First asks `peer` for all ballots at once, then asks any peer for each missing ballot.
 */
export async function fetchReplaced(
  { transport, client }: Source,
  peer: PeerName,
  ids: readonly Uint8Array[],
  signal: AbortSignal,
): Promise<readonly AnyBallot[] | undefined> {
  const chunks = await collect(transport, peer, {
    protocol: 'transactions',
    request: encodeIds(ids),
    chunksMax: ids.length,
    bytesMax: ids.length * MAX_TRANSACTION_BYTES,
    timeoutMs: REPLACED_BATCH_MS,
    signal,
  }).catch(() => [])
  const sent = new Map<string, AnyBallot>()
  for (const chunk of chunks) {
    const found = decodeTransaction(chunk)
    if (found.ok && found.value.kind === 'ballot')
      sent.set(toHex(transactionId(found.value)), found.value.ballot)
  }
  const ballots: AnyBallot[] = []
  for (const id of ids) {
    const ballot = sent.get(toHex(id)) ?? (await fetchOne(client, id, signal))
    if (ballot === undefined) return undefined
    ballots.push(ballot)
  }
  return ballots
}

async function fetchOne(
  client: Source['client'],
  id: Uint8Array,
  signal: AbortSignal,
): Promise<AnyBallot | undefined> {
  for (let tries = 0; tries < REPLACED_TRIES; tries++) {
    signal.throwIfAborted()
    const found = await asResult(client.transaction(id))
    if (found.ok && found.value?.kind === 'ballot') return found.value.ballot
  }
  return undefined
}
