/** Finds the names of institutions and offices, so that output can show names instead of public keys. */

import { certifiedGenesis } from '../../../client/queries/offices.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import type { Office } from '../../../core/ledger/state/measure.ts'

/**
 * Returns the network's founding members from the genesis file, for commands that work offline. Members that
 * joined later are not included.
 */
export function foundersOf({ genesis }: Pick<TrustRoot, 'genesis'>): CertifiedGenesis {
  return certifiedGenesis(genesis, { amendments: [], height: 0, time: genesis.time })
}

/**
 * Returns the name of the member that holds, or last held, the role `office` with this key. If there is no
 * such member, returns the key's first 16 hex digits.
 */
export function nameOf(genesis: Pick<CertifiedGenesis, 'nameOf'>, office: Office, key: Uint8Array): string {
  return genesis.nameOf(office, key) ?? toHex(key).slice(0, 16)
}

export function namesOf(
  genesis: Pick<CertifiedGenesis, 'nameOf'>,
  office: Office,
  keys: readonly Uint8Array[],
): readonly string[] {
  return keys.map((key) => nameOf(genesis, office, key))
}
