import { type CommandFailure, describeFailure } from '../../node/system/process/failure.ts'
import { OfficeError } from '../office/base/error.ts'
import { withRemedy } from './remedies.ts'

/** Converts any error into a failure, with the remedy that a user of commands can take. */
export function failureOf(error: unknown, isDaemon = false): CommandFailure {
  const text =
    error instanceof OfficeError ? withRemedy(error.message, error.remedy, error.values) : undefined
  return describeFailure(error, isDaemon, text)
}
