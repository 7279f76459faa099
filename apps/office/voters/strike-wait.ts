/** Waits until the lists of paper voters that a registrar has sent are final. */
import type { ElectionRecord, Transaction } from '../../../core/ledger/index.ts'
import { OfficeError, orFail } from '../error.ts'
import { PROPAGATION_MS } from '../limits.ts'
import type { Connection } from '../network.ts'
import { DoubtfulRefusal, send } from '../transact.ts'

/**
 * Waits until `isDone` returns true for the election's record, or until most peers say that all voters in the
 * lists are already struck off.
 *
 * The second condition is needed because peers can accept a list that never becomes final. That happens if
 * other registrars have sent lists with the same tickets, and their lists become final first.
 */
export async function waitForLists(
  { client }: Pick<Connection, 'client'>,
  uuid: string,
  lists: readonly Transaction[],
  isDone: (record: ElectionRecord) => boolean,
  timeoutS: number,
): Promise<ElectionRecord> {
  const until = performance.now() + timeoutS * 1000
  for (;;) {
    const left = Math.max(0, Math.ceil(until - performance.now()))
    const read = await client.waitFor(uuid, isDone, Math.min(left, PROPAGATION_MS))
    if (read.ok || read.error.code !== 'not-final-in-time') return orFail(read).record
    if (await areNeedless({ client }, lists)) return orFail(await client.election(uuid)).record
    if (performance.now() >= until)
      throw new OfficeError(
        read.error.code,
        `the lists of voters are not final after ${timeoutS} seconds; repeat the command`,
      )
  }
}

/**
 * Whether all voters in the lists are already struck off. The function finds out by resending the lists. It
 * stops at the first list that the peers do not reject with `already-struck`.
 */
async function areNeedless(
  connection: Pick<Connection, 'client'>,
  lists: readonly Transaction[],
): Promise<boolean> {
  const isKnown = (error: unknown): boolean =>
    error instanceof OfficeError && error.code === 'already-struck' && !(error instanceof DoubtfulRefusal)
  for (const list of lists) if (!(await send(connection, [list]).then(() => false, isKnown))) return false
  return true
}
