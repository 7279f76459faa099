/** Waits for an election to reach a given state. */

import { clamp } from '../../core/base/collections.ts'
import { hasEndedWithoutResult, statusOf } from '../../core/ledger/record/status.ts'
import type { Ceremony, ElectionRecord } from '../../core/ledger/types.ts'
import { PsephosError } from '../error.ts'
import { POLL_INTERVAL_MAX_MS, POLL_INTERVAL_MS, READ_ANYWAY_MS } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'
import { type ChainReader, readElection } from './certified-reads.ts'
import { ElectionWatch } from './watch.ts'

/**
 * Waits until `condition` is true for an election. Keeps waiting if the election does not exist yet or no
 * peer answers. Fails at once if the chain has forked or the election is abandoned. The condition is tested
 * again while the election is unchanged, so it may depend on a signal or on the time.
 */
export async function waitFor(
  reader: ChainReader,
  uuid: string,
  condition: (record: ElectionRecord, ceremony: Ceremony) => boolean,
  timeoutMs: number,
): Promise<CertifiedElection> {
  const from = reader.now()
  const deadline = from + timeoutMs
  let watch: ElectionWatch | undefined

  try {
    for (;;) {
      const read = await readElection(reader, uuid).catch((error: unknown) => {
        if (!(error instanceof PsephosError) || error.code === 'fork') throw error
        return error
      })
      let last: string
      if (read instanceof PsephosError) last = read.message
      else {
        const { reason = 'no reason is given' } = read.record
        if (condition(read.record, read.ceremony)) return read
        const end = statusOf(read.record) === 'failed' ? 'has failed' : 'was abandoned'
        if (hasEndedWithoutResult(read.record))
          throw new PsephosError('refused', `election ${uuid} ${end}: ${reason}`)
        last = `its status is ${statusOf(read.record)} at height ${read.height}`
      }

      const maxMs = deadline - reader.now()
      if (maxMs <= 0)
        throw new PsephosError(
          'not-final-in-time',
          `election ${uuid} did not reach the expected state within ${timeoutMs} ms: ${last}`,
        )

      const pauseMs = pauseAfter(reader.now() - from, maxMs)
      if (read instanceof PsephosError) {
        watch?.release()
        await reader.sleep(pauseMs)
        continue
      }

      watch ??= new ElectionWatch(reader, 'record', read.height, false)
      const isDue = (): boolean => watch!.changedAt() > read.height || condition(read.record, read.ceremony)
      await watch.next({ subjects: [uuid], pauseMs, maxMs: Math.min(maxMs, READ_ANYWAY_MS), isDue })
    }
  } finally {
    watch?.release()
  }
}

/**
 * Returns the minimum pause before the next read. A wait can last seconds (a step of the key ceremony) or
 * hours (the voting period), so the pause grows: it is a twentieth of the time waited so far, within fixed
 * limits. `leftMs` is the time until the deadline.
 */
function pauseAfter(waitedMs: number, leftMs: number): number {
  const pause = clamp(Math.round(waitedMs / 20), POLL_INTERVAL_MS, POLL_INTERVAL_MAX_MS)
  return Math.min(pause, leftMs)
}
