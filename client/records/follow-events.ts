/** Follows the events of a network, for the library and the command. */
import { toHex } from '../../core/base/bytes.ts'
import { without } from '../../core/base/lists.ts'
import type { Abortable, EventOptions, NetworkEvent } from '../api.ts'
import { EVENTS_READ_MS, FOLLOW_PAUSE_MS } from '../limits.ts'
import { type ChainReader, retryWhileBusy } from '../queries/certified-reads.ts'
import { type OpenReader, startFollowing } from '../queries/following.ts'
import { ElectionWatch } from '../queries/watch.ts'
import { selectEvents } from './event-cursor.ts'
import { EventFeed } from './event-feed.ts'

/** Yields the events after a cursor, and then waits for further ones. */
export async function* followEvents(
  open: OpenReader,
  { signal, ...options }: EventOptions & Abortable,
): AsyncGenerator<NetworkEvent> {
  const { reader, unlessEnded, patiently } = startFollowing(open, signal)
  const feed = new EventFeed(reader, selectEvents(toHex(reader.trust.networkId), options))
  let batch = await unlessEnded(() => retryWhileBusy(reader, () => feed.read()))
  let told = new Set<unknown>()
  if (batch.isBehind)
    open().onWarning?.(
      `the peers' newest block (${new Date(batch.time).toISOString()}) is older than the cursor; waiting until they catch up`,
    )

  const watch = new ElectionWatch(reader, 'record', feed.height, false)
  const isDue = (): boolean => watch.changedAt() > feed.height
  signal?.addEventListener('abort', watch.release)
  try {
    for (;;) {
      const turnouts = without(batch.turnouts, told)
      told = new Set(batch.turnouts)
      for (const { event } of [...batch.events, ...turnouts])
        yield await unlessEnded(async () => ({ ...event }))
      await watch.next({ subjects: [''], pauseMs: FOLLOW_PAUSE_MS, maxMs: EVENTS_READ_MS, isDue })
      batch = await patiently(() => feed.read())
    }
  } finally {
    signal?.removeEventListener('abort', watch.release)
    watch.release()
  }
}

/** Like {@link followEvents}, as a method of the client object. */
export function streamEvents(
  reader: ChainReader,
  options: EventOptions & Abortable,
): AsyncGenerator<NetworkEvent> {
  return followEvents(() => reader, options)
}
