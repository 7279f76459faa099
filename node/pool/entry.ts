/** The pool's entries, the outcomes of offered transactions, and which transactions share a limit. */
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
   * Whether the transaction came with a wrong accelerator. Honest nodes never forward a wrong accelerator.
   */
  readonly hasWrongAccelerator?: true
}

/** The group (`shares.ts`) that an unverified transaction claims. For a ballot, also its share. */
export interface Claim {
  readonly group: string
  readonly share: string | undefined
}

/** See {@link slotOf}. */
export type Slot = string | number

export interface PoolEntry extends Decoded {
  /** Whether a client or this node submitted the transaction, so that this node must gossip it. */
  readonly isOurs: boolean
  readonly slot: Slot | undefined
  /** Whether this ballot is a repeat: its voter has another waiting or recent ballot (`shares.ts`). */
  readonly isRepeat?: true
}

/**
 * Returns the accelerator if the ballot has the form of a known election and the accelerator's length fits
 * the ballot. Does not check the accelerator's content. A fitting accelerator is at most twice as long as its
 * ballot, so each limit on the bytes of transactions also bounds the accelerators.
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
 * Whether these entries may keep pointing into the buffer of their message instead of being copied. The whole
 * buffer then stays in memory. So the entries must fill at least half of it, and must be ballots of different
 * voters in one election, which leave the pool at about the same time.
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
 * Returns the entry of a ballot that is not a repeat, with `beside` as its accelerator. Copies the
 * accelerator unless it arrived with the ballot.
 */
export function withAccelerator(entry: PoolEntry, beside: Uint8Array | undefined): PoolEntry {
  if (beside === entry.accelerator) return entry
  const { transaction, bytes, hash, id, isOurs, slot } = entry
  return { transaction, bytes, hash, id, isOurs, slot, accelerator: beside && new Uint8Array(beside) }
}

/**
 * Returns an entry with its own copy of the bytes. A view into the message would keep the whole message in
 * memory, and the pool does not count that memory.
 */
export function detached(
  entry: PoolEntry,
  beside: Uint8Array | undefined,
  electionBy: FindBelenios,
): PoolEntry {
  const { hash, id, isOurs, slot } = entry
  const bytes = new Uint8Array(entry.bytes)
  // Decode a ballot again from the copy, because a decoded ballot points into its bytes. Other transactions
  // do not.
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
  // A ceremony message is checked against the attempt that it names, and that attempt's data no longer
  // changes.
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
 * Whether a transaction governs the network or convicts a validator. The pool reserves space for these
 * transactions.
 */
export function isAboutValidators(transaction: Transaction): boolean {
  return 'validator' in transaction
}

/**
 * Returns the key of a transaction's slot. A slot groups transactions of which only one will count, so only a
 * few may wait in it. Slots exist for a voter's ballots, a trustee's transactions for one duty, evidence
 * against one validator, and one validator's motions, approvals and acceptances. Rolls and strikes have no
 * slot because they have many chunks, and drafts have none because only an administrator can send them.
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
