/** Lists the elections of a network. */
import { toHex } from '../../core/base/bytes.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import type { ReadAt } from '../api.ts'
import type { ChainReader, ProvedValue } from './certified-reads.ts'
import { type ElectionListPage, fetchList, fetchSelection, fetchWholeList } from './election-list.ts'

export interface CertifiedElectionList extends ReadAt {
  /** The elections, in the order in which they were drafted. */
  readonly elections: readonly ElectionSummary[]
  /** The key of each election's administrator, in hexadecimal. */
  readonly administrators: readonly string[]
  /** The total number of elections on the network. */
  readonly total: number
  /** Number of ended elections that are left out. If it is 0, the list is certified to be complete. */
  readonly omitted: number
  /** Whether the network runs protocol version 4 or later. */
  readonly hasSafeguards: boolean
}

/**
 * Lists the elections of the network, starting at position `from`. The list is read in pages; the returned
 * height and time belong to the last page.
 */
export async function listElections(reader: ChainReader, from = 0): Promise<CertifiedElectionList> {
  return listOf(await fetchList(reader, from), from)
}

/** Lists the live elections, and more if `newest` is above 0. See `Voter.currentElections`. */
export async function listCurrentElections(reader: ChainReader, newest = 0): Promise<CertifiedElectionList> {
  return listOf(await fetchSelection(reader, newest > 0 ? Math.ceil(newest) : 0), 0)
}

function listOf({ head, value }: ProvedValue<ElectionListPage>, from: number): CertifiedElectionList {
  const { entries, length: total } = value
  return {
    elections: entries.map(({ election }) => election),
    administrators: entries.map(({ administrator }) => toHex(administrator)),
    total,
    omitted: total - from - entries.length,
    hasSafeguards: applies('safeguards', head.header.version ?? 1),
    height: head.header.height,
    time: head.header.time,
  }
}

/** Lists the uuids of all elections, even if the list is very long. `version` is that of the protocol. */
export async function listEveryElection(
  reader: ChainReader,
): Promise<ReadAt & { readonly uuids: readonly string[]; readonly version: number }> {
  const { head, value } = await fetchWholeList(reader)
  const { height, time, version = 1 } = head.header
  return { uuids: value.entries.map(({ election }) => election.uuid), height, time, version }
}
