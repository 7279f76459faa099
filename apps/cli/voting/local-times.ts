/** Shows the times in a voter's errors on the voter's clock. The client knows no time zone, and writes UTC. */

import { isFailure } from '../../office/base/error.ts'
import { briefTime, machineTimeZone } from '../../office/base/format/local-time.ts'
import type { CommandContext } from '../context.ts'

const ISO_TIME = /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{3})?Z/g

/** Writes local times into an error's message, if only a person reads it. */
export function localiseTimes(error: unknown, context: Pick<CommandContext, 'isJson' | 'columns'>): void {
  if (!isFailure(error) || context.isJson || context.columns('stderr') === undefined) return
  error.message = error.message.replace(ISO_TIME, (text) => {
    const time = Date.parse(text)
    return Number.isNaN(time) ? text : briefTime(time, machineTimeZone())
  })
}
