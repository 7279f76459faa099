/** Implements `psephos change cancel`, `closing` and `withdraw`. */

import { shell } from '../../../core/base/shell.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { type NamedChange, planNamedChange } from '../../office/acts/by-name.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { usageError } from '../../office/base/error.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { releaseCounts } from '../election/ending.ts'
import { atTerminal } from '../layout/layout.ts'
import { confirmAndSign, leftOutJson } from './signing.ts'

type AskOptions = OfficeKeyOptions & DisclosureOptions

export function runCancel(id: string, options: AskOptions, context: CommandContext): Promise<void> {
  return requestChange(id, options, context, { kind: 'cancel' })
}

export function runClosing(
  id: string,
  options: AskOptions & { readonly to?: string; readonly now?: boolean },
  context: CommandContext,
): Promise<void> {
  const { to, now = false } = options
  if (now === (to !== undefined)) throw usageError('give either --to TIME or --now')
  return requestChange(id, options, context, to === undefined ? { kind: 'close' } : { kind: 'move', to })
}

export function runWithdraw(
  id: string,
  name: string,
  options: AskOptions & { readonly question?: number },
  context: CommandContext,
): Promise<void> {
  return requestChange(id, options, context, { kind: 'withdraw', name, question: options.question })
}

function requestChange(
  id: string,
  options: AskOptions,
  context: CommandContext,
  change: NamedChange,
): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const plan = await planNamedChange(session, id, change, options.reason)
    if ('records' in plan) return releaseCounts(session, id, plan, context, options)

    const reported = await confirmAndSign(session, plan, context, options)
    if (reported.made && change.kind === 'close') {
      const { key, network } = context.given
      const [next, command] = plan.requests.some(({ record }) => provisionsOf(record).release)
        ? ['When all is ready, release the count:', shell`  psephos election release ${id} ${key} ${network}`]
        : ['To wait for the result:', shell`  psephos election result ${id} --wait ${network}`]
      context.say(atTerminal(`Voting is closed. ${next}`, command))
    }
    context.end({ ...reported, leftOut: leftOutJson(plan) })
  })
}
