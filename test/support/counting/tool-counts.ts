/** Counts random elections with `belenios-tool method` and with psephos, and reports the differences. */
import { execFile } from 'node:child_process'
import { countMajorityJudgment } from '../../../core/election/counting/majority-judgment.ts'
import { countSchulze } from '../../../core/election/counting/schulze.ts'
import { countStv } from '../../../core/election/counting/stv.ts'
import type { RoundsOutcome } from '../../../core/election/counting/transfers.ts'
import type { NumbersBallot } from '../../../core/election/counting/types.ts'
import { beleniosTool } from '../programs/belenios-tool.ts'
import { drawing, randomGrades, randomRankings } from './random-ballots.ts'
import { isRightButRounded, type ToolEvent } from './rounded-stv.ts'

/**
 * The outcome of a comparison. `rounded` means that the tool counted in another order, or even elected
 * another answer, because its floating-point numbers hid a tie or a quota that was just reached.
 */
export type ToolComparison = 'same' | 'rounded' | { readonly tool: string; readonly ours: string }

/** For each of the tool's methods, a function that compares the counts of one random election. */
export const COMPARISONS: Readonly<Record<string, (seed: string) => Promise<ToolComparison>>> = {
  schulze: async (seed) => {
    const ballots = randomRankings(seed)
    const answers = ballots[0]!.length
    const isBlankAllowed = drawing(`${seed}|blank`)(2) === 0
    const { pairs, chains, ranking, valid, blank } = countSchulze(ballots, { answers })
    const counts = isBlankAllowed ? { valid, blank } : { valid: valid + blank }
    const settings = ['--blank-allowed', String(isBlankAllowed)]
    const { beatpaths, ...tool } = await countByTool(['schulze', ...settings], ballots)
    // The tool also gives the strongest way from an answer back to itself, which decides nothing.
    const paths = (beatpaths as unknown[][]).map((row, i) => row.map((path, j) => (i === j ? [0, 0] : path)))
    return compared(
      { ...tool, beatpaths: paths },
      { ...counts, raw: pairs, beatpaths: chains, winners: ranking },
    )
  },
  'majority-judgment': async (seed) => {
    const grades = 2 + drawing(`${seed}|grades`)(6)
    const ballots = randomGrades(seed, grades)
    const settings = { answers: ballots[0]!.length, grades, middle: 'better' } as const
    const count = countMajorityJudgment(ballots, settings)
    const args = ['majority-judgment', '--ngrades', String(grades), '--blank-allowed', 'true']
    const { invalid, winners, ...tool } = await countByTool(args, ballots)
    return compared(
      { ...tool, invalid: (invalid as unknown[]).reverse(), winners: sortedGroups(winners) },
      {
        raw: count.grades,
        valid: count.valid,
        blank: count.blank,
        invalid: count.invalid.map((place) => ballots[place]),
        winners: sortedGroups(count.ranking),
      },
    )
  },
  stv: async (seed) => {
    const ballots = randomRankings(seed)
    const answers = ballots[0]!.length
    const seats = 1 + drawing(`${seed}|seats`)(Math.min(5, answers))
    const count = countStv(ballots, { answers, seats })
    const tool = await countByTool(['stv', '--nseats', String(seats)], ballots)
    const events = (tool.events as ToolEvent[]).filter(
      (event) => !event[0].startsWith('Tie') && !isEmpty(event),
    )
    const ours = { winners: count.winners, invalid: count.invalid.length, events: eventsOf(count) }
    const theirs = { winners: tool.winners, invalid: (tool.invalid as unknown[]).length, events }
    const agreement = compared(theirs, ours)
    return agreement !== 'same' && isRightButRounded(ballots, answers, seats, events) ? 'rounded' : agreement
  },
}

/** The tool ends with a victory of nobody if it has no answers left. */
function isEmpty([name, content]: ToolEvent): boolean {
  return name === 'Win' && (content as unknown[]).length === 0
}

/** Our rounds as events of the tool. */
function eventsOf({ rounds }: RoundsOutcome): readonly ToolEvent[] {
  return rounds.flatMap(({ elected, remaining, excluded }): readonly ToolEvent[] => [
    ...(elected.length === 0 ? [] : ([['Win', elected]] as const)),
    ...(excluded === undefined ? [] : ([['Lose', excluded]] as const)),
    ...(remaining.length === 0 ? [] : ([['Win', remaining]] as const)),
  ])
}

function sortedGroups(groups: unknown): unknown {
  return (groups as number[][]).map((group) => [...group].sort((one, other) => one - other))
}

function compared(theirs: object, ours: object): ToolComparison {
  const [tool, own] = [theirs, ours].map((value) => JSON.stringify(inOrder(value))) as [string, string]
  return tool === own ? 'same' : { tool, ours: own }
}

function inOrder(value: object): object {
  return Array.isArray(value) ? value : Object.fromEntries(Object.entries(value).sort())
}

/** Counts ballots with `belenios-tool method`. */
export function countByTool(
  args: readonly string[],
  ballots: readonly NumbersBallot[],
): Promise<Readonly<Record<string, unknown>>> {
  return new Promise((resolve, reject) => {
    const tool = execFile(beleniosTool!, ['method', ...args], (error, stdout) =>
      error === null ? resolve(JSON.parse(stdout)) : reject(error),
    )
    tool.stdin!.end(JSON.stringify(ballots))
  })
}
