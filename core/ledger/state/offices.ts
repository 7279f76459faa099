/** Says which keys still hold their office, for the rule that a removed key signs nothing. */
import { equalBytes } from '../../base/index.ts'
import { applies } from '../protocol-version.ts'
import { registrarsOf } from '../record/registrars.ts'
import type { ElectionOffice, ElectionRecord, Genesis, Party } from '../types.ts'
import { type Amended, genesisAt, holdersOf } from './amendments.ts'
import type { OfficeChange } from './measure.ts'
import { isKeyAmongParties, nextBlockVersionContextOf, nextHeightOf, type State } from './state.ts'

/**
 * Whether a key has lost its office by `height`. Trustees from outside the network hold no office, so only a
 * trustee that the validators have removed counts.
 */
export function hasLeftOffice(
  network: Amended,
  office: ElectionOffice,
  key: Uint8Array,
  height: number,
): boolean {
  if (isKeyAmongParties(holdersOf(genesisAt(network, height), office), key)) return false
  return (
    office !== 'trustee' ||
    listTrusteeOfficeChanges(network, height).some((change) => isKeyLeavingInOfficeChange(change, key))
  )
}

/** Whether the next block refuses the signatures of this key. */
export function isKeyRemovedFromOffice(state: State, office: ElectionOffice, key: Uint8Array): boolean {
  return (
    applies('successors', nextBlockVersionContextOf(state)) &&
    hasLeftOffice(state, office, key, nextHeightOf(state))
  )
}

/** Returns the registrars' seats whose keys are removed. */
export function findVacantRegistrarSeats(state: State, record: ElectionRecord): readonly number[] {
  return applies('successors', nextBlockVersionContextOf(state))
    ? findVacantRegistrarSeatsAt(state, record, nextHeightOf(state))
    : []
}

/** Returns the registrars' seats whose keys have lost their office by `height`. */
export function findVacantRegistrarSeatsAt(
  network: Amended,
  record: ElectionRecord,
  height: number,
): readonly number[] {
  return registrarsOf(record).flatMap((key, seat) =>
    hasLeftOffice(network, 'registrar', key, height) ? [seat] : [],
  )
}

/** Returns the offices as they are once all decisions of the validators are in force. */
export function computeGenesisAfterAllDecisions(network: Amended): Genesis {
  return genesisAt(network, Number.POSITIVE_INFINITY)
}

/**
 * Returns the trustee that the validators have put in the place of a removed one, after any further changes.
 */
export function findSuccessorOfRemovedTrustee(network: Amended, leaving: Uint8Array): Party | undefined {
  let key: Uint8Array | undefined = leaving
  for (const change of listTrusteeOfficeChanges(network, Number.POSITIVE_INFINITY))
    if (key !== undefined && isKeyLeavingInOfficeChange(change, key)) key = change.joining?.publicKey
  return computeGenesisAfterAllDecisions(network).trustees.find(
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

function isKeyLeavingInOfficeChange({ leaving }: OfficeChange, key: Uint8Array): boolean {
  return leaving !== undefined && equalBytes(leaving, key)
}
