/** Reads who can decrypt an election. Pages load this module on demand. */

import { decodeGovernanceProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { verifyGovernance } from '../../core/ledger/proofs/verify-proofs.ts'
import type { Custody } from '../api.ts'
import { custodyOf } from '../custody/holders.ts'
import type { CertifiedGovernance } from '../types.ts'
import { type ChainReader, electionWithoutVotes, oneChunk } from './certified-reads.ts'
import { recentLookUp, type VoterLookUp } from './look-up.ts'
import { officesAfter, readGenesis } from './offices.ts'

/**
 * Finds out who can decrypt an election. Compares the keys in the election's draft with the certified keys of
 * the network's trustees and other office holders. Asks no peer if a voter was looked up lately.
 */
export async function fetchCustody(reader: ChainReader, uuid: string): Promise<Custody> {
  const recent = recentLookUp(reader, uuid)
  const governance = recent && governanceIn(recent)
  const [read, offices] = await Promise.all([
    recent?.read ?? electionWithoutVotes(reader, uuid),
    governance === undefined ? readGenesis(reader) : officesAfter(reader, governance),
  ])
  return custodyOf(read, offices)
}

/** Verifies the offices that came with a look-up; undefined if they are missing or false. */
function governanceIn({ voter, offices }: VoterLookUp): CertifiedGovernance | undefined {
  const { header } = voter.head
  const proof = oneChunk(offices, decodeGovernanceProof)
  const proved = proof.ok ? verifyGovernance(header, proof.value) : proof
  return proved.ok ? { ...proved.value, height: header.height, time: header.time } : undefined
}
