import type { Used } from '../measured.ts'

/** Notes what one step has used. Steps of one process have no memory of their own. */
export type Note = (step: string, used: Partial<Used>) => void
