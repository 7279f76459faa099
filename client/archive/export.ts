/**
 * Exports the archive of an election. The client recomputes the archive's events one by one. The last event
 * must be the one that a quorum certified, and the archive must contain exactly the data files that the
 * events refer to (T25). The export does not verify the ballots and proofs in those files. That is the job of
 * an audit. It verifies only the limit proofs, which are not in the archive (`limit-proofs.ts`). If no peer has
 * valid ones, it keeps the false ones as evidence, and the audit fails.
 *
 * The archive is checked and written to a sink as it arrives, so the client never holds all of it in memory.
 */

import { concatAll, equalBytes } from '../../core/base/bytes.ts'
import { isoTime } from '../../core/base/iso-time.ts'
import { present } from '../../core/base/present.ts'
import { ok } from '../../core/base/result.ts'
import type { BoardHead } from '../../core/election/types.ts'
import { archiveTimestamp } from '../../core/ledger/count/board.ts'
import { provedLimitsOf } from '../../core/ledger/record/ballot-limits.ts'
import { isRoster } from '../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { encodeArchiveRequest } from '../../network/messages/queries.ts'
import type { ReadAt } from '../api.ts'
import { PsephosError } from '../error.ts'
import {
  ARCHIVE_BUSY_TIMEOUT_MS,
  ARCHIVE_BYTES_MAX,
  BUSY_WAIT_MS,
  EXPORT_BYTES_PER_MS,
  READ_PEERS,
  SLOWEST_BYTES_PER_MS,
} from '../limits.ts'
import {
  type ChainReader,
  checkProof,
  credibleResponses,
  electionCheck,
  type ProvedValue,
  readElection,
  requireUndisposed,
  withVotes,
} from '../queries/certified-reads.ts'
import type { PeerResponses, StreamingQuery } from '../rpc/peer-set.ts'
import { createBoardCheck } from './board-check.ts'
import { receiveParts } from './download-limits.ts'
import { FALSE_LIMIT_PROOF, startLimitProofCheck } from './limit-proofs.ts'

/**
 * The certified election record that belongs to an exported archive, with the height and time at which the
 * record was read.
 */
export interface CertifiedExport extends ReadAt {
  readonly record: ElectionRecord
  /** Size of the archive in bytes. */
  readonly bytes: number
  /** The lines with the ballots' limit proofs, for `proofsFileOf`. Present if a budget has limits. */
  readonly limitProofs?: Uint8Array
}

/**
 * Receives an archive chunk by chunk. Do not treat the archive as certified until the export has succeeded.
 */
export interface ArchiveSink {
  /** Writes the next bytes. The export waits for this write before it passes more bytes. */
  write(chunk: Uint8Array): Promise<void> | void
  /** Discards everything written so far, because the download starts over from another peer. */
  restart(): Promise<void> | void
}

export interface ExportArchiveOptions {
  /** Aborts the export, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal
  /** Called after each chunk with the number of events so far. */
  readonly onProgress?: (progress: {
    readonly events: number
    readonly of: number
    readonly bytes: number
  }) => void
  /** Called when all peers are too busy. The export then waits and asks them again. */
  readonly onBusy?: () => void
}

/** Exports the whole archive into memory. Use it only for archives that are small enough to fit. */
export async function exportArchive(
  reader: ChainReader,
  uuid: string,
): Promise<CertifiedExport & { readonly archive: Uint8Array }> {
  let chunks: Uint8Array[] = []
  let bytes = 0
  const exported = await exportArchiveTo(reader, uuid, {
    write: (chunk) => {
      bytes += chunk.length
      if (bytes > ARCHIVE_BYTES_MAX)
        throw new PsephosError(
          'refused',
          `the archive of ${uuid} is too large for memory (more than ${ARCHIVE_BYTES_MAX} bytes); export it to a file`,
        )
      chunks.push(chunk)
    },
    restart: () => {
      chunks = []
      bytes = 0
    },
  })
  return { ...exported, archive: concatAll(chunks) }
}

/**
 * Exports an archive chunk by chunk. The client first asks two peers for the current head of the board. If a
 * peer then sends an archive that is older than this head, the client moves on to the next peer, even if that
 * archive is certified. Such a peer might be behind, or might be withholding the end of the board.
 *
 * If all peers are too busy, the client asks them again later. If the sink throws, the export rejects with
 * that error.
 */
