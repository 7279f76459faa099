/**
 * Generates random ballots: complete and broken rankings, equal places, gaps, blanks and nonsense. There are
 * few ballots and few answers, so that ties are frequent.
 */
import type { NumbersBallot } from '../../../core/election/counting/types.ts'
import { seeded } from '../election/builders.ts'

/** Returns a function that draws a whole number from 0 up to but excluding its argument. */
export function drawing(seed: string): (below: number) => number {
  const random = seeded(seed)
  let bytes = random(1024)
  let at = 0
  return (below) => {
    if (at + 2 > bytes.length) {
      bytes = random(1024)
      at = 0
    }
    const drawn = bytes[at]! * 256 + bytes[at + 1]!
    at += 2
    return drawn % below
  }
}

/** Returns rankings of two to eight answers, most of them with the places 1, 2, 3 and so on. */
export function randomRankings(seed: string): readonly NumbersBallot[] {
  const draw = drawing(seed)
  const answers = 2 + draw(7)
  return Array.from({ length: 1 + draw(40) }, () => {
    const order = shuffled(answers, draw)
    const ranked = draw(3) === 0 ? answers : draw(answers + 1)
    const places = order.map((place) => (place < ranked ? place + 1 : 0))
    if (draw(10) === 0) places[draw(answers)] = draw(draw(4) === 0 ? 256 : answers + 1)
    return places
  })
}

/** Returns grades from 1 to `grades` for two to seven answers. Some grades are out of range or missing. */
export function randomGrades(seed: string, grades: number): readonly NumbersBallot[] {
  const draw = drawing(seed)
  const answers = 2 + draw(6)
  return Array.from({ length: 1 + draw(12) }, () => {
    const isBlank = draw(12) === 0
    const isWrong = draw(12) === 0
    return Array.from({ length: answers }, () =>
      isBlank ? 0 : isWrong ? draw(grades + 3) : 1 + draw(grades),
    )
  })
}

/** Returns the numbers below `length` in a random order. */
export function shuffled(length: number, draw: (below: number) => number): number[] {
  const order = Array.from({ length }, (_, i) => i)
  for (let i = length - 1; i > 0; i--) {
    const j = draw(i + 1)
    ;[order[i], order[j]] = [order[j]!, order[i]!]
  }
  return order
}
