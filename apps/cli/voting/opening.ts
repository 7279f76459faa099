/** Lets a voter at a terminal wait for an election that is about to open. */

import type { Client } from '../../../client/connection/client.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { openingOf } from '../../../core/ledger/record/course.ts'
import { isUpcoming } from '../../../core/ledger/record/status.ts'
import { count } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import { FINALITY_TIMEOUT_S, OPENING_WAIT_MS } from '../limits.ts'

/** Reads an election. Waits for the opening if the chain's time is at most {@link OPENING_WAIT_MS} before it. */
export async function awaitOpening(
  client: Client,
  uuid: string,
  context: Pick<CommandContext, 'progress'>,
): Promise<CertifiedElection> {
  const read = await client.election(uuid)
  const { record, time } = read
  const leftMs = openingOf(record) - time
  if (!isUpcoming(record) || record.course?.awaitsOpening || leftMs > OPENING_WAIT_MS) return read
  context.progress(`waiting for the election to open, in ${count(Math.ceil(leftMs / 1000), 'second')}`)
  return client.waitFor(uuid, (later) => !isUpcoming(later), leftMs + FINALITY_TIMEOUT_S * 1000)
}
