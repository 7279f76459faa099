/**
 * Reads XML as a stream of events, without loading external entities. Namespace prefixes are removed from
 * names.
 */
import { SaxesParser } from 'saxes'

export interface XmlEvents {
  open(name: string, attributes: Readonly<Record<string, string>>): void
  text?(text: string): void
  close?(name: string): void
}

/**
 * Maximum number of bytes that are parsed at a time, so that parsing can stop early when a limit is exceeded.
 */
const PIECE_BYTES = 1 << 18

/** Parses a document, unless it is missing. Throws if it is malformed or if an event handler throws. */
export function readXml(bytes: Uint8Array | undefined, { open, text, close }: XmlEvents): void {
  if (!bytes) return
  const parser = new SaxesParser()
  parser.on('opentag', ({ name, attributes }) => open(localName(name), attributes))
  if (text) {
    parser.on('text', text)
    parser.on('cdata', text)
  }
  if (close) parser.on('closetag', ({ name }) => close(localName(name)))

  const decoder = new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8')
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    parser.write(decoder.decode(bytes.subarray(at, at + PIECE_BYTES), { stream: true }))
  parser.write(decoder.decode()).close()
}

/** Whether an attribute has the boolean value true. */
export function isTrue(text: string | undefined): boolean {
  return text === '1' || text === 'true'
}

function localName(name: string): string {
  return name.slice(name.indexOf(':') + 1)
}
