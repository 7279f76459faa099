/**
 * Repeatedly asks whether a ballot is final. Several requests may be pending, because a distant peer may
 * answer only after the next request is due. The first proof that the ballot is final ends the wait.
 */
import type { CastBallot } from '../api.ts'
import { PsephosError } from '../error.ts'
import { LOOKS_MAX } from '../limits.ts'

export interface Lookout {
  /** Resolves when the ballot is final. Rejects after an error that retrying cannot fix, such as a fork. */
  readonly isOver: Promise<void>
  /**
   * Asks once more, unless `LOOKS_MAX` requests are pending. Returns the ballot if any request has found it
   * on the board. With `isLast`, waits for all answers. Rejects if the network has forked.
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
