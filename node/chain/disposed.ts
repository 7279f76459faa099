/** Applies a state's disposals and removals of files to what a node stores. */
import { concat, utf8 } from '../../core/base/bytes.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import { cutBlock } from '../../core/ledger/blocks/cut-block.ts'
import { subjectOf } from '../../core/ledger/blocks/election-index.ts'
import {
  countDisposals,
  isElectionDisposed,
  isTransactionDisposed,
  listDisposedElections,
  listRemovedFiles,
} from '../../core/ledger/disposal/subjects.ts'
import type { State } from '../../core/ledger/state/state.ts'
import { decodeTransaction, transactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { Block } from '../../core/ledger/types.ts'

/** Something that a node must erase. */
export interface Erasable {
  /** Its name in the store's note (`loadErasedSubjects`). */
  readonly subject: Uint8Array
  /** The election that is disposed of, or from which a file is removed. */
  readonly uuid: string
  /** The election's index in the state; undefined for a file. */
  readonly index?: number
}

/** Lists a state's disposed elections, and then its removals. Each has its own subject, even two removals from one file. */
export function listErasables(state: State): readonly Erasable[] {
  return [
    ...listDisposedElections(state).map((election) => ({ ...election, subject: subjectOf(election.uuid) })),
    ...listRemovedFiles(state).map(({ uuid, file }, position) => ({
      uuid,
      subject: sha256(concat(file, utf8(String(position)))),
    })),
  ]
}

/** Cuts all that a state has disposed of from a block that matches its header. Returns the same object if that is nothing. */
export function cutDisposed(state: State, block: Block): Block {
  if (countDisposals(state) === 0) return block
  return cutBlock(block, (bytes) => {
    const decoded = decodeTransaction(bytes)
    if (!decoded.ok) return false
    const transaction = decoded.value
    // A ballot's id is slow to compute.
    return transaction.kind === 'ballot'
      ? isElectionDisposed(state, transaction.ballot.uuid)
      : isTransactionDisposed(state, transaction, transactionId(transaction))
  })
}
