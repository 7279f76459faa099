/** Builds motions and approvals of named validators, and releases that know other protocol versions. */

import { motionStep } from '../../../core/ledger/governance/governance.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import type { Release, VersionRules } from '../../../core/ledger/protocol-version.ts'
import type { Measure, Office, OfficeChange } from '../../../core/ledger/state/measure.ts'
import { governance } from '../../../core/ledger/state/state.ts'
import { atStep } from '../../../core/ledger/transactions/steps.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { aChainOfVersion, extend, keyOf, signed, type TestChain } from './ledger-builders.ts'

type Place = Pick<TestChain, 'networkId' | 'state'>

/**
 * Creates a motion to use the next version from a height on (default 5,000). `decisions` defaults to the
 * number of decisions so far.
 */
export function aMotion(
  place: Place,
  name: string,
  {
    version = governance(place.state).version + 1,
    from = 5000,
  }: { readonly version?: number; readonly from?: number } = {},
  decisions?: number,
): TransactionOf<'motion'> {
  return aMotionFor(place, name, { kind: 'upgrade', version, from }, decisions)
}

/** Creates a motion for any measure. */
export function aMotionFor(
  { networkId, state }: Place,
  name: string,
  measure: Measure,
  decisions: number = governance(state).decisions,
): TransactionOf<'motion'> {
  const motion = { kind: 'motion', validator: keyOf(name), decisions, measure } as const
  const step = motionStep(state.inside, state.head.height + 1, state.release)
  return signed(networkId, atStep(motion, step), name) as TransactionOf<'motion'>
}

/**
 * Creates a change of an office: a party joins, leaves, or takes over another's seat. Parties are given by
 * name.
 */
export function aChange(
  office: Office,
  { leaving, joining }: { readonly leaving?: string; readonly joining?: string },
): OfficeChange {
  return {
    office,
    ...(leaving === undefined ? {} : { leaving: keyOf(leaving) }),
    ...(joining === undefined
      ? {}
      : { joining: { name: joining, publicKey: keyOf(joining), addresses: [] } }),
  }
}

/** Creates a named validator's motion that publishes its addresses. By default it is dated at the head. */
export function aPublication(
  place: Place,
  name: string,
  addresses: readonly string[],
  from: number = place.state.head.height,
): TransactionOf<'motion'> {
  return aMotionFor(place, name, { kind: 'addresses', validator: keyOf(name), addresses, from })
}

/** Gives the validators of a genesis file these addresses, by their places. */
export function withAddresses(genesis: Genesis, ...addresses: readonly (readonly string[])[]): Genesis {
  return {
    ...genesis,
    validators: genesis.validators.map((one, i) => ({ ...one, addresses: addresses[i] ?? [] })),
  }
}

/** Creates a named validator's acceptance of the seat that was decided at a height. */
export function anAcceptance(
  { networkId }: Pick<Place, 'networkId'>,
  name: string,
  decided: number,
): TransactionOf<'acceptance'> {
  const acceptance = { kind: 'acceptance', validator: keyOf(name), decided } as const
  return signed(networkId, acceptance, name) as TransactionOf<'acceptance'>
}

/** Creates an approval of a motion, which is given as a transaction or by its id. */
export function anApproval(
  { networkId }: Pick<Place, 'networkId'>,
  name: string,
  motion: TransactionOf<'motion'> | Uint8Array,
): TransactionOf<'approval'> {
  const id = motion instanceof Uint8Array ? motion : transactionId(motion)
  return signed(
    networkId,
    { kind: 'approval', validator: keyOf(name), motion: id },
    name,
  ) as TransactionOf<'approval'>
}

const [VERSION_1, VERSION_2] = RELEASE.versions as [VersionRules, VersionRules]

/** A release that knows only the first protocol version, like release 0.4. */
export const OLD_RELEASE: Release = { ...RELEASE, versions: [VERSION_1] }

/** A release whose version 2 visibly changes blocks: it refuses evidence, which version 1 always accepts. */
export const NEXT_RELEASE: Release = {
  ...RELEASE,
  versions: [VERSION_1, { ...VERSION_2, takes: (kind) => kind !== 'evidence' }],
}

/** A release that knows one more version than the current one. */
export const LATER_RELEASE: Release = { ...RELEASE, versions: [...RELEASE.versions, VERSION_2] }

/** Creates a chain whose validators have decided to use version 2 from a height on. */
export function aChainUpgradedAt(from: number): TestChain {
  const chain = aChainOfVersion(1)
  const motion = aMotion(chain, 'validator 1', { from })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  return chain
}

/** Creates a chain whose next block has version 2. */
export function anUpgradedChain(): TestChain {
  const chain = aChainUpgradedAt(3)
  extend(chain, [])
  return chain
}

/**
 * Lets the validators decide on version 4, and adds blocks until the next one is the first of that version.
 */
export function upgradeToVersion4(chain: TestChain): void {
  upgradeTo(chain, 4)
}

/** Upgrades a chain of {@link aChainOfVersion}, so that its next block has this version. */
export function upgradeTo(chain: TestChain, version: number): void {
  putInForce(chain, { kind: 'upgrade', version, from: chain.state.head.height + 3 })
}

/** Changes the offices of a chain with two validators and two blocks of notice, from its next block on. */
export function changeOffices(chain: TestChain, ...changes: readonly OfficeChange[]): void {
  putInForce(chain, { kind: 'offices', changes, from: chain.state.head.height + 3 })
}

function putInForce(chain: TestChain, measure: Measure): void {
  const motion = aMotionFor(chain, 'validator 1', measure)
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  extend(chain, [])
}

/** Gives a trustee the key of the party `joining`, under its own name. `leaving` names its present key. */
export function aNewTrusteeKey(
  name: string,
  joining: string,
  isRotation: boolean,
  leaving = name,
): OfficeChange {
  return {
    office: 'trustee',
    leaving: keyOf(leaving),
    joining: { name, publicKey: keyOf(joining), addresses: [] },
    ...(isRotation && { isRotation }),
  }
}

/** Decides changes of offices on a chain with two validators. They take effect `blocks` after its head. */
export function decideOffices(chain: TestChain, blocks: number, ...changes: readonly OfficeChange[]): void {
  const motion = aMotionFor(chain, 'validator 1', {
    kind: 'offices',
    changes,
    from: chain.state.head.height + blocks,
  })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
}
