/** Implements `psephos credentials copy`. */

import { joinLines } from '../../office/base/index.ts'
import type { ConnectionOptions } from '../../office/network/index.ts'
import { type CredentialsOptions, copyCodes, registerIn } from '../../office/register/index.ts'
import { publishCommand } from '../advice.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmVoters } from '../voters.ts'
import { describeSecret, type KeyOption, loadEncryptingKey } from './printers-key.ts'

export async function runCopy(
  oldCodes: string,
  options: CredentialsOptions & ConnectionOptions & KeyOption,
  context: CommandContext,
): Promise<void> {
  const encryptsWith = await loadEncryptingKey(options, context)
  return withNetwork(options, context, async ({ client }) => {
    const { election } = options
    const copied = await copyCodes(
      client,
      await confirmVoters(options.voters, options, context),
      { ...options, encryptsWith, oldCodes, oldRegister: await registerIn(oldCodes) },
      context,
    )

    context.say(
      copied.areAllNew
        ? `With return codes, no old letter stays valid. ${context.stress(`All ${copied.voters} voters need new letters`)}.`
        : joinLines(
            `${copied.voters - copied.newLetters.length} of ${copied.voters} voters keep their codes.`,
            ...copied.newLetters.map((name) => `  ${name} needs a new letter`),
          ),
      `${options.out} is ${context.stress('private')}. Publish its roll:`,
      `  ${publishCommand(election, copied.roll, context.given)}`,
      'If the original had an accepted roll, the other registrars sign with --old-register.',
      await describeSecret(options.out, context),
    )
    context.end({ election, ...copied })
  })
}
