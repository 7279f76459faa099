/** The encoding of the governance state: the open motions, and the decisions about the protocol version. */
import { memoize } from '../../base/memoize.ts'
import * as ssz from '../../base/ssz/index.ts'
import { MAX_GOVERNANCE_BYTES, MAX_MOTIONS, MAX_VALIDATORS } from '../limits.ts'
import { optionalRecord, recordCodec, recordsUpTo } from '../schemas.ts'
import { ZERO_ROOT } from '../trees/merkle.ts'
import { MEASURE, type Measure } from './measure.ts'

export interface OpenMotion {
  /** Id of the transaction that made the motion. */
  readonly id: Uint8Array
  readonly height: number
  readonly measure: Measure
  /**
   * The approving validators' indexes in the validator set, in the order of their approvals. The first
   * validator in the list made the motion.
   */
  readonly approvals: readonly number[]
}

/** A decided protocol version that is not in force yet. */
export interface Upgrade {
  readonly version: number
  readonly from: number
  /** Height of the block that decided the upgrade. */
  readonly decided: number
}

export interface Governance {
  /**
   * Number of measures decided so far. A motion must state this number, so the motion expires as soon as
   * another measure is decided.
   */
  readonly decisions: number
  /** The protocol version in force at the state's head. */
  readonly version: number
  readonly upgrade?: Upgrade
  /** Open motions, oldest first. */
  readonly motions: readonly OpenMotion[]
}

const governances: ssz.SszCodec<Governance> = recordCodec(MAX_GOVERNANCE_BYTES, {
  decisions: ssz.UINT32,
  version: ssz.UINT16,
  upgrade: optionalRecord({ version: ssz.UINT16, from: ssz.UINT64, decided: ssz.UINT64 }),
  motions: recordsUpTo(MAX_MOTIONS, {
    id: ssz.BYTES32,
    height: ssz.UINT64,
    measure: MEASURE,
    approvals: ssz.listOf(ssz.UINT16, MAX_VALIDATORS),
  }),
})

export const encodeGovernance: ssz.SszEncode<Governance> = governances.encode
export const decodeGovernance: ssz.SszDecode<Governance> = governances.decode

/** Returns the initial governance of a network that begins with this protocol version. */
export function newGovernance(version = 1): Governance {
  return { decisions: 0, version, motions: [] }
}

/**
 * Computes the SSZ root of governance. In protocol version 1 with no decision and no open motion, the root is
 * all zeros, as if the state had no such field.
 */
export const governanceRoot: (governance: Governance) => Uint8Array = memoize((governance) => {
  const { decisions, version, upgrade, motions } = governance
  const isUntouched = decisions === 0 && version === 1 && upgrade === undefined && motions.length === 0
  return isUntouched ? ZERO_ROOT : governances.root(governance)
})

/** Returns the protocol version at a height, according to these decisions. */
export function decidedProtocolVersionAt({ version, upgrade }: Governance, height: number): number {
  return upgrade !== undefined && height >= upgrade.from ? upgrade.version : version
}
