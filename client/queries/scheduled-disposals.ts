/**
 * Finds the elections whose disposal is scheduled, however old they are. No proof shows that a peer has listed
 * all of them, so the client merges the lists of two.
 */
import { minOf } from '../../core/base/collections.ts'
import { SCHEDULED_FROM } from '../../core/ledger/proofs/listing.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { disposalDueAt } from '../../core/ledger/record/disposal.ts'
import { READ_PEERS } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'
import {
  type ChainReader,
  credibleResponses,
  electionWithoutVotes,
  queryCertified,
} from './certified-reads.ts'
import { buildPageQuery, endOf, isAtEnd } from './election-list.ts'

/** Reads each election that waits for its disposal, with exchanges and corrected originals. */
export async function readScheduledDisposals(reader: ChainReader): Promise<readonly CertifiedElection[]> {
  const uuids = new Set<string>()
  for (let from = 0; from < Number.POSITIVE_INFINITY;) {
    const query = buildPageQuery(reader, SCHEDULED_FROM + from)
    const pages = credibleResponses(reader, await queryCertified(reader, query, READ_PEERS))
      .filter(({ head }) => applies('disposals', head.header.version ?? 1))
      .map(({ value }) => value)
    for (const { election } of pages.flatMap(({ entries }) => entries)) uuids.add(election.uuid)
    from = minOf(
      pages.filter((page) => !isAtEnd(page)),
      endOf,
    )
  }

  const reads: CertifiedElection[] = []
  for (const uuid of uuids) reads.push(await electionWithoutVotes(reader, uuid))
  return reads.filter(({ record }) => disposalDueAt(record) !== undefined)
}
