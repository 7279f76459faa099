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
function findVoterCiphertextsOffset(page: Uint8Array, entryBytes: number, rollIndex: number): number {
  let offset = 0
  while (offset < page.length && page[offset] !== rollIndex % PAGE_SLOTS) offset += entryBytes
  return offset
}

export function findVoterCiphertexts(
  { entryBytes, pages }: CastNumbers,
  rollIndex: number,
): Uint8Array | undefined {
  const page = pages[Math.floor(rollIndex / PAGE_SLOTS)] ?? NO_PAGE
  const offset = findVoterCiphertextsOffset(page, entryBytes, rollIndex)
  return offset < page.length ? page.slice(offset + 1, offset + entryBytes) : undefined
}

/** Sets the ciphertexts of these indexes. */
export function withVoterCiphertexts(
  before: CastNumbers,
  cast: Iterable<readonly [number, Uint8Array]>,
): CastNumbers {
  const pages = before.pages.slice()
  let { entryBytes } = before
  for (const [rollIndex, bytes] of cast) {
    entryBytes = 1 + bytes.length
    const pageIndex = Math.floor(rollIndex / PAGE_SLOTS)
    const oldPage = pages[pageIndex] ?? NO_PAGE
    const offset = findVoterCiphertextsOffset(oldPage, entryBytes, rollIndex)

    const page = new Uint8Array(Math.max(oldPage.length, offset + entryBytes))
    page.set(oldPage)
    page[offset] = rollIndex % PAGE_SLOTS
    page.set(bytes, offset + 1)
    pages[pageIndex] = page
  }
  return { entryBytes, pages }
}

/** Yields each index with a view of its ciphertexts, in the order of the roll. */
export function* iterateVoterCiphertexts({
  entryBytes,
  pages,
}: CastNumbers): Generator<readonly [number, Uint8Array]> {
  for (const [pageIndex, page] of pages.entries()) {
    if (page === undefined) continue
    const offsets = Array.from({ length: page.length / entryBytes }, (_, i) => i * entryBytes)
    for (const offset of offsets.sort((a, b) => page[a]! - page[b]!))
      yield [pageIndex * PAGE_SLOTS + page[offset]!, page.subarray(offset + 1, offset + entryBytes)]
  }
}
