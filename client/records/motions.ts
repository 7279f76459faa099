/**
 * Finds motions by the first digits of their ids, including motions that are no longer in the ledger's state.
 * Peers say which blocks contain such motions, and the client then reads and verifies those blocks. So one
 * honest peer is enough to find a motion, and no peer can invent one.
 */
import {
  decodeTransaction,
  isEncodedBallot,
  transactionId,
} from '../../core/ledger/transactions/transaction-ssz.ts'
import { formatIdPrefixQuery } from '../../network/messages/queries.ts'
import { errorOf } from '../error.ts'
import { BLOCKS_WITH_LIKE_IDS_MAX, LIGHT_PEERS_MAX } from '../limits.ts'
import { readOldBlocks } from '../queries/blocks.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import { readHeights } from './read.ts'

/** Returns the ids of all motions up to height `upTo` whose first 8 digits match those of `id`. */
export async function readMotionsLike(
  reader: ChainReader,
  id: Uint8Array,
  upTo: number,
): Promise<readonly Uint8Array[]> {
  const subject = formatIdPrefixQuery(id)
  const { named } = await readHeights(reader, { uuid: subject, from: 1 }, LIGHT_PEERS_MAX)
  if (named.size > BLOCKS_WITH_LIKE_IDS_MAX)
    throw errorOf({
      code: 'records-incomplete',
      detail: `peers name ${named.size} blocks with ids that begin alike, too many to check; give the whole id`,
    })

  const ids: Uint8Array[] = []
  for (const from of [...named.keys()].filter((height) => height <= upTo))
    for await (const { transactions } of readOldBlocks(
      reader,
      { from, count: 1 },
      { copies: LIGHT_PEERS_MAX },
    ))
      for (const bytes of transactions) {
        const decoded = isEncodedBallot(bytes) ? undefined : decodeTransaction(bytes)
        if (decoded?.ok && decoded.value.kind === 'motion') ids.push(transactionId(decoded.value))
      }
  return ids.filter((motionId) => formatIdPrefixQuery(motionId) === subject)
}
