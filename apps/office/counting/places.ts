/** Reads places, grades, points and marks as people write them in cells. */

/** Matches the words that can accompany the number of a place, as in "1st choice" or "Rang 2". */
const CHOICE =
  '(?:choice|preference|rank|place|wahl|präferenz|rang|platz|choix|préférence|opción|preferencia|lugar|scelta|preferenza|posto|keuze|voorkeur)'
const NUMBER = new RegExp(
  `^(?:${CHOICE}\\s*)?(\\d{1,4})\\s*(?:\\.|°|º|ª|st|nd|rd|th|er|re|e|ère|ème)?(?:\\s*${CHOICE})?$`,
  'i',
)
const ORDINALS = 'first second third fourth fifth sixth seventh eighth ninth tenth'.split(' ')
const MARK = /^(?:x|✓|✔|☑|yes|true|ja|oui|sí|si|sim)$/i
const NO_MARK = /^(?:[-–—]*|no|false|nein|non|não|☐)$/i

/**
 * Returns the number that a cell stands for, or undefined if its text is not recognised. An empty cell is 0,
 * and a mark such as "x" is 1. The words in `grades`, best first, stand for 1, 2, 3 and so on.
 */
function numberIn(cell: string, grades: readonly string[] = []): number | undefined {
  const text = cell.normalize('NFKC').trim()
  const grade = grades.findIndex((word) => wordKey(word) === wordKey(text))
  if (grade !== -1) return grade + 1
  if (NO_MARK.test(text)) return 0
  if (MARK.test(text)) return 1
  const [, digits] = NUMBER.exec(text) ?? []
  if (digits !== undefined) return Number(digits)
  const ordinal = ORDINALS.indexOf(text.toLowerCase().split(/\s/)[0]!)
  return ordinal !== -1 && new RegExp(`^\\S+(?:\\s+${CHOICE})?$`, 'i').test(text) ? ordinal + 1 : undefined
}

/** Returns a key for comparing names or grades that ignores case and extra spaces. */
export function wordKey(text: string): string {
  return text.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim()
}

/** Reads cells and caches the results, because long lists repeat the same texts. */
export interface CellReader {
  /** Returns the number in a cell, like {@link numberIn}. */
  number(cell: string): number | undefined
  /** Returns a key for comparing cells, like {@link wordKey}. */
  key(cell: string): string
  /** Splits a cell at equals signs, into the answers that share a place. */
  names(cell: string): readonly string[]
}

export function createCellReader(grades: readonly string[] | undefined): CellReader {
  return {
    number: remembering((cell) => numberIn(cell, grades)),
    key: remembering(wordKey),
    names: remembering((cell) =>
      cell
        .split('=')
        .map((name) => name.trim())
        .filter((name) => name !== ''),
    ),
  }
}

function remembering<T>(read: (cell: string) => T): (cell: string) => T {
  const known = new Map<string, T>()
  return (cell) => {
    if (!known.has(cell)) known.set(cell, read(cell))
    return known.get(cell) as T
  }
}
