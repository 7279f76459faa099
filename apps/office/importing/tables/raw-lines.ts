/**
 * Scans the raw lines of a file without parsing it as a table.
 *
 * If a file was put together from text that several people supplied, its structure cannot be trusted. A
 * heading, quotation mark or byte-order mark in one person's text changes how the other lines are parsed.
 * Codes, credentials and proofs are ASCII, so they can always be found in the raw bytes.
 */

import { addTo } from '../../../../core/base/collections.ts'
import { latin1 } from '../../base/files/decode-text.ts'

/**
 * Splits bytes into lines. ASCII characters are preserved in any encoding, even if the file switches to
 * UTF-16 in the middle.
 */
export function splitRawLines(bytes: Uint8Array): readonly string[] {
  // Without the first byte-order mark, the second `replace` need not copy the text of a usual file.
  return latin1(bytes)
    .replace(/^\xef\xbb\xbf/, '')
    .replace(/\0+|\xef\xbb\xbf|\xff\xfe|\xfe\xff/g, '')
    .split(/\r\n?|\n/)
}

/**
 * Returns the number of the first line with a value that the parser missed, or undefined if the parser missed
 * none. `read` holds the values that the parser found, and `valuesIn` finds the values in a raw line. A value
 * that occurs twice in `lines` must also occur twice in `read`. Case is ignored.
 */
export function findUnreadLine(
  lines: readonly string[],
  valuesIn: (line: string) => readonly string[],
  read: readonly string[],
): number | undefined {
  const left = new Map<string, number>()

  let next = 0
  const isMissed = (value: string): boolean => {
    // In a sound file, the values come in the order of `read`, and need no table.
    if (value === read[next]) {
      next++
      return false
    }
    while (next < read.length) addTo(left, read[next++]!.toLowerCase())
    const key = value.toLowerCase()
    addTo(left, key, -1)
    return left.get(key)! < 0
  }
  const at = lines.findIndex((line) => valuesIn(line).some(isMissed))
  return at === -1 ? undefined : at + 1
}
