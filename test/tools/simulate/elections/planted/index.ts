/**
 * The faults by which one party could change, open or stop an election. Each bug takes a safeguard out of
 * the source. Its profile is the trick that needs it, so that the bug is found whatever the other tricks are.
 */
import type { PlantedBug } from '../../planted/types.ts'
import { CHANGES } from './changes.ts'
import { DISPOSALS } from './disposals.ts'
import { ENDINGS } from './endings.ts'
import { LIMITS } from './limits.ts'
import { PERMISSIONS } from './permissions.ts'
import { PROOFS } from './proofs.ts'
import { REPLAYS } from './replays.ts'
import { RETURN_CODES } from './return-codes.ts'
import { SIGNATURES } from './signatures.ts'

export const PLANTED_IN_ELECTIONS: readonly PlantedBug[] = [
  ...PROOFS,
  ...REPLAYS,
  ...SIGNATURES,
  ...LIMITS,
  ...CHANGES,
  ...ENDINGS,
  ...RETURN_CODES,
  ...DISPOSALS,
  ...PERMISSIONS,
]
