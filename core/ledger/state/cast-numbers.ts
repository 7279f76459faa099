/**
 * An immutable table of the encrypted rankings and grades in each voter's last ballot. A page covers 128
 * indexes on the roll, and a ballot copies only its page. A page holds one entry for each voter who has
 * voted: a byte for the index within the page, then the ciphertexts.
 */
const PAGE_SLOTS = 128

export interface CastNumbers {
  /** Size of an entry. All ballots of an election have the same number of ciphertexts. */
  readonly entryBytes: number
  readonly pages: readonly (Uint8Array | undefined)[]
}

export const NO_NUMBERS: CastNumbers = { entryBytes: 0, pages: [] }
const NO_PAGE = new Uint8Array(0)

/** Returns the offset of an index's entry, or the page's length if the index has none. */
function offsetIn(page: Uint8Array, entryBytes: number, rollIndex: number): number {
  let at = 0
  while (at < page.length && page[at] !== rollIndex % PAGE_SLOTS) at += entryBytes
  return at
}

export function numbersAt({ entryBytes, pages }: CastNumbers, rollIndex: number): Uint8Array | undefined {
  const page = pages[Math.floor(rollIndex / PAGE_SLOTS)] ?? NO_PAGE
  const at = offsetIn(page, entryBytes, rollIndex)
  return at < page.length ? page.slice(at + 1, at + entryBytes) : undefined
}

/** Sets the ciphertexts of these indexes. */
export function withNumbersAt(
  before: CastNumbers,
  cast: Iterable<readonly [number, Uint8Array]>,
): CastNumbers {
  const pages = before.pages.slice()
  let { entryBytes } = before
  for (const [rollIndex, bytes] of cast) {
    entryBytes = 1 + bytes.length
    const index = Math.floor(rollIndex / PAGE_SLOTS)
    const old = pages[index] ?? NO_PAGE
    const at = offsetIn(old, entryBytes, rollIndex)
    const page = new Uint8Array(Math.max(old.length, at + entryBytes))
    page.set(old)
    page[at] = rollIndex % PAGE_SLOTS
    page.set(bytes, at + 1)
    pages[index] = page
  }
  return { entryBytes, pages }
}

/** Yields each index with a view of its ciphertexts, in the order of the roll. */
export function* iterateNumbers({
  entryBytes,
  pages,
}: CastNumbers): Generator<readonly [number, Uint8Array]> {
  for (const [index, page] of pages.entries()) {
    if (page === undefined) continue
    const offsets = Array.from({ length: page.length / entryBytes }, (_, i) => i * entryBytes)
    for (const at of offsets.sort((a, b) => page[a]! - page[b]!))
      yield [index * PAGE_SLOTS + page[at]!, page.subarray(at + 1, at + entryBytes)]
  }
}
