/** Draws the random order in which one voter sees the answers. A ballot always has the draft's order. */
import type { Question } from '../api.ts'

/** With lots of this length, no two are equal, so that every order is equally likely. */
const LOT_BYTES = 16

/**
 * Returns the answers' indexes in random order. A list moves as a whole, because its own order can decide.
 */
export function shownOrder(
  { answers, lists }: Pick<Question, 'answers' | 'lists'>,
  random: (length: number) => Uint8Array,
): readonly number[] {
  const rest = [...answers.keys()]
  return (lists ?? answers.map(() => 1))
    .map((size) => ({ places: rest.splice(0, size), lot: random(LOT_BYTES).join() }))
    .sort((a, b) => (a.lot < b.lot ? -1 : 1))
    .flatMap(({ places }) => places)
}
