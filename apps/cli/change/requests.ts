/** Implements `psephos change list`, `sign` and `retract`. */
import { ENGLISH_CHANGES, madeText } from '../../../client/changes/index.ts'
import type { CertifiedGenesis } from '../../../client/index.ts'
import { isoTime } from '../../../core/base/index.ts'
import { type ElectionRecord, madeChanges } from '../../../core/ledger/index.ts'
import { planCosigning, planRetraction, requireInTime, signChange } from '../../office/changes/plan.ts'
import { electionName } from '../../office/changes/requests.ts'
import { electionsOf } from '../../office/changes/scope.ts'
import {
  type ChangeStatus,
  dormantRequests,
  outcomeOf,
  waitingRequests,
} from '../../office/changes/standing.ts'
import { consequenceLines, outcomeJson, outcomeLines, requestLines } from '../../office/changes/text.ts'
import type { NetworkOptions } from '../../office/network.ts'
import { indent, oneLine } from '../../office/text.ts'
import { type OfficeOptions, withNetwork, withOffice } from '../connect.ts'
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
  return withOffice('registrar', options, context, async (session) => {
    const plan = planCosigning(await electionsOf(session.client, id), named, session.key)
    context.end(await confirmAndSign(session, plan, consequenceLines(plan.requests, id), context))
  })
}

export function runRetract(
  id: string,
  named: string,
  options: OfficeOptions,
  context: Context,
): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const plan = planRetraction(await electionsOf(session.client, id), named, session.key)
    const lines = [...requestLines(plan.requests[0]!), 'You are about to take your signature back.']
    let outcomes: readonly ChangeStatus[] = plan.requests.map((one) => outcomeOf(one))
    if (outcomes.some(({ state }) => state !== 'made'))
      outcomes = await signChange(await requireAgreement(plan, lines, context), session)
    const reported = report(outcomes, session.genesis, context)
    requireInTime(plan, outcomes)
    context.say('Your signature no longer counts.')
    context.end(reported)
  })
}
