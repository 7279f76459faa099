/** Implements `psephos election dispose` and `election hold`. */

import { shell } from '../../../core/base/shell.ts'
import type { HolderOffice } from '../../../core/ledger/types.ts'
import { fetchHeldMembers, HOLD_ACT, planNamedHold } from '../../office/acts/disposal/hold.ts'
import { type NamedDisposal, planNamedDisposal } from '../../office/acts/disposal/plan.ts'
import { disposalFields, viewDisposalState } from '../../office/acts/disposal/view.ts'
import { englishLines } from '../../office/acts/view-lines.ts'
import { usageError } from '../../office/base/error.ts'
import { verifyKeptPaths } from '../../office/documents/report/kept-dossier.ts'
import type { SigningSession } from '../../office/network/session.ts'
import { confirmAndSign } from '../change/signing.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'

interface DisposeOptions extends OfficeKeyOptions {
  readonly dossier?: readonly string[]
  readonly keepNoDossier?: boolean
  readonly reason?: string
}

export interface HoldOptions {
  readonly reason: string
  readonly lift?: boolean
}

export async function runDispose(
  id: string,
  options: DisposeOptions,
  context: CommandContext,
): Promise<void> {
  const { dossier, keepNoDossier, reason } = options
  if (dossier && keepNoDossier) throw usageError('give either --dossier or --keep-no-dossier, not both')

  await withOffice('registrar', options, context, async (session) => {
    const { client, trust } = session
    const verify: NamedDisposal['evidence'] =
      dossier && ((records) => verifyKeptPaths(dossier, { records, trust, reporter: context }))
    const plan = await planNamedDisposal(session, id, { evidence: keepNoDossier ? 'none' : verify, reason })
    const reported = await confirmAndSign(session, plan, context)

    const members = await fetchHeldMembers(client, id)
    const genesis = await client.genesis()
    if (reported.made)
      context.say(
        ...englishLines(viewDisposalState(members, genesis)),
        '',
        'Names and codes are only in your own files. To delete them, see psephos credentials forget --help, and psephos enrolment forget --help',
        'To ask the trustees to destroy their keys: psephos trustee forget --help',
      )
    else
      context.say(
        'Each further registrar signs with its own dossier:',
        shell`  psephos election dispose ${id} --dossier DOSSIER.zip ${context.given.registrar}`,
      )
    context.end({ ...reported, ...disposalFields(members, genesis) })
  })
}

export function runHold(
  id: string,
  options: OfficeKeyOptions & HoldOptions & { readonly asAdministrator?: boolean },
  context: CommandContext,
): Promise<void> {
  const office = options.asAdministrator ? 'administrator' : 'registrar'
  return withOffice(office, options, context, (session) => signHold(session, office, id, options, context))
}

/** Places or lifts the hold of the session's key. */
export async function signHold(
  session: SigningSession,
  office: HolderOffice,
  id: string,
  { reason, lift = false }: HoldOptions,
  context: CommandContext,
): Promise<void> {
  const plan = await planNamedHold(session, id, { office, reason, isLifting: lift })
  context.end((await runAct(HOLD_ACT, plan, session, context, { isUnasked: plan.isSettled })).json)
}
