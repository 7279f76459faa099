/**
 * What e-mails to voters say: plain text with a few fields in braces. A field's value is never read again, so
 * a voter called "{code}" gets no code.
 */
import { cleanName } from '../voters/names.ts'
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from './limits.ts'

/**
 * What can be sent to the voters: a notice before the vote, the voting codes themselves, a reminder to
 * everybody, and one to those who have not voted.
 */
export const MAILINGS = ['notice', 'codes', 'reminder', 'absent'] as const
export type Mailing = (typeof MAILINGS)[number]
/** The mailings about which a clerk must read a warning first. */
export type RiskyMailing = Extract<Mailing, 'codes' | 'absent'>

export interface MailText {
  readonly subject: string
  readonly text: string
}

/**
 * The values of the fields. Only the mailing `codes` has a code, and a link that opens the voting page with
 * it.
 */
export interface MailFields {
  readonly voter: string
  readonly code?: string
  readonly link?: string
}

/** What is wrong with a text that a clerk has written. */
export type TextFault = 'missing' | 'long' | 'code-missing' | 'code-outside' | 'unknown-field'

const FIELD = /\{(voter|code|link)\}/g

/**
 * Prepares another party's words for the text of an e-mail. A field in them would be filled in, so the name
 * of an election could put each voter's code into a web address.
 */
export function withoutFields(words: string): string {
  return words.replace(FIELD, '($1)')
}

/** Makes the name of an election fit for a sentence: it adds no fields and no paragraphs. */
export function quotedName(name: string): string {
  return withoutFields(name.replace(/[\s\p{Cc}]+/gu, ' ').trim())
}

/**
 * Checks a text by its parts. `quoted`, such as the name of the election, may have other words in braces.
 * The fields that get filled in count wherever they stand.
 */
export function faultsOf(
  mailing: Mailing,
  { subject, text }: MailText,
  quoted = '',
): Readonly<Partial<Record<keyof MailText, TextFault>>> {
  const faults = { subject: faultOfSubject(subject, quoted), text: faultOfBody(mailing, text, quoted) }
  return Object.fromEntries(Object.entries(faults).filter(([, fault]) => fault !== undefined))
}

function faultOfSubject(subject: string, quoted: string): TextFault | undefined {
  if (subject.trim() === '') return 'missing'
  if (subject.length > SUBJECT_LENGTH_MAX) return 'long'
  const fields = fieldsOf(subject, quoted)
  // Telephones show subjects while they are locked.
  if (fields.some((field) => field === 'code' || field === 'link')) return 'code-outside'
  return fields.every((field) => field === 'voter') ? undefined : 'unknown-field'
}

function faultOfBody(mailing: Mailing, text: string, quoted: string): TextFault | undefined {
  if (text.trim() === '') return 'missing'
  if (text.length > TEXT_LENGTH_MAX) return 'long'
  const fields = fieldsOf(text, quoted)
  const hasCode = fields.some((field) => field === 'code' || field === 'link')
  if (fields.some((field) => !['voter', 'code', 'link'].includes(field))) return 'unknown-field'
  if (mailing === 'codes') return hasCode ? undefined : 'code-missing'
  return hasCode ? 'code-outside' : undefined
}

function fieldsOf(text: string, quoted: string): readonly string[] {
  const rest = withoutFields(text).replaceAll(quotedName(quoted), '')
  return [...text.matchAll(FIELD), ...rest.matchAll(/\{([^{}]*)\}/g)].map(([, name = '']) => name)
}

/** Writes the e-mail to one voter. The subject is one line, whatever its fields contain. */
export function writeMail({ subject, text }: MailText, fields: MailFields): MailText {
  const fill = (part: string): string =>
    part.replace(FIELD, (field, name: keyof MailFields) => fields[name] ?? field)
  return { subject: cleanName(fill(subject).replace(/\p{C}/gu, ' ')), text: fill(text) }
}
