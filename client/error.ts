/** The client's only error class, and its codes. */
import type { Refusal, Result } from '../core/base/index.ts'

/** Machine-readable cause of a {@link PsephosError}; `message` has the explanation for people. */
export type PsephosErrorCode =
  /** The genesis file is not valid. */
  | 'genesis-invalid'
  /** The genesis file, the store or the receipt belongs to another network than the expected one. */
  | 'wrong-network'
  /** No peer answers, or this platform can dial none of the addresses. */
  | 'no-peer'
  /** No peer gave an answer with valid proofs. */
  | 'untrusted-answer'
  /** A quorum signed two conflicting chains. All later calls of this client fail. */
  | 'fork'
  /** The newest trusted block header is older than `trustingPeriodMs`. */
  | 'expired'
  /** The network uses a protocol version that this release does not know; the message names the version. */
  | 'upgrade-needed'
  /** A quorum certified a board from which previously certified ballots are missing. */
  | 'rewritten'
  /** A quorum certified a result that does not follow from the partial decryptions. */
  | 'result-wrong'
  /**
   * A quorum certified a board that lacks a ballot of a voter who was not struck off, or contains a ballot of
   * a struck-off voter.
   */
  | 'urn-wrong'
  /** The election has no result yet. */
  | 'not-tallied'
  /** There is no election with this id. */
  | 'unknown-election'
  /** The election accepts no ballots now: it has not opened yet, is closed or was abandoned. */
  | 'not-open'
  /** Nobody can enrol in the election now: it is too early or too late, or it was abandoned. */
  | 'not-enrolling'
  /** An exchange of the election would not hide who votes, or a required exchange is missing. */
  | 'exchange-invalid'
  /** There is no enrolment server at this address, or it does not answer. */
  | 'desk-failed'
  /** The credential has a typing error (`isTypingError`), or it is not on the roll. */
  | 'unknown-credential'
  /** The voter was struck off the roll after voting on paper, so no electronic ballot counts. */
  | 'struck-off'
  /** The answers do not fit the questions of the election. */
  | 'answers-invalid'
  /** The peers refuse the transaction; the message has their reason. */
  | 'refused'
  /**
   * The ballot was not final in time, but may still become final; the message names the peers that accepted
   * it.
   */
  | 'not-final-in-time'
  /**
   * The new ballot was not cast, because an earlier ballot could still replace it. Cast again through other
   * peers.
   */
  | 'earlier-not-final'
  /** The text is not a well-formed receipt. */
  | 'receipt-malformed'
  /** The proofs in the receipt are not valid. */
  | 'bad-proof'
  /** No quorum of the validators signed the receipt. */
  | 'no-quorum'
  /** The stored data is inconsistent. */
  | 'store-damaged'
  /** Another program or tab has the store open. */
  | 'store-in-use'
  /** Reading or writing the store failed. */
  | 'store-failed'
  /** A method was called after `close`. */
  | 'closed'

/**
 * The error that every method of `psephos/client` fails with. `message` tells people what is wrong and what
 * they can do.
 */
export class PsephosError extends Error {
  override readonly name = 'PsephosError'
  readonly code: PsephosErrorCode
  /**
   * Whether the typed text cannot be a credential at all. The voter should compare it with the printed
   * letter.
   */
  readonly isTypingError: boolean

  constructor(code: PsephosErrorCode, message: string, cause?: unknown, isTypingError = false) {
    super(message, { cause })
    this.code = code
    this.isTypingError = isTypingError
  }
}

/**
 * The error codes for `node/` and `apps/cli/`. These callers need one more code than `psephos/client`,
 * because they also read an election's records.
 */
export type ClientErrorCode =
  | PsephosErrorCode
  /** The peers omit steps of the election, although its certified record shows that these steps happened. */
  | 'records-incomplete'

/** Why a request to the network failed. `detail` explains it to people and names the peers at fault. */
export type ClientError = Refusal<ClientErrorCode>

/** Turns a refusal into an error to throw. */
export function errorOf({ code, detail }: ClientError): PsephosError {
  return new PsephosError(code as PsephosErrorCode, detail)
}

/** Returns the value of a result, or throws its refusal as a {@link PsephosError}. */
export function orThrow<T>(result: Result<T, ClientError>): T {
  if (!result.ok) throw errorOf(result.error)
  return result.value
}
