/** Reads a voter's private credential for the voters' commands. */
import { parseLetterLink } from '../../client/index.ts'
import { OfficeError } from '../office/error.ts'
import type { Context } from './context.ts'
import { readSecret } from './passphrase.ts'

/**
 * Reads a credential from a file, or from standard input (`-`). The input can also be the link in the voter's
 * letter for this election.
 */
export async function readCredential(
  file: string,
  uuid: string,
  sources: Pick<Context, 'stdin' | 'terminal' | 'warn'>,
): Promise<string> {
  const text = await readSecret(file, sources)
  if (!/#|:\/\//.test(text)) return text
  const link = parseLetterLink(text)
  if (!link.ok) throw new OfficeError('unknown-credential', link.error.detail)
  if (link.value.election === uuid) return link.value.code
  throw new OfficeError(
    'unknown-credential',
    `this link is for election ${link.value.election}, not for ${uuid}; ` +
      `use the letter for ${uuid}, or repeat the command with ${link.value.election}`,
  )
}
