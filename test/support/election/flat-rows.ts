/** Builds long lists of valid points quickly. */
import { concatAll } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import {
  decodeCurvePoint,
  encodePoints,
  GENERATOR,
  multiply,
  type Point,
} from '../../../core/crypto/group.ts'
import { chunksOf, scalarWords, wordAt } from '../../../core/election/mixnet/record-list.ts'

/** Encodes g, [2]g, [3]g and so on. */
export function multiplesOfG(count: number): Uint8Array {
  const pieces = chunksOf(count, 1024).map(([from, to]) => {
    const points = [multiply(GENERATOR, BigInt(from + 1))]
    while (points.length < to - from) points.push(points.at(-1)!.add(GENERATOR))
    return encodePoints(points)
  })
  return concatAll(pieces)
}

/** Returns `count` different ciphertexts. */
export function aFlatRow(count: number): Uint8Array {
  return multiplesOfG(2 * count)
}

/** Returns a copy of some words, with a point added to the point at `index`. */
export function withAdded(words: Uint8Array, index: number, added: Point): Uint8Array {
  return withWord(words, index, encodePoints([unwrap(decodeCurvePoint(wordAt(words, index))).add(added)]))
}

export function withWord(words: Uint8Array, index: number, word: Uint8Array): Uint8Array {
  const copy = words.slice()
  wordAt(copy, index).set(word)
  return copy
}

/** Encodings off the curve, with y = p + 1, and with a sign for x = 0. */
export const MALFORMED_POINTS: readonly Uint8Array[] = [2n, 2n ** 255n - 18n, 2n ** 255n + 1n].map((value) =>
  scalarWords([value]),
)
