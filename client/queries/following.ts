/**
 * What the library's iterators share. They read only when the caller asks for the next value, so nothing piles up
 * behind a slow caller. After their first read, which shows that the addresses are right, they outlast a lack of
 * peers.
 */
import { PsephosError, type PsephosErrorCode } from '../error.ts'
import { POLL_INTERVAL_MAX_MS } from '../limits.ts'
import { untilAborted } from '../rpc/until-aborted.ts'
import type { ChainReader } from './certified-reads.ts'

/** Returns the client's reader. Throws once the client is closed. */
export type OpenReader = () => ChainReader & { readonly onWarning?: ((warning: string) => void) | undefined }

/** The errors that end when a good peer answers again. */
const OUTAGES: readonly PsephosErrorCode[] = ['no-peer', 'untrusted-answer']

/** A reader whose pauses end with the signal or the client, and two ways to read that end so, too. */
export interface Follower {
  readonly reader: ChainReader
  readonly unlessEnded: <T>(work: () => Promise<T>) => Promise<T>
  /** Repeats the read during an outage. */
  readonly patiently: <T>(read: () => Promise<T>) => Promise<T>
}

/** Returns the means of one loop. */
export function startFollowing(open: OpenReader, signal: AbortSignal | undefined): Follower {
  const unlessEnded = <T>(work: () => Promise<T>): Promise<T> =>
    untilAborted(signal, () => {
      open()
      return work()
    })
  const reader = { ...open(), signal, sleep: (ms: number) => unlessEnded(async () => open().sleep(ms)) }
  const patiently = async <T>(read: () => Promise<T>): Promise<T> => {
    for (let isFirst = true; ; isFirst = false) {
      try {
        return await unlessEnded(read)
      } catch (error) {
        const { onWarning } = open()
        if (!(error instanceof PsephosError && OUTAGES.includes(error.code))) throw error
        if (isFirst) onWarning?.(`the client goes on trying, but ${error.message}`)
      }
      await reader.sleep(POLL_INTERVAL_MAX_MS)
    }
  }
  return { reader, unlessEnded, patiently }
}
