/** Implements the commands of `psephos change` that name no voter. `list`, `sign` and `retract` take any request. */

import { type Member, memberOf } from '../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { shell } from '../../../core/base/shell.ts'
import {
  type NamedChange,
  type NamedSuccession,
  planNamedChange,
  planNamedRetraction,
  planNamedSignature,
  planNamedSuccession,
} from '../../office/acts/by-name.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { electionName } from '../../office/acts/requests/faults.ts'
import { outcomeJson, outcomeLines, requestLines } from '../../office/acts/requests/outcome.ts'
import { listMadeChanges } from '../../office/acts/requests/overview.ts'
import { changePlan } from '../../office/acts/requests/plan.ts'
import { planRollRetraction, ROLL_RETRACTION } from '../../office/acts/requests/retract.ts'
import { groupForActs } from '../../office/acts/requests/subjects.ts'
import { usageError } from '../../office/base/error.ts'
import { ENGLISH_CHANGES } from '../../office/base/format/english.ts'
import { indent, oneLine } from '../../office/base/format/text.ts'
import { requestJson, requestText } from '../../office/documents/text/requests.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { type AnyStatus, dormantRequests, waitingActs } from '../../office/network/queries/request-status.ts'
import { requestsOf, type SignatureRequest } from '../../office/network/queries/requests.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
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
    if ('planNext' in plan) return releaseCounts(session, id, plan, context, options)

    const reported = await confirmAndSign(session, plan, context, options)
    if (reported.made && change.kind === 'close') {
      const { key, network } = context.given
      const [next, command] = plan.requests.some((part) => memberOf(part).terms.release)
        ? ['When all is ready, release the count:', shell`  psephos election release ${id} ${key} ${network}`]
        : ['To wait for the result:', shell`  psephos election result ${id} --wait ${network}`]
      context.say(atTerminal(`Voting is closed. ${next}`, command))
    }
    context.end({ ...reported, leftOut: leftOutJson(plan) })
  })
}

type SuccessorOptions = OfficeKeyOptions & NamedSuccession & { readonly asAdministrator?: boolean }

export function runSuccessor(id: string, options: SuccessorOptions, context: CommandContext): Promise<void> {
  return withOffice(
    options.asAdministrator ? 'administrator' : 'registrar',
    options,
    context,
    async (session) => {
      const plan = await planNamedSuccession(session, id, options)
      if (plan === undefined)
        context.say(
          'No seat is vacant. A seat is vacant once the validators have removed the key of its holder.',
        )
      context.end(await confirmAndSign(session, plan ?? changePlan([]), context))
    },
  )
}

export function runList(id: string, options: ConnectionOptions, context: CommandContext): Promise<void> {
  return withNetwork(options, context, async ({ client }) => {
    const members = groupForActs(await client.group(id)).selected
    const genesis = await client.genesis()
    const asked = [...waitingActs(members), ...dormantRequests(members)]
    context.say(members.map((member) => listText(member, asked, genesis, context)).join('\n\n'))

    const changes = members
      .flatMap((member) => listMadeChanges(member, ENGLISH_CHANGES))
      .map((made) => ({ ...outcomeJson(made, genesis), time: isoTime(made.time) }))
    const requests = asked.map((status) => outcomeJson(status, genesis))
    const others = members
      .flatMap(listHalfSigned)
      .map((request) => ({ election: request.member.uuid, ...requestJson(request, genesis) }))
    context.end({ changes, requests, others })
  })
}

/** Returns the roll and the strikes, if they lack signatures. Registrars sign these with their own lists. */
function listHalfSigned(member: Member): readonly SignatureRequest[] {
  return requestsOf([member], Date.now()).filter(
    ({ kind, missing, signed, waiting }) =>
      missing > 0 && !waiting && (kind === 'strikes' || signed.length > 0),
  )
}

function listText(
  member: Member,
  requests: readonly AnyStatus[],
  genesis: CertifiedGenesis,
  context: CommandContext,
): string {
  const made = listMadeChanges(member, ENGLISH_CHANGES).flatMap((change) => [
    oneLine(change.text),
    ...outcomeLines(change, genesis).map(indent),
  ])
  const { uuid } = member
  const { registrar } = context.given
  const asked = requests
    .filter((status) => status.member.uuid === uuid)
    .flatMap((status) => ['', ...requestLines(status, genesis), ...outcomeLines(status, genesis).map(indent)])

  const others = listHalfSigned(member).flatMap((request) => {
    const command =
      request.kind === 'strikes'
        ? shell`psephos roll strike ${uuid} FILE --register REGISTER --retract ${registrar}`
        : shell`psephos change retract ${uuid} ${ROLL} ${registrar}`

    return ['', requestText(request, genesis), indent(`To take your signature back: ${command}`)]
  })

  const waiting = [...asked, ...others]
  const lines = `${made.join('\n') || 'No change is made.'}\n${waiting.join('\n') || 'No request waits.'}`
  return `Election ${electionName(member)}\n${indent(lines)}`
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

    const plan = planRollRetraction(groupForActs(await session.client.group(id)).selected, session.key)
    context.end((await runAct(ROLL_RETRACTION, plan, session, context)).json)
  })
}
