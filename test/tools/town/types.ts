import type { TownClerks } from './clerks.ts'
import type { PersonChoice } from './people.ts'
import type { TownChances } from './setting.ts'
import type { DraftingContext, TownWard } from './ward.ts'
import type { WarningChecker } from './warnings.ts'

/** One act in which the clerks had to accept a disclosure. */
export interface NeededAcceptance {
  /** Counts the results that were voided before. */
  readonly round: number
  /** What needed it, by the index of the ward. */
  readonly causes: ReadonlyMap<number, AcceptanceCause>
}

export type AcceptanceCause = 'the roll' | 'sealed ballots' | 'late letters' | 'paper totals' | 'the release'

/** All that the steps of one seed share. */
export interface TownModel extends DraftingContext, TownChances {
  readonly wards: TownWard[]
  readonly clerks: TownClerks
  readonly warnings: WarningChecker
  /** A person takes the favourite with the chance `lead`, and otherwise any choice. */
  readonly mood: { readonly favourite: PersonChoice; readonly lead: number }
  readonly events: Set<string>
  readonly acceptances: NeededAcceptance[]
}
