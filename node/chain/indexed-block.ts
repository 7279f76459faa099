/** Lists the index entries of a block that the node stores without executing it. */
import { unwrap } from '../../core/base/index.ts'
import {
  decodeBlock,
  decodeLazilyWithId,
  type FindBelenios,
  findWrappedBallotId,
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
    const decoded = decodeLazilyWithId(bytes, findElection)
    if (!decoded.ok) continue
    bodies.push(decoded.value.transaction)
    ids.push([index, decoded.value.hash])
    const wrapped = findWrappedBallotId(decoded.value)
    if (wrapped !== undefined) ids.push([index, wrapped])
  }
  const subjects = subjectsOf(bodies)
  return { height: header.height, block, certificate, transactionIds: [], otherIds: ids, subjects }
}
