/** Implements `psephos change cancel`, `closing` and `withdraw`. */
import { withdrawnName } from '../../../client/changes/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  faultOfChange,
  isRoster,
  isSameChange,
  isSeriesId,
  isVoid,
  type MadeChange,
  madeChanges,
  type Withdrawal,
} from '../../../core/ledger/index.ts'
import { electionsOf } from '../../office/changes/elections.ts'
import {
  electionName,
  type ProposedChange,
  planRequests,
  registrarIndex,
} from '../../office/changes/requests.ts'
import { outcomeOf } from '../../office/changes/standing.ts'
import { consequenceLines } from '../../office/changes/text.ts'
import { usageError } from '../../office/error.ts'
import { machineTimeZone } from '../../office/local-time.ts'
import { type OfficeOptions, type SigningKey, withOffice } from '../../office/offices.ts'
import { readTime } from '../../office/reading/times.ts'
import { oneLine } from '../../office/text.ts'
import { nameKey } from '../../office/voters/names.ts'
import type { Context } from '../context.ts'
import { confirmAndSign, report } from './signing.ts'

interface AskOptions extends OfficeOptions {
  readonly reason?: string
}

type Records = readonly ElectionRecord[]

export function runCancel(id: string, options: AskOptions, context: Context): Promise<void> {
  return ask(id, options, context, (all) => all.map((record) => ({ record, change: { kind: 'cancel' } })))
}

export function runClosing(
  id: string,
  options: AskOptions & { readonly to?: string; readonly now?: boolean },
  context: Context,
): Promise<void> {
  const { to: typed, now = false } = options
  if (now === (typed !== undefined)) throw usageError('give either --to TIME or --now')
  return ask(id, options, context, (all) => {
    if (typed === undefined) {
      const voting = all.length > 1 ? all.filter((record) => !isRoster(record)) : all
      return voting.map((record) => ({ record, change: { kind: 'close' } }))
    }
    const to = readTime(typed, Date.now(), companionOf(all[0]!).timeZone ?? machineTimeZone())
    if (!to.ok) throw usageError(`--to: ${to.error.detail}`)
    return all.map((record) => ({ record, change: { kind: 'move', from: closingOf(record), to: to.value } }))
  })
}

export function runWithdraw(
  id: string,
  name: string,
  options: AskOptions & { readonly question?: number },
  context: Context,
): Promise<void> {
  return ask(id, options, context, (all) => {
    const found = all.flatMap((record) =>
      withdrawalsCalled(name, record)
        .filter(({ question }) => question + 1 === (options.question ?? question + 1))
        .map((change) => ({ record, change })),
    )
    const [first] = found
    if (first === undefined)
      throw usageError(`no candidate or list is called "${name}"; psephos election show ${id} has the names`)
    // The electorates of a poll share one ballot, but two ballot papers can have two people of one name.
    const isOne = isSeriesId(id)
      ? found.length === 1
      : found.every(({ change }) => isSameChange(change, first.change))
    if (isOne) return found
    const places = found.map(
      ({ record: { draft }, change }) =>
        `${isSeriesId(id) ? draft.uuid : id} "${oneLine(withdrawnName(change, draft))}" --question ${change.question + 1}`,
    )
    throw usageError(`several have this name; give one of these: ${[...new Set(places)].join('; ')}`)
  })
}

/** Finds the answers, lists and candidates of a name. A candidate on a list is also called "Name (List)". */
function withdrawalsCalled(name: string, { draft }: ElectionRecord): readonly Withdrawal[] {
  return draft.questions.flatMap(({ answers }, question) =>
    answers.flatMap((row, answer) =>
      [row].flat().flatMap((text, i) => {
        const change: Withdrawal = { kind: 'withdraw', question, answer, ...(i > 0 && { candidate: i - 1 }) }
        return [text, withdrawnName(change, draft)].map(nameKey).includes(nameKey(name)) ? [change] : []
      }),
    ),
  )
}

/** Signs the wishes that are possible, and names the elections that it leaves out. */
function ask(
  id: string,
  options: AskOptions,
  context: Context,
  wishesOf: (all: Records) => readonly ProposedChange[],
): Promise<void> {
  return withOffice('registrar', options, context, async (connection, key, genesis) => {
    const wishes = wishesOf(await electionsOf(connection.client, id))
    const wanted = wishes.filter((wish) => fulfilmentOf(wish) === undefined)
    if (wanted.length === 0) {
      context.say('Nothing is left to sign.')
      const made = wishes.map((wish) => outcomeOf({ ...wish, request: fulfilmentOf(wish)!.request }))
      return context.end({ ...report(made, genesis, context), leftOut: [] })
    }
    const judged = wanted.map((wish) => ({ ...wish, why: obstacleTo(wish, key) }))
    const possible = judged.filter(({ why }) => why === undefined)
    // If no wish is possible, planning fails with the reason.
    const signings = planRequests(possible.length > 0 ? possible : wanted, options.reason, key)
    const others = judged.filter(({ why }) => why !== undefined)
    const warnings = others.map(({ record, why }) => `NOT CHANGED: ${electionName(record)}: ${why}.`)
    const notes = [...consequenceLines(signings, id), ...warnings]
    const reported = await confirmAndSign({ connection, key, genesis }, signings, notes, options, context)
    if (others.length > 0) context.say(...warnings)
    const leftOut = others.map(({ record, why }) => ({ election: record.draft.uuid, why }))
    context.end({ ...reported, made: reported.made && others.length === 0, leftOut })
  })
}

function obstacleTo({ record, change }: ProposedChange, key: SigningKey): string | undefined {
  if (registrarIndex(record, key) < 0) return 'its own registrars must sign'
  return faultOfChange(record, change, Date.now())
}

/** Returns the earlier change that fulfils a wish, so that a repeated command does not fail. */
function fulfilmentOf({ record, change }: ProposedChange): MadeChange | undefined {
  if (faultOfChange(record, change, Date.now()) === undefined) return undefined
  if (isVoid(record) && change.kind !== 'cancel') return undefined
  const made = madeChanges(record)
  if (change.kind !== 'move' && change.kind !== 'close')
    return made.find(({ request }) => isSameChange(request.change, change))
  const last = made.findLast(({ request }) => ['move', 'close'].includes(request.change.kind))
  const isReached = change.kind === 'close' || change.to === change.from
  return isReached && last?.request.change.kind === change.kind ? last : undefined
}
