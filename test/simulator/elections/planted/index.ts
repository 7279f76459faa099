/** The faults that one party could once use against an election. Each takes its fix out of the source. */
import type { PlantedBug } from '../../planted/types.ts'

export const PLANTED_IN_ELECTIONS: readonly PlantedBug[] = []
