/**
 * Reads ballots in any supported format: spreadsheets, BLT, PrefLib, JSON, lines of rankings, Debian's tally
 * sheets and Belenios archives. Every reader either uses a part of its file, names it as left out, or refuses
 * the file.
 */

import { ok, type Result } from '../../../../core/base/index.ts'
import { type DecodedText, describeEncoding, readTextBytes } from '../../base/files/decode-text.ts'
import { readDelimited, SEPARATORS, type Separator } from '../../importing/tables/delimited.ts'
import { readList } from '../../importing/tables/read.ts'
import { isZip } from '../../importing/tables/workbook.ts'
import { isArchive, readArchivedRankings } from './archive.ts'
import { isBlt, readBlt } from './blt.ts'
import { OWN_HEADING } from './count-note.ts'
import { isCountedLines, readCountedLines } from './counted-lines.ts'
import { isTallySheet, readJsonBallots, readTallySheet } from './plain-lists.ts'
import { isPrefLib, readPrefLib } from './preflib.ts'
import { catchRejection, type FileRankings, type RankingOptions, type RankingsRejection } from './rankings.ts'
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
  if (isZip(bytes)) {
    const list = readList(bytes)
    return list.ok ? catchRejection(() => readBallotSheet({ ...list.value, bytes }, options)) : list
  }

  const decoded = readTextBytes(bytes, options.encoding ?? options.mapping?.encoding)
  if (!decoded.ok) return decoded
  const { encoding } = decoded.value
  const read = readText(bytes, decoded.value, options)
  if (!read.ok || encoding === 'utf-8') return read
  const { account, answers } = read.value
  return ok({ ...read.value, account: [...account, describeEncoding(encoding, answers)] })
}

function readText(
  bytes: Uint8Array,
  { text, encoding }: DecodedText,
  options: ReadRankingsOptions,
): Result<FileRankings, RankingsRejection> {
  const { mapping } = options
  const isSheet = mapping !== undefined || text.startsWith(`"${OWN_HEADING}`)
  const format = isSheet ? undefined : FORMATS.find(({ is }) => is(text))
  if (format !== undefined) return catchRejection(() => format.read(text, options))

  const separator = mapping?.separator ?? guessSeparator(text)
  const rows = readDelimited(text, separator)
  if (!rows.ok) return rows
  const sheets = rows.value.length === 0 ? [] : [{ rows: rows.value }]
  const file = { bytes, text, separator, sheets, ...(encoding !== 'utf-8' && { encoding }) }
  return catchRejection(() => readBallotSheet(file, options))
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
  const linesWith = (sign: string): number => lines.filter((line) => line.includes(sign)).length
  return SEPARATORS.reduce((best, sign) => (linesWith(sign) > linesWith(best) ? sign : best))
}
