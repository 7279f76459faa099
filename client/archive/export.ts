/**
 * Exports the archive of an election. The client recomputes the archive's events one by one. The last event
 * must be the one that a quorum certified, and the archive must contain exactly the data that the events name
 * (T25). Only an audit verifies the content of that data.
 *
 * The archive is checked while it arrives and is written to a sink, so the client never holds all of it.
 */

import { concatAll, equalBytes, isoTime, ok } from '../../core/base/index.ts'
import type { BoardHead } from '../../core/election/index.ts'
import { archiveTimestamp, type ElectionRecord } from '../../core/ledger/index.ts'
import { encodeUuid } from '../../network/index.ts'
import type { ReadAt } from '../api.ts'
import { PsephosError } from '../error.ts'
import {
  ARCHIVE_BYTES_MAX,
  ARCHIVE_PATIENCE_MS,
  BUSY_WAIT_MS,
  EXPORT_BYTES_PER_MS,
  READ_PEERS,
  SLOWEST_BYTES_PER_MS,
} from '../limits.ts'
import type { Answers, LongQuestion } from '../peers.ts'
import { checkProof, credible, electionCheck, type Proved, type Reader, readElection } from '../reads.ts'
import { createBoardCheck } from './board-check.ts'
import { pacedParts } from './pace.ts'

/** An exported archive's certified election record, with the height and time at which it was read. */
export interface CertifiedExport extends ReadAt {
  readonly record: ElectionRecord
  /** Size of the archive in bytes. */
  readonly bytes: number
}

/** Receives an archive while it arrives. The archive is certified only when the export has succeeded. */
export interface ArchiveSink {
  /** Writes the next bytes. The export waits for this write before it passes more bytes. */
  write(piece: Uint8Array): Promise<void> | void
  /** Discards everything written so far, because the archive begins again from another peer. */
  restart(): Promise<void> | void
}

export interface ExportOptions {
  /** Aborts the export, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal
  /** Called after each piece with the number of events so far. */
  readonly onProgress?: (progress: {
    readonly events: number
    readonly of: number
    readonly bytes: number
  }) => void
  /** Called when all peers are too busy. The export asks the peers again after a while. */
  readonly onBusy?: () => void
}

/** Exports the whole archive into memory, if it fits. */
export async function exportArchive(
  reader: Reader,
  uuid: string,
): Promise<CertifiedExport & { readonly archive: Uint8Array }> {
  let pieces: Uint8Array[] = []
  let bytes = 0
  const exported = await exportArchiveTo(reader, uuid, {
    write: (piece) => {
      bytes += piece.length
      if (bytes > ARCHIVE_BYTES_MAX)
        throw new PsephosError(
          'refused',
          `the archive of ${uuid} is too large for memory (more than ${ARCHIVE_BYTES_MAX} bytes); export it to a file`,
        )
      pieces.push(piece)
    },
    restart: () => {
      pieces = []
      bytes = 0
    },
  })
  return { ...exported, archive: concatAll(pieces) }
}

/**
 * Exports an archive piece by piece. The client first asks two peers for the current head of the board. If a
 * peer then sends an older archive, even a certified one, the client asks the next peer, because the sender
 * may be behind or may withhold the end of the board. If all peers are too busy, it asks them again later.
 * Rejects with the error that the sink throws.
 */
