/** Reads who can decrypt an election. Pages load it on demand. */

import type { Custody } from '../api.ts'
import { custodyOf } from '../custody/holders.ts'
import { type Reader, readElection } from '../reads.ts'
import { readGenesis } from './offices.ts'

/** Reads an election and the holders of the network's offices, and compares their keys. */
export async function askCustody(reader: Reader, uuid: string): Promise<Custody> {
  const [read, offices] = await Promise.all([readElection(reader, uuid), readGenesis(reader)])
  return custodyOf(read, offices)
}
