/** Implements `psephos change list`, `sign` and `retract`, for every kind of request. */

import { madeText } from '../../../client/changes/lines.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { shell } from '../../../core/base/shell.ts'
import { madeChanges } from '../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { planNamedRetraction, planNamedSignature } from '../../office/acts/by-name.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { electionName } from '../../office/acts/requests/faults.ts'
import { outcomeJson, outcomeLines, requestLines } from '../../office/acts/requests/outcome.ts'
import { planRollRetraction, ROLL_RETRACTION } from '../../office/acts/requests/retract.ts'
import { selectedRecords } from '../../office/acts/requests/subjects.ts'
import { ENGLISH_CHANGES } from '../../office/base/format/english.ts'
import { indent, oneLine } from '../../office/base/format/text.ts'
import { requestJson, requestText } from '../../office/documents/text/requests.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import {
  type AnyStatus,
  dormantRequests,
  outcomeOf,
  waitingActs,
} from '../../office/network/queries/request-status.ts'
import { requestsOf, type SignatureRequest } from '../../office/network/queries/requests.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmAndSign } from './signing.ts'

export function runList(id: string, options: ConnectionOptions, context: CommandContext): Promise<void> {
  return withNetwork(options, context, async ({ client }) => {
    const records = selectedRecords(await client.group(id))
    const genesis = await client.genesis()
    const asked = [...waitingActs(records), ...dormantRequests(records)]
    context.say(records.map((record) => listText(record, asked, genesis, context)).join('\n\n'))

    const changes = records.flatMap((record) =>
      madeChanges(record).map(({ request, time }) => ({
        ...outcomeJson(outcomeOf({ record, request }), genesis),
        time: isoTime(time),
      })),
    )
    const requests = asked.map((status) => outcomeJson(status, genesis))
    const others = records
      .flatMap(listHalfSigned)
      .map((request) => ({ election: request.record.draft.uuid, ...requestJson(request, genesis) }))
    context.end({ changes, requests, others })
  })
}

/** Returns the roll and the strikes, if they lack signatures. Registrars sign these with their own lists. */
function listHalfSigned(record: ElectionRecord): readonly SignatureRequest[] {
  return requestsOf([record], Date.now()).filter(
    ({ kind, missing, signed, waiting }) =>
      missing > 0 && !waiting && (kind === 'strikes' || signed.length > 0),
  )
}

function listText(
  record: ElectionRecord,
  requests: readonly AnyStatus[],
  genesis: CertifiedGenesis,
  context: CommandContext,
): string {
  const made = madeChanges(record).flatMap((change) => [
    oneLine(madeText(change, record, ENGLISH_CHANGES)),
    ...outcomeLines(outcomeOf({ record, request: change.request }), genesis).map(indent),
  ])
  const asked = requests
    .filter((status) => status.record === record)
    .flatMap((status) => ['', ...requestLines(status, genesis), ...outcomeLines(status, genesis).map(indent)])

  const others = listHalfSigned(record).flatMap((request) => {
    const { uuid } = record.draft
    const { registrar } = context.given
    const command =
      request.kind === 'strikes'
        ? shell`psephos roll strike ${uuid} FILE --register REGISTER --retract ${registrar}`
        : shell`psephos change retract ${uuid} ${ROLL} ${registrar}`

    return ['', requestText(request, genesis), indent(`To take your signature back: ${command}`)]
  })

  const waiting = [...asked, ...others]
  const lines = `${made.join('\n') || 'No change is made.'}\n${waiting.join('\n') || 'No request waits.'}`
  return `Election ${electionName(record)}\n${indent(lines)}`
}

export function runSign(
  id: string,
  requestId: string,
  options: OfficeKeyOptions & DisclosureOptions,
  context: CommandContext,
): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const plan = await planNamedSignature(session, id, requestId)
    context.end(await confirmAndSign(session, plan, context, options))
  })
}

/** Stands in for the id of a request, because a roll has none. */
const ROLL = 'roll'

export function runRetract(
  id: string,
  requestId: string,
  options: OfficeKeyOptions,
  context: CommandContext,
): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    if (requestId !== ROLL)
      return context.end(
        await confirmAndSign(session, await planNamedRetraction(session, id, requestId), context),
      )

    const plan = planRollRetraction(selectedRecords(await session.client.group(id)), session.key)
    context.end((await runAct(ROLL_RETRACTION, plan, session, context)).json)
  })
}
