/** Defines the mempool's record of a transaction, and the outcomes that the mempool reports to senders. */
import { assert } from '../../core/base/assert.ts'
import type { Chain } from '../chain/chain.ts'
import { ON_BOARD } from './admission.ts'
import type { BallotTimes } from './ballot-times.ts'
import type { MempoolEntry, MempoolOutcome } from './entry.ts'
import type { LinkedListNode } from './linked-list.ts'

/**
 * The mempool's record of a transaction that is being verified or is waiting for a block. For a brief moment,
 * a transaction can be in both states.
 */
export interface HeldTransaction {
  entry: MempoolEntry
  /**
   * The copy of the entry that `Mempool.find` returns while the transaction is being verified. It is made only
   * once, because a block can name the same transaction thousands of times.
   */
  copy?: MempoolEntry | undefined
  /** The chain's height when the transaction passed the ledger's cheap checks. */
  readonly height: number
  /** When it arrived, by the wall clock. */
  readonly time: number
  /** Undefined unless it is a ballot. A ballot that a rule defers to the next minute is not timed. */
  times: BallotTimes | undefined
  /** The outcome of the cheap checks. */
  readonly admission: MempoolOutcome
  /**
   * The name of the transaction's group, if the transaction uses that group's guaranteed space (`space.ts`).
   */
  readonly minimumGroup: string | undefined
  isVerifying: boolean
  /** Whether the transaction came by gossip first, and then also from a client or from this node. */
  isAdopted: boolean
  /** The transaction's place in its queue (`shares.ts`). Defined only while it waits for a block. */
  link: LinkedListNode<MempoolEntry> | undefined
  /** Set when the verification begins; resolves when it is over. */
  settled: Promise<void> | undefined
  /** The outcome for the transaction's sender. Undefined until the verification is over. */
  outcome: MempoolOutcome | undefined
}

/**
 * The result of the cheap checks on an offered transaction. It is one of:
 * - the outcome, if no verification is needed;
 * - the record of a new transaction that is now being verified;
 * - the record of an identical transaction that arrived earlier (`duplicateOf`).
 */
export type PrecheckResult = MempoolOutcome | HeldTransaction | { readonly duplicateOf: HeldTransaction }

export const KNOWN: MempoolOutcome = { code: 'known', detail: 'waiting for a block' }
export const BUSY: MempoolOutcome = {
  code: 'busy',
  detail: 'the pool, or the share of this election or sender, is full',
}
export const SLOT_FULL: MempoolOutcome = {
  code: 'busy',
  detail: 'others for the same purpose wait for a block',
}
/**
 * The outcome for the transactions that the mempool skips after it has found too many malformed ones in a
 * batch. The code is `busy`, not `malformed`, so that the sender is not blamed. The sender may be an honest
 * node that could not check the whole batch, and forwarded it because of one good transaction.
 */
export const UNREAD: MempoolOutcome = {
  code: 'busy',
  detail: 'not read, because many before it were malformed',
}
const BOARD_UNKNOWN: MempoolOutcome = {
  code: 'busy',
  detail: 'the election has ended, and this node has not fetched its board yet',
}
export const RATE_LIMITED: MempoolOutcome = { code: 'busy', detail: 'too many transactions from this peer' }

/** Waits until the offered transactions are verified, and returns their outcomes in order. */
export async function awaitMempoolOutcomes(
  prechecks: readonly PrecheckResult[],
  chain: Pick<Chain, 'isTransactionFinal'>,
): Promise<readonly MempoolOutcome[]> {
  const waits = new Set<Promise<void> | undefined>()
  for (let i = 0; i < prechecks.length; i++) waits.add(heldTransactionOfPrecheck(prechecks[i]!)?.settled)
  await Promise.all(waits)

  const outcomes = prechecks.map(mempoolOutcomeOfPrecheck)
  for (let i = 0; i < outcomes.length; i++) {
    const { code, detail, unlessFinal } = outcomes[i]!
    if (unlessFinal === undefined) continue
    const isFinal = await chain.isTransactionFinal(unlessFinal)
    if (isFinal === undefined) outcomes[i] = BOARD_UNKNOWN
    else outcomes[i] = isFinal ? ON_BOARD : { code, detail }
  }
  return outcomes
}

function heldTransactionOfPrecheck(precheck: PrecheckResult): HeldTransaction | undefined {
  if ('duplicateOf' in precheck) return precheck.duplicateOf
  return 'entry' in precheck ? precheck : undefined
}

function mempoolOutcomeOfPrecheck(precheck: PrecheckResult): MempoolOutcome {
  if ('code' in precheck) return precheck

  const outcome = heldTransactionOfPrecheck(precheck)?.outcome
  assert(outcome !== undefined, 'a verified transaction has an outcome')
  if (!('duplicateOf' in precheck)) return outcome

  // Leave out `hasWrongAccelerator`. Only the first copy's accelerator was checked, and the duplicate may
  // have come with a different one.
  const { hasWrongAccelerator: _, ...duplicateOutcome } = outcome
  return outcome.code === 'accepted' ? KNOWN : duplicateOutcome
}
