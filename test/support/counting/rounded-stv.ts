/**
 * Says whether a count by `belenios-tool method stv` is right apart from the rounding errors of its
 * floating-point numbers.
 */
import { listPreferences } from '../../../core/election/counting/preferences.ts'
import type { NumbersBallot } from '../../../core/election/counting/types.ts'

/** An event as the tool writes it: `["Win",[1]]` or `["Lose",2]`. */
export type ToolEvent = readonly [string, unknown]

/** Far above any rounding error here, and far below the difference of two totals that are not equal. */
const TOLERANCE = 1e-9

/**
 * Replays the tool's events and checks each against the rules. The tool may pick another answer or action
 * only if the votes differ by no more than a rounding error.
 */
export function isRightButRounded(
  ballots: readonly NumbersBallot[],
  answers: number,
  seats: number,
  events: readonly ToolEvent[],
): boolean {
  const papers = ballots
    .filter(
      (ballot) => ballot.every((place) => place === 0) || listPreferences(ballot, 'invalid') !== undefined,
    )
    .map((ballot) => ({ ranking: listPreferences(ballot, 'invalid') ?? [], weight: 1 }))
  const quota = Math.floor(papers.length / (seats + 1)) + 1
  const ranked = new Set(papers.flatMap(({ ranking }) => ranking))
  const open = new Set(Array.from({ length: answers }, (_, i) => i).filter((i) => ranked.has(i)))
  let left = seats
  return events.every(([name, content]) => {
    const chosen = [content].flat() as number[]
    if (left === 0 || chosen.some((answer) => !open.has(answer))) return false
    if (open.size <= left) {
      left = 0
      return name === 'Win' && chosen.length === open.size
    }
    const [answer] = chosen as [number]
    const first = (ranking: readonly number[]): number | undefined => ranking.find((one) => open.has(one))
    const votesOf = (one: number): number =>
      papers.reduce((sum, { ranking, weight }) => (first(ranking) === one ? sum + weight : sum), 0)
    const votes = votesOf(answer)
    const all = [...open].map(votesOf)
    const most = Math.max(...all)
    const isRight =
      name === 'Win'
        ? votes > quota - TOLERANCE && votes > most - TOLERANCE
        : most < quota + TOLERANCE && votes < Math.min(...all) + TOLERANCE
    if (name === 'Win') {
      left--
      for (const paper of papers)
        if (first(paper.ranking) === answer) paper.weight *= Math.max(0, votes - quota) / votes
    }
    open.delete(answer)
    return isRight
  })
}
