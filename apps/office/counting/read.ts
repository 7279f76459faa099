/**
 * Reads rankings in any supported format: spreadsheets, BLT, PrefLib, JSON, Debian's tally sheets and
 * Belenios archives.
 */
import type { Result } from '../../../core/base/index.ts'
import { readList } from '../reading/read.ts'
import { readTextBytes } from '../reading/text.ts'
import { isZip } from '../reading/workbook.ts'
import { type ArchivedRankings, isArchive, readArchivedRankings } from './archive.ts'
import { isBlt, readBlt } from './blt.ts'
import { isTallySheet, readRows, readTallySheet } from './plain-lists.ts'
import { isPrefLib, readPrefLib } from './preflib.ts'
import type { RankingOptions, RankingsRefusal } from './rankings.ts'
import { readTable } from './table.ts'

export interface ReadRankingsOptions extends RankingOptions {
  /** Selects a question in an archive by its number, counting from 1. */
  readonly question?: number
}

/** Reads the rankings of a file. The format is detected from the content. */
export function readRankings(
  bytes: Uint8Array,
  options: ReadRankingsOptions = {},
): Result<ArchivedRankings, RankingsRefusal> {
  if (isArchive(bytes)) return readArchivedRankings(bytes, options.question)
  if (!isZip(bytes)) {
    const text = readTextBytes(bytes, options.encoding)
    if (!text.ok) return text
    const format = FORMATS.find(({ is }) => is(text.value.text))
    if (format !== undefined) return format.read(text.value.text)
  }
  const list = readList(bytes, options)
  return list.ok ? readTable(list.value, options) : list
}

const FORMATS = [
  { is: (text: string): boolean => /^\s*\[/.test(text), read: readRows },
  { is: isPrefLib, read: readPrefLib },
  { is: isTallySheet, read: readTallySheet },
  { is: isBlt, read: readBlt },
]
