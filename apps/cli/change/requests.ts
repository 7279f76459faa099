/** Implements `psephos change list`, `sign` and `retract`. */
import { ENGLISH_CHANGES, madeText } from '../../../client/changes/index.ts'
import type { CertifiedGenesis } from '../../../client/index.ts'
import { isoTime } from '../../../core/base/index.ts'
import {
  type ElectionRecord,
  isSameChange,
  isVoterChange,
  madeChanges,
  membershipOf,
} from '../../../core/ledger/index.ts'
import { electionsOf } from '../../office/changes/elections.ts'
import { electionName, registrarIndex, retractRequests } from '../../office/changes/requests.ts'
import {
  type ChangeStatus,
  dormantRequests,
  outcomeOf,
  requestId,
  waitingRequests,
} from '../../office/changes/standing.ts'
import { consequenceLines, outcomeJson, outcomeLines, requestLines } from '../../office/changes/text.ts'
import { OfficeError, usageError } from '../../office/error.ts'
import { type NetworkOptions, withNetwork } from '../../office/network.ts'
import { type OfficeOptions, withOffice } from '../../office/offices.ts'
import { indent, oneLine } from '../../office/text.ts'
import type { Context } from '../context.ts'
import { confirmAndSign, report, requireAgreement } from './signing.ts'

export function runList(id: string, options: NetworkOptions, context: Context): Promise<void> {
  return withNetwork(options, context, async ({ client }) => {
    const records = await electionsOf(client, id)
    const genesis = await client.genesis()
    context.say(records.map((record) => listText(record, genesis)).join('\n\n'))
    const changes = records.flatMap((record) =>
      madeChanges(record).map(({ request, time }) => ({
        ...outcomeJson(outcomeOf({ record, request }), genesis),
        time: isoTime(time),
      })),
    )
    const requests = [...waitingRequests(records), ...dormantRequests(records)]
    context.end({ ok: true, changes, requests: requests.map((one) => outcomeJson(one, genesis)) })
  })
}

function listText(record: ElectionRecord, genesis: CertifiedGenesis): string {
  const made = madeChanges(record).flatMap((one) => [
    oneLine(madeText(one, record.draft, ENGLISH_CHANGES)),
    ...outcomeLines(outcomeOf({ record, request: one.request }), genesis).map(indent),
  ])
  const waiting = [...waitingRequests([record]), ...dormantRequests([record])].flatMap((one) => [
    '',
    ...requestLines(one),
    ...outcomeLines(one, genesis).map(indent),
  ])
  const lines = [
    ...(made.length > 0 ? made : ['No change is made.']),
    ...(waiting.length > 0 ? waiting : ['No request waits.']),
  ]
  return `Election ${electionName(record)}\n${indent(lines.join('\n'))}`
}

export function runSign(id: string, named: string, options: OfficeOptions, context: Context): Promise<void> {
  return withOffice('registrar', options, context, async (connection, key, genesis) => {
    const records = await electionsOf(connection.client, id)
    const found = requestsCalled(named, records, id)
    if (found.every(({ state }) => state === 'made')) return context.end(report(found, genesis, context))
    const { change } = found[0]!.request
    if (isVoterChange(change))
      throw usageError(
        `this request is about a voter. Sign it with psephos change ${change.kind}, which finds the person in your own register`,
      )
    const member = membershipOf(found[0]!.record)
    if (change.kind === 'open' && member?.series.kind === 'meeting')
      throw usageError(
        `this request opens a motion. Sign it with psephos meeting open ${member.id} ${member.number}, ` +
          'which checks that its codes are still valid',
      )
    const open = found.filter(({ state }) => state === 'waiting')
    if (open.length === 0) {
      const lapsed = found.find(({ state }) => state === 'lapsed')!
      throw new OfficeError('change-invalid', outcomeLines(lapsed, genesis).join(' '))
    }
    const own = open.filter(({ record }) => registrarIndex(record, key) >= 0)
    if (own.length === 0)
      throw new OfficeError('unknown-registrar', 'this request waits for other registrars')
    const others = records
      .filter((record) => !own.some((one) => one.record === record))
      .filter((record) => !madeChanges(record).some(({ request }) => isSameChange(request.change, change)))
    const warnings = others.map((record) => `NOT CHANGED by your signature: ${electionName(record)}`)
    const notes = [...consequenceLines(own, id), ...warnings]
    const reported = await confirmAndSign({ connection, key, genesis }, own, notes, options, context)
    if (others.length > 0) context.say(...warnings)
    context.end({ ...reported, made: reported.made && others.length === 0 })
  })
}

export function runRetract(
  id: string,
  named: string,
  options: OfficeOptions,
  context: Context,
): Promise<void> {
  return withOffice('registrar', options, context, async (connection, key, genesis) => {
    const found = requestsCalled(named, await electionsOf(connection.client, id), id)
    const own = found.filter(({ record, signers }) => signers.includes(registrarIndex(record, key)))
    if (own.length === 0) throw new OfficeError('change-invalid', 'this request has no signature of yours')
    if (own.some(({ state }) => state !== 'made'))
      await requireAgreement(
        [...requestLines(own[0]!), 'You are about to take your signature back.'],
        context,
      )
    const outcomes = await retractRequests(connection, own, key, options.timeout)
    const reported = report(outcomes, genesis, context)
    const made = outcomes.find(({ state }) => state === 'made')
    if (made !== undefined)
      throw new OfficeError(
        'change-made',
        `it is too late: the change is made in ${electionName(made.record)}`,
      )
    context.say('Your signature no longer counts.')
    context.end(reported)
  })
}

/** Finds a request by its whole id, in each election that has it. */
function requestsCalled(
  named: string,
  records: readonly ElectionRecord[],
  id: string,
): readonly ChangeStatus[] {
  const found = records.flatMap((record) =>
    [...madeChanges(record), ...(record.changes?.pending ?? [])]
      .filter(({ request }) => requestId(request) === named.toLowerCase())
      .map(({ request }) => outcomeOf({ record, request })),
  )
  if (found.length > 0) return found
  throw new OfficeError(
    'unknown-request',
    `no request has the id ${named}; psephos change list ${id} shows the whole ids`,
  )
}
