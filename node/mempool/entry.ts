/**
 * Defines the mempool's entries, the outcomes of offering a transaction to the mempool, and slots. A slot
 * groups transactions that compete with each other, so that the mempool can limit their number.
 */
import { toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { EncodedBallot } from '../../core/election/ballots/encoded-ballot.ts'
import { type State, voterNumber } from '../../core/ledger/state/state.ts'
import { type Decoded, decodeLazily, type FindBelenios } from '../../core/ledger/transactions/decoded.ts'
import type { RejectionCode, Transaction } from '../../core/ledger/transactions/transaction.ts'
import { PIECES_AT_ONCE } from '../chain/limits.ts'

export interface MempoolOutcome {
  /**
   * `known` means that the transaction is already in the mempool or final. `busy` means that there is no
   * space at the moment, and the sender should try again.
   */
  readonly code: 'accepted' | 'known' | 'busy' | RejectionCode
  readonly detail: string
  /**
   * Whether a ballot came with a wrong accelerator (extra data that speeds up verification). Honest nodes
   * never forward a wrong accelerator.
   */
  readonly hasWrongAccelerator?: true
  /**
   * The id of a refused ballot whose board is not in memory. Before the mempool answers, it looks the id up
   * in the database's index, which costs far less than loading the board.
   */
  readonly unlessFinal?: Uint8Array
}

/**
 * The group (`shares.ts`) that a transaction will belong to if it proves valid. For a ballot, the claim also
 * names the share.
 */
export interface QuotaClaim {
  readonly group: string
  readonly share: string | undefined
}

/** A key for transactions that compete with each other. Only a voter's is a number. See {@link mempoolSlotOf}. */
export type MempoolSlot = string | number

export interface MempoolEntry extends Decoded {
  /** Whether the transaction came from a client or from this node itself. If so, this node must gossip it. */
  readonly isOurs: boolean
  readonly slot: MempoolSlot | undefined
  /** Whether this ballot is a repeat: its voter has another waiting or recent ballot (`shares.ts`). */
  readonly isRepeat?: true
}

/**
 * Returns the accelerator (extra data that speeds up verification) if it has the right length for the ballot
 * and the ballot matches the format of a known election. Does not check the accelerator's content. An
 * accelerator of the right length is at most twice as long as its ballot, so the mempool's size limits for
 * transactions also bound the memory used by accelerators.
 */
export function selectFittingAccelerator(
  transaction: Transaction,
  accelerator: Uint8Array | undefined,
): Uint8Array | undefined {
  if (accelerator === undefined || transaction.kind !== 'ballot') return undefined
  const { ballot } = transaction
  return ballot instanceof EncodedBallot && ballot.fitsAccelerator(accelerator) ? accelerator : undefined
}

/**
 * Whether these entries may keep pointing into the buffer of the network message that they arrived in,
 * instead of being copied. That keeps the whole buffer in memory, so the entries must fill at least half of
 * it. They must also be ballots of different voters in one election, because such ballots leave the mempool
 * at about the same time.
 */
export function canShareBytes(entries: readonly MempoolEntry[]): boolean {
  const first = entries[0]?.transaction
  if (first?.kind !== 'ballot') return false

  let usedBytes = 0
  for (let i = 0; i < entries.length; i++) {
    const { transaction, bytes, accelerator } = entries[i]!
    if (transaction.kind !== 'ballot' || transaction.ballot.uuid !== first.ballot.uuid) return false
    usedBytes += bytes.length + (selectFittingAccelerator(transaction, accelerator)?.length ?? 0)
  }

  const areVotersDistinct = new Set(entries.map(({ slot }) => slot)).size === entries.length
  return areVotersDistinct && entries.every(({ bytes }) => bytes.buffer.byteLength <= 2 * usedBytes)
}

/**
 * Returns the entry with a copy of this accelerator, or unchanged if it has the accelerator already. Do not
 * pass an entry with `isRepeat` set, because the new entry would lose that field.
 */
export function attachAcceleratorToEntry(
  entry: MempoolEntry,
  accelerator: Uint8Array | undefined,
): MempoolEntry {
  if (accelerator === entry.accelerator) return entry

  const { transaction, bytes, hash, id, isOurs, slot } = entry
  return {
    transaction,
    bytes,
    hash,
    id,
    isOurs,
    slot,
    accelerator: accelerator && new Uint8Array(accelerator),
  }
}

/**
 * Returns an entry with its own copy of the bytes. A view into the network message would keep the whole
 * message in memory, and the mempool's limits do not count that memory.
 */
export function copyMempoolEntry(
  entry: MempoolEntry,
  accelerator: Uint8Array | undefined,
  findElection: FindBelenios,
): MempoolEntry {
  const { hash, id, isOurs, slot } = entry
  const bytes = new Uint8Array(entry.bytes)

  // Decode a ballot again from the copied bytes, because a decoded ballot keeps references into the bytes
  // that it was decoded from. Other transactions keep no such references.
  const transaction =
    entry.transaction.kind === 'ballot' ? unwrap(decodeLazily(bytes, findElection)) : entry.transaction
  // A wrapped ballot's id is not `hash`, and costs as much as verifying its limit proof.
  if (transaction.kind === 'ballot' && transaction.ballot instanceof EncodedBallot)
    transaction.ballot.adoptId((entry.transaction as typeof transaction).ballot)

  const copy = {
    transaction,
    bytes,
    hash,
    id,
    isOurs,
    slot,
    accelerator: accelerator && new Uint8Array(accelerator),
  }
  return entry.isRepeat ? { ...copy, isRepeat: true } : copy
}

/**
 * Rejections that do not depend on the state. If a peer forwards a transaction with one of these faults, the
 * peer did not check it.
 */
const NEVER_VALID: ReadonlySet<MempoolOutcome['code']> = new Set<MempoolOutcome['code']>([
  'malformed',
  'bad-signature',
  'ballot-invalid',
  'key-invalid',
  // A key ceremony's message names one attempt at the ceremony, and is checked against that attempt's data.
  // That data never changes, so the result of the check never changes either.
  'ceremony-invalid',
])

/**
 * Rejections that can be temporary: the transaction may become valid at a later block time, or after another
 * transaction is final.
 */
export const MAY_BECOME_VALID: ReadonlySet<MempoolOutcome['code']> = new Set<RejectionCode>([
  'unknown-election',
  'wrong-phase',
  'roll-incomplete',
  'files-missing',
  'not-open',
  'unknown-motion',
  'wrong-version',
  'too-often',
])

/** Whether a transaction with this outcome is invalid in every state, so that no honest peer forwards it. */
export function isAlwaysInvalidCode(code: MempoolOutcome['code']): boolean {
  return NEVER_VALID.has(code)
}

/**
 * Whether a transaction is a validator's governance transaction, or evidence against a validator. The mempool
 * reserves space for these transactions.
 */
export function isGovernanceOrEvidence(transaction: Transaction): boolean {
  return 'validator' in transaction
}

/**
 * Returns the key of a transaction's slot. A slot groups competing transactions. Only one of them will count,
 * so the mempool holds only a few in each slot.
 *
 * For example, one voter's ballots share a slot. So do a trustee's transactions for one duty, and all
 * evidence against one validator. A validator's motions, approvals and acceptances have slots too. Rolls and
 * lists of struck-off voters have no slot, because each consists of many transactions. Drafts and requests
 * have none, because only an administrator or registrar can send them, within its own share.
 */
export function mempoolSlotOf(transaction: Transaction, state: State): MempoolSlot | undefined {
  switch (transaction.kind) {
    case 'ballot':
      return voterNumber(state, transaction.ballot)
    case 'evidence':
    case 'motion':
    case 'acceptance':
      return `${transaction.kind}/${toHex(transaction.validator)}`
    case 'approval':
      return `approval/${toHex(transaction.motion)}/${toHex(transaction.validator)}`
    case 'draft':
    case 'request':
    case 'change':
    case 'rollChunk':
    case 'rollSignature':
    case 'rollStrike':
    case 'ticketStrike':
      return undefined
    case 'ticketShuffle':
    case 'ticketDecryption':
      return electionSlotOf(transaction, transaction.batch, toHex(transaction.trustee))
    case 'draftWithdrawal':
    case 'returnKey':
      return electionSlotOf(transaction)
    case 'filePiece':
      return electionSlotOf(transaction, transaction.index)
    case 'mixingPiece':
      return electionSlotOf(transaction, transaction.owner, transaction.index % PIECES_AT_ONCE)
    case 'finding':
      return electionSlotOf(transaction, toHex(transaction.validator))
    case 'hold':
      return electionSlotOf(transaction, toHex(transaction.holder))
    case 'paperTotals':
      return electionSlotOf(transaction, toHex(transaction.registrar))
    default:
      return electionSlotOf(transaction, toHex(transaction.trustee))
  }
}

function electionSlotOf(
  { uuid, kind }: { readonly uuid: string; readonly kind: string },
  ...details: readonly (string | number)[]
): string {
  return [uuid, kind, ...details].join('/')
}
