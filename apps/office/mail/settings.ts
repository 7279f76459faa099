/** Defines the settings of a mail server, as files and programs give them. */

import * as z from 'zod'
import { unicodeText } from '../../../core/base/unicode.ts'
import { pathExists } from '../../../node/home/home.ts'
import { readKeyFile } from '../../../node/keys/private-file.ts'
import { OfficeError } from '../base/error.ts'
import { OAUTH } from './grants.ts'
import { MAILS_PER_MINUTE, MAILS_PER_MINUTE_MAX } from './limits.ts'
import { exposesToken } from './server.ts'

const TEXT = z.string().trim().min(1).max(300)
const ADDRESS = TEXT.regex(/^[^\s@]+@[^\s@]+$/, 'expected an e-mail address')

/** The fields that a mailing and an enrolment server share. */
export const MAIL_ACCOUNT = z
  .strictObject({
    host: TEXT.describe('The name of the SMTP server.'),
    port: z.int().min(1).max(65_535).default(587).describe('Its port.'),
    encryption: z
      .enum(['starttls', 'tls', 'none'])
      .default('starttls')
      .describe('How the connection is encrypted.'),
    user: z.string().default('').describe('The account at the server, if it needs one.'),
    oauth: OAUTH.exactOptional().describe('Logs in with a token instead of a password.'),
    passwordFile: TEXT.exactOptional().describe('A file with the password, or with the secret for OAuth.'),
    from: ADDRESS.describe("The sender's address."),
    name: TEXT.describe("The sender's name."),
  })
  .refine((mail) => !exposesToken(mail), { path: ['encryption'], message: 'oauth needs starttls or tls' })

export const MAILING_SERVER = MAIL_ACCOUNT.safeExtend({
  replyTo: ADDRESS.or(z.literal('')).default(''),
  pace: z.int().min(1).max(MAILS_PER_MINUTE_MAX).default(MAILS_PER_MINUTE),
}).transform((server) => ({ ...server, user: server.user || (server.oauth ? server.from : '') }))

/** Reads a secret from a file that only its owner can read. */
export async function loadSecretFile(path: string | undefined): Promise<string | undefined> {
  if (path === undefined) return undefined
  if (!(await pathExists(path))) throw new OfficeError('key-missing', `no secret can be read at ${path}`)
  const secret = unicodeText(await readKeyFile(path))?.text.trim()
  if (secret) return secret
  throw new OfficeError('file-unreadable', `${path} has no secret in it`)
}
