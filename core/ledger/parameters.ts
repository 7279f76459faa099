/** Names the parameters of a network, which the genesis file sets and the validators can amend. */
import type { Parameters } from './types.ts'

/** The names of the parameters. A parameter is encoded as its index, so never reorder them. */
export const PARAMETER_NAMES: readonly (keyof Parameters)[] = [
  'blockIntervalMs',
  'heartbeatMs',
  'roundTimeoutMs',
  'roundTimeoutStepMs',
  'roundTimeoutCapMs',
  'noticeBlocks',
]
