/** Checks the size, the cost and the order of a block's transactions. */

import { addTo } from '../../base/collections.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { rulesOfKind } from '../kinds/kinds.ts'
import * as limits from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { findElectionEntry, nextBlockRulesOf, nextVersionContextOf, type State } from '../state/state.ts'
import type { Decoded } from '../transactions/decoded.ts'
import type { CeremonySize, CostFactors } from '../transactions/kind.ts'
import type { Transaction } from '../transactions/transaction.ts'
import type { BlockRejection } from '../types.ts'

/**
 * Tracks the room left in a block. A proposer uses it to fill a block, and a validator to check a block's
 * limits.
 */
export interface BlockRoom {
  /** Whether a transaction fits. */
  fits(transaction: Transaction, bytes: Uint8Array): boolean
  /** Reserves room for a transaction if it fits. Returns whether it fitted. */
  takes(transaction: Transaction, bytes: Uint8Array): boolean
}

/** Returns the room in an empty block that follows `state`, under that block's protocol version. */
export function createCapacityTracker(state: State): BlockRoom {
  return blockRoom(applies('ceremonyCosts', nextVersionContextOf(state)) ? state : undefined)
}

/**
 * Returns the room of an empty block. Without `state`, the costs that grow with the size of a key ceremony
 * are not counted, and each roll entry counts as a point.
 */
export function blockRoom(state?: State): BlockRoom {
  /** The number of `ceremonyKey` transactions in this block so far, by election. */
  const ceremonyKeyCounts = new Map<string, number>()
  const { rollEntriesPerPoint = 1 } = (state && nextBlockRulesOf(state)) ?? {}
  const prices: CostFactors = {
    rollEntriesPerPoint,
    ceremonyOf: (uuid) => state && measureCeremony(state, uuid, ceremonyKeyCounts.get(uuid) ?? 0),
  }
  const costOf = (transaction: Transaction): number => {
    const { cost } = rulesOfKind(transaction.kind)
    return cost === 'none' ? 0 : cost(transaction, prices)
  }

  let count = 0
  let bytes = limits.BLOCK_OVERHEAD_BYTES
  let points = 0
  const fits: BlockRoom['fits'] = (transaction, encoded) =>
    count < limits.MAX_BLOCK_TRANSACTIONS &&
    bytes + encoded.length + limits.TRANSACTION_OVERHEAD_BYTES <= limits.MAX_BLOCK_BYTES &&
    points + costOf(transaction) <= limits.MAX_BLOCK_POINTS
  const takes: BlockRoom['takes'] = (transaction, encoded) => {
    if (!fits(transaction, encoded)) return false

    count += 1
    bytes += encoded.length + limits.TRANSACTION_OVERHEAD_BYTES
    points += costOf(transaction)
    if (transaction.kind === 'ceremonyKey') addTo(ceremonyKeyCounts, transaction.uuid)
    return true
  }
  return { fits, takes }
}

/**
 * Returns the size of an election's key ceremony before the block, with the block's keys so far.
 *
 * If an attempt begins in this same block, `state` does not contain it yet, so its keys cost too little. That
 * does no harm: the block must then also contain the attempt's dealings, which cost more than the difference.
 */
function measureCeremony(state: State, uuid: string, keysInBlock: number): CeremonySize {
  const election = findElectionEntry(state, uuid)
  const members = election?.ceremony.members ?? []
  return {
    threshold: election?.record.draft.trusteeThreshold ?? 0,
    members: members.length,
    keys: members.filter(({ key }) => key !== undefined).length + keysInBlock,
  }
}

/** Checks the limits and the order of a block's transactions: ballots come last, ascending by id (T34). */
export function checkArrangement(
  state: State,
  transactions: readonly Decoded[],
): Result<void, BlockRejection> {
  const room = createCapacityTracker(state)
  for (let i = 0; i < transactions.length; i++) {
    const current = transactions[i]!
    if (!room.takes(current.transaction, current.bytes))
      return refuse('too-large', `transaction ${i} is one more than a block may hold`)
    if (i > 0 && !isPairInOrder(transactions[i - 1]!, current))
      return refuse('wrong-order', `transaction ${i}: ballots come last, strictly ascending by id`)
  }
  return ok(undefined)
}

function isPairInOrder(previous: Decoded, next: Decoded): boolean {
  if (previous.transaction.kind !== 'ballot') return true
  return next.transaction.kind === 'ballot' && previous.id < next.id
}
