/** Implements `psephos credentials copy`. */

import type { ConnectionOptions } from '../../office/network/connection.ts'
import { copyCodes } from '../../office/register/codes/changes/copy.ts'
import type { CredentialsOptions } from '../../office/register/codes/credentials.ts'
import { registerIn } from '../../office/register/codes/credentials-file.ts'
import { publishCommand } from '../advice.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmVoters } from '../voters.ts'
import { wordingOf } from '../wording.ts'
import { encryptingKey, type KeyOption, secretText } from './printers-key.ts'

export async function runCopy(
  oldCodes: string,
  options: CredentialsOptions & ConnectionOptions & KeyOption,
  context: CommandContext,
): Promise<void> {
  const encryptsWith = await encryptingKey(options, context)
  return withNetwork(options, context, async ({ client }) => {
    const { election } = options
    const made = await copyCodes(
      client,
      await confirmVoters(options.voters, options, context),
      { ...options, encryptsWith, oldCodes, oldRegister: await registerIn(oldCodes) },
      context,
    )
    const kept = [
      `${made.voters - made.newLetters.length} of ${made.voters} voters keep their codes.`,
      ...made.newLetters.map((name) => `  ${name} needs a new letter`),
    ]
    const wording = wordingOf(context)
    const allNew = `With return codes, no old letter stays valid. ${wording.stress(`All ${made.voters} voters need new letters`)}.`
    context.say(
      ...(made.areAllNew ? [allNew] : kept),
      `${options.out} is ${wording.stress('private')}. Publish its roll:`,
      `  ${publishCommand(election, made.roll, context.given)}`,
      'If the original had an accepted roll, the other registrars sign with --old-register.',
      ...(await secretText(options.out, wording)),
    )
    context.end({ ok: true, election, ...made })
  })
}
