/** Draws the town of a seed: its contest, wards and clerks. */
import type { Dice } from '../simulate/types.ts'
import type { TownContest } from './people.ts'

/**
 * `careful` clerks put all their mistakes right before the release. `heedful` ones do so if the plan of the
 * release shows a problem. `hasty` ones sign whatever psephos lets them sign.
 */
export type ClerkTemper = 'careful' | 'heedful' | 'hasty'

/** One vote each; one to three votes; or one or two votes, and a hundred for one person. */
export type TownWeights = 'equal' | 'small' | 'large-holder'

export interface TownSetting {
  /** Whether a quorum counts strikes instead of paper ballots, as in release 0.7. The checks must find that. */
  readonly hasQuorumByStrikes: boolean
  /** Whether plans only warn and the trustee does not wait, as in release 0.9. The observer must find a leak. */
  readonly hasOldPlans: boolean
  readonly contest: TownContest
  readonly wards: number
  readonly weights: TownWeights
  /** The number of people who must vote in all wards together, or 0. */
  readonly quorum: number
  /** Whether the draft is the desk's, or a file with `paper: true`, whose count has a deadline. */
  readonly draftedBy: 'desk' | 'file'
  /** Two registrars must sign. */
  readonly registrars: 2 | 3
  /** Whether the third registrar works against the others. */
  readonly hasCheat: boolean
  readonly temper: ClerkTemper
}

/** The rules of a run: today's, or faulty earlier ones. */
export type TownRules = 'current' | 'quorum-by-strikes' | 'old-plans'

/** About as many of a ward's twelve people vote, so that single ballots often decide the quorum. */
const QUORUM_PER_WARD = 9

export function drawSetting(dice: Dice, rules: TownRules): TownSetting {
  const contest = dice.chance(0.1) ? 'ranking' : dice.pick(['motion', 'mayor'] as const)
  const registrars = dice.pick([2, 3] as const)
  const wards = dice.pick([1, 2, 2, 3])
  const unequal = dice.fork('weights').pick(['small', 'large-holder'] as const)
  return {
    hasQuorumByStrikes: rules === 'quorum-by-strikes',
    hasOldPlans: rules === 'old-plans',
    contest,
    wards,
    quorum: dice.fork('quorum').chance(0.3) ? QUORUM_PER_WARD * wards : 0,
    weights: contest !== 'ranking' && dice.chance(0.2) ? unequal : 'equal',
    draftedBy: dice.chance(0.75) ? 'desk' : 'file',
    registrars,
    hasCheat: registrars === 3 && dice.chance(0.5),
    temper: dice.pick(['careful', 'heedful', 'hasty'] as const),
  }
}
