/** Says which keys still hold their office, for the rule that a removed key signs nothing, and whose they are. */
import { equalBytes } from '../../base/bytes.ts'
import { applies } from '../protocol-version.ts'
import { registrarsOf } from '../record/registrars.ts'
import type { ElectionOffice, ElectionRecord, Genesis, Party } from '../types.ts'
import { type Amended, genesisAt, holdersOf } from './amendments.ts'
import type { OfficeChange } from './measure.ts'
import { isKeyAmongParties, nextHeightOf, nextVersionContextOf, type State } from './state.ts'

/** The trustee of the network to which a key belongs. */
export interface Institution {
  /** Its name and its newest key. */
  readonly holder: Party
  /** Whether this key or a later one was replaced by anything but a rotation, as a stolen key is. */
  readonly isRevoked: boolean
}

/**
 * Finds the institution that holds a trustee's key at `height`, or once all decisions are in force. It stays the
 * same through each replacement that keeps its name. Returns undefined for an outside key, and if the institution
 * has left.
 */
export function findInstitution(
  network: Amended,
  key: Uint8Array,
  height: number = Number.POSITIVE_INFINITY,
): Institution | undefined {
  let holder = network.genesis.trustees.find(({ publicKey }) => equalBytes(publicKey, key))
  let isRevoked = false
  for (const change of listTrusteeOfficeChanges(network, height)) {
    const { joining, isRotation } = change
    if (joining !== undefined && equalBytes(joining.publicKey, key)) {
      holder = joining
      isRevoked = false
    } else if (holder !== undefined && isLeavingOffice(change, holder.publicKey)) {
      holder = joining?.name === holder.name ? joining : undefined
      isRevoked ||= !isRotation
    }
  }
  return holder && { holder: { name: holder.name, publicKey: holder.publicKey }, isRevoked }
}

/**
 * Whether a key has lost its office by `height`. Trustees from outside the network hold no office, so only a
 * trustee that the validators have removed counts. A key that was only rotated does not.
 */
export function hasLeftOffice(
  network: Amended,
  office: ElectionOffice,
  key: Uint8Array,
  height: number,
): boolean {
  if (isKeyAmongParties(holdersOf(genesisAt(network, height), office), key)) return false
  if (office !== 'trustee') return true
  return (
    listTrusteeOfficeChanges(network, height).some((change) => isLeavingOffice(change, key)) &&
    findInstitution(network, key, height)?.isRevoked !== false
  )
}

/** Whether the next block refuses the signatures of this key. */
export function isRemovedFromOffice(state: State, office: ElectionOffice, key: Uint8Array): boolean {
  return (
    applies('successors', nextVersionContextOf(state)) &&
    hasLeftOffice(state, office, key, nextHeightOf(state))
  )
}

/** Returns the registrars' seats whose keys are removed. */
export function findVacantRegistrarSeats(state: State, record: ElectionRecord): readonly number[] {
  return applies('successors', nextVersionContextOf(state))
    ? listVacantSeatsAt(state, record, nextHeightOf(state))
    : []
}

/** Returns the registrars' seats whose keys have lost their office by `height`. */
export function listVacantSeatsAt(
  network: Amended,
  record: ElectionRecord,
  height: number,
): readonly number[] {
  return registrarsOf(record).flatMap((key, seat) =>
    hasLeftOffice(network, 'registrar', key, height) ? [seat] : [],
  )
}

/** Returns the offices as they are once all decisions of the validators are in force. */
export function computeDecidedGenesis(network: Amended): Genesis {
  return genesisAt(network, Number.POSITIVE_INFINITY)
}

/**
 * Returns the trustee that the validators have put in the place of a removed one, after any further changes.
 */
export function findTrusteeSuccessor(network: Amended, leaving: Uint8Array): Party | undefined {
  let key: Uint8Array | undefined = leaving
  for (const change of listTrusteeOfficeChanges(network, Number.POSITIVE_INFINITY))
    if (key !== undefined && isLeavingOffice(change, key)) key = change.joining?.publicKey
  return computeDecidedGenesis(network).trustees.find(
    ({ publicKey }) => key !== undefined && equalBytes(publicKey, key),
  )
}

function listTrusteeOfficeChanges({ inside }: Amended, height: number): readonly OfficeChange[] {
  return inside.amendments
    .flatMap(({ measure, isAccepted }) =>
      isAccepted && measure.kind === 'offices' && measure.from <= height ? measure.changes : [],
    )
    .filter(({ office }) => office === 'trustee')
}

function isLeavingOffice({ leaving }: OfficeChange, key: Uint8Array): boolean {
  return leaving !== undefined && equalBytes(leaving, key)
}
