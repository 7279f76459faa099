/** Implements `psephos change cancel`, `closing` and `withdraw`. */
import { withdrawnName } from '../../../client/changes/index.ts'
import { companionOf, type ElectionRecord, isSeriesId } from '../../../core/ledger/index.ts'
import { planChange } from '../../office/changes/plan.ts'
import { candidatesOf, electionsOf, type Intent } from '../../office/changes/scope.ts'
import { consequenceLines } from '../../office/changes/text.ts'
import { usageError } from '../../office/error.ts'
import { machineTimeZone } from '../../office/local-time.ts'
import { readTime } from '../../office/reading/times.ts'
import { oneLine } from '../../office/text.ts'
import { nameKey } from '../../office/voters/names.ts'
import { type OfficeOptions, withOffice } from '../connect.ts'
import type { Context } from '../context.ts'
import { confirmAndSign } from './signing.ts'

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
    if (typed === undefined) return { kind: 'close' }
    const to = readTime(typed, Date.now(), companionOf(all[0]!).timeZone ?? machineTimeZone())
    if (!to.ok) throw usageError(`--to: ${to.error.detail}`)
    return { kind: 'move', to: to.value }
  })
}

export function runWithdraw(
  id: string,
  name: string,
  options: AskOptions & { readonly question?: number },
  context: Context,
): Promise<void> {
  return ask(id, options, context, (all) => {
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
  })
}

function ask(
  id: string,
  options: AskOptions,
  context: Context,
  intentOf: (all: readonly ElectionRecord[]) => Intent,
): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const records = await electionsOf(session.client, id)
    const plan = planChange(records, intentOf(records), options.reason, session.key)
    const reported = await confirmAndSign(session, plan, consequenceLines(plan.requests, id), context)
    const leftOut = plan.leftOut.map(({ record, why }) => ({ election: record.draft.uuid, why }))
    context.end({ ...reported, leftOut })
  })
}
