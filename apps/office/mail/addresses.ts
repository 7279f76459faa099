/** E-mail addresses as people write them into lists, and as mail servers name them in returned messages. */
import { ADDRESS_LENGTH_MAX } from './limits.ts'

/** A local part and a domain with a dot. Quoted local parts are valid (RFC 5321), but nobody has them. */
const ADDRESS = /^[^\s@<>()[\]\\,;:"\p{C}]+@(?:[\p{L}\p{M}\p{N}-]+\.)+[\p{L}\p{M}\p{N}-]{2,}$/u

/**
 * Returns the address in a cell such as `Ada <ada@athens.example>`; undefined if there is none, or more than
 * one.
 */
export function addressIn(cell: string): string | undefined {
  const text = cell.trim().replace(/^mailto:/i, '')
  const address = (/^[^<>@]*<([^<>]*)>$/.exec(text)?.[1] ?? text).trim()
  return ADDRESS.test(address) && address.length <= ADDRESS_LENGTH_MAX ? address : undefined
}

/**
 * Returns the same text for two spellings of an address. In theory capitals count before the `@`; in practice
 * they do not.
 */
export function addressKey(address: string): string {
  return address.normalize('NFC').toLowerCase()
}

/** Finds all addresses in a text, such as a message that came back, by their {@link addressKey}. */
export function addressesIn(text: string): ReadonlySet<string> {
  // Returned messages can break long lines with `=` (RFC 2045, 6.7).
  const whole = text.replace(/=\r?\n/g, '')
  // Splitting takes the same short time for every text; a search for whole addresses would not.
  const words = whole.split(/[\s<>()[\]\\,;:"']+/).filter((word) => word.includes('@'))
  return new Set(
    words.flatMap((word) => {
      const address = addressIn(word.replace(/[.?!]{1,3}$/, ''))
      return address === undefined ? [] : [addressKey(address)]
    }),
  )
}
