/** Treats an expected failure as a missing value. */
import { isFailure } from '../../office/base/index.ts'

/** Returns undefined if the work fails with one of these codes, or with any code if none is given. A bug still throws. */
export function unlessFailed<T>(work: Promise<T>, ...codes: readonly string[]): Promise<T | undefined> {
  return work.catch((error: unknown) => {
    if (isFailure(error, ...codes)) return undefined
    throw error
  })
}
