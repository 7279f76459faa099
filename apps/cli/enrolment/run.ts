/** Implements `psephos enrolment run` and `status`. */

import { once } from 'node:events'
import { createLogger, type LogLevel } from '../../../node/system/index.ts'
import { readStatus, type StatusOptions } from '../../enrolment/entries/records.ts'
import { openEnrolmentServer } from '../../enrolment/open.ts'
import { readSettings } from '../../enrolment/settings.ts'
import type { CommandContext } from '../context.ts'
import { createDaemonLog } from '../daemon-log.ts'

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
  const settings = await readSettings(config, (line) => context.warn(line))
  const logger = createLogger(logLevel, await createDaemonLog(settings.logFormat, context))
  const signal = context.signal()
  const server = await openEnrolmentServer(settings, context, logger)

  const { address, eligible, book } = server
  const { enrolled } = book
  context.say(`The enrolment server is open at ${address}: ${enrolled} of ${eligible} voters have enrolled.`)
  context.end({ ready: true, address, eligible, enrolled, pid: process.pid })

  if (!signal.aborted) await once(signal, 'abort')
  await server.stop()
}

export async function runStatus(
  { config, ...options }: Configured & StatusOptions,
  context: CommandContext,
): Promise<void> {
  const status = await readStatus(await readSettings(config), options)
  const { enrolled, eligible, cancelled, untold, waiting, exchanges } = status
  const { missing, letters, unconfirmed } = options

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
    missing !== undefined && `  ${missing}  ${context.stress('confidential')}: who has not enrolled`,
    letters !== undefined && `  ${letters}  ${context.stress('confidential')}: who has enrolled`,
    unconfirmed !== undefined &&
      `  ${unconfirmed}  ${context.stress('confidential')}: whose e-mail failed or waits`,
  )
  context.end({
    ...status,
    ...(missing && { missing }),
    ...(letters && { letters }),
    ...(unconfirmed && { unconfirmed }),
  })
}
