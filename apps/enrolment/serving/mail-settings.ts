/** Defines the mail server in the setting `confirmation` of `enrolment.yaml`. */
import * as z from 'zod'
import { OAUTH } from '../../office/mail/grants.ts'
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from '../../office/mail/limits.ts'
import { exposesToken } from '../../office/mail/server.ts'

const TEXT = z.string().trim().min(1).max(300)

export const MAIL = z
  .strictObject({
    host: TEXT,
    port: z.int().min(1).max(65_535).default(587),
    encryption: z.enum(['starttls', 'tls', 'none']).default('starttls'),
    user: z.string().default(''),
    oauth: OAUTH.exactOptional(),
    /** The file with the password, or with the secret for OAuth. */
    passwordFile: TEXT.exactOptional(),
    /** The sender's address and name. */
    from: TEXT.regex(/^[^\s@]+@[^\s@]+$/, 'expected an e-mail address'),
    name: TEXT,
    subject: z.string().min(1).max(SUBJECT_LENGTH_MAX).exactOptional(),
    text: z.string().min(1).max(TEXT_LENGTH_MAX).exactOptional(),
    /** The warning before the text if the entry has replaced an earlier one. */
    replacedText: z.string().trim().min(1).max(TEXT_LENGTH_MAX).exactOptional(),
  })
  .refine((mail) => mail.oauth === undefined || mail.passwordFile !== undefined, {
    path: ['passwordFile'],
    message: 'is missing, but oauth reads its secret there',
  })
  .refine((mail) => !exposesToken(mail), { path: ['encryption'], message: 'oauth needs starttls or tls' })

/**
 * The settings for the office's mail server, and the e-mail to send. `{voter}` in the texts is replaced with
 * the voter's name.
 */
export type MailSettings = Readonly<z.infer<typeof MAIL>>
