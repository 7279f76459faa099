/** Implements `psephos election release`, `election declare` and `meeting declare`. */

import { reconciliationOf } from '../../../client/index.ts'
import { isoTime, present, shell } from '../../../core/base/index.ts'
import { type ElectionRecord, isRoster, isSeriesId } from '../../../core/ledger/index.ts'
import { usageError } from '../../office/error.ts'
import { oneLine } from '../../office/format/text.ts'
import { notesOf } from '../../office/output/text/request-preview.ts'
import { resultFields } from '../../office/output/text/result-text.ts'
import { changePlan } from '../../office/plans/changes/plan.ts'
import { planRequests } from '../../office/plans/changes/requests.ts'
import {
  type NamedDeclaration,
  type NamedRelease,
  planNamedDeclaration,
  planNamedRelease,
} from '../../office/plans/requests/by-name.ts'
import { mayMissRevocations, missedRevocations } from '../../office/register/codes/changes/later-changes.ts'
import { labelOf } from '../../office/register/codes/compare.ts'
import { loadVoterRegister } from '../../office/register/codes/voter-register.ts'
import { withPapersRegisters } from '../../office/register/rolls/series/people.ts'
import type { SigningSession } from '../../office/signing/session.ts'
import { confirmAndSign, leftOutJson } from '../change/signing.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

type EndingOptions = OfficeKeyOptions & NamedDeclaration

export function runRelease(
  id: string,
  options: EndingOptions & { readonly register?: readonly string[] },
  context: CommandContext,
): Promise<void> {
  const { register, reason } = options
  return withOffice('registrar', options, context, async (session) => {
    const waiting = register && (await revokeMissed(session, id, register, context))
    if (waiting) return context.end(waiting)
    const plan = await planNamedRelease(session, id, reason)
    if (register === undefined && isSeriesId(id) && mayMissRevocations(plan.records))
      context.warn(
        'a code was revoked on one ballot paper, and may have voted on a corrected one. To check that, add --register',
      )
    await release(session, id, plan, context)
  })
}

/** Revokes the codes that a corrected paper has missed. Returns the report of a request that still waits, if any. */
async function revokeMissed(
  session: SigningSession,
  id: string,
  files: readonly string[],
  context: CommandContext,
) {
  if (!isSeriesId(id))
    throw usageError('--register is only for several ballot papers; give the id of their series')
  const { client, key } = session
  const missed = await withPapersRegisters(client, id, files, async (registers) =>
    missedRevocations(client, await loadVoterRegister(registers)),
  )
  const reports = []
  for (const one of missed) {
    context.warn(
      `the revoked code of ${oneLine(labelOf(one.person))} has voted on "${oneLine(one.record.draft.name)}". ` +
        'The registrars must revoke it there, too, before they release the count',
    )
    const plan = changePlan(planRequests([one], one.reason, key))
    reports.push(await confirmAndSign(session, plan, notesOf(plan, id), context))
  }
  const waiting = reports.find(({ made }) => !made)
  if (waiting)
    context.say('The release is not signed. When the other registrars have given this command, repeat it.')
  return waiting
}

/** Shows the reconciliation of each election, and signs the release of their counts. */
export async function release(
  session: SigningSession,
  id: string,
  plan: NamedRelease,
  context: CommandContext,
): Promise<void> {
  const reported = await confirmAndSign(session, plan, notesOf(plan, id), context)
  if (reported.made)
    context.say(
      'The count no longer waits for a release. To wait for the result: ' +
        shell`psephos election result ${id} --wait ${context.given.network}`,
    )
  const reconciliations = plan.records.filter((record) => !isRoster(record)).map(reconciliationJson)
  context.end({ ...reported, leftOut: leftOutJson(plan), reconciliations })
}

function reconciliationJson(record: ElectionRecord): object {
  const { deadline, releasedAt, ...figures } = reconciliationOf(record)
  const times = { deadline: deadline && isoTime(deadline), releasedAt: releasedAt && isoTime(releasedAt) }
  return { election: record.draft.uuid, ...figures, ...present(times) }
}

export function runDeclare(id: string, options: EndingOptions, context: CommandContext): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const plan = await planNamedDeclaration(session, id, options)
    const reported = await confirmAndSign(session, plan, notesOf(plan, id), context)
    if (reported.made)
      context.say(
        'The result is declared. To print the declaration: ' +
          shell`psephos records ${id} --declaration declaration.html ${context.given.network}`,
      )
    const results = plan.contests.map(({ records, decision }) => ({
      elections: records.map(({ draft }) => draft.uuid),
      ...resultFields(decision),
    }))
    context.end({ ...reported, leftOut: leftOutJson(plan), results })
  })
}