export async function exportArchiveTo(
  reader: Reader,
  uuid: string,
  sink: ArchiveSink,
  options: ExportOptions = {},
): Promise<CertifiedExport> {
  const known = await readElection(reader, uuid)
  const { board, draft } = known.record
  if (board === undefined) {
    const opening = isoTime(draft.opensAt)
    throw new PsephosError('not-open', `election ${uuid} has no board yet: it opens at ${opening}`)
  }
  // Aborted by the caller's signal, and when the sink fails. A failing sink is no peer's fault, so no other
  // peer is asked.
  const stop = new AbortController()
  const { signal } = options
  signal?.throwIfAborted()
  signal?.addEventListener('abort', () => stop.abort(signal.reason), { once: true, signal: stop.signal })
  /**
   * Number of peers dropped for being slow. Once two peers, or all peers, were slow, the client assumes that
   * its own connection is slow and accepts a lower speed.
   */
  let slow = 0
  let mayRetry = true
  const speed: Speed = {
    least: () => (slow < READ_PEERS ? EXPORT_BYTES_PER_MS : SLOWEST_BYTES_PER_MS),
    onSlow: () => void slow++,
  }
  const question = archiveQuestion(reader, uuid, { ...known, board }, sink, { ...options, ...speed }, stop)
  const until = reader.now() + ARCHIVE_PATIENCE_MS
  for (;;) {
    const found = await reader.peers.ask(question, 1)
    stop.signal.throwIfAborted()
    if (found.answers.length === 0 && slow > 0 && mayRetry) {
      mayRetry = false
      slow = READ_PEERS
      continue
    }
    if (found.answers.length > 0 || !says(found, BUSY) || reader.now() > until) {
      if (found.answers.length === 0 && says(found, OLDER))
        throw new PsephosError(
          'untrusted-answer',
          `the board of ${uuid} has ${board.height + 1} events, but the peers send archives with fewer; try again, or name other peers`,
        )
      const { head, value } = credible(reader, found)[0]!
      // If the peer is at a lower height than the first read, return the record of the first read. Both
      // records have the same board, but the peer's may lack struck-off voters and paper totals.
      const { record, height, time } =
        head.header.height < known.height ? known : { ...head.header, record: value.record }
      return { record, bytes: value.bytes, height, time }
    }
    options.onBusy?.()
    await reader.sleep(BUSY_WAIT_MS)
    stop.signal.throwIfAborted()
  }
}

interface Speed {
  /** Returns the minimum speed of the next peer, in bytes per millisecond. */
  readonly least: () => number
  readonly onSlow: () => void
}

/** Matches the refusal of a busy peer. */
const BUSY = /(?:^|: )busy\b/
const OLDER = /has an older board than others/

/** Whether any peer failed to answer with an error that matches `reason`. */
function says({ silent, unknownVersion }: Answers<unknown>, reason: RegExp): boolean {
  return unknownVersion === undefined && silent.some(({ detail }) => reason.test(detail))
}

/**
 * Returns the request for an archive. The request accepts the first peer that has the whole board. It writes
 * the archive to the sink while checking it.
 */
function archiveQuestion(
  reader: Reader,
  uuid: string,
  known: { readonly height: number; readonly board: BoardHead },
  sink: ArchiveSink,
  { onProgress, least, onSlow }: ExportOptions & Speed,
  stop: AbortController,
): LongQuestion<Proved<Pick<CertifiedExport, 'record' | 'bytes'>>> {
  let isBegun = false
  const toSink = async (act: () => Promise<void> | void): Promise<void> => {
    try {
      await act()
    } catch (error) {
      stop.abort(error)
      throw error
    }
  }
  return {
    protocol: 'archive',
    request: encodeUuid(uuid),
    signal: stop.signal,
    read: async (chunks, peer) => {
      // The record of the election comes before the archive.
      const first = await chunks.next()
      const certified = await checkProof(reader, first.value, peer, electionCheck(uuid))
      if (!certified.ok) return certified
      const { head, value } = certified.value
      const board = value?.record.board
      if (value === undefined || board === undefined || board.height < known.board.height)
        throw new Error('has an older board than others')
      // A board shrinks when the ballots of struck-off voters are removed. So a board that is longer than the
      // known board can still be older.
      if (head.header.height < known.height && !equalBytes(board.hash, known.board.hash))
        throw new Error('has an older board than others')
      if (isBegun) await toSink(() => sink.restart())
      isBegun = true
      const check = createBoardCheck(board, archiveTimestamp(value.record))
      let bytes = 0
      const pace = { record: value.record, bytesPerMs: least(), now: reader.now, onSlow }
      const parts = pacedParts(chunks, pace, async (piece) => {
        await toSink(() => sink.write(piece))
        bytes += piece.length
        onProgress?.({ events: check.events(), of: board.height + 1, bytes })
      })
      for await (const part of parts) {
        const taken = part.ok ? check.take(part.value) : part
        if (!taken.ok) return taken
      }
      const end = check.end()
      return end.ok ? ok({ head, value: { record: value.record, bytes } }) : end
    },
  }
}
