/**
 * Serves election archives. Each archive is generated while the client reads it: ballots are read from the
 * database one by one, and the next chunk is generated only after the previous one has been sent. As a
 * result, the ballots take little memory, and the work stops when the client disconnects or stops reading. A
 * reader of a large count also holds its sorted ciphertexts, and one shuffle or decryption.
 *
 * A node sends at most 16 archives at once. While other clients wait, it ends a download that stays slower
 * than 64 KiB a second, so that slow readers cannot prevent a recount.
 */
import { concat } from '../../core/base/bytes.ts'
import { archivePieces } from '../../core/election/archive/archive.ts'
import { archiveTimestamp, boardStream } from '../../core/ledger/count/board.ts'
import { proveElection } from '../../core/ledger/proofs/queries.ts'
import { encodeElectionProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { electionRecord } from '../../core/ledger/state/state.ts'
import { ARCHIVE_TAGS, type ArchiveRequest, decodeArchiveRequest } from '../../network/messages/queries.ts'
import { NetworkError } from '../../network/network-error.ts'
import { evictRequestOfBusiestHost, type SlotHolder } from '../../network/rpc/request-slots.ts'
import type { BoardArchive } from '../chain/ballot-archive.ts'
import type { Clock } from '../system/time/clock.ts'
import { encodeWithCertifiedHead, type QuerySource, requireWellFormed } from './election-queries.ts'
import {
  ARCHIVE_CHUNK_BYTES,
  ARCHIVE_PATIENCE_MS,
  MAX_ARCHIVES_AT_ONCE,
  MIN_ARCHIVE_BYTES_PER_SECOND,
} from './limits.ts'

export interface ArchiveSource extends QuerySource {
  readonly ballots: Pick<BoardArchive, 'createTextReader' | 'loadPiece'>
  readonly clock: Pick<Clock, 'pause' | 'monotonic'>
}

/**
 * Answers a request for an election's archive: first with a certified proof of the election's state, then
 * with the archive's bytes.
 */
export type ArchiveHandler = (
  request: Uint8Array,
  signal: AbortSignal,
  host?: string,
) => AsyncGenerator<Uint8Array>

/**
 * Creates the handler for archive requests. It runs at most `MAX_ARCHIVES_AT_ONCE` downloads at once, and
 * divides this capacity fairly among the clients' hosts. If there is no room for a client, its request is
 * refused as `busy`.
 */
export function createArchiveHandler(source: ArchiveSource): ArchiveHandler {
  const { clock } = source
  const readers = new Set<SlotHolder>()
  let refusedAt = Number.NEGATIVE_INFINITY
  const areOthersWaiting = (): boolean => clock.monotonic() - refusedAt < ARCHIVE_PATIENCE_MS

  const makeRoomOrRefuse = (host: string): void => {
    if (readers.size < MAX_ARCHIVES_AT_ONCE) return

    const displacedReader = evictRequestOfBusiestHost(readers, host)
    if (displacedReader === undefined) {
      refusedAt = clock.monotonic()
      throw new NetworkError('refused', 'busy: too many others are reading archives, try again later')
    }
    readers.delete(displacedReader)
  }

  return async function* (request, signal, host = '') {
    const asked = requireWellFormed(decodeArchiveRequest(request))

    makeRoomOrRefuse(host)
    const displaced = new AbortController()
    const reader: SlotHolder = { host, end: (reason) => displaced.abort(reason) }
    readers.add(reader)

    try {
      let [sentBytes, waitedMs] = [0, 0]
      for await (const chunk of streamArchive(source, asked, host)) {
        if (signal.aborted) return
        const offeredAt = clock.monotonic()
        yield chunk
        displaced.signal.throwIfAborted()
        await clock.pause()

        waitedMs += clock.monotonic() - offeredAt
        sentBytes += chunk.length
        const minBytes = ((waitedMs - ARCHIVE_PATIENCE_MS) / 1000) * MIN_ARCHIVE_BYTES_PER_SECOND
        if (sentBytes < minBytes && areOthersWaiting())
          throw new NetworkError('refused', 'busy: others are waiting, and this archive is read too slowly')
      }
    } finally {
      readers.delete(reader)
    }
  }
}

/**
 * Yields the certified proof of an election, then the election's archive. Both come from the state at the
 * time of the request, so blocks that become final during the download are not included.
 */
async function* streamArchive(
  { chain, ballots, clock }: ArchiveSource,
  { uuid, hasLimitProofs }: ArchiveRequest,
  host: string,
): AsyncGenerator<Uint8Array> {
  const snapshot = await chain.loadStateWithElection(uuid, host)
  const state = snapshot.state()

  const unpin = chain.pinElectionInCache(uuid)
  try {
    yield encodeWithCertifiedHead(snapshot, encodeElectionProof(proveElection(state, uuid)))

    const record = electionRecord(state, uuid)
    if (record?.board === undefined) return

    const proofs: Uint8Array[] = []
    const readText = ballots.createTextReader(hasLimitProofs ? (proof) => proofs.push(proof) : undefined)
    const pauseAndReadText = async (id: Uint8Array): Promise<string> => {
      await clock.pause()
      return readText(id)
    }
    const entries = boardStream(state, uuid, pauseAndReadText, ballots.loadPiece)
    for await (const piece of archivePieces(archiveTimestamp(record), entries, ARCHIVE_CHUNK_BYTES)) {
      for (const proof of proofs.splice(0)) yield concat(Uint8Array.of(ARCHIVE_TAGS.limitProof), proof)
      yield hasLimitProofs ? concat(Uint8Array.of(ARCHIVE_TAGS.piece), piece) : piece
    }
  } finally {
    unpin()
  }
}
