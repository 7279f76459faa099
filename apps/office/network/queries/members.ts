/** Reads elections and groups as their models. Commands and the library read them only in this way. */

import type { Client } from '../../../../client/connection/client.ts'
import { type CertifiedMember, memberOf, type Schedule, scheduleOf } from '../../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import type { CertifiedExchange } from '../../../../client/queries/exchanges.ts'
import { followCopies, type GroupSource, readOriginals } from '../../../../client/queries/group.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import type { ElectionSummary } from '../../../../core/ledger/proofs/outline.ts'
/** Reads what an id names: a whole poll or series, or exactly that election as a group of one. */
export async function fetchModel(client: Pick<Client, 'group'>, id: string): Promise<GroupModel> {
  return modelOf(await client.group(id))
}

/** Reads the whole group to which an id belongs. Its `selected` has the elections that the id names. */
export async function fetchWholeModel(client: Pick<Client, 'wholeGroup'>, id: string): Promise<GroupModel> {
  return modelOf(await client.wholeGroup(id))
}

/** Reads exactly the election with this uuid. */
export async function fetchMember(client: Pick<Client, 'election'>, uuid: string): Promise<CertifiedMember> {
  return memberOf(await client.election(uuid))
}

export interface MemberExchange extends CertifiedExchange {
  readonly read: CertifiedMember
}

/** Reads the exchanges in which voters get credentials for an election. */
export async function fetchExchangesOf(
  client: Pick<Client, 'exchanges'>,
  election: CertifiedElection,
): Promise<readonly MemberExchange[]> {
  return (await client.exchanges(election)).map((exchange) => ({
    ...exchange,
    read: memberOf(exchange.read),
  }))
}

/** An entry in the network's list of elections. Its administrator's key is in hexadecimal. */
export type ListedElection = ElectionSummary &
  Schedule & { readonly administrator: string; readonly hasSafeguards: boolean }

/** Lists the live and recent elections, and the `newest` ones however long ago they ended. */
export async function fetchListed(
  client: Client,
  newest: number,
): Promise<{ readonly listed: readonly ListedElection[]; readonly omitted: number }> {
  const { elections, administrators, hasSafeguards, omitted } = await client.currentElections(newest)
  const listed = elections.map((summary, i) => ({
    ...summary,
    ...scheduleOf(summary),
    administrator: administrators[i]!,
    hasSafeguards,
  }))
  return { listed, omitted }
}

/** Where an id stands in its group. */
export interface GroupPosition {
  readonly group: GroupModel
  /** The election with this id; undefined if the id is that of all ballot papers. */
  readonly read?: CertifiedMember
  /** The first id of the vote to which the id belongs: that of its ballot papers, or of its first original. */
  readonly voteId: string
  /** The id of the copy that holds this election's place, or else its own id. */
  readonly holderId: string
  /** The elections that the id names, with their originals and their copies. An original comes before its copy. */
  readonly versions: readonly CertifiedMember[]
}

/** Reads the position of an election or of complete ballot papers in their whole group; undefined for other ids. */
export async function readPosition(
  source: GroupSource,
  group: GroupModel,
  id: string,
): Promise<GroupPosition | undefined> {
  if (id === group.sharedId && group.missing.length === 0)
    return { group, voteId: id, holderId: id, versions: group.lineage }
  const read = group.selected.find(({ uuid }) => uuid === id)
  if (read === undefined) return undefined

  const originals = (await readOriginals(source, read.record)).map(memberOf)
  const [first = read] = originals
  const { corrected, read: holder } = await followCopies(source, first)
  const versions = indexBy([...corrected, holder, ...originals, read].map(memberOf), ({ uuid }) => uuid)
  return {
    group,
    read,
    voteId: group.sharedId ?? first.uuid,
    holderId: memberOf(holder).uuid,
    versions: [...versions.values()],
  }
}
