/** Defines the error class for the tools that clerks, registrars and auditors use. */
import type { PsephosErrorCode } from '../../../client/error.ts'
import type { CodedError, Result } from '../../../core/base/result.ts'

/** The codes of `psephos/office`. The ledger's refusals and later releases can bring further ones. */
export type OfficeErrorCode =
  | PsephosErrorCode
  /** An argument is wrong, or the act needs a command. */
  | 'usage'
  /** The plan has a problem that `accept` lacks. */
  | 'not-accepted'
  /** The act would show how somebody voted, and the plan was made without `acceptDisclosure`. */
  | 'reveals-votes'
  /** The chain has changed since the plan was made. Plan again. */
  | 'plan-changed'
  /** The peers or a file are too busy, or `close` has ended the work. Try again. */
  | ('busy' | 'interrupted')
  /** A file cannot be used. */
  | ('file-not-found' | 'file-unreadable' | 'file-unwritable' | 'file-malformed' | 'file-too-large')
  /** A file would be overwritten, such as that of other codes. */
  | 'file-exists'
  /** The genesis file or the key cannot be opened. */
  | ('genesis-missing' | 'key-missing' | 'key-invalid' | 'key-exposed')
  | ('passphrase-missing' | 'passphrase-wrong')
  /** The key does not hold this office in the network or in the election. */
  | ('unknown-administrator' | 'unknown-registrar' | 'not-maker' | 'not-printer')
  /** The draft or one of its files cannot be published. */
  | ('draft-invalid' | 'picture-damaged' | 'too-many-pixels' | 'not-a-pdf')
  /** The id belongs to your election with other content, or to another administrator's. */
  | ('election-exists' | 'id-taken')
  /** The election's status or protocol version does not allow the act. */
  | ('wrong-phase' | 'wrong-version' | 'poll-incomplete' | 'papers-unlike')
  /** The voters are not valid, or are not those of the roll. */
  | ('voters-invalid' | 'name-missing' | 'column-missing' | 'cell-unclear' | 'people-differ')
  /** A new name on the list of a corrected copy can be a former voter. */
  | 'voter-unclear'
  /** The election has accepted another roll. */
  | 'roll-exists'
  /** The roll cannot be signed. */
  | ('roll-invalid' | 'roll-malformed' | 'roll-differs' | 'roll-unknown' | 'roll-too-short')
  /** The register does not fit the roll, or has no valid seal. */
  | ('register-invalid' | 'register-unfit' | 'register-differs' | 'register-secret')
  | ('register-unproven' | 'register-unsealed')
  /** The election's return codes cannot work. */
  | ('return-codes-unfit' | 'return-secret-missing' | 'return-secret-locked')
  /** The request is impossible, unknown, or made before its retraction. */
  | ('change-invalid' | 'unknown-request' | 'change-made')
  /** An e-mail has failed or was only possibly sent. Other codes that begin with `mail-` blame the mail server. */
  | 'mail-incomplete'
  /** A disposal must wait: for the vote's end, the time that its draft states, a hold, or registrars' successors. */
  | ('disposal-early' | 'disposal-retained' | 'disposal-held' | 'seats-vacant')
  /** A disposal lacks the signer's statement, or the signer has made another one. */
  | ('evidence-missing' | 'already-signed')
  /** The saved files do not prove the vote that is to be disposed of. */
  | ('wrong-file' | 'dossier-foreign' | 'dossier-outdated' | 'dossier-damaged' | 'dossier-incomplete')
  /** The signer has no hold to lift. */
  | 'hold-invalid'
  /** The declaration needs a decision about a tie or about uncertain ballots. */
  | ('tie-open' | 'lot-unfit' | 'difference-open')

/** A refusal of the office. `message` says in English what happened, and what to do. */
export class OfficeError extends Error {
  override readonly name: string = 'OfficeError'
  /** The stable code, which the commands print, too. */
  readonly code: OfficeErrorCode | (string & {})
  /** The values that the message names, such as `names`. Often empty. */
  readonly values: Readonly<Record<string, unknown>> = {}
  /** Names the way on, such as `accept-disclosure`, if there is one. */
  readonly remedy: string | undefined = undefined
  constructor(code: OfficeErrorCode | (string & {}), message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.code = code
  }

  /** Adds the way on, and the values that it needs. */
  withRemedy(remedy: string | undefined, values: object = {}): this {
    return Object.assign(this, { remedy, values })
  }
}

export function usageError(message: string): OfficeError {
  return new OfficeError('usage', message)
}

/** Returns the value of a result, or throws its refusal as an `OfficeError`. */
export function orFail<T>(result: Result<T, CodedError>): T {
  if (result.ok) return result.value
  throw toError(result.error)
}

/** Like {@link orFail}, for the result of reading a file. The error names the file. */
export function ofFile<T>(file: string, read: Result<T, CodedError>): T {
  if (read.ok) return read.value
  throw toError(read.error, `${file}: `)
}

/** Turns the refusal of a result, of the client or of the ledger into an error. The desk words it by its code. */
export function toError(
  error: CodedError & { words?: unknown; values?: unknown; remedy?: unknown },
  prefix = '',
): OfficeError {
  const { code, detail, words, values = {}, remedy } = error
  return Object.assign(new OfficeError(code, prefix + detail), { words, values, remedy })
}

/** Rethrows an error, but replaces an `AbortError` with an `OfficeError` that has the code `interrupted`. */
export function interrupted(error: unknown): never {
  if (!(error instanceof Error && error.name === 'AbortError')) throw error
  throw new OfficeError('interrupted', 'stopped on request before it was done')
}

/**
 * Whether the office or the client has thrown `error`, with one of `codes` if any are given. Compares the
 * name, so that a command without a network need not load the client.
 */
export function isFailure(error: unknown, ...codes: readonly string[]): error is OfficeError {
  const isOurs = error instanceof OfficeError || (error instanceof Error && error.name === 'PsephosError')
  return isOurs && (codes.length === 0 || codes.includes((error as OfficeError).code))
}

/** Returns an error handler that swallows the failures with these codes. */
export function ignoring(...codes: readonly string[]): (error: unknown) => undefined {
  return (error) => {
    if (!isFailure(error, ...codes)) throw error
  }
}
