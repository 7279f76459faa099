/** Carries an election's organiser from the network to letters, which are written offline. */
import { resolve } from 'node:path'
import * as z from 'zod'
import type { Client } from '../../../../client/connection/client.ts'
import { asResult } from '../../../../client/error.ts'
import type { Member } from '../../../../client/group/member.ts'
import { decodePicture, pictureUrl } from '../../../../core/election/files/picture.ts'
import type { Picture } from '../../../../core/election/files/types.ts'
import { MAX_LABEL_LENGTH } from '../../../../core/election/rules/limits.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { orFail } from '../../base/error.ts'
import { readInput } from '../../base/files/read-write.ts'
import { PICTURE_FILE_BYTES_MAX } from '../../importing/drafts/appearance/limits.ts'
import type { PrintedLetterhead } from './letterhead.ts'

/** The field `organiser` of a draft file, or of `election show --json`. */
export const ORGANISER = z.preprocess(
  (json) => (typeof json === 'string' ? { name: json } : json),
  z.object({
    name: z.string().refine((name) => [...name].length <= MAX_LABEL_LENGTH, 'it is too long'),
    colour: z
      .string()
      .regex(/^#[0-9a-f]{6}$/i, 'write a colour as #1d4f91')
      .optional(),
    /** A path from the file's directory, or a `data:` address. */
    logo: z.string().optional(),
  }),
)
export type WrittenOrganiser = z.infer<typeof ORGANISER>

/** Returns the JSON field `organiser` with the certified logo. Warns if the logo cannot be fetched. */
export async function fetchOrganiserField(
  client: Client,
  { record }: Member,
  reporter: Pick<Reporter, 'warn'>,
): Promise<{ readonly organiser?: WrittenOrganiser }> {
  const { organiser } = companionOf(record).appearance ?? {}
  if (organiser === undefined) return {}
  const logo = await asResult(client.logo(record))
  if (!logo.ok) reporter.warn(`letters will have no logo: ${logo.error.detail}`)
  return { organiser: { ...organiser, logo: logo.ok && logo.value ? pictureUrl(logo.value) : undefined } }
}

/** Loads the organiser's part of a letterhead. `directory` is that of the file that names the organiser. */
export async function loadOrganiser(
  written: WrittenOrganiser | undefined,
  directory: string,
): Promise<PrintedLetterhead> {
  const { name, colour, logo } = written ?? {}
  return { name, colour, logo: logo === undefined ? undefined : await loadLogo(logo, directory) }
}

async function loadLogo(logo: string, directory: string): Promise<Picture> {
  const [, encoded] = /^data:image\/\w+;base64,(.*)$/.exec(logo) ?? []
  if (encoded !== undefined) return orFail(decodePicture(Buffer.from(encoded, 'base64')))
  const { prepareFile } = await import('../../importing/drafts/appearance/prepare.ts')
  const file = await prepareFile('logo', await readInput(resolve(directory, logo), PICTURE_FILE_BYTES_MAX))
  if (!file.ok)
    throw new Refusal('election-invalid', say.letters.badFile({ file: logo, reason: file.error.detail }))
  return orFail(decodePicture(file.value.bytes))
}
