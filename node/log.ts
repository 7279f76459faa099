/**
 * Defines the `Logger` interface and implements it. A log line consists of a constant message and structured
 * fields. It never contains a key, a voter's choice, or anything that links a ballot to a connection (T38).
 *
 * The level `error` means that an operator must act. The level `info` writes about one line per block, and
 * `debug` writes about one line per network message.
 */
import { type DestinationStream, type Logger as PinoLogger, pino } from 'pino'
import { LOG_LEVELS, type LogFormat, type LogLevel } from './log-levels.ts'

export * from './log-levels.ts'

export type LogFields = Readonly<Record<string, unknown>>

export interface Logger {
  error(message: string, fields?: LogFields): void
  warn(message: string, fields?: LogFields): void
  info(message: string, fields?: LogFields): void
  debug(message: string, fields?: LogFields): void
  child(fields: LogFields): Logger
}

export interface RootLogger extends Logger {
  /** Sets the level of this logger and of all its children from now on. */
  setLevel(level: LogLevel): void
}

export function createLogger(level: LogLevel, destination: DestinationStream): RootLogger {
  const options = {
    level: 'debug',
    base: null,
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (name: string) => ({ level: name }) },
  }
  const volume = { most: level }
  return {
    ...adapt(pino(options, destination), volume),
    setLevel: (next) => {
      volume.most = next
    },
  }
}

/**
 * Returns a log stream that writes to stderr, because commands print their results to stdout. Writes are
 * synchronous, so that a crash loses no lines.
 */
export async function logStream(format: LogFormat): Promise<DestinationStream> {
  const stream = pino.destination({ fd: process.stderr.fd, sync: true })
  if (format === 'json' || (format === 'auto' && !process.stderr.isTTY)) return stream
  const pretty = await prettyLine(process.stderr.isTTY && process.stderr.hasColors())
  return { write: (line) => void stream.write(pretty(line)) }
}

/**
 * Returns a function that makes a JSON log line human-readable. The function replaces control characters,
 * because they may come from a peer and must not reach the terminal.
 */
export async function prettyLine(hasColors: boolean): Promise<(line: string) => string> {
  // Loaded on demand, because most commands never log.
  const { prettyFactory } = (await import('pino-pretty')).default
  const pretty = prettyFactory({ colorize: hasColors, singleLine: true, translateTime: false })
  return (line) => pretty(line.replace(/[^\P{C}\n]/gu, '\ufffd'))
}

export const SILENT: Logger = {
  error: () => {},
  warn: () => {},
  info: () => {},
  debug: () => {},
  child: () => SILENT,
}

function adapt(logger: PinoLogger, volume: { readonly most: LogLevel }): Logger {
  const write =
    (level: Exclude<LogLevel, 'silent'>) =>
    (message: string, fields: LogFields = {}): void => {
      if (LOG_LEVELS.indexOf(level) <= LOG_LEVELS.indexOf(volume.most)) logger[level](fields, message)
    }
  return {
    error: write('error'),
    warn: write('warn'),
    info: write('info'),
    debug: write('debug'),
    child: (fields) => adapt(logger.child(fields), volume),
  }
}
