/**
 * Repeatedly asks peers whether a ballot is final. Requests can overlap, because a distant peer might not
 * answer before the next request is due. The first proof that the ballot is final ends the wait.
 */
import type { CastBallot } from '../api.ts'
import { PsephosError } from '../error.ts'
import { LOOKS_MAX } from '../limits.ts'

export interface Lookout {
  /** Resolves when the ballot is final. Rejects after an error that retrying cannot fix, such as a fork. */
  readonly isOver: Promise<void>
  /**
   * Asks again whether the ballot is final, unless `LOOKS_MAX` requests are already pending. Returns the
   * ballot if any request has found it on the board. If `isLast` is true, waits until the ballot is found or
   * all pending requests have ended. Rejects if the network has forked.
   */
  look(isLast: boolean): Promise<CastBallot | undefined>
}

/**
 * Creates a `Lookout`, which polls until a ballot is final. `ask` returns the ballot if it is final.
 * `onTrouble` receives errors that allow a retry.
 */
export function createLookout(
  ask: () => Promise<CastBallot | undefined>,
  onTrouble: (text: string) => void,
): Lookout {
  const underWay = new Set<Promise<void>>()
  let cast: CastBallot | undefined
  let end: (() => void) | undefined
  let fail: ((error: unknown) => void) | undefined
  const isOver = new Promise<void>((resolve, reject) => {
    end = resolve
    fail = reject
  })
  isOver.catch(() => undefined)
  const askOnce = async (): Promise<void> => {
    try {
      cast ??= await ask()
      if (cast !== undefined) end?.()
    } catch (error) {
      if (error instanceof PsephosError && error.code !== 'fork') onTrouble(error.message)
      else fail?.(error)
    }
  }
  return {
    isOver,
    look: async (isLast) => {
      if (cast === undefined && underWay.size < LOOKS_MAX) {
        const question = askOnce().finally(() => underWay.delete(question))
        underWay.add(question)
      }
      const answers = [...underWay]
      if (isLast) await Promise.race([isOver, Promise.all(answers)])
      else if (answers.length === LOOKS_MAX) await Promise.race([isOver, ...answers])
      return cast
    },
  }
}
