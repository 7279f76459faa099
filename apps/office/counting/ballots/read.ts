/**
 * Reads ballots in any supported format: spreadsheets, BLT, PrefLib, JSON, lines of rankings, Debian's tally
 * sheets and Belenios archives. Every reader either uses a part of its file, names it as left out, or refuses
 * the file.
 */

import { countWhere } from '../../../../core/base/lists.ts'
import type { Result } from '../../../../core/base/result.ts'
import { catchRejection, orReject } from '../../base/diagnostics/rejection.ts'
import { describeEncoding, readTextBytes } from '../../base/files/decode-text.ts'
import { SEPARATORS, type Separator } from '../../importing/tables/delimited.ts'
import { readList } from '../../importing/tables/read.ts'
import { isZip } from '../../importing/tables/workbook.ts'
import { isArchive, readArchivedRankings } from './archive.ts'
import { isBlt, readBlt } from './blt.ts'
import { OWN_HEADING } from './count-note.ts'
import { isCountedLines, readCountedLines } from './counted-lines.ts'
import { isTallySheet, readJsonBallots, readTallySheet } from './plain-lists.ts'
import { isPrefLib, readPrefLib } from './preflib.ts'
import type { FileRankings, RankingOptions, RankingsRejection } from './rankings.ts'
import { readBallotSheet } from './sheet.ts'

export interface ReadRankingsOptions extends RankingOptions {
  /** Selects a question in an archive by its number, counting from 1. */
  readonly question?: number
}

/** Reads the ballots of a file. The format is detected from the content; a text with a mapping is CSV. */
export function readRankings(
  bytes: Uint8Array,
  options: ReadRankingsOptions = {},
): Result<FileRankings, RankingsRejection> {
  if (isArchive(bytes)) return readArchivedRankings(bytes, options.question)
  return catchRejection(() =>
    isZip(bytes)
      ? readBallotSheet({ ...orReject(readList(bytes)), bytes }, options)
      : readText(bytes, options),
  )
}

function readText(bytes: Uint8Array, options: ReadRankingsOptions): FileRankings {
  const { mapping } = options
  const decoded = readTextBytes(bytes, options.encoding ?? mapping?.encoding)
  const { text, encoding } = orReject(decoded)
  const readSheet = (): FileRankings => {
    const separator = mapping?.separator ?? guessSeparator(text)
    return readBallotSheet(
      { ...orReject(readList(bytes, { separator }, decoded)), bytes, text, separator },
      options,
    )
  }

  const isSheet = mapping !== undefined || text.startsWith(`"${OWN_HEADING}`)
  const format = isSheet ? undefined : FORMATS.find(({ is }) => is(text))
  const read = format ? format.read(text, options) : readSheet()
  return encoding === 'utf-8'
    ? read
    : { ...read, account: [...read.account, describeEncoding(encoding, read.answers)] }
}

const FORMATS = [
  {
    is: (text: string): boolean => /^\s*(?:\{|\[(?![\d. ]*\p{L}|[^[\],]+\].*\S))|\[\s*\[\s*\d/u.test(text),
    read: readJsonBallots,
  },
  { is: isBlt, read: readBlt },
  { is: isPrefLib, read: readPrefLib },
  { is: isTallySheet, read: readTallySheet },
  { is: isCountedLines, read: readCountedLines },
]

/** Maximum number of characters that are read to find the separator. */
const SAMPLE_LENGTH_MAX = 1 << 16

/** Returns the separator that most lines have outside quotation marks. Cells can contain the other ones. */
function guessSeparator(text: string): Separator {
  const lines = text
    .slice(0, SAMPLE_LENGTH_MAX)
    .replace(/"[^"]*"/g, '')
    .split('\n')
  const linesWith = (sign: string): number => countWhere(lines, (line) => line.includes(sign))
  return SEPARATORS.reduce((best, sign) => (linesWith(sign) > linesWith(best) ? sign : best))
}
