/**
 * Finds an archive's *run*: the unbroken sequence of ballots right after its first event. Each ballot
 * consists of a data file and an event file. In a valid archive, all ballots are in the run. Only each
 * ballot's position (four bytes) is kept in memory, because everything else can be read from the archive
 * again.
 */
import { fromUtf8 } from '../../base/bytes.ts'
import { isBallotAfter, parseEvent } from '../archive/read-events.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { TAR_BLOCK_BYTES } from '../archive/tar.ts'
import { hashOf, type PlainFile } from './plain-files.ts'

/**
 * Consecutive ballots whose events form a chain that starts at the Setup event. The first ballot's event has
 * height 1.
 */
export interface BallotRun {
  /**
   * The index of the first ballot's data file among the archive's files. From there on, each ballot's data
   * file is followed by its event.
   */
  readonly from: number
  /** For each ballot, the number of the tar block that holds the header of its data file. */
  readonly headers: Uint32Array
}

export interface RunFinder {
  /**
   * Processes the next file of the archive. Returns false if the file is not part of the run. In that case
   * the caller must call `left()`, to collect any data file that was still waiting for its event.
   */
  take(file: PlainFile): boolean
  /**
   * Removes and returns the data file that is still waiting for its event. Returns undefined if there is
   * none.
   */
  left(): PlainFile | undefined
  found(): BallotRun
}

/**
 * Minimum number of tar blocks per ballot: the headers of its two files, and one block for the event's
 * content.
 */
const MIN_BLOCKS = 3

export function createRunFinder(source: ByteSource): RunFinder {
  /**
   * For each ballot in the run, the tar block that holds its data file's header. The array has room for as
   * many ballots as the archive could hold. This is cheap, because memory pages that are never written use no
   * physical memory.
   */
  const headers = new Uint32Array(source.length / TAR_BLOCK_BYTES / MIN_BLOCKS)
  let files = 0
  let count = 0
  let from = 0
  /** The hash of the last event, as hexadecimal digits; undefined before the run begins and after it ends. */
  let parent: Uint8Array | undefined
  let waiting: PlainFile | undefined

  const begin = ({ digits, at, length }: PlainFile): void => {
    const event = parseEvent(fromUtf8(source.read(at, length)) ?? '')
    if (event.ok && event.value.type === 'Setup') parent = digits
    from = files
  }

  return {
    take: (file) => {
      files += 1
      const isEvent = file.kind === 'event'
      if (parent === undefined) {
        if (isEvent && from === 0) begin(file)
        return false
      }

      if (!isEvent && waiting === undefined) {
        waiting = file
        return true
      }

      const json = isEvent && waiting && source.read(file.at, file.length)
      if (waiting && json && isBallotAfter(json, parent, count + 1, waiting.digits)) {
        headers[count++] = waiting.at / TAR_BLOCK_BYTES - 1
        parent = file.digits
        waiting = undefined
        return true
      }
      parent = undefined
      return false
    },
    left: () => {
      const file = waiting && { ...waiting, hash: hashOf(waiting.digits) }
      waiting = undefined
      return file
    },
    found: () => ({ from, headers: headers.subarray(0, count) }),
  }
}
