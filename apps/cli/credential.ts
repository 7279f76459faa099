/** Reads a voter's private credential for the voters' commands. */
import { parseLetterLink } from '../../client/index.ts'
import { seriesIdIn } from '../../core/ledger/index.ts'
import { OfficeError } from '../office/base/index.ts'
import type { CommandContext } from './context.ts'
import { readSecret } from './passphrase.ts'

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
  if (election === uuid || election === seriesIdIn(uuid) || (await isCopyOf?.(election))) return code
  throw new OfficeError(
    'unknown-credential',
    `this link is for election ${link.value.election}, not for ${uuid}; ` +
      `use the letter for ${uuid}, or repeat the command with ${link.value.election}`,
  )
}
