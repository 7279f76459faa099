/**
 * Reads the addresses of the current validators. Import this module only on demand: a module that the voters'
 * page imports in both ways splits that page into more files.
 */

import type { GenesisValidator } from '../../core/ledger/types.ts'
import { interleaveValidatorAddresses } from '../../network/page-addresses.ts'
import type { ChainReader } from './certified-reads.ts'
import { readGenesis } from './offices.ts'

/** Returns the certified addresses of the validators of the next block. A peer that lags may name them. */
export async function fetchAddresses(
  reader: ChainReader,
  list: (validators: readonly GenesisValidator[]) => readonly string[] = interleaveValidatorAddresses,
): Promise<readonly string[]> {
  return list((await readGenesis({ ...reader, mayGoBack: true })).next.validators)
}
