/** Tells the caller of an aborted cast whether the ballot may have left the device. */
import { PsephosError } from '../error.ts'
import { untilAborted } from '../rpc/until-aborted.ts'
import type { OwnCastOptions } from '../voting/cast.ts'

/**
 * Runs a cast with these options until its signal aborts, and words its error then. `ballot` has a tracker once
 * the ballot is signed. `castBallot` signs nothing after an abort, so a ballot without one never leaves.
 */
export async function abortableCast(
  signal: AbortSignal | undefined,
  ballot: { tracker?: string; stored?: Promise<unknown> },
  options: unknown,
  cast: (options: OwnCastOptions) => unknown,
): Promise<unknown> {
  const given: OwnCastOptions = Object(options)
  let isFinal = false
  const hooks: OwnCastOptions = {
    signal,
    onSigned: (signed) => Object.assign(ballot, signed),
    onProgress: (progress) => {
      isFinal = progress.step === 'final'
      given.onProgress?.(progress)
    },
  }

  let casting: unknown
  try {
    return await untilAborted(signal, async () => (casting = cast({ ...given, ...hooks })))
  } catch (error) {
    if (!signal?.aborted) throw error
    if (isFinal) return casting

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
