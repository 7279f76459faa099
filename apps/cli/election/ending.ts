/** Implements `psephos election release`, `election declare` and `meeting declare`. */

import { shell } from '../../../core/base/shell.ts'
import {
  type NamedDeclaration,
  type NamedRelease,
  planNamedDeclaration,
  planNamedRelease,
} from '../../office/acts/by-name.ts'
import {
  type EarlierPaperOptions,
  hasSealedPaper,
  reconciliationJson,
} from '../../office/acts/release/release.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { isFailure, OfficeError } from '../../office/base/error.ts'
import { resultFields } from '../../office/base/terminal/result-text.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import type { SigningSession } from '../../office/network/session.ts'
import { confirmAndSign, leftOutJson } from '../change/signing.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

type EndingOptions = OfficeKeyOptions & NamedDeclaration

export function runRelease(
  id: string,
  options: OfficeKeyOptions &
    DisclosureOptions &
    EarlierPaperOptions & { readonly register?: readonly string[] },
  context: CommandContext,
): Promise<void> {
  return withOffice('registrar', options, context, async (session) =>
    releaseCounts(
      session,
      id,
      await planNamedRelease(session, id, options, options.register),
      context,
      options,
    ),
  )
}

/** Shows the reconciliation of each election, and signs the release of their counts. */
export async function releaseCounts(
  session: SigningSession,
  id: string,
  plan: NamedRelease,
  context: CommandContext,
  accepting: DisclosureOptions,
): Promise<void> {
  const reported = await confirmAndSign(session, plan, context, accepting)
  const planNext = plan.planNext(reported.made)
  if (planNext)
    return releaseCounts(session, id, await planNext(session), context, accepting).catch((error: unknown) => {
      if (!isFailure(error, 'not-confirmed')) throw error
      throw new OfficeError(
        'not-confirmed',
        'a removal is signed, but not the release. To go on, repeat the command',
      )
    })
  if (plan.revocation) {
    context.say('The release is not signed. When the other registrars have given this command, repeat it.')
    return context.end(reported)
  }

  if (reported.made)
    context.say(
      'The count no longer waits for a release. To wait for the result: ' +
        shell`psephos election result ${id} --wait ${context.given.network}`,
    )
  for (const member of reported.made ? plan.members : [])
    if (hasSealedPaper(member) && accepting.acceptDisclosure)
      context.say(
        'To count the paper ballots that were sealed, sign all their totals: ' +
          shell`psephos election paper ${member.uuid} FILE ${context.given.registrar}`,
      )
  const reconciliations = plan.members.filter(({ isVotedOn }) => isVotedOn).map(reconciliationJson)
  context.end({ ...reported, leftOut: leftOutJson(plan), reconciliations })
}

export function runDeclare(id: string, options: EndingOptions, context: CommandContext): Promise<void> {
  return withOffice('registrar', options, context, async (session) => {
    const plan = await planNamedDeclaration(session, id, options)
    const reported = await confirmAndSign(session, plan, context)
    if (reported.made)
      context.say(
        'The result is declared. To print the declaration: ' +
          shell`psephos records ${id} --declaration declaration.html ${context.given.network}`,
      )
    const results = plan.contests.map(({ members, decision }) => ({
      elections: uuidsOf(members),
      ...resultFields(decision),
    }))
    context.end({ ...reported, leftOut: leftOutJson(plan), results })
  })
}
