/**
 * Reads the addresses of the current validators. Import this module only on demand: a module that the voters'
 * page imports in both ways splits that page into more files.
 */

import { interleaveValidatorAddresses } from '../rpc/validator-addresses.ts'
import type { ChainReader } from './certified-reads.ts'
import { readGenesis } from './offices.ts'

/** Returns the certified addresses of the validators of the next block. A peer that lags may name them. */
export async function fetchAddresses(reader: ChainReader): Promise<readonly string[]> {
  return interleaveValidatorAddresses((await readGenesis({ ...reader, mayGoBack: true })).next.validators)
}
