/** Makes blocks and lists of transactions from plain values. The product works on encoded and flat forms. */

import type { RollEntry } from '../../../core/election/types.ts'
import { flatRoll, hashedRoll } from '../../../core/election/voters/roll.ts'
import { type Built, buildWholeBlock } from '../../../core/ledger/blocks/build.ts'
import { MAX_BATCH_TICKETS, MAX_STRIKES } from '../../../core/ledger/limits.ts'
import { sortAndChunkCredentials } from '../../../core/ledger/paper/paper.ts'
import { type Chunk, chunkCount, rollChunk } from '../../../core/ledger/state/pending-roll.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import { attachId, type Decoded } from '../../../core/ledger/transactions/decoded.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction, type Unsigned } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Block, ExecutionInputs } from '../../../core/ledger/types.ts'

/** Builds a block like {@link buildWholeBlock}, but first encodes the transactions and computes their ids. */
export function buildBlock(
  state: State,
  candidates: readonly Transaction[],
  time: number,
  inputs: ExecutionInputs,
): Built<Block> {
  const built = buildWholeBlock(state, candidates.map(encodeWithId), time, inputs)
  const { header, transactions } = built.block
  return { ...built, block: { header, transactions: transactions.map(({ bytes }) => bytes) } }
}

export function encodeWithId(transaction: Transaction): Decoded {
  return attachId(transaction, encodeTransaction(transaction))
}

/** Returns every {@link rollChunk} of a roll. `entries` may have any order. */
export function splitRoll(
  uuid: string,
  registrar: Uint8Array,
  entries: readonly RollEntry[],
  isWeighted: boolean,
): readonly Unsigned<Chunk>[] {
  const roll = hashedRoll(flatRoll(entries, isWeighted))
  return Array.from({ length: chunkCount(roll) }, (_, index) => rollChunk(uuid, registrar, roll, index))
}

/**
 * Splits credentials into unsigned `rollStrike` transactions with at most `MAX_STRIKES` credentials each.
 * `credentials` may be in any order, but must not contain duplicates.
 */
export function splitStrikes(
  uuid: string,
  registrar: Uint8Array,
  credentials: readonly Uint8Array[],
): readonly Unsigned<TransactionOf<'rollStrike'>>[] {
  const lists = sortAndChunkCredentials(credentials, MAX_STRIKES)
  return lists.map((list) => ({ kind: 'rollStrike', uuid, registrar, credentials: list }))
}

/**
 * Splits tickets into unsigned `ticketStrike` transactions of at most `MAX_BATCH_TICKETS` each. `tickets` may
 * have any order, but no duplicates.
 */
export function splitTicketStrikes(
  uuid: string,
  registrar: Uint8Array,
  tickets: readonly Uint8Array[],
): readonly Unsigned<TransactionOf<'ticketStrike'>>[] {
  const lists = sortAndChunkCredentials(tickets, MAX_BATCH_TICKETS)
  return lists.map((list) => ({ kind: 'ticketStrike', uuid, registrar, tickets: list }))
}
