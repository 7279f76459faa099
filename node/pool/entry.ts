/**
 * The pool's entries, the outcomes of offering a transaction, and the slots that limit competing
 * transactions.
 */
import { toHex, unwrap } from '../../core/base/index.ts'
import { EncodedBallot } from '../../core/election/index.ts'
import {
  type Decoded,
  decodeSparing,
  type FindBelenios,
  type RejectionCode,
  type State,
  type Transaction,
  voterNumber,
} from '../../core/ledger/index.ts'

export interface PoolOutcome {
  /** `known`: the transaction waits in the pool or is final. `busy`: no space at the moment, try again. */
  readonly code: 'accepted' | 'known' | 'busy' | RejectionCode
  readonly detail: string
  /**
   * Whether a ballot came with a wrong accelerator (extra data that speeds up verification). Honest nodes
   * never forward a wrong accelerator.
   */
  readonly hasWrongAccelerator?: true
}

/** The group and, for a ballot, the share (`shares.ts`) that a transaction belongs to if it proves valid. */
export interface Claim {
  readonly group: string
  readonly share: string | undefined
}

/** A key for transactions that compete with each other, such as one voter's ballots. See {@link slotOf}. */
export type Slot = string | number

export interface PoolEntry extends Decoded {
  /** Whether a client or this node submitted the transaction, so that this node must gossip it. */
  readonly isOurs: boolean
  readonly slot: Slot | undefined
  /** Whether this ballot is a repeat: its voter has another waiting or recent ballot (`shares.ts`). */
  readonly isRepeat?: true
}

/**
 * Returns the accelerator if its length fits the ballot, and the ballot has the form of a known election.
 * Does not check the accelerator's content. A fitting accelerator is at most twice as long as its ballot, so
 * the limits on the bytes of transactions also bound the memory for accelerators.
 */
export function fitting(
  transaction: Transaction,
  accelerator: Uint8Array | undefined,
): Uint8Array | undefined {
  if (accelerator === undefined || transaction.kind !== 'ballot') return undefined
  const { ballot } = transaction
  return ballot instanceof EncodedBallot && ballot.choiceEighths(accelerator) ? accelerator : undefined
}

/**
 * Whether these entries may keep pointing into the buffer of the network message that brought them, instead
 * of being copied. The whole buffer then stays in memory. So the entries must fill at least half of the
 * buffer. They must also be ballots of different voters in one election, because such ballots leave the pool
 * at about the same time.
 */
export function mayShareMessage(entries: readonly PoolEntry[]): boolean {
  const first = entries[0]?.transaction
  if (first?.kind !== 'ballot') return false
  let used = 0
  for (const { transaction, bytes, accelerator } of entries) {
    if (transaction.kind !== 'ballot' || transaction.ballot.uuid !== first.ballot.uuid) return false
    used += bytes.length + (fitting(transaction, accelerator)?.length ?? 0)
  }
  const areDifferent = new Set(entries.map(({ slot }) => slot)).size === entries.length
  return areDifferent && entries.every(({ bytes }) => bytes.buffer.byteLength <= 2 * used)
}

/**
 * Returns the entry with `beside` as its accelerator, which is copied unless the entry already has it. The
 * entry must not have `isRepeat`, because that field is dropped.
 */
export function withAccelerator(entry: PoolEntry, beside: Uint8Array | undefined): PoolEntry {
  if (beside === entry.accelerator) return entry
  const { transaction, bytes, hash, id, isOurs, slot } = entry
  return { transaction, bytes, hash, id, isOurs, slot, accelerator: beside && new Uint8Array(beside) }
}

/**
 * Returns an entry with its own copy of the bytes. A view into the network message would keep the whole
 * message in memory, and the pool's limits do not count that memory.
 */
export function detached(
  entry: PoolEntry,
  beside: Uint8Array | undefined,
  electionBy: FindBelenios,
): PoolEntry {
  const { hash, id, isOurs, slot } = entry
  const bytes = new Uint8Array(entry.bytes)
  // Decode a ballot again from the copy, because a decoded ballot points into its bytes. Other decoded
  // transactions keep no such pointers.
  const transaction =
    entry.transaction.kind === 'ballot' ? unwrap(decodeSparing(bytes, electionBy)) : entry.transaction
  const accelerator = beside && new Uint8Array(beside)
  const own = { transaction, bytes, hash, id, isOurs, slot, accelerator }
  return entry.isRepeat ? { ...own, isRepeat: true } : own
}

/**
 * Rejections that do not depend on the state. If a peer forwards a transaction with one of these faults, the
 * peer did not check it.
 */
const NEVER_VALID: ReadonlySet<PoolOutcome['code']> = new Set<PoolOutcome['code']>([
  'malformed',
  'bad-signature',
  'ballot-invalid',
  'key-invalid',
  // A key ceremony's message is checked against the data of the attempt that it names. That data never
  // changes, so the result of the check never changes either.
  'ceremony-invalid',
])

/**
 * Rejections that can be temporary: the transaction may become valid at a later block time, or after another
 * transaction is final.
 */
export const MAY_BECOME_VALID: ReadonlySet<RejectionCode> = new Set<RejectionCode>([
  'unknown-election',
  'wrong-phase',
  'roll-incomplete',
  'not-open',
  'unknown-motion',
  'wrong-version',
  'too-often',
])

/** Whether a transaction with this outcome is invalid in every state, so that no honest peer forwards it. */
export function isNeverValid(code: PoolOutcome['code']): boolean {
  return NEVER_VALID.has(code)
}

/**
 * Whether a transaction is a validator's governance transaction, or evidence against a validator. The pool
 * reserves space for these transactions.
 */
export function isAboutValidators(transaction: Transaction): boolean {
  return 'validator' in transaction
}

/**
 * Returns the key of a transaction's slot. A slot groups competing transactions, of which only one will
 * count, so the pool holds only a few in each slot.
 *
 * There are slots for a voter's ballots, a trustee's transactions for one duty, evidence against one
 * validator, and one validator's motions, approvals and acceptances. Rolls and lists of struck-off voters
 * have no slot, because they consist of many transactions. Drafts have none, because only an administrator
 * can send them.
 */
export function slotOf(transaction: Transaction, state: State): Slot | undefined {
  switch (transaction.kind) {
    case 'ballot':
      return voterNumber(state, transaction.ballot)
    case 'evidence':
      return `evidence/${toHex(transaction.validator)}`
    case 'motion':
      return `motion/${toHex(transaction.validator)}`
    case 'approval':
      return `approval/${toHex(transaction.motion)}/${toHex(transaction.validator)}`
    case 'acceptance':
      return `acceptance/${toHex(transaction.validator)}`
    case 'draft':
    case 'rollChunk':
    case 'rollSignature':
    case 'rollStrike':
    case 'ticketStrike':
      return undefined
    case 'ticketShuffle':
    case 'ticketDecryption':
      return `${transaction.uuid}/${transaction.kind}/${transaction.batch}/${toHex(transaction.trustee)}`
    case 'paperTotals':
      return `${transaction.uuid}/${transaction.kind}/${toHex(transaction.registrar)}`
    default:
      return `${transaction.uuid}/${transaction.kind}/${toHex(transaction.trustee)}`
  }
}
