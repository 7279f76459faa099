/**
 * Compares a declaration or report with the pages that its proof gives. It only excuses differences that come from the
 * machine that wrote the file.
 *
 * Remaining risks (docs/security/risks.md):
 * - Layout 1 has local times without offsets. If a zone changes its rules, a forger can show a time by the
 *   former rules, and a verifier that lacks the new rules refuses a genuine time.
 * - A forger can replace a very new character of Unicode with U+FFFD, as an older Node.js did.
 */

import { countFrom, tabulate } from '../../../../core/base/lists.ts'
import { clockAt, fieldTime, findMoments } from '../../base/format/local-time.ts'
import { oneLine } from '../../base/format/text.ts'

/** Describes the first place in which the text of a file differs from the proved one; undefined if none does. */
export function describeDifference(file: string, drawn: string, timeZone: string): string | undefined {
  const proved = normalise(drawn)
  const found = restoreTimes(restoreCharacters(normalise(file), proved), proved, timeZone)
  if (found === proved) return undefined

  const passages = (text: string): readonly string[] =>
    text
      .slice(text.indexOf('<body>'), text.lastIndexOf('<!--'))
      .replace(/<\/?bdi>/g, '')
      .split(/<[^<>]*>/)
      .map((passage) => passage.trim())
      .filter((passage) => passage !== '')
  const shown = passages(found)
  const right = passages(proved)
  const at = [...right, ''].findIndex((passage, i) => passage !== (shown[i] ?? ''))
  if (at < 0)
    return (
      'its markup or style differs from the original. A browser also changes the markup when it saves ' +
      'a complete page, so verify the dossier (.zip) if you have it'
    )
  const quoted = (passage = ''): string => `"${oneLine(passage).slice(0, 200)}"`
  return `it says ${quoted(shown[at])}, but its proof gives ${quoted(right[at])}`
}

/** Line ends change in transit, and the versions of Node.js write numbers with different blanks. */
function normalise(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(/[\u00a0\u202f]/g, ' ')
}

/** Unassigned characters, and the ranges in which Unicode adds currency signs, emoji and ideographs. */
const NEW_CHARACTER = /[\p{Cn}\u20c1-\u20cf\u{1fa70}-\u{1faff}\u{323b0}-\u{3ffff}]/u

/** Release 0.6 wrote U+FFFD for a character that its Node.js did not know. */
function restoreCharacters(found: string, proved: string): string {
  let shift = 0
  return found.replace(/\ufffd/g, (sign, at: number) => {
    const [character = ''] = proved.slice(at + shift, at + shift + 2)
    if (!NEW_CHARACTER.test(character)) return sign
    shift += character.length - 1
    return character
  })
}

/** A writer with outdated data about its zone wrote times by the zone's former rules. */
function restoreTimes(found: string, proved: string, timeZone: string): string {
  return found.replace(/\d{4}-\d\d-\d\d \d\d:\d\d/g, (shown, at: number) => {
    const right = proved.slice(at, at + shown.length)
    if (shown === right || !proved.startsWith(` (${timeZone})`, at + shown.length)) return shown
    const clock = Date.parse(`${right.replace(' ', 'T')}Z`)
    const isFormer = (ms: number): boolean =>
      findFormerOffsets(ms, timeZone).some((offset) => fieldTime(ms + offset, 'UTC') === shown)
    return !Number.isNaN(clock) && findMoments(clock, timeZone).some(isFormer) ? right : shown
  })
}

/** Every release that writes declarations knows the rules of this year. */
const KNOWN_YEAR = 2026
/** The date on which summer time begins or ends differs by less than this between years. */
const WEEK_MS = 7 * 86_400_000

/** Returns the offsets that a zone had in the same season of earlier years, if it has changed its rules since. */
function findFormerOffsets(ms: number, timeZone: string): readonly number[] {
  // The usual rules for summer time change the clocks before the 15th or after the 21st of a month.
  const listOffsets = (year: number): readonly number[] =>
    tabulate(12, (month) => Date.UTC(year, month, 18)).map((day) => clockAt(day, timeZone) - day)

  const year = new Date(ms).getUTCFullYear()
  const present = listOffsets(year).join()
  // The year of a change has the former rules only in part, so the year before it counts, too.
  return countFrom(KNOWN_YEAR, year - KNOWN_YEAR)
    .filter((former) => listOffsets(former).join() !== present)
    .flatMap((former) => [former - 1, former].map((earlier) => new Date(ms).setUTCFullYear(earlier)))
    .flatMap((day) => [day - WEEK_MS, day + WEEK_MS])
    .map((day) => clockAt(day, timeZone) - day)
}
