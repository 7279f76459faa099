/**
 * The faults by which one party could once change, open or stop an election. Each bug takes its fix out of
 * the source. Its profile is the trick that needs it, so that the bug is found whatever the other tricks are.
 */
import type { PlantedBug } from '../../planted/types.ts'
import { LIMITS } from './limits.ts'
import { PROOFS } from './proofs.ts'
import { REPLAYS } from './replays.ts'
import { SIGNATURES } from './signatures.ts'

export const PLANTED_IN_ELECTIONS: readonly PlantedBug[] = [...PROOFS, ...REPLAYS, ...SIGNATURES, ...LIMITS]
