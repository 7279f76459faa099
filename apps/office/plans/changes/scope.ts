/** OLD-91: use `subjects.ts`. */
import { type Client, readOriginals } from '../../../../client/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import { selectedRecords } from './subjects.ts'

export { isChangeable } from './subjects.ts'

/** OLD-91: use `selectedRecords(await client.group(id))`. */
export async function electionsOf(client: Client, id: string): Promise<readonly ElectionRecord[]> {
  return selectedRecords(await client.group(id))
}

/** OLD-91: use `readOriginals` of the client. */
export async function readOrigin(
  client: Pick<Client, 'election'>,
  record: ElectionRecord,
): Promise<ElectionRecord> {
  return (await readOriginals(client, record))[0]?.record ?? record
}

/** OLD-91: use `groupForActs(group)`, with `currentRecords` and `kind`. */
export interface ElectionFamily {
  readonly all: readonly ElectionRecord[]
  readonly isPoll: boolean
}
