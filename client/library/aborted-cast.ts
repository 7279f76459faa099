/** Tells the caller of an aborted cast whether the ballot may have left the device. */
import { PsephosError } from '../error.ts'
import type { OwnCastOptions } from '../voting/cast.ts'

/**
 * Runs a cast, which must add `hooks` to its options, and words its error after an abort. `ballot` has a tracker
 * once the ballot is signed. `castBallot` signs nothing after an abort, so a ballot without one never leaves.
 */
export async function abortableCast<T>(
  signal: AbortSignal | undefined,
  ballot: { tracker?: string; stored?: Promise<unknown> },
  cast: (hooks: Pick<OwnCastOptions, 'signal' | 'onSigned'>) => Promise<T>,
): Promise<T> {
  try {
    return await cast({ signal, onSigned: (signed) => Object.assign(ballot, signed) })
  } catch (error) {
    if (!signal?.aborted) throw error
    // The caller may `resume` or `close` next, so the ballot must be in the store.
    await ballot.stored
    const { tracker } = ballot
    if (tracker === undefined)
      throw new PsephosError(
        'aborted',
        'the call was aborted, and this ballot has not left this device',
        signal.reason,
      )

    const text = `the call was aborted, but ballot ${tracker} may have left this device, and may still count`
    const advice = 'Look for it with `find`, or finish it with `resume`'
    throw Object.assign(new PsephosError('not-final-in-time', `${text}. ${advice}`, signal.reason), {
      tracker,
    })
  }
}
