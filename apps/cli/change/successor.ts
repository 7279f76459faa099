/** Implements `psephos change successor`. */

import { type NamedSuccession, planNamedSuccession } from '../../office/acts/by-name.ts'
import { changePlan } from '../../office/acts/requests/plan.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmAndSign } from './signing.ts'

type Options = OfficeKeyOptions & NamedSuccession & { readonly asAdministrator?: boolean }

export function runSuccessor(id: string, options: Options, context: CommandContext): Promise<void> {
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
