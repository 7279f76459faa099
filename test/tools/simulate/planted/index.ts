/** The planted bugs, by what they break. */
import { ABSENCE } from './absence.ts'
import { AGREEMENT } from './agreement.ts'
import { LEDGER } from './ledger.ts'
import { MEMBERSHIP } from './membership.ts'
import { MEMORY } from './memory.ts'
import { PROGRESS } from './progress.ts'
import { RESTS } from './rests.ts'
import type { PlantedBug } from './types.ts'

export const PLANTED: readonly PlantedBug[] = [
  ...ABSENCE,
  ...AGREEMENT,
  ...MEMORY,
  ...LEDGER,
  ...PROGRESS,
  ...MEMBERSHIP,
  ...RESTS,
]
