/** Defines `PsephosError`, the client's only error class, and its error codes. */
import { type CodedError, ok, type Result, refuse } from '../core/base/result.ts'
import { hasErrorCode } from '../core/base/unknown.ts'

/** Machine-readable cause of a {@link PsephosError}; `message` has the explanation for people. */
export type PsephosErrorCode =
  /** The genesis file is not valid. */
  | 'genesis-invalid'
  /** The checkpoint is damaged, or does not follow from the genesis file. */
  | 'checkpoint-invalid'
  /** The genesis file, the store or the receipt does not belong to the expected network. */
  | 'wrong-network'
  /** No peer answers, or this platform cannot connect to any of the addresses. */
  | 'no-peer'
  /** No peer gave an answer with valid proofs, or all peers are behind a block that the client knows. */
  | 'untrusted-answer'
  /** A quorum signed two conflicting chains. All later calls on this client fail. */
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
   * A quorum certified a board that includes the ballot of a struck-off voter, or omits the ballot of a voter
   * who was not struck off.
   */
  | 'urn-wrong'
  /** The administrator has not published all pieces of a file. The election cannot open without them. */
  | 'files-missing'
  /** The administrator has published a file whose format is not allowed. */
  | 'file-invalid'
  /** The election's certified record says that its ballots, rolls and files were deleted. */
  | 'disposed'
  /** The election has no result yet. */
  | 'not-tallied'
  /** There is no election with this id. */
  | 'unknown-election'
  /** The election is not accepting ballots: it has not opened yet, has closed or was abandoned. */
  | 'not-open'
  /** Enrolment is not open: it has not begun yet, it has ended, or the election was abandoned. */
  | 'not-enrolling'
  /** One of the election's exchanges would fail to hide who votes, or a required exchange is missing. */
  | 'exchange-invalid'
  /** There is no enrolment server at this address, or it does not answer. */
  | 'desk-failed'
  /** The credential has a typing error (`isTypingError`), or it is not on the roll. */
  | 'unknown-credential'
  /**
   * The voter was struck off the roll for voting on paper, so this voter's electronic ballots do not count.
   */
  | 'struck-off'
  /** The registrars revoked the voting code, or it is a spare that they have not given out. */
  | 'code-invalid'
  /** The election allows one ballot only, and another ballot of this credential counts. */
  | 'already-voted'
  /**
   * The ballot was not cast, because another ballot of this credential has arrived, which it does not name.
   * If the voter wants to replace that ballot, cast again with the error's `tracker` as `replaces`.
   */
  | 'other-ballot'
  /**
   * The credential has cast 20 ballots or more, and must wait for up to ten minutes. Its last ballot counts.
   */
  | 'slowed-down'
  /** The board has no room for a further ballot of this credential. Its last ballot counts. */
  | 'board-full'
  /** The answers do not fit the questions of the election. */
  | 'answers-invalid'
  /** The peers refuse the transaction; the message has their reason. */
  | 'refused'
  /**
   * The ballot did not become final before the timeout or the abort, but it might become final later. After a
   * timeout, the message names the peers that accepted the ballot.
   */
  | 'not-final-in-time'
  /** The signal aborted the casting before the ballot was signed, so the ballot has not left this device. */
  | 'aborted'
  /**
   * The new ballot was not cast, because an earlier ballot is still pending and could replace the new one.
   * Cast the new ballot again through other peers. Occurs only in elections drafted before protocol version
   * 5.
   */
  | 'earlier-not-final'
  /** The text is not a well-formed receipt. */
  | 'receipt-malformed'
  /** The proofs in the receipt are not valid. */
  | 'bad-proof'
  /** The receipt is not signed by a quorum of the validators. */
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
 * The error thrown by all methods of `psephos/client`. `message` tells people what is wrong and what they can
 * do.
 */
export class PsephosError extends Error {
  override readonly name = 'PsephosError'
  readonly code: PsephosErrorCode
  /**
   * Whether the text that the voter typed is a malformed credential. If so, the voter should check the text
   * against the voting code in their letter.
   */
  readonly isTypingError: boolean
  /**
   * With the code `other-ballot`: the tracker of the ballot that counts. With `not-final-in-time`: that of the
   * ballot that may still become final. With `disposed`: that of a receipt which is valid without doubt.
   */
  declare readonly tracker?: string

  constructor(code: PsephosErrorCode, message: string, cause?: unknown, isTypingError = false) {
    super(message, { cause })
    this.code = code
    this.isTypingError = isTypingError
  }
}

/**
 * The error codes for `node/` and `apps/cli/`: the codes of `psephos/client` plus one more, which is needed
 * for reading an election's records.
 */
export type ClientErrorCode =
  | PsephosErrorCode
  /**
   * The election's certified record shows that certain steps took place, but the peers did not report all of
   * them.
   */
  | 'records-incomplete'

/** Why a request to the network failed. `detail` explains it to people and names the peers at fault. */
export type ClientError = CodedError<ClientErrorCode>

/** Turns a refusal into an error to throw. */
export function errorOf({ code, detail }: ClientError): PsephosError {
  return new PsephosError(code as PsephosErrorCode, detail)
}

/** Returns the value of a result, or throws its refusal as a {@link PsephosError}. */
export function orThrow<T>(result: Result<T, ClientError>): T {
  if (!result.ok) throw errorOf(result.error)
  return result.value
}

/** Awaits `response`. If it rejects with a {@link PsephosError}, returns that error as a value. */
export async function asResult<T>(response: Promise<T>): Promise<Result<T, ClientError>> {
  try {
    return ok(await response)
  } catch (error) {
    if (error instanceof PsephosError) return refuse(error.code, error.message)
    throw error
  }
}

/** Awaits `response`. Returns undefined if the network certifies that it has no such election. */
export async function unlessUnknown<T>(response: Promise<T>): Promise<T | undefined> {
  try {
    return await response
  } catch (error) {
    if (hasErrorCode(error, 'unknown-election')) return undefined
    // Keep the error itself, because `retryWhileBusy` and its kin recognise it.
    throw error
  }
}

/** Awaits a module that web pages load on demand. Throws `no-peer` if it fails to load. */
export async function awaitModule<T>(part: Promise<T>): Promise<T> {
  try {
    return await part
  } catch (error) {
    throw new PsephosError('no-peer', 'a part of this page did not load; try again', error)
  }
}