export async function exportArchiveTo(
  reader: ChainReader,
  uuid: string,
  sink: ArchiveSink,
  options: ExportArchiveOptions = {},
): Promise<CertifiedExport> {
  const known = await readElection(reader, uuid)
  requireUndisposed(known.record)
  const { board } = known.record
  if (board === undefined) throw new PsephosError('not-open', noBoardText(known.record))

  // `stop` is aborted when the caller aborts or the sink fails. A failing sink is not the peer's fault, so
  // the export does not try another peer.
  const stop = new AbortController()
  const { signal } = options
  signal?.throwIfAborted()
  signal?.addEventListener('abort', () => stop.abort(signal.reason), { once: true, signal: stop.signal })

  /**
   * Number of peers dropped for being slow. Once two peers (or all peers) have been too slow, the client
   * assumes that its own connection is slow and accepts a lower speed.
   */
  let slowPeers = 0
  let mayRetry = true
  const speed: Speed = {
    least: () => (slowPeers < READ_PEERS ? EXPORT_BYTES_PER_MS : SLOWEST_BYTES_PER_MS),
    onSlow: () => void slowPeers++,
  }

  let keepsFalseProofs = false
  const terms = { ...options, ...speed, keepsFalseProofs: () => keepsFalseProofs }
  const query = buildArchiveQuery(reader, uuid, { ...known, board }, sink, terms, stop)
  const until = reader.now() + ARCHIVE_BUSY_TIMEOUT_MS
  for (;;) {
    const responses = await reader.peers.query(query, 1)
    stop.signal.throwIfAborted()

    const hasFailed = responses.answers.length === 0
    if (hasFailed && slowPeers > 0 && mayRetry) {
      mayRetry = false
      slowPeers = READ_PEERS
      continue
    }

    if (!hasFailed || !hasFailedWith(responses, BUSY) || reader.now() > until) {
      if (hasFailed && !keepsFalseProofs && hasFailedWith(responses, new RegExp(FALSE_LIMIT_PROOF))) {
        keepsFalseProofs = true
        continue
      }
      if (hasFailed && hasFailedWith(responses, OLDER))
        throw new PsephosError(
          'untrusted-answer',
          `the board of ${uuid} has ${board.height + 1} events, but the peers send archives with fewer; try again, or name other peers`,
        )

      const { head, value } = credibleResponses(reader, responses)[0]!
      // Return the newer of the two records. Both have the same board, but if the peer is at a lower block
      // height than `known`, its record might lack struck-off voters and paper totals.
      const { record, height, time } =
        head.header.height < known.height ? known : { ...head.header, record: value.record }
      return withVotes(reader, { ...value, record, height, time })
    }

    options.onBusy?.()
    await reader.sleep(BUSY_WAIT_MS)
    stop.signal.throwIfAborted()
  }
}

/** Says why an election without a board has none. */
export function noBoardText(record: ElectionRecord): string {
  return `election ${record.draft.uuid} ${explainNoBoard(record)}`
}

function explainNoBoard(record: ElectionRecord): string {
  const { draft, course } = record
  if (statusOf(record) === 'cancelled') return 'has no board: it was cancelled before it opened'
  if (isRoster(record)) return 'has no board: it only holds the roll of a meeting'
  if (hasEndedWithoutResult(record)) return 'has no board: it was abandoned before it opened'
  if (course?.awaitsOpening) return 'has no board yet: the registrars have not opened it'
  return `has no board yet: it opens at ${isoTime(draft.opensAt)}`
}

interface Speed {
  /** Returns the minimum speed that the next peer must keep up, in bytes per millisecond. */
  readonly least: () => number
  readonly onSlow: () => void
}

/** Matches the error message of a peer that is too busy to answer. */
const BUSY = /(?:^|: )busy\b/
const OLDER = /has an older board than others/

/** Whether any peer's request failed with an error that matches `reason`. */
function hasFailedWith({ silent, unknownVersion }: PeerResponses<unknown>, reason: RegExp): boolean {
  return unknownVersion === undefined && silent.some(({ detail }) => reason.test(detail))
}

/**
 * Builds the request for an archive. The request reads from the first peer that has the whole board. As the
 * archive arrives, it is checked and written to the sink.
 */
function buildArchiveQuery(
  reader: ChainReader,
  uuid: string,
  known: { readonly height: number; readonly board: BoardHead; readonly record: ElectionRecord },
  sink: ArchiveSink,
  {
    onProgress,
    least,
    onSlow,
    keepsFalseProofs,
  }: ExportArchiveOptions & Speed & { keepsFalseProofs(): boolean },
  stop: AbortController,
): StreamingQuery<ProvedValue<Pick<CertifiedExport, 'record' | 'bytes' | 'limitProofs'>>> {
  const hasLimitProofs = provedLimitsOf(known.record).length > 0
  let hasBegun = false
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
    request: encodeArchiveRequest({ uuid, hasLimitProofs }),
    signal: stop.signal,
    read: async (chunks, peer) => {
      // The first chunk holds the election's record and its proof. The archive follows.
      const first = await chunks.next()
      const certified = await checkProof(reader, first.value, peer, electionCheck(uuid))
      if (!certified.ok) return certified

      const { head, value } = certified.value
      const board = value?.record.board
      if (value === undefined || board === undefined || board.height < known.board.height)
        throw new Error('has an older board than others')
      // Length alone does not show which board is newer, because a board shrinks when the ballots of
      // struck-off voters are removed. So a peer at a lower block height must have exactly the known board.
      if (head.header.height < known.height && !equalBytes(board.hash, known.board.hash))
        throw new Error('has an older board than others')

      if (hasBegun) await toSink(() => sink.restart())
      hasBegun = true

      const check = createBoardCheck(board, archiveTimestamp(value.record))
      let bytes = 0
      const pace = { record: value.record, bytesPerMs: least(), now: reader.now, onSlow }
      const limited = hasLimitProofs
        ? await startLimitProofCheck(value.record, chunks, keepsFalseProofs())
        : undefined
      const parts = receiveParts(limited?.chunks ?? chunks, pace, async (chunk) => {
        await toSink(() => sink.write(chunk))
        bytes += chunk.length
        onProgress?.({ events: check.events(), of: board.height + 1, bytes })
      })
      for await (const part of parts) {
        const taken = part.ok ? check.take(part.value) : part
        if (!taken.ok) return taken
        if (part.ok) limited?.take(part.value)
      }

      const end = check.end()
      if (!end.ok) return end
      return ok({ head, value: { record: value.record, bytes, ...present({ limitProofs: limited?.end() }) } })
    },
  }
}
