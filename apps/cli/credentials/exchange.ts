/**
 * Implements `psephos credentials exchange`, which exchanges the code in a voter's letter for a new
 * credential. Not even the office that printed the letter learns who owns the new credential.
 */

import { printCustody } from '../../office/acts/draft/custody.ts'
import { isFailure, OfficeError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { checkAdvice, readCredential } from '../credential.ts'
import { requireOneStdin } from '../passphrase.ts'
import { createBallotFiles } from '../voting/ballot-files.ts'
import { optionToReplace, type ReplacesOption, replacesIn } from '../voting/replaces.ts'

export interface ExchangeCommandOptions extends ConnectionOptions, PromptOptions, ReplacesOption {
  /** A file with the letter's code, or `-` for standard input. */
  readonly letter: string
  readonly out: string
  readonly timeout: number
  readonly keep?: string
}

export async function runExchange(
  uuid: string,
  options: ExchangeCommandOptions,
  context: CommandContext,
): Promise<void> {
  const { letter, out, timeout, keep } = options
  requireOneStdin(letter, options.passphraseFile)
  const replaces = replacesIn(options)
  await requireFree(out)

  const code = await readCredential(letter, uuid, context)
  const shelf = createBallotFiles(keep)
  await withVoterNetwork(
    options,
    context,
    async ({ client }) => {
      context.progress('reading the exchange, and making your credential on this machine')
      const prepared = await client.prepareExchange(uuid, code)
      const { election, credential, closesAt, wasExchanged } = prepared
      const member = await fetchMember(client, election)
      await printCustody(client, election, context)
      if (wasExchanged)
        context.warn(
          'this letter has been exchanged before. The last exchange counts, ' +
            'so only the new credential will be on the roll. If it was not you, tell the registrars',
        )

      await writeNewFile(out, `${credential}\n`, 0o600)
      const { height } = await prepared
        .cast(timeout * 1000, {
          replaces,
          onProgress: ({ step }) => step === 'sent' && context.progress('sent'),
        })
        .catch((error: unknown) => {
          throw explainFailure(error, out)
        })

      context.say(
        `Your letter is exchanged (final at height ${height}). You no longer need it.`,
        '',
        `${out}  ${context.stress('private')}: your credential for ${oneLine(member.title)}. You need it to vote. Keep it secret.`,
        '',
        `If you lose it, exchange the letter again until ${localTime(closesAt)}: the last exchange counts.`,
        ...checkAdvice(member, out, context),
      )
      context.end({ election, exchange: uuid, out, height, wasExchanged, closesAt })
    },
    { shelf },
  )
}

function explainFailure(error: unknown, out: string): unknown {
  if (!isFailure(error)) return error
  const text =
    error.code === 'other-ballot'
      ? `another exchange of this letter has arrived meanwhile, so the credential in ${out} does not count. To ` +
        `replace that exchange, repeat the command with ${optionToReplace(error)} and another --out. If it ` +
        'was not you, do so now, then tell the registrars'
      : `${error.message}. ${out} has the credential of this try, and it is not known whether it will count: ` +
        'repeat the command with another --out, and vote with that file'
  return new OfficeError(error.code, text, error)
}
