/** The interface of a trick, and the scene in which a faulty party plays it. */
import type { ElectionDraft } from '../../../../../core/ledger/types.ts'
import type { Dice } from '../../types.ts'
import type { ElectionRunSetting, PartyRole, Play } from '../types.ts'
import type { ElectionWorld } from '../world/world.ts'

/** A way to cheat. */
export interface Trick {
  readonly describe: string
  /** The roles that can play it. */
  readonly roles: readonly PartyRole[]
  /** A further role that must be faulty. */
  readonly accomplice?: PartyRole
  /** The values that the setting must have. */
  readonly needs?: { readonly [K in keyof ElectionRunSetting]?: readonly ElectionRunSetting[K][] }
  /** How often a seed chooses it, for each role. Default: 1. */
  readonly weight?: number
  /** What a faulty administrator writes into the draft of the election itself. */
  readonly draft?: Partial<ElectionDraft>
  play(scene: TrickScene): Play
}

export interface TrickScene {
  readonly world: ElectionWorld
  /** The name of the faulty party. */
  readonly party: string
  readonly dice: Dice
  /** Notes for the report that the trick was tried. */
  readonly tried: () => void
}
