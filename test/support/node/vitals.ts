/** Builds the vital signs of a healthy node, which a test can then change. */
import { quorum } from '../../../consensus/quorum.ts'
import { LOW_DISK_BYTES } from '../../../node/monitoring/health/limits.ts'
import type { Vitals } from '../../../node/monitoring/health/vitals.ts'
import type { JudgedValidator } from '../../../node/monitoring/tolerance/validator-states.ts'

type JudgedVitals = Omit<Vitals, 'validators'> & { readonly validators: readonly JudgedValidator[] }

/** A test's changes to the vital signs. `undefined` removes a measurement. */
export type VitalsOverrides = { readonly [K in keyof Vitals]?: Vitals[K] | undefined } & {
  /** Number of validators. This node is the first. */
  readonly count?: number
  /** Validators that were last heard 40 seconds ago. */
  readonly silent?: readonly number[]
}

export function someVitals({ count = 4, silent = [], ...changes }: VitalsOverrides = {}): JudgedVitals {
  const validators = Array.from({ length: count }, (_, index) => aPresence(index, silent.includes(index)))
  const vitals = {
    isValidator: true,
    isCatchingUp: false,
    height: 100,
    othersHeight: 100,
    progressAgeMs: 900,
    progressLimitMs: 9000,
    isResting: false,
    peers: count - 1,
    validators,
    quorum: quorum(count),
    verifying: 0,
    clockOffsetMs: 0,
    chainLeadMs: 0,
    diskFreeBytes: 10 * LOW_DISK_BYTES,
    diskBytes: 20 * LOW_DISK_BYTES,
    eventLoopLagMs: 12,
    ...changes,
  }
  return Object.fromEntries(
    Object.entries(vitals).filter(([, value]) => value !== undefined),
  ) as unknown as JudgedVitals
}

/**
 * Returns the presence of validator `index`, which is named `node-1`, `node-2`, ...; the first one is this
 * node.
 */
export function aPresence(index: number, isSilent = false): JudgedValidator {
  const isSelf = index === 0
  const silentMs = isSelf ? 0 : isSilent ? 40_000 : 300
  return {
    index,
    name: `node-${index + 1}`,
    isSelf,
    ...(isSelf ? {} : { lastHeard: { height: 100, round: 0, kind: 'commit', agoMs: silentMs } }),
    silentMs,
    isSilent,
    state: isSilent ? 'down' : 'up',
    ...(isSelf || isSilent ? {} : { standsAt: 100 }),
  }
}
