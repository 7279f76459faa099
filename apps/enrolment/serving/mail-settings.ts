/** Defines the mail server in the setting `confirmation` of `enrolment.yaml`. */
import * as z from 'zod'
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from '../../office/mail/limits.ts'
import { MAIL_ACCOUNT } from '../../office/mail/settings.ts'
import { listFields } from '../../office/mail/text.ts'

/** Declares an optional text of the e-mail. */
function mailText(
  string: z.ZodString,
  lengthMax: number,
  description: string,
): z.ZodExactOptional<z.ZodString> {
  return string
    .min(1)
    .max(lengthMax)
    .refine(
      (text) => listFields(text).every((field) => field === 'voter'),
      'only {voter} may stand in braces',
    )
    .exactOptional()
    .describe(description)
}

export const MAIL = MAIL_ACCOUNT.safeExtend({
  subject: mailText(z.string(), SUBJECT_LENGTH_MAX, 'Your own subject.'),
  text: mailText(z.string(), TEXT_LENGTH_MAX, "Your own text. `{voter}` stands for the voter's name."),
  replacedText: mailText(
    z.string().trim(),
    TEXT_LENGTH_MAX,
    'The warning before the text if the entry has replaced an earlier one.',
  ),
}).refine((mail) => mail.oauth === undefined || mail.passwordFile !== undefined, {
  path: ['passwordFile'],
  message: 'is missing, but oauth reads its secret there',
})

/**
 * The settings for the office's mail server, and the e-mail to send. `{voter}` in the texts is replaced with
 * the voter's name.
 */
export type ConfirmationSettings = Readonly<z.infer<typeof MAIL>>
