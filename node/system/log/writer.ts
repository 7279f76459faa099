/**
 * Writes a daemon's log so that its reader can neither block nor stop the daemon. Lines are written at once,
 * so that a crash loses none. While the reader is slow, they wait in a bounded backlog. Lines that do not fit
 * into it, or that the system refuses, are dropped whole and counted.
 *
 * A write to a regular file still blocks if its disk hangs, and so does a terminal outside Linux.
 */

import { constants, fstatSync, openSync, writeSync } from 'node:fs'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { LOG_RETRY_MS, MAX_LOG_BACKLOG_BYTES } from '../limits.ts'
import { type Clock, systemClock, type Timer } from '../time/clock.ts'

/** Writes some of the bytes and returns their number, or throws like `writeSync`. */
type Write = (bytes: Uint8Array) => number

export class LogWriter {
  readonly #write: Write
  readonly #clock: Clock
  readonly #backlog: Uint8Array[] = []
  #backlogBytes = 0
  /** The number of bytes of the backlog's first line that are written. */
  #written = 0
  #dropped = 0
  #timer: Timer | undefined

  constructor(write: Write, clock: Clock) {
    this.#write = write
    this.#clock = clock
  }

  droppedLines(): number {
    return this.#dropped
  }

  write(line: string): void {
    const bytes = Buffer.from(line)
    if (this.#backlog.length > 0 && this.#backlogBytes + bytes.length > MAX_LOG_BACKLOG_BYTES) this.#dropped++
    else {
      this.#backlog.push(bytes)
      this.#backlogBytes += bytes.length
    }
    this.flush()
  }

  /** Writes as much of the backlog as the reader takes now. */
  flush(): void {
    this.#timer?.cancel()
    try {
      for (let line = this.#backlog[0]; line !== undefined; line = this.#backlog[0]) {
        this.#written += this.#write(line.subarray(this.#written))
        if (this.#written < line.length) continue
        this.#backlog.shift()
        this.#backlogBytes -= line.length
        this.#written = 0
      }
    } catch (error) {
      if (hasErrorCode(error, 'EAGAIN')) this.#timer = this.#clock.setTimer(LOG_RETRY_MS, () => this.flush())
      else {
        // Keep a line that is partly written, so that the next one does not continue it.
        this.#dropped += this.#backlog.splice(this.#written > 0 ? 1 : 0).length
        this.#backlogBytes = this.#backlog[0]?.length ?? 0
      }
    }
  }
}

/** Opens a writer to stderr, which gets a last chance when the process exits. */
export function openStderrLogWriter(): LogWriter {
  const fd = reopenStderrNonBlocking()
  const writer = new LogWriter((bytes) => writeSync(fd, bytes), systemClock)
  process.once('exit', () => writer.flush())
  return writer
}

/**
 * Node.js makes pipes and sockets non-blocking when it creates `process.stderr`, but not terminals. Another
 * process that shares a pipe can also undo that. So both are opened anew if the system allows it.
 */
function reopenStderrNonBlocking(): number {
  const { fd, isTTY } = process.stderr
  const { O_WRONLY, O_NONBLOCK, O_NOCTTY } = constants
  try {
    const canReopen = process.platform === 'linux' && (isTTY || fstatSync(fd).isFIFO())
    return canReopen ? openSync(`/proc/self/fd/${fd}`, O_WRONLY | O_NONBLOCK | O_NOCTTY) : fd
  } catch {
    return fd
  }
}
