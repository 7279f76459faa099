/** Reads election groups whose members also name the trustees that their exchanges wait for, and sums them up. */

import type { CertifiedMember, Member } from '../group/member.ts'
import type { GroupModel } from '../group/model.ts'
import type { ChainReader } from '../queries/certified-reads.ts'
import { type ElectionGroup, readGroup, readWholeGroup } from '../queries/group.ts'
import { groupSource } from '../queries/group-source.ts'
import { addFigures, recordFigures } from '../queries/record-figures.ts'
import type { ElectionFigures } from '../result/figures.ts'
import { fetchWithExchanges } from './awaited-trustees.ts'

/** Reads what an id names: a poll, a series, or one election as a group of one. */
export function fetchGroup(reader: ChainReader, id: string): Promise<ElectionGroup> {
  return readGroup(groupSource(reader, fetchWithExchanges), id)
}

/** Reads the whole group to which an id belongs. */
export function fetchWholeGroup(reader: ChainReader, id: string): Promise<ElectionGroup> {
  return readWholeGroup(groupSource(reader, fetchWithExchanges), id)
}

/** Returns the elections that reports and lists of acts show. A sum has only the electorates that hold a place. */
export function listReported({ addsUp, members, lineage }: GroupModel): readonly CertifiedMember[] {
  return addsUp ? members : lineage
}

/** Adds up the figures of electorates; undefined if none has a result. */
export function addMembers(members: readonly Pick<Member, 'record'>[]): ElectionFigures | undefined {
  return addFigures(members.map(({ record }) => recordFigures(record)))
}
