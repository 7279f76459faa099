/** Implements `psephos enrolment run` and `status`. */

import type { LogLevel } from '../../../node/system/log/levels.ts'
import { createLogger, openDaemonLog } from '../../../node/system/log/logger.ts'
import { readStatus, type StatusOptions } from '../../enrolment/entries/records.ts'
import { openEnrolmentServer } from '../../enrolment/open.ts'
import { readSettings } from '../../enrolment/settings.ts'
import { untilAborted } from '../abort.ts'
import type { CommandContext } from '../context.ts'
import type { OutputPassage } from '../layout/layout.ts'

interface Configured {
  readonly config: string
}

/**
 * Runs the enrolment server. Prints one line once the server is listening, and resolves after it has shut
 * down gracefully.
 */
export async function runEnrolmentServer(
  { config, logLevel = 'info' }: Configured & { readonly logLevel?: LogLevel },
  context: CommandContext,
): Promise<void> {
  const settings = await readSettings(config, context.warn)
  const logger = createLogger(logLevel, context.log ?? (await openDaemonLog(settings.logFormat)))
  const signal = context.signal()
  const server = await openEnrolmentServer(settings, context, logger)

  const { address, eligible, book } = server
  const { enrolled } = book
  context.say(`The enrolment server is open at ${address}: ${enrolled} of ${eligible} voters have enrolled.`)
  context.end({ ready: true, address, eligible, enrolled, pid: process.pid })

  await untilAborted(signal)
  await server.stop()
}

export async function runStatus(
  { config, ...options }: Configured & StatusOptions,
  context: CommandContext,
): Promise<void> {
  const status = await readStatus(await readSettings(config), options)
  const { enrolled, eligible, cancelled, untold, waiting, exchanges } = status
  const { missing, letters, unconfirmed } = options
  const describeFile = (path: string | undefined, what: string): OutputPassage =>
    path !== undefined && `  ${path}  ${context.stress('confidential')}: ${what}`

  context.say(
    `${enrolled} of ${eligible} voters have enrolled at this server.`,
    cancelled !== 0 &&
      `${cancelled} have two entries from one log-in, so neither counts. They must log in again.`,
    untold !== 0 &&
      `${untold} could not be told by e-mail. Write them a letter; --unconfirmed FILE lists them.`,
    waiting !== 0 &&
      `${waiting} still wait for their e-mail. ` +
        'Keep the server running and see its log, or write letters.',
    ...Object.entries(exchanges).map(([uuid, { ballots, onBoard, notOnRoll }]) => {
      const strangers = notOnRoll === 0 ? '' : `; ${notOnRoll} are of people who are not on its roll`
      return `Exchange ${uuid}: ${onBoard} of ${ballots} ballots are on the board${strangers}.`
    }),
    describeFile(missing, 'who has not enrolled'),
    describeFile(letters, 'who has enrolled'),
    describeFile(unconfirmed, 'whose e-mail failed or waits'),
  )
  context.end({
    ...status,
    missing,
    letters,
    unconfirmed,
  })
}
