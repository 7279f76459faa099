import type { Dice } from '../simulator/types.ts'
import type { Clerks } from './clerks.ts'
import type { Choice } from './people.ts'
import type { Place, Ward } from './ward.ts'

/** All that the steps of one seed share. */
export interface Town extends Place {
  readonly dice: Dice
  readonly wards: Ward[]
  readonly clerks: Clerks
  /** A person takes the favourite with the chance `lead`, and otherwise any choice. */
  readonly mood: { readonly favourite: Choice; readonly lead: number }
  readonly events: Set<string>
  /** Decides whether an event happens, and notes it. */
  readonly happens: (event: string, chance: number) => boolean
}
