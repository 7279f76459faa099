/** Defines the mail server in the setting `confirmation` of `enrolment.yaml`. */
import * as z from 'zod'
import { listFields, MAIL_ACCOUNT, SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from '../../office/mail/index.ts'

const FIELDS_RULE = 'only {voter} may stand in braces'
const hasKnownFields = (text: string): boolean => listFields(text).every((field) => field === 'voter')

export const MAIL = MAIL_ACCOUNT.safeExtend({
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
}).refine((mail) => mail.oauth === undefined || mail.passwordFile !== undefined, {
  path: ['passwordFile'],
  message: 'is missing, but oauth reads its secret there',
})

/**
 * The settings for the office's mail server, and the e-mail to send. `{voter}` in the texts is replaced with
 * the voter's name.
 */
export type ConfirmationSettings = Readonly<z.infer<typeof MAIL>>
