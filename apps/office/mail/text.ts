/**
 * Checks and fills in the templates of e-mails to voters. A template is plain text with a few fields in
 * braces. Fields are replaced in a single pass, so if a voter's name contains "{code}", that text is not
 * expanded.
 */

import { without } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { say, type TranslatableMessage } from '../base/diagnostics/message.ts'
import { cleanName } from '../importing/voters/names.ts'
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from './limits.ts'

/**
 * The kinds of mailing: a notice before the vote, the voting codes, a reminder to everybody, a reminder to
 * those who have not voted, and the message that a ballot counts in the voter's name (`cast.ts`).
 */
export const MAILINGS = ['notice', 'codes', 'reminder', 'absent', 'cast'] as const
export type Mailing = (typeof MAILINGS)[number]
/** The mailings that a clerk can send only after reading a warning. */
export type RiskyMailing = Extract<Mailing, 'codes' | 'absent' | 'cast'>

/** Whether a mailing announces the election. It goes out once, also before the opening. */
export function isInvitation(mailing: Mailing): boolean {
  return mailing === 'notice' || mailing === 'codes'
}

export interface MailText {
  readonly subject: string
  readonly text: string
}

/**
 * The values for the fields in an e-mail's template. `code` is the voting code, and `link` opens the voters'
 * page without it. Only the `codes` mailing has these two fields. `papers` has the names of the voter's
 * ballot papers; in the mailing `cast`, of those on which a ballot counts.
 */
export interface MailFields {
  readonly voter: string
  readonly code?: string
  readonly link?: string
  readonly papers?: string
}

/** An error in a text that a clerk has written. */
export type MailTextError = 'missing' | 'long' | 'code-missing' | 'code-outside' | 'unknown-field'

const FIELDS = ['voter', 'code', 'link', 'papers']
const FIELD = /\{(voter|code|link|papers)\}/g

/**
 * Disables the fields in untrusted text by turning their braces into parentheses. Otherwise the fields would
 * be filled in, and a malicious election name could put each voter's code into a web address.
 */
export function disableFields(words: string): string {
  return words.replace(FIELD, '($1)')
}

/** Prepares an election's name for use in a sentence, by removing line breaks and disabling fields. */
export function quotedName(name: string): string {
  return disableFields(name.replace(/[\s\p{Cc}]+/gu, ' ').trim())
}

/**
 * Checks the subject and the text of an e-mail. `quoted` is a text that the e-mail quotes, such as the
 * election's name. Unknown words in braces are allowed inside `quoted`, but `{code}` and `{link}` are checked
 * everywhere.
 */
export function mailTextErrors(
  mailing: Mailing,
  { subject, text }: MailText,
  quoted = '',
): Readonly<Partial<Record<keyof MailText, MailTextError>>> {
  return present({ subject: checkSubject(subject, quoted), text: checkBody(mailing, text, quoted) })
}

/** Words the errors of {@link mailTextErrors}, each with the part that has it. */
export function listMailFaults(
  mailing: Mailing,
  mail: MailText,
  quoted: string,
): readonly (readonly [string, TranslatableMessage])[] {
  return Object.entries(mailTextErrors(mailing, mail, quoted)).map(([part, fault]) => {
    if (fault !== 'unknown-field') return [part, say.mail.faults[fault]]
    const known = part === 'subject' ? ['voter'] : FIELDS
    const [word] = without(listFields(mail[part as keyof MailText], quoted), known)
    const message = mailing === 'cast' ? say.mail.castUnknownField : say.mail.faults[fault]
    return [part, message({ word: `{${word}}` })]
  })
}

function checkSubject(subject: string, quoted: string): MailTextError | undefined {
  if (subject.trim() === '') return 'missing'
  if (subject.length > SUBJECT_LENGTH_MAX) return 'long'

  const fields = listFields(subject, quoted)
  // A subject must not contain the voting code, because phones show subjects on the lock screen.
  if (fields.some(isSecret)) return 'code-outside'
  return fields.every((field) => field === 'voter') ? undefined : 'unknown-field'
}

function checkBody(mailing: Mailing, text: string, quoted: string): MailTextError | undefined {
  if (text.trim() === '') return 'missing'
  if (text.length > TEXT_LENGTH_MAX) return 'long'

  const fields = listFields(text, quoted)
  if (without(fields, FIELDS).length > 0) return 'unknown-field'
  if (mailing === 'codes') return fields.includes('code') ? undefined : 'code-missing'
  return fields.some(isSecret) ? 'code-outside' : undefined
}

function isSecret(field: string): boolean {
  return field === 'code' || field === 'link'
}

/** Returns the words in braces, known or not. Those inside `quoted` count only if they are fields. */
export function listFields(text: string, quoted = ''): readonly string[] {
  const rest = disableFields(text).replaceAll(quotedName(quoted), '')
  return [...text.matchAll(FIELD), ...rest.matchAll(/\{([^{}]*)\}/g)].map(([, name = '']) => name)
}

/**
 * Composes the e-mail for one voter. The subject is always a single line, even if a field contains line
 * breaks.
 */
export function writeMail({ subject, text }: MailText, fields: MailFields): MailText {
  const fill = (part: string): string =>
    part.replace(FIELD, (field, name: keyof MailFields) => fields[name] ?? field)
  return { subject: cleanName(fill(subject).replace(/\p{Cc}/gu, ' ')), text: fill(text) }
}
