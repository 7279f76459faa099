/** Finds e-mail addresses in spreadsheet cells and in bounced e-mails. */
import { domainToUnicode } from 'node:url'
import { setOf } from '../../../../../core/base/collections.ts'
import { collect } from '../../../../../core/base/lists.ts'
import { ADDRESS_LENGTH_MAX } from '../../../base/limits.ts'

/**
 * Matches an e-mail address: a local part, and a domain with a dot. Quoted local parts are valid (RFC 5321),
 * but are refused here because nobody uses them.
 */
const ADDRESS = /^[^\s@<>()[\]\\,;:"\p{C}]+@(?:[\p{L}\p{M}\p{N}-]+\.)+[\p{L}\p{M}\p{N}-]{2,}$/u

/**
 * Returns the address in a cell such as `Ada <ada@athens.example>`; undefined if there is none, or more than
 * one.
 */
export function extractAddress(cell: string): string | undefined {
  const text = cell.trim().replace(/^mailto:/i, '')
  const address = (/^[^<>@]*<([^<>]*)>$/.exec(text)?.[1] ?? text).trim()
  return ADDRESS.test(address) && address.length <= ADDRESS_LENGTH_MAX ? address : undefined
}

/**
 * Returns a key for comparing addresses. The key ignores case, although in theory case matters before the
 * `@`. An international domain has the same key as its ASCII form, which bounced e-mails quote.
 */
export function addressKey(address: string): string {
  return address
    .normalize('NFC')
    .toLowerCase()
    .replace(/(?<=@)[^@]+$/, (domain) => domainToUnicode(domain) || domain)
}

/** Undoes the escapes of quoted-printable (RFC 2045, 6.7), delivery reports (RFC 6533, 3) and HTML. */
export function undoEscapes(text: string): string {
  const joined = text.replace(/=\r?\n/g, '')
  const decoded = /quoted-printable/i.test(text)
    ? joined.replace(/(?:=[\dA-F]{2}){1,999}/g, (run) =>
        Buffer.from(run.replaceAll('=', ''), 'hex').toString(),
      )
    : joined
  return decoded
    .replace(/(?:\\x\{|&#x)([\da-f]{2,5})[};]/gi, (_, hex) => String.fromCodePoint(Number.parseInt(hex, 16)))
    .replace(/&#(\d{2,6});/g, (_, digits) => String.fromCodePoint(Number(digits)))
    .replace(/&(?:lt|gt|quot|nbsp);/gi, ' ')
    .replace(/&apos;/gi, "'")
    .replace(/&amp;/gi, '&')
}

/** Returns the {@link addressKey} of every address in a text, such as a bounced e-mail. */
export function extractAddresses(text: string): ReadonlySet<string> {
  // Split the text into words first, which is always fast. A regular expression for whole addresses can be
  // very slow on some texts.
  const words = undoEscapes(text)
    .split(/[\s<>()[\]\\,;:"“”„«»「」『』（）＜＞、。，：；،؛…\p{Bidi_Control}]+/u)
    .filter((word) => word.includes('@'))
  // An apostrophe at either end is a quotation mark. Inside, it belongs to the address.
  const addresses = collect(words, (word) =>
    extractAddress(word.replace(/^(?:\w+=)?['‘`]|['’]s$|['’`.?!]{1,4}$/g, '')),
  )
  return setOf(addresses, addressKey)
}
