/** Lists the index entries of a block that the node stores without executing it. */
import { unwrap } from '../../core/base/index.ts'
import {
  decodeBlock,
  decodeLazilyWithId,
  type FindBelenios,
  findWrappedBallotId,
  isStub,
  subjectsOf,
  type Transaction,
} from '../../core/ledger/index.ts'
import type { CertifiedBlock } from '../../network/index.ts'
import type { IndexedBlock } from '../../storage/index.ts'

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
