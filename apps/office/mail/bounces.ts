/**
 * Finds the failed addresses in the text of returned e-mails. Delivery reports (RFC 3464) are exact, but a
 * clerk often pastes only the words that a mail program shows, so the whole text is searched. Parts that
 * are encoded in Base64 are not read.
 */
import {
  extractAddress,
  extractAddresses,
  undoEscapes,
} from '../importing/voters/addresses/mail-addresses.ts'
import { classifyReply, reasonIn } from './smtp-errors.ts'

/** Returns the keys of the addresses that are to blame for their returned e-mails. */
export function findFailedAddresses(text: string, quoted: string): ReadonlySet<string> {
  const innocent = findInnocentAddresses(text, quoted)
  return findRecipients(text, quoted).difference(innocent)
}

/** Returns the addresses whose e-mails came back because of the sender or a limit, with the reasons. */
export function findInnocentAddresses(text: string, quoted: string): ReadonlyMap<string, string> {
  const recipients = findRecipients(text, quoted)
  return new Map(
    [...findAnswers(text)].filter(
      ([address, answer]) => recipients.has(address) && classifyReply(answer, 'returned').cause !== 'address',
    ),
  )
}

/**
 * Matches a status code that names a cause, and the rest of its line. Without a reply code or the field's
 * name before it, such a number could be a date.
 */
const ANSWER = /(?:\b[45]\d\d[ -]#?|(?<=^Status: {0,9}))[45]\.[1-7]\.\d{1,3}\b.*/i

/** Returns the answer for each address. If a delivery report has the address, only that report counts. */
function findAnswers(text: string): ReadonlyMap<string, string> {
  const blocks = splitBlocks(undoEscapes(text)).filter((block) => !NOT_FAILED.test(block))
  const answers = matchAnswers(blocks.join('\n'))
  for (const report of blocks.filter((block) => FAILED.test(block))) {
    for (const address of extractFromFields(report, RECIPIENT)) answers.delete(address)
    for (const [address, answer] of matchAnswers(report)) answers.set(address, answer)
  }
  return answers
}

/** Returns for each address the first answer that stands in its line or below it. */
function matchAnswers(text: string): Map<string, string> {
  const lines = text.replace(/(?<=\b[45]\d\d)\s+(?=[45]\.)/g, ' ').split('\n')
  const answers = new Map<string, string>()
  const unanswered = new Set<string>()
  for (const line of lines) {
    for (const address of extractAddresses(line)) if (!answers.has(address)) unanswered.add(address)
    const answer = ANSWER.exec(line)?.[0]
    if (answer === undefined) continue
    for (const address of unanswered) answers.set(address, reasonIn(answer))
    unanswered.clear()
  }
  return answers
}

/**
 * Returns the keys of the addresses in `text`, without senders, delayed recipients and the addresses in
 * `quoted`, which every e-mail of the mailing contains. These count only if a report says that they have
 * failed, or if the text is just one address.
 */
function findRecipients(text: string, quoted: string): ReadonlySet<string> {
  const addresses = extractAddresses(text)
  if (extractAddress(text) !== undefined) return addresses

  const blocks = splitBlocks(text)
  const recipientsWith = (action: RegExp): readonly string[] =>
    blocks.filter((block) => action.test(block)).flatMap((block) => extractFromFields(block, RECIPIENT))
  const failed = new Set(recipientsWith(FAILED))
  const others = new Set([
    ...extractAddresses(quoted),
    ...blocks.flatMap((block) => extractFromFields(block, SENDER)),
    ...recipientsWith(NOT_FAILED),
  ])
  return addresses.difference(others.difference(failed))
}

/** Splits a text at empty lines, also if it is quoted. */
function splitBlocks(text: string): readonly string[] {
  return text
    .replace(/\r/g, '')
    .replace(/^(?:> ?)+/gm, '')
    .split(/\n[ \t]*\n/)
}

const FAILED = /^Action: *failed/im
const NOT_FAILED = /^Action: *(?:delayed|delivered|relayed|expanded)/im
const RECIPIENT = /^(?:Final|Original)-Recipient:.*/gim
const SENDER = /^(?:From|Sender|Reply-To|Return-Path):.*/gim

function extractFromFields(block: string, field: RegExp): readonly string[] {
  const unfolded = block.replace(/\n[ \t]/g, ' ')
  return [...extractAddresses(unfolded.match(field)?.join('\n') ?? '')]
}
