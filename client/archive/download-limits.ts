/**
 * Limits the size of the archive that one peer may send, and sets a minimum speed. The size limits come from
 * the certified election record, because the archive itself cannot be trusted until all of it has arrived.
 */
import { sumOf } from '../../core/base/collections.ts'
import { arrivingParts } from '../../core/election/archive/read-archive.ts'
import { choiceCount } from '../../core/election/setup/questions.ts'
import { countLeftOutBallots } from '../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { ARCHIVE_PART_BYTES, RECOUNT_TIMEOUT_MS } from '../limits.ts'

interface Pace {
  readonly record: ElectionRecord
  readonly bytesPerMs: number
  /** Monotonic time in milliseconds. */
  readonly now: () => number
  readonly onSlow?: () => void
}

/** Returns the maximum size in bytes of one file and of the whole archive, based on the certified record. */
export function archiveBounds(record: ElectionRecord): { readonly file: number; readonly whole: number } {
  const { draft, roll, board, ballots, mixing } = record
  const { setup, voter, choice, event } = ARCHIVE_PART_BYTES
  const voters = roll?.voters ?? 0
  // Allow for two extra choices per question: one for the question's own proofs, and one for the ciphertext
  // of a ranking.
  const choices = sumOf(draft.questions, (question) => choiceCount(question) + 2)
  const mixed = mixing === undefined ? 0 : Math.min(voters, ballots) * draft.questions.length * choice
  const events = (board?.height ?? 0) + 1
  const otherEvents = Math.max(0, events - ballots + countLeftOutBallots(record))
  return {
    file: setup + Math.max(voters * voter, mixed),
    whole: 2 * setup + voters * voter + events * (event + choices * choice) + otherEvents * mixed,
  }
}

/**
 * Reads the parts of an archive. Throws if the peer sends too much data or is too slow. The time that the
 * caller spends processing a part does not count against the peer.
 */
export async function* receiveParts(
  chunks: AsyncIterator<Uint8Array>,
  { record, bytesPerMs, now, onSlow }: Pace,
  onPiece?: (chunk: Uint8Array) => Promise<void>,
): ReturnType<typeof arrivingParts> {
  const bounds = archiveBounds(record)
  let fileBytes = 0

  async function* paceChunks(): AsyncGenerator<Uint8Array> {
    let bytes = 0
    let waited = 0
    for (;;) {
      const since = now()
      const { done, value } = await chunks.next()
      if (done === true) return

      waited += now() - since
      bytes += value.length
      fileBytes += value.length
      if (waited > RECOUNT_TIMEOUT_MS + bytes / bytesPerMs) {
        onSlow?.()
        throw new Error('a peer sends the archive too slowly')
      }

      if (value.length === 0) continue
      await onPiece?.(value)
      yield value
      if (fileBytes > bounds.file || bytes > bounds.whole)
        throw new Error('a peer sends a larger archive than the certified record allows')
    }
  }

  for await (const part of arrivingParts(paceChunks())) {
    fileBytes = 0
    yield part
  }
}
