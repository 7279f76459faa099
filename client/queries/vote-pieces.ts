/** Fetches the votes of a large count. A page that reads other results does not load the codec of transactions. */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { memoize } from '../../core/base/memoize.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { decodeTransaction, transactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
import { CACHED_VOTES_PIECES_MAX } from '../limits.ts'
import type { PeerQuery, PeerSet } from '../rpc/peer-set.ts'
import { transactionRequest } from './transaction-request.ts'

/** Caches the pieces of votes by their ids, because screens read a result repeatedly. */
const piecesOf = memoize((_: PeerSet) => new LruMap<Uint8Array>(CACHED_VOTES_PIECES_MAX))

/** Fetches each piece with `ask`, and checks it against its certified id. */
export async function fetchPieces(
  peers: PeerSet,
  ask: (query: PeerQuery<Uint8Array>) => Promise<Uint8Array>,
  ids: readonly Uint8Array[],
): Promise<readonly Uint8Array[]> {
  const known = piecesOf(peers)
  const pieces: Uint8Array[] = []
  for (const id of ids) {
    const piece = known.get(toHex(id)) ?? (await ask(pieceQuery(id)))
    known.set(toHex(id), piece)
    pieces.push(piece)
  }
  return pieces
}

function pieceQuery(id: Uint8Array): PeerQuery<Uint8Array> {
  return {
    ...transactionRequest(id),
    check: ([chunk]) => {
      if (chunk === undefined) throw new Error("does not have the election's votes")
      const sent = decodeTransaction(chunk)
      return sent.ok && sent.value.kind === 'mixingPiece' && equalBytes(transactionId(sent.value), id)
        ? ok(sent.value.content)
        : refuse('bad-proof', 'sends other votes than the certified ones')
    },
  }
}
