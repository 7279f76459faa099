/**
 * Defines the `Logger` interface and implements it. A log line consists of a constant message and structured
 * fields. It never contains a key, a voter's choice, or anything that links a ballot to a connection (T38).
 *
 * The level `error` means that an operator must act. The level `info` writes a line per non-empty block, and
 * `debug` writes about one line per network message.
 */
import { allowsColours, columnsOf } from '../terminal/text.ts'
import { wrapLine } from '../terminal/wrap.ts'
import { LOG_LEVELS, type LogFormat, type LogLevel } from './levels.ts'
import { openStderrLogWriter } from './writer.ts'

export * from './levels.ts'

export type LogFields = Readonly<Record<string, unknown>>

export interface Logger {
  error(message: string, fields?: LogFields): void
  warn(message: string, fields?: LogFields): void
  info(message: string, fields?: LogFields): void
  debug(message: string, fields?: LogFields): void
  child(fields: LogFields): Logger
}

export interface LogStream {
  write(line: string): void
  /** Counts the lines that could not be written. */
  droppedLines?(): number
}

export interface RootLogger extends Logger, Pick<LogStream, 'droppedLines'> {
  /** Sets the level of this logger and of all its children from now on. */
  setLevel(level: LogLevel): void
}

export function createLogger(level: LogLevel, destination: LogStream): RootLogger {
  const threshold = { level }
  return {
    ...createChildLogger(destination, threshold, {}),
    droppedLines: () => destination.droppedLines?.() ?? 0,
    setLevel: (next) => {
      threshold.level = next
    },
  }
}

/** The terminal that shows a log. */
export interface LogTerminal {
  readonly hasColours: boolean
  wrap(line: string): readonly string[]
  nameOf(peer: string): string
}

/** The number of digits of a block id at a terminal, with which a finalised block takes one line. */
const BLOCK_ID_DIGITS = 8

/**
 * Opens a daemon's log on stderr, because commands print their results to stdout. At a terminal, `nameOf` names
 * the peers.
 */
export async function openDaemonLog(
  format: LogFormat,
  nameOf: LogTerminal['nameOf'] = (peer) => peer,
): Promise<LogStream> {
  const { stderr } = process
  const wrap = (line: string): readonly string[] => wrapLine(line, columnsOf(stderr)!)
  const terminal = stderr.isTTY ? { hasColours: allowsColours(), wrap, nameOf } : undefined
  const stream = openStderrLogWriter()
  if (format === 'json' || (format === 'auto' && terminal === undefined)) return stream

  const pretty = await createLineFormatter(terminal)
  return { write: (line) => stream.write(pretty(line)), droppedLines: () => stream.droppedLines() }
}

/**
 * Returns a function that makes a JSON log line human-readable. The function replaces control characters,
 * because they may come from a peer and must not reach the terminal.
 */
export async function createLineFormatter(terminal?: LogTerminal): Promise<(line: string) => string> {
  // Loaded on demand, because most commands never log.
  const { prettyFactory } = (await import('pino-pretty')).default
  if (terminal === undefined) {
    const pretty = prettyFactory({ colorize: false, singleLine: true, translateTime: false })
    return (line) => pretty(replaceControlCharacters(line.trimEnd()))
  }

  const pretty = prettyFactory({
    colorize: terminal.hasColours,
    customColors: 'error:red,warn:yellow,info:green,debug:blue,message:reset',
    translateTime: 'SYS:HH:MM:ss',
    customPrettifiers: { time: String },
    hideObject: true,
    messageFormat: (log) => replaceControlCharacters(formatLogMessage(log, terminal)),
  })
  return (line) => `${terminal.wrap(pretty(line).trimEnd()).join('\n')}\n`
}

/**
 * Writes the message and its fields as `name=value`. The node's name is left out, because it never changes.
 */
function formatLogMessage(
  { level, time, node, msg, ...fields }: Record<string, unknown>,
  terminal: LogTerminal,
): string {
  if (typeof fields.peer === 'string') fields.peer = terminal.nameOf(fields.peer)
  if (level === 'info' && typeof fields.blockId === 'string')
    fields.blockId = fields.blockId.slice(0, BLOCK_ID_DIGITS)
  return [msg, ...Object.entries(fields).map(([name, value]) => `${name}=${formatLogValue(value)}`)].join(' ')
}

function formatLogValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatLogValue).join(', ')}]`
  if (typeof value !== 'string') return JSON.stringify(value)
  // Inner quotes get no backslash, because the text may have a command to copy.
  return /^[^\s"=]+$/.test(value) ? value : `"${value.replace(/\n\s*/g, ' ')}"`
}

function replaceControlCharacters(text: string): string {
  return text.replace(/\p{C}/gu, '\ufffd')
}

export const SILENT: Logger = {
  error: () => {},
  warn: () => {},
  info: () => {},
  debug: () => {},
  child: () => SILENT,
}

function createChildLogger(
  destination: LogStream,
  threshold: { readonly level: LogLevel },
  bound: LogFields,
): Logger {
  const write =
    (level: Exclude<LogLevel, 'silent'>) =>
    (msg: string, fields: LogFields = {}): void => {
      if (LOG_LEVELS.indexOf(level) > LOG_LEVELS.indexOf(threshold.level)) return
      destination.write(
        `${encodeLine({ level, time: new Date().toISOString(), ...bound, ...fields, msg })}\n`,
      )
    }
  return {
    error: write('error'),
    warn: write('warn'),
    info: write('info'),
    debug: write('debug'),
    child: (fields) => createChildLogger(destination, threshold, { ...bound, ...fields }),
  }
}

/** Writes a line in pino's format. If a field has no JSON form, such as a circular one, omits all fields. */
function encodeLine(line: LogFields): string {
  try {
    return JSON.stringify(line, (_, value) => (typeof value === 'bigint' ? JSON.rawJSON(`${value}`) : value))
  } catch {
    return JSON.stringify(line, ['level', 'time', 'msg'])
  }
}
