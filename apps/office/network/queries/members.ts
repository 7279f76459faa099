/** Reads elections and groups as their models. Commands and the library read them only in this way. */

import type { Client } from '../../../../client/connection/client.ts'
import { type CertifiedMember, memberOf } from '../../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import type { CertifiedExchange } from '../../../../client/queries/exchanges.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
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
