/** Names of the holders of offices, shown instead of their keys. */

import { type CertifiedGenesis, certifiedGenesis, type Trust } from '../../client/index.ts'
import { toHex } from '../../core/base/index.ts'
import type { Office } from '../../core/ledger/index.ts'

/**
 * The parties that the genesis file names, for commands that ask no network. Parties that joined later are
 * missing.
 */
export function foundersOf({ genesis }: Pick<Trust, 'genesis'>): CertifiedGenesis {
  return certifiedGenesis(genesis, { amendments: [], height: 0, time: genesis.time })
}

/**
 * The name of the party that holds an office with this key, or held it last; the first 16 digits of the key
 * if no name is known.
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
