/** Handles `--replaces`, with which a voter names the ballot that a new one replaces. */
import type { CastOptions } from '../../../client/api.ts'
import { PsephosError } from '../../../client/error.ts'
import { fromBase64 } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import { usageError } from '../../office/base/error.ts'

export interface ReplacesOption {
  /** A tracker, or `none`. */
  readonly replaces?: string
}

/** Returns the option's value in the form that `cast` takes. */
export function replacesIn({ replaces }: ReplacesOption): CastOptions['replaces'] {
  if (replaces === 'none') return null
  if (replaces === undefined || fromBase64(replaces, 32) !== undefined) return replaces
  throw usageError('--replaces takes a tracker, which has 43 characters of base64, or the word none')
}

/** Returns the option that replaces the ballot that has kept a cast out; undefined after any other error. */
export function optionToReplace(error: unknown): string | undefined {
  return error instanceof PsephosError && error.tracker ? shell`--replaces ${error.tracker}` : undefined
}
