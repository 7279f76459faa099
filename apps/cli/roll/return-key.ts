/** Implements `psephos roll return-key`, and words the advice of other commands to run it. */

import { shell } from '../../../core/base/shell.ts'
import { planReturnKeys, type ReturnKeyStatus, returnKeyAct } from '../../office/acts/roll/return-key.ts'
import { OfficeError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { joinLines } from '../../office/base/lists.ts'
import { codeTermsOf, type NewDraft } from '../../office/register/codes/wanted-spares.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { inPipe, type OutputPassage } from '../layout/layout.ts'

/** Says how the first registrar sends the return key. */
export function returnKeyAdvice(context: CommandContext): string {
  return joinLines(
    `${context.stress('Without its return key, the election does not open')}. ` +
      'When the roll is accepted and the trustees have made their key, the first registrar sends it from the directory of the codes:',
    shell`  psephos roll return-key DIR ${context.given.registrar}`,
  )
}

/** Says who makes the codes of a new draft with return codes; nothing for other drafts. */
export function printerAdvice(draft: NewDraft, context: CommandContext): readonly OutputPassage[] {
  if (!codeTermsOf(draft).returnCodes) return []
  return [
    "With return codes, only the draft's first registrar can make the codes.",
    // A person reads this after signing the roll.
    inPipe(returnKeyAdvice(context)),
  ]
}

const STATES: Readonly<Record<ReturnKeyStatus['state'], string>> = {
  sent: 'the return key is on the chain.',
  'awaits-roll': 'not sent, because no roll is accepted yet.',
  'awaits-ceremony': 'not sent, because the trustees have not made their key yet.',
  unneeded: 'not sent, because the election was abandoned, or has accepted the roll of other codes.',
}

export async function runReturnKey(
  directory: string,
  options: OfficeKeyOptions & { readonly page?: readonly string[] },
  context: CommandContext,
): Promise<void> {
  const keys = await withOffice('registrar', options, context, async (session) => {
    const plan = await planReturnKeys(session.client, directory)
    // The plan leaves the printer no choice, so there is no question.
    return (await runAct(returnKeyAct(options.page), plan, session, context, { isUnasked: true })).outcome
  })

  context.say(...keys.map(({ name, state }) => `${oneLine(name)}: ${STATES[state]}`))
  const isEarly = keys.some(({ state }) => state === 'awaits-roll' || state === 'awaits-ceremony')
  const ok = !isEarly && keys.some(({ state }) => state === 'sent')
  context.end({ ok, keys })
  if (ok) return

  const advice = isEarly
    ? 'repeat the command before the opening'
    : 'name the directory whose roll was accepted'
  throw new OfficeError(
    'return-key-unsent',
    `a return key is missing; ${advice}. psephos election show UUID says more`,
  )
}
