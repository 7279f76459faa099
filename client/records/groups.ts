/** Reads election groups whose members also name the trustees that their exchanges wait for. */
import type { ChainReader } from '../queries/certified-reads.ts'
import { type ElectionGroup, readGroup, readWholeGroup } from '../queries/group.ts'
import { groupSource } from '../queries/group-source.ts'
import { fetchWithExchanges } from './awaited-trustees.ts'

/** Reads what an id names: a poll, a series, or one election as a group of one. */
export function fetchGroup(reader: ChainReader, id: string): Promise<ElectionGroup> {
  return readGroup(groupSource(reader, fetchWithExchanges), id)
}

/** Reads the whole group to which an id belongs. */
export function fetchWholeGroup(reader: ChainReader, id: string): Promise<ElectionGroup> {
  return readWholeGroup(groupSource(reader, fetchWithExchanges), id)
}
