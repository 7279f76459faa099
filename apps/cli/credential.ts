/** Reads a voter's private credential for the voters' commands. */

import type { Member } from '../../client/group/member.ts'
import { parseLetterLink } from '../../client/voting/letter-link.ts'
import { shell } from '../../core/base/shell.ts'
import { OfficeError } from '../office/base/error.ts'
import { localTime } from '../office/base/format/local-time.ts'
import { isLetterFor } from '../office/register/codes/shared-codes.ts'
import type { CommandContext } from './context.ts'
import { readSecret } from './passphrase.ts'

/** Tells a voter how to check that the new credential in `file` is on the roll. */
export function checkAdvice(
  { uuid, opensAt }: Pick<Member, 'uuid' | 'opensAt'>,
  file: string,
  { given }: CommandContext,
): readonly string[] {
  return [
    `Then, before the vote opens on ${localTime(opensAt)}, check that you are on the roll:`,
    shell`  psephos credentials check ${uuid} --credential ${file} ${given.network}`,
  ]
}

/**
 * Reads a credential from a file, or from standard input (`-`). The input can also be the link in the voter's
 * letter for this election or its series. `isCopyOf` says whether the election corrects that of the link.
 */
export async function readCredential(
  file: string,
  uuid: string,
  sources: Pick<CommandContext, 'stdin' | 'terminal' | 'warn'>,
  isCopyOf?: (linked: string) => Promise<boolean>,
): Promise<string> {
  const text = await readSecret(file, sources)
  if (!/#|:\/\//.test(text)) return text

  const link = parseLetterLink(text)
  if (!link.ok) throw new OfficeError('unknown-credential', link.error.detail)
  const { election, code } = link.value
  if (isLetterFor(election, uuid) || (await isCopyOf?.(election))) return code
  throw new OfficeError(
    'unknown-credential',
    `this link is for election ${election}, not for ${uuid}; ` +
      `use the letter for ${uuid}, or repeat the command with ${election}`,
  )
}
