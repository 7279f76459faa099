/**
 * Defines the log levels and formats. They are kept out of `logger.ts` so that commands can read the settings
 * without loading the logger.
 */

/** The log levels that the settings accept, from least to most verbose. */
export const LOG_LEVELS = ['silent', 'error', 'warn', 'info', 'debug'] as const
export type LogLevel = (typeof LOG_LEVELS)[number]

/** Log formats. `auto` is `pretty` on a terminal and `json` elsewhere. */
export const LOG_FORMATS = ['auto', 'json', 'pretty'] as const
export type LogFormat = (typeof LOG_FORMATS)[number]

/** Writes one line of a log. */
export type WriteLog = (
  level: 'error' | 'warn' | 'info',
  message: string,
  fields: Readonly<Record<string, unknown>>,
) => void
