/** Finds the names of office holders, to show them instead of their keys. */

import { type CertifiedGenesis, certifiedGenesis, type Trust } from '../../client/index.ts'
import { toHex } from '../../core/base/index.ts'
import type { Office } from '../../core/ledger/index.ts'

/**
 * Returns the parties in the genesis file, for commands that work offline. Parties that joined later are
 * missing.
 */
export function foundersOf({ genesis }: Pick<Trust, 'genesis'>): CertifiedGenesis {
  return certifiedGenesis(genesis, { amendments: [], height: 0, time: genesis.time })
}

/**
 * Returns the name of the party that holds or last held an office with this key, or else the key's first 16
 * digits.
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
