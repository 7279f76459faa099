/**
 * Sorts, checks and encodes *piles*: equal paper ballots of a ranked or graded question. A question's piles
 * are distinct and ascending, so registrars who type the same ballots in different orders state the same
 * totals.
 */

import { sumOf } from '../../base/collections.ts'
import * as ssz from '../../base/ssz/index.ts'
import type { AnyQuestion } from '../../election/question-types.ts'
import { isIntegerIn } from '../checks.ts'
import { MAX_PAPER_PILE_BYTES, PILE_COUNT_BYTES } from '../limits.ts'
import type { PaperPile } from '../types/paper.ts'

/** Merges equal piles, drops empty ones, and sorts the rest as the ledger requires. */
export function pilesOf(piles: Iterable<PaperPile>): readonly PaperPile[] {
  const merged = new Map<string, PaperPile>()
  for (const { numbers, count } of piles) {
    const key = numbers.join()
    if (count !== 0) merged.set(key, { numbers, count: count + (merged.get(key)?.count ?? 0) })
  }
  return [...merged.values()].sort(comparePiles)
}

/** Returns how many different ballots of this question fit into a statement that has no other piles. */
export function maxPaperPiles({ answers }: AnyQuestion): number {
  return Math.floor(MAX_PAPER_PILE_BYTES / (answers.length + PILE_COUNT_BYTES))
}

/** Returns the size that counts towards `MAX_PAPER_PILE_BYTES`. */
export function countPileBytes(piles: readonly PaperPile[]): number {
  return sumOf(piles, ({ numbers }) => numbers.length + PILE_COUNT_BYTES)
}

/** Describes what is wrong with the form of a ranked or graded question's piles; undefined if nothing is. */
export function findPilesError({ answers }: AnyQuestion, piles: readonly PaperPile[]): string | undefined {
  for (const [i, pile] of piles.entries()) {
    if (
      pile.numbers.length !== answers.length ||
      !pile.numbers.every((number) => isIntegerIn(number, 0, 255))
    )
      return `each ballot needs ${answers.length} whole numbers from 0 to 255`
    if (!Number.isSafeInteger(pile.count) || pile.count < 1) return 'each pile needs at least one ballot'

    const previous = piles[i - 1]
    if (previous && comparePiles(previous, pile) >= 0) return 'the piles must be distinct and ascending'
  }
  return undefined
}

function comparePiles(a: PaperPile, b: PaperPile): number {
  const index = a.numbers.findIndex((number, i) => number !== b.numbers[i])
  return index < 0 ? 0 : a.numbers[index]! - b.numbers[index]!
}

/**
 * The piles of one question. Without piles, there are no bytes. Otherwise the first byte is the number of
 * answers, and each pile follows with its numbers and its little-endian count.
 */
export const PILES: ssz.SszSchema<readonly PaperPile[]> = ssz.converted(
  ssz.bytesUpTo(1 + MAX_PAPER_PILE_BYTES),
  encodePiles,
  decodePiles,
)

function encodePiles(piles: readonly PaperPile[]): Uint8Array {
  const answers = piles[0]?.numbers.length
  if (answers === undefined) return new Uint8Array()

  const bytes = new Uint8Array(1 + countPileBytes(piles))
  const view = new DataView(bytes.buffer)
  bytes[0] = answers

  let offset = 1
  for (const { numbers, count } of piles) {
    bytes.set(numbers, offset)
    view.setUint32(offset + numbers.length, count, true)
    offset += numbers.length + PILE_COUNT_BYTES
  }
  return bytes
}

function decodePiles(bytes: Uint8Array): readonly PaperPile[] {
  const answers = bytes[0]
  if (answers === undefined) return []

  const pileBytes = answers + PILE_COUNT_BYTES
  const length = (bytes.length - 1) / pileBytes
  if (length === 0 || !Number.isInteger(length))
    throw new ssz.SszDecodeError('a pile of ballots is incomplete')

  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  return Array.from({ length }, (_, i) => {
    const start = 1 + i * pileBytes
    const end = start + answers
    return { numbers: [...bytes.subarray(start, end)], count: view.getUint32(end, true) }
  })
}
