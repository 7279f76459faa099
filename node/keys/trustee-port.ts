/**
 * Defines the trustee's half of the port: all that other code can ask of a trustee's secrets. `trustee/` has
 * the adapter.
 *
 * A request only names its subject. The holder reads the election, the tally and the ballot from its own
 * board, so a caller chooses when the holder acts, but never on which data.
 */
import type { CodedError, Result } from '../../core/base/result.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'

/** A duty for which a trustee submits one transaction. */
export interface DueDuty {
  /** Names the duty in a request: a hash of all data that its transaction depends on. */
  readonly key: string
  /** The request that creates the transaction. */
  readonly request: 'takeCeremonyStep' | 'shuffleOrDecrypt' | 'openTickets'
  /** The public key of the election's administrator, in hexadecimal. */
  readonly administrator: string
  /** Whether the duty has no step or turn that the trustee could miss. */
  readonly canWait?: boolean
  /** Whether other trustees will probably make the duty needless. */
  readonly isStandby?: boolean
  /** Fields for the log. */
  readonly fields: { readonly election: string; readonly [name: string]: string | number }
}

/**
 * Why a trustee has no secrets for an election:
 * - `forgotten`: it has destroyed the key of the election's month.
 * - `too-far`: the election closes too far in the future for a month key.
 * - `other-seed`: its published keys do not match the keys of its home, so an operator must step in.
 */
export type NoSecrets = CodedError<'forgotten' | 'too-far' | 'other-seed'>
/** `later`: try again later. `refused`: the trustee must not create the transaction. */
export type DutyRejection = CodedError<'later' | 'refused'> | NoSecrets
export type DutyResult = Result<Transaction, DutyRejection>

/**
 * Holds the secrets of one trustee key. A request for a duty gives undefined while the holder waits, or if the
 * latest `readDuties` has not listed that key for that request.
 */
export interface TrusteeKeyHolder {
  readonly publicKey: Uint8Array
  /** Reads the board, and ends the background work of duties that are gone. */
  readDuties(): Promise<readonly DueDuty[]>
  /** Answers a step of a key ceremony, and records the answer first. */
  takeCeremonyStep(key: string): Promise<DutyResult | undefined>
  /** Returns a tally's decryption, or the next part of a shuffle or decryption. Records a decryption first. */
  shuffleOrDecrypt(key: string): Promise<DutyResult | undefined>
  /** Shuffles or decrypts a batch of tickets. Records a decryption first. */
  openTickets(key: string): Promise<DutyResult | undefined>
  /**
   * Enclose the requests for an administrator's duties. Those that had to wait for the operator then replace
   * the administrator's entries in the operator's list.
   */
  beginPass(administrator: string): Promise<void>
  finishPass(administrator: string): Promise<void>
  /** Sets the function to call when a wait may have ended, for one administrator's elections or for all. */
  onChange(listener: (administrator?: string) => void): void
  /** Ends all background work for good. */
  stop(): Promise<void>
}

/** Names a voter's ballot. `host` has asked, and pays if the lists of an ended election must be loaded. */
export interface BallotRequest {
  readonly uuid: string
  readonly credential: Uint8Array
  readonly host: string
}

export interface CountingBallot {
  readonly id: Uint8Array
  /** The public key of the election's administrator. */
  readonly administrator: Uint8Array
}

export type EnvelopeResult<T> = Result<T, CodedError<'refused'>>

/** Holds the shares that a node's trustees have of the keys of return codes. */
export interface EnvelopeKeyHolder {
  /** Returns the proof that the holder has its share for an election. */
  proveReturnShare(uuid: string): Promise<EnvelopeResult<Uint8Array>>
  /** Returns the ballot for which the holder would seal envelopes now. */
  findCountingBallot(request: BallotRequest): Promise<EnvelopeResult<CountingBallot>>
  /** Seals the envelopes of the ballot with this id, if `findCountingBallot` still gives that ballot. */
  sealEnvelopes(request: BallotRequest, id: Uint8Array): Promise<EnvelopeResult<Uint8Array>>
}
