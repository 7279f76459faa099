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
  /** Whether the transaction came with a wrong accelerator. Honest nodes never forward one. */
  readonly hasWrongAccelerator?: true
}

/** The group (`shares.ts`) that an unverified transaction names, and its share if it is a ballot. */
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
  /** Whether this ballot waits in its election's share for repeats (`shares.ts`). */
  readonly isRepeat?: true
}

/**
 * Returns an unchecked accelerator if its length fits the ballot, and the ballot has the form of a known
 * election. The length is at most twice the ballot's, so each limit on transactions' bytes also bounds
 * accelerators.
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
 * Whether these entries can stay views into their message, which saves copying them. They must fill half of
 * the message, and be ballots of different voters in one election, so that they leave the pool at about the
 * same time.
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
 * Returns the entry of a voter's first ballot with this accelerator. Copies it unless it came with the
 * ballot.
 */
export function withAccelerator(entry: PoolEntry, beside: Uint8Array | undefined): PoolEntry {
  if (beside === entry.accelerator) return entry
  const { transaction, bytes, hash, id, isOurs, slot } = entry
  return { transaction, bytes, hash, id, isOurs, slot, accelerator: beside && new Uint8Array(beside) }
}

/** Copies an entry's bytes. A view would keep the whole message in memory, which the pool does not count. */
export function detached(
  entry: PoolEntry,
  beside: Uint8Array | undefined,
  electionBy: FindBelenios,
): PoolEntry {
  const { hash, id, isOurs, slot } = entry
  const bytes = new Uint8Array(entry.bytes)
  // Only ballots refer to their bytes.
  const transaction =
    entry.transaction.kind === 'ballot' ? unwrap(decodeSparing(bytes, electionBy)) : entry.transaction
  const accelerator = beside && new Uint8Array(beside)
  const own = { transaction, bytes, hash, id, isOurs, slot, accelerator }
  return entry.isRepeat ? { ...own, isRepeat: true } : own
}

/** Rejections that hold in every state. A peer that forwards such a transaction did not check it. */
const NEVER_VALID: ReadonlySet<PoolOutcome['code']> = new Set<PoolOutcome['code']>([
  'malformed',
  'bad-signature',
  'ballot-invalid',
  'key-invalid',
  // A ceremony message is checked against its own attempt, which no longer changes.
  'ceremony-invalid',
])

/** Rejections that a later block time or an earlier block may remove. */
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

/** Whether a transaction governs the network or convicts a validator. The pool keeps space for these. */
export function isAboutValidators(transaction: Transaction): boolean {
  return 'validator' in transaction
}

/**
 * Returns the key of a transaction's slot. Only a few transactions may wait in a slot, because only one will
 * count. Slots exist for a voter's ballots, a trustee's transactions for one duty, evidence against one
 * validator, and one validator's motions, approvals and acceptances. Rolls and strikes have no slot because
 * they have many chunks, and drafts have none because they need an administrator.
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
