/** Implements `psephos credentials copy`. */

import { usageError } from '../../office/base/error.ts'
import { joinLines } from '../../office/base/lists.ts'
import { carryMailAddresses } from '../../office/mail/corrected-addresses.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { copyCodes } from '../../office/register/codes/changes/copy.ts'
import type { VoterAnswers } from '../../office/register/codes/changes/identity.ts'
import type { CredentialsOptions } from '../../office/register/codes/credentials.ts'
import { registerIn } from '../../office/register/codes/credentials-file.ts'
import { publishCommand } from '../advice.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmVoters } from '../voters.ts'
import { describeSecret, type KeyOption, loadEncryptingKey } from './printers-key.ts'

interface AnswerOptions {
  readonly same?: readonly string[]
  readonly new?: readonly string[]
  readonly othersNew?: boolean
}

function readAnswers({ same = [], new: different, othersNew }: AnswerOptions): VoterAnswers {
  const pairs = same.map((pair) => {
    const [name, former, more] = pair.split('=').map((part) => part.trim())
    if (name && former && more === undefined) return [name, former]
    throw usageError(`--same takes a new and a former name, such as "Ann Lee=Ann Li", but got "${pair}"`)
  })
  return { same: Object.fromEntries(pairs), different, areOthersNew: othersNew }
}

export async function runCopy(
  oldCodes: string,
  options: CredentialsOptions & ConnectionOptions & KeyOption & AnswerOptions,
  context: CommandContext,
): Promise<void> {
  const answers = readAnswers(options)
  const encryptsWith = await loadEncryptingKey(options, context)
  return withNetwork(options, context, async ({ client }) => {
    const { election } = options
    const copied = await copyCodes(
      client,
      await confirmVoters(options.voters, options, context),
      { ...options, answers, encryptsWith, oldCodes, oldRegister: await registerIn(oldCodes) },
      context,
    )
    await carryMailAddresses(oldCodes, options.out)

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
