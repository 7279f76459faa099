/** Collects the daemon's log as lines that a test can read. */
import { Writable } from 'node:stream'
import { createLogger, type Logger } from '../../../node/system/log/logger.ts'

export interface CollectedLog {
  readonly logger: Logger
  /** Lines of JSON, as operators see them. */
  readonly lines: readonly string[]
}

/** Creates a logger at level `debug`, with the daemon's own adapter. */
export function aCollectedLog(): CollectedLog {
  const lines: string[] = []
  const stream = new Writable({
    write: (chunk, _encoding, next) => {
      lines.push(String(chunk))
      next()
    },
  })
  return { logger: createLogger('debug', stream), lines }
}
