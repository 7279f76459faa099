/** Implements `psephos change cancel`, `closing` and `withdraw`. */
import { withdrawnName } from '../../../client/changes/index.ts'
import type { Client } from '../../../client/index.ts'
import {
  companionOf,
  type ElectionRecord,
  isBeforeClosing,
  isRoster,
  isSeriesId,
  statusOf,
} from '../../../core/ledger/index.ts'
import { planChange } from '../../office/changes/plan.ts'
import { candidatesOf, electionsOf, type Intent, readFamily } from '../../office/changes/scope.ts'
import { consequenceLines } from '../../office/changes/text.ts'
import { usageError } from '../../office/error.ts'
import { machineTimeZone } from '../../office/local-time.ts'
import { readTime } from '../../office/reading/times.ts'
import { oneLine } from '../../office/text.ts'
import { nameKey } from '../../office/voters/names.ts'
import { type OfficeOptions, withOffice } from '../connect.ts'
import type { Context } from '../context.ts'
import { release } from '../election/ending.ts'
import { confirmAndSign, leftOutJson } from './signing.ts'

interface AskOptions extends OfficeOptions {
  readonly reason?: string
}

export function runCancel(id: string, options: AskOptions, context: Context): Promise<void> {
  return ask(id, options, context, () => ({ kind: 'cancel' }))
}

export function runClosing(
  id: string,
  options: AskOptions & { readonly to?: string; readonly now?: boolean },
  context: Context,
): Promise<void> {
  const { to: typed, now = false } = options
  if (now === (typed !== undefined)) throw usageError('give either --to TIME or --now')
  return ask(id, options, context, (all) => {
    if (typed === undefined) return isOnlyCountLeft(all) ? 'release' : { kind: 'close' }
    const to = readTime(typed, Date.now(), companionOf(all[0]!).timeZone ?? machineTimeZone())
    if (!to.ok) throw usageError(`--to: ${to.error.detail}`)
    return { kind: 'move', to: to.value }
  })
}

/** Whether all voting has ended, and a count of protocol version 5 waits. */
function isOnlyCountLeft(all: readonly ElectionRecord[]): boolean {
  const isVoting = all.some((record) => isBeforeClosing(record) && !isRoster(record))
  return !isVoting && all.some((record) => statusOf(record) === 'closed')
}

export function runWithdraw(
  id: string,
  name: string,
  options: AskOptions & { readonly question?: number },
  context: Context,
): Promise<void> {
  const intentOf = (all: readonly ElectionRecord[]): Intent => {
    // A candidate on a list is also called "Name (List)".
    const found = candidatesOf(all, !isSeriesId(id)).filter((one) => {
      const { record, change } = one.wishes[0]!
      const isAsked = options.question === undefined || options.question === change.question + 1
      return isAsked && [one.name, withdrawnName(change, record.draft)].map(nameKey).includes(nameKey(name))
    })
    if (found.length === 0)
      throw usageError(`no candidate or list is called "${name}"; psephos election show ${id} has the names`)
    if (found.length === 1) return { kind: 'withdraw', candidate: found[0]! }
    const places = found
      .flatMap(({ wishes }) => wishes)
      .map(
        ({ record: { draft }, change }) =>
          `${isSeriesId(id) ? draft.uuid : id} "${oneLine(withdrawnName(change, draft))}" --question ${change.question + 1}`,
      )
    throw usageError(`several have this name; give one of these: ${[...new Set(places)].join('; ')}`)
  }
  // A poll's verdict needs the same candidates in all its electorates.
  return ask(id, options, context, intentOf, async (client) => {
    const { all, isPoll } = await readFamily(client, id)
    return isPoll ? all : electionsOf(client, id)
  })
}

function ask(
  id: string,
  options: AskOptions,
  context: Context,
  intentOf: (all: readonly ElectionRecord[]) => Intent | 'release',
  read: (client: Client) => Promise<readonly ElectionRecord[]> = (client) => electionsOf(client, id),
): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const records = await read(session.client)
    const intent = intentOf(records)
    if (intent === 'release') return release(session, id, records, options.reason, context)
    const plan = planChange(records, intent, options.reason, session.key)
    const reported = await confirmAndSign(session, plan, consequenceLines(plan.requests, id), context)
    context.end({ ...reported, leftOut: leftOutJson(plan) })
  })
}
