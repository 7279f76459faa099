/** Sends one list of paper voters, without those whom the ledger does not know. */

import { exchangeIn, groupOf } from '../../../core/election/internal.ts'
import {
  currentCredential,
  type ElectionRecord,
  signTransaction,
  type TransactionOf,
  type Unsigned,
} from '../../../core/ledger/index.ts'
import { OfficeError, orFail } from '../error.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import { DoubtfulRefusal, send } from '../transact.ts'

const UNKNOWN: readonly string[] = ['unknown-credential', 'unknown-ticket', 'strike-invalid']

export type List = Unsigned<TransactionOf<'rollStrike'>> | Unsigned<TransactionOf<'ticketStrike'>>

/** Sends a list of paper voters. If it is refused because some are on no roll, resends it without them. */
export async function sendKnown(
  connection: Pick<Connection, 'client' | 'trust'>,
  list: List,
  held: readonly ElectionRecord[],
  privateKey: SigningKey['privateKey'],
): Promise<{ readonly taken: readonly List[]; readonly unknown: readonly Uint8Array[] }> {
  try {
    return { taken: (await sendList(connection, list, privateKey)) ? [list] : [], unknown: [] }
  } catch (error) {
    if (!(error instanceof OfficeError && UNKNOWN.includes(error.code))) throw error
  }
  const keys = list.kind === 'rollStrike' ? list.credentials : list.tickets
  const [known, unknown]: [Uint8Array[], Uint8Array[]] = [[], []]
  for (const key of keys) {
    const places = list.kind === 'rollStrike' ? [list.uuid] : exchangesFor(key, held)
    let isOnRoll = false
    for (const place of places) isOnRoll ||= await isOfVoter(connection, place, key)
    const kind = isOnRoll ? known : unknown
    kind.push(key)
  }
  const rest = list.kind === 'rollStrike' ? { ...list, credentials: known } : { ...list, tickets: known }
  return { taken: known.length > 0 && (await sendList(connection, rest, privateKey)) ? [rest] : [], unknown }
}

/** Returns the exchanges for the group that a ticket belongs to. The ledger searches only these for it. */
function exchangesFor(ticket: Uint8Array, held: readonly ElectionRecord[]): readonly string[] {
  return held.flatMap(({ draft }) => {
    const stated = exchangeIn(draft.questions)
    return stated !== undefined && groupOf(ticket, stated.groups) === stated.group ? [draft.uuid] : []
  })
}

/** Signs and sends a list. Returns false if all its voters are already struck off. */
async function sendList(
  connection: Pick<Connection, 'client' | 'trust'>,
  list: List,
  privateKey: SigningKey['privateKey'],
): Promise<boolean> {
  try {
    await send(connection, [signTransaction(connection.trust.networkId, list, privateKey)])
    return true
  } catch (error) {
    if (!(error instanceof OfficeError)) throw error
    if (error.code === 'already-struck' && !(error instanceof DoubtfulRefusal)) return false
    if (error.code !== 'wrong-version') throw error
    throw new OfficeError(
      error.code,
      'the network does not know tickets yet: its validators must decide on protocol version 3 (psephos ' +
        'governance propose upgrade). Until then, only voters who bring their credential can vote on paper',
      error,
    )
  }
}

/** Whether a voter has or had this credential. Unused spares and removed voters do not count. */
async function isOfVoter(
  { client }: Pick<Connection, 'client'>,
  uuid: string,
  key: Uint8Array,
): Promise<boolean> {
  const { isOnRoll, whyInvalid } = orFail(await client.status(uuid, key))
  if (whyInvalid !== 'replace' && whyInvalid !== 'proxy') return isOnRoll
  return currentCredential(orFail(await client.election(uuid)).record, key) !== undefined
}
