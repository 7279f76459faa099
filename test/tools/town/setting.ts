/** Draws the town of a seed: its contest, wards and clerks. */
import type { Dice } from '../simulate/types.ts'
import type { TownContest } from './people.ts'

/**
 * `careful` clerks put all their mistakes right before the release. `heedful` ones do so if the plan of the
 * release shows a problem. `hasty` ones sign whatever psephos lets them sign.
 */
export type ClerkTemper = 'careful' | 'heedful' | 'hasty'

export type TownWeights = 'equal' | 'classes' | 'large-holder' | 'flats'

/** What earlier releases did wrong. README.md describes each. */
export const PLANTED_FAULTS = [
  'refused-recount',
  'inferred-invalid',
  'small-subtotals',
  'lost-voter',
  'dead-key',
  'quorum-by-strikes',
] as const

export type PlantedFault = (typeof PLANTED_FAULTS)[number]

export interface TownOptions {
  readonly fault?: PlantedFault | undefined
  /** Whether each ward has 200 or more equal voters, who do not rank. */
  readonly isLarge?: boolean
}

export interface TownSetting {
  readonly fault: PlantedFault | undefined
  readonly version: 6 | 7
  readonly contest: TownContest
  /** The number of people in each ward. */
  readonly sizes: readonly number[]
  readonly weights: TownWeights
  /** The number of people who must vote in all wards together, or 0. */
  readonly quorum: number
  /** Whether the town's law counts every ballot, so that the draft accepts all disclosures. */
  readonly countsEveryBallot: boolean
  /** Whether the draft is the desk's, or a file with `paper: true`, whose count has a deadline. */
  readonly draftedBy: 'desk' | 'file'
  /** Two registrars must sign. */
  readonly registrars: 2 | 3
  /** Whether the third registrar works against the others. */
  readonly hasCheat: boolean
  readonly temper: ClerkTemper
}

/** About this share of the people votes, so that single ballots often decide the quorum. */
const QUORUM_SHARE = 0.75

export function drawSetting(dice: Dice, { fault, isLarge = false }: TownOptions): TownSetting {
  const contest = dice.chance(0.08) && !isLarge ? 'ranking' : dice.pick(['motion', 'mayor'] as const)
  const unequal = dice.pick(['classes', 'classes', 'large-holder', 'flats'] as const)
  const weights = dice.chance(0.3) && contest !== 'ranking' && !isLarge ? unequal : 'equal'
  const usual = weights === 'classes' ? [40, 60, 60] : [12, 20, 30, 40, 60]
  const sizes = Array.from({ length: dice.pick([1, 2, 2, 3]) }, () =>
    dice.pick(isLarge ? [200, 200, 300, 400] : usual),
  )
  const people = sizes.reduce((sum, size) => sum + size)
  const registrars = dice.pick([2, 3] as const)
  const isOld = dice.chance(0.15) && !isLarge

  return {
    fault,
    // The ledger of version 7 would seal small tallies by itself.
    version: isOld || fault === 'small-subtotals' ? 6 : 7,
    contest,
    sizes,
    weights,
    quorum: dice.chance(0.3) ? Math.round(QUORUM_SHARE * people) : 0,
    countsEveryBallot: dice.chance(0.05) && !isLarge,
    draftedBy: dice.chance(0.75) ? 'desk' : 'file',
    registrars,
    hasCheat: registrars === 3 && dice.chance(0.5),
    temper: dice.pick(['careful', 'heedful', 'hasty'] as const),
  }
}

/** The source of a seed's random events. */
export interface TownChances {
  readonly dice: Dice
  /** Decides whether an event happens, and notes it. */
  readonly happens: (event: string, chance: number) => boolean
}
