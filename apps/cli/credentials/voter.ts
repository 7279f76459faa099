/**
 * Implements `psephos credentials enrol`, which makes a credential. The voter gives its public part to a
 * registrar. The `--log-in` option is handled in `log-in.ts`.
 */
import { createCredential } from '../../../core/election/voters/credentials.ts'
import { createEnrolment, enrolmentTexts } from '../../../core/election/voters/enrolment.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { textOf } from '../../office/base/diagnostics/message.ts'
import { usageError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { voterNameError } from '../../office/importing/voters/names.ts'
import { requireUuid } from '../../office/register/codes/credentials.ts'
import { enrolmentLine } from '../../office/register/codes/enrolments-file.ts'
import type { CommandContext } from '../context.ts'
import type { LogInCommandOptions } from './log-in.ts'

export interface EnrolOptions extends Omit<LogInCommandOptions, 'logIn'> {
  /** The voter's name in the registrar's list. Required without a log-in. */
  readonly name?: string
  readonly logIn?: readonly string[]
  /** A file to write the credential's public part to. The command also prints the public part. */
  readonly entry?: string
}

/**
 * Makes a credential. First saves the private part in a file that only its owner can read, then prints the
 * public part. The voter gives the registrar only the public part, so no registrar can vote in the voter's
 * place.
 */
export async function runEnrol(options: EnrolOptions, context: CommandContext): Promise<void> {
  const { election: uuid, out, entry, logIn } = options
  if (logIn !== undefined) {
    if (options.name !== undefined || entry !== undefined)
      throw usageError('with --log-in, leave out --name and --entry: your log-in says who you are')
    return (await import('./log-in.ts')).enrolWithLogIn({ ...options, logIn }, context)
  }

  requireUuid(uuid)
  if (options.name === undefined)
    throw usageError(
      'give --log-in SERVER if voters log in for this election, ' +
        'or --name NAME if you hand in your credential yourself',
    )
  const name = options.name.trim()
  const fault = voterNameError(name)
  if (fault !== undefined) throw usageError(`--name: ${textOf(fault)}`)
  if (entry !== undefined) await requireFree(entry)

  const credential = createCredential(systemRandom)
  const enrolment = createEnrolment(uuid, name, credential, systemRandom)
  await writeNewFile(out, `${credential}\n`, 0o600)
  const line = enrolmentLine(enrolment)
  if (entry !== undefined) await writeNewFile(entry, `${line}\n`, 0o644)

  context.say(
    `${out}  ${context.stress('private')}: your credential for election ${uuid}. Keep it secret until the election is over.`,
    '',
    entry === undefined
      ? 'Hand in this line, which is public:'
      : `Hand in ${entry} or this line, which are both public:`,
    '',
    { verbatim: line },
  )
  context.end({ election: uuid, ...enrolmentTexts(enrolment), out })
}
