/** Lists the index entries of a block that the node stores without executing it. */
import { unwrap } from '../../core/base/result.ts'
import { decodeBlock } from '../../core/ledger/blocks/block.ts'
import { isStub } from '../../core/ledger/blocks/cut-block.ts'
import { subjectsOf } from '../../core/ledger/blocks/election-index.ts'
import {
  decodeLazilyWithId,
  type FindBelenios,
  findWrappedBallotId,
} from '../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { CertifiedBlock } from '../../network/messages/blocks.ts'
import type { IndexedBlock } from '../../storage/types.ts'

/** The block must be verified, and may be cut. With `findElection`, the ids of ballots cost less. */
export function indexBlock(
  { block, certificate }: CertifiedBlock,
  findElection?: FindBelenios,
): IndexedBlock {
  const { header, transactions } = unwrap(decodeBlock(block))
  const ids: [index: number, id: Uint8Array][] = []
  const bodies: Transaction[] = []
  for (const [index, bytes] of transactions.entries()) {
    if (isStub(bytes)) continue
    const decoded = unwrap(decodeLazilyWithId(bytes, findElection))
    bodies.push(decoded.transaction)
    ids.push([index, decoded.hash])
    const wrapped = findWrappedBallotId(decoded)
    if (wrapped !== undefined) ids.push([index, wrapped])
  }
  const subjects = subjectsOf(bodies)
  return { height: header.height, block, certificate, transactionIds: [], otherIds: ids, subjects }
}
