/** Defines the mail server in the setting `confirmation` of `enrolment.yaml`. */
import * as z from 'zod'
import {
  exposesToken,
  listFields,
  OAUTH,
  SUBJECT_LENGTH_MAX,
  TEXT_LENGTH_MAX,
} from '../../office/mail/index.ts'

const TEXT = z.string().trim().min(1).max(300)

const FIELDS_RULE = 'only {voter} may stand in braces'
const hasKnownFields = (text: string): boolean => listFields(text).every((field) => field === 'voter')

export const MAIL = z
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
    from: TEXT.regex(/^[^\s@]+@[^\s@]+$/, 'expected an e-mail address').describe("The sender's address."),
    name: TEXT.describe("The sender's name."),
    subject: z
      .string()
      .min(1)
      .max(SUBJECT_LENGTH_MAX)
      .refine(hasKnownFields, FIELDS_RULE)
      .exactOptional()
      .describe('Your own subject.'),
    text: z
      .string()
      .min(1)
      .max(TEXT_LENGTH_MAX)
      .refine(hasKnownFields, FIELDS_RULE)
      .exactOptional()
      .describe("Your own text. `{voter}` stands for the voter's name."),
    replacedText: z
      .string()
      .trim()
      .min(1)
      .max(TEXT_LENGTH_MAX)
      .refine(hasKnownFields, FIELDS_RULE)
      .exactOptional()
      .describe('The warning before the text if the entry has replaced an earlier one.'),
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
export type ConfirmationSettings = Readonly<z.infer<typeof MAIL>>
