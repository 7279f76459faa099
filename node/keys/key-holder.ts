/**
 * The port through which a node uses its institution's keys, after CometBFT's `PrivValidator`. No request carries
 * bytes to sign: the holder derives bytes, domain and slot itself. A request names its key by the public key. This
 * file has the validator's half, and `trustee-port.ts` the trustee's.
 *
 * Requests and responses are plain data, so that the holder can become a process. The synchronous members only
 * read facts that the last response or change of keys has settled, so a remote holder's client can keep copies.
 */
import type { Statement } from '../../consensus/types.ts'
import type { CodedError, Result } from '../../core/base/result.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { Pulse } from '../../network/messages/pulse.ts'
import type { SigningSlot } from '../../storage/types.ts'

/** A response. The promise rejects only if the last-signed record cannot be written, which stops the node. */
export type Signing<T = Uint8Array> = Promise<
  Result<T, CodedError<'unknown-key' | 'closed' | 'slot-regression' | 'conflicting-statement'>>
>

type BodyOf<Kind> = Omit<Extract<Transaction, { kind: Kind }>, 'kind' | 'validator' | 'signature'>

export interface KeyHolder {
  /** Lists the validator's public keys, the oldest first. An observer has none. */
  listValidatorKeys(): readonly Uint8Array[]
  /** Returns the highest slot that the last-signed record covers, or the highest of all while it is locked. */
  lastSlot(): SigningSlot | undefined
  /** Whether the last-signed record covers a statement, so that this home may have signed it. */
  mayHaveSigned(statement: Statement): boolean

  /**
   * Signs a statement of consensus once the record durably covers it. A proposal or prepare binds the later votes
   * of its round to its block. Repeats the signatures for that block if asked again.
   */
  signStatement(validator: Uint8Array, statement: Statement): Signing
  signPulse(validator: Uint8Array, pulse: Omit<Pulse, 'signature'>): Signing
  /** Tells a recovering peer this node's height. Refuses if the record is more than one height above it. */
  signHeight(validator: Uint8Array, nonce: Uint8Array, height: number): Signing
  signFinding(validator: Uint8Array, finding: BodyOf<'finding'>): Signing<Transaction>
  signAcceptance(validator: Uint8Array, acceptance: BodyOf<'acceptance'>): Signing<Transaction>

  /** Waits for a running write of the record, and refuses all further requests. */
  close(): Promise<void>
}

/** The requests with which a validator recovers if it may have forgotten signatures (`../safety/restored-home.ts`). */
export interface RecordRecovery {
  readonly isLocked: boolean
  /** Whether the validator has begun to sign in this run. */
  readonly hasSigned: boolean
  /** The slot in the record. While the record is locked, the validator may have signed above it. */
  readonly savedSlot: SigningSlot | undefined
  /** Refuses all statements and heights from now on. */
  lock(): void
  /**
   * Durably bars all slots up to this one in a locked record, and returns the record's slot. A higher record stays,
   * unless `givesUpBlocks` is set and the operator's consent is on disk (`../home/consent.ts`).
   */
  saveBarrier(slot: SigningSlot, givesUpBlocks: boolean): Promise<SigningSlot>
  /** Removes the mark of a restored home, and signs above the barrier. Call it once the WAL is on disk too. */
  unlock(): Promise<void>
}
