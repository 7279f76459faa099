/** Downloads an election's archive from the nodes. The client verifies the archive as it arrives. */
import type { CertifiedExport } from '../../../../client/archive/export.ts'
import { proofsFileOf } from '../../../../client/archive/proofs.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { needsUrn } from '../../../../client/records/compare-audit.ts'

/**
 * How many downloaded bytes are collected into each blob. Blobs are used because the browser can keep large
 * ones on disk.
 */
const PART_BYTES: number = 4 * 1024 * 1024

/**
 * Maximum size of an archive that is checked for missing ballots. The check needs the whole archive in
 * memory.
 */
const SEARCHED_BYTES_MAX: number = 256 * 1024 * 1024

/** The progress of a download. `isBusy` means that all nodes are busy and will be asked again. */
export interface DownloadProgress {
  readonly entries: number
  readonly all: number
  readonly bytes: number
  readonly isBusy: boolean
}

/** A downloaded archive, with the certified record of its election. */
export interface DownloadedArchive {
  readonly archive: Blob
  /** The proofs of the trustees' decryption factors, and of any limits. Undefined if the election has none. */
  readonly proofs: Blob | undefined
  readonly certified: CertifiedExport
}

/** Downloads an election's archive, and reports the progress to `onProgress`. */
export async function loadArchive(
  client: Client,
  uuid: string,
  onProgress: (arrived: DownloadProgress) => void,
  signal: AbortSignal,
): Promise<DownloadedArchive> {
  let blobs: Blob[] = []
  let waiting: Uint8Array[] = []
  let waitingBytes = 0
  let last: DownloadProgress = { entries: 0, all: 0, bytes: 0, isBusy: false }

  const collect = (): void => {
    blobs.push(new Blob(waiting as BlobPart[]))
    waiting = []
    waitingBytes = 0
  }
  const sink = {
    write: (chunk: Uint8Array) => {
      waiting.push(chunk)
      waitingBytes += chunk.length
      if (waitingBytes >= PART_BYTES) collect()
    },
    restart: () => {
      blobs = []
      waiting = []
      waitingBytes = 0
    },
  }

  const reportProgress = (arrived: Partial<DownloadProgress>): void => {
    last = { ...last, isBusy: false, ...arrived }
    onProgress(last)
  }

  reportProgress({})
  const certified = await client.exportTo(uuid, sink, {
    signal,
    onProgress: ({ events, of, bytes }) => reportProgress({ entries: events, all: of, bytes }),
    onBusy: () => reportProgress({ isBusy: true }),
  })
  collect()

  const proofs = proofsFileOf(certified.record, certified.limitProofs)
  return { archive: new Blob(blobs), proofs: proofs && new Blob([proofs as BlobPart]), certified }
}

/**
 * Checks the changes of plans, and that an archive lacks only the ballots of voters on paper and of revoked
 * codes. Returns true if so, and rejects with `urn-wrong` if not. Returns false if the archive is too large
 * to check.
 */
export async function checkMissing(
  client: Client,
  archive: Blob,
  { record, height }: CertifiedExport,
): Promise<boolean> {
  if (!needsUrn(record)) return true
  if (archive.size > SEARCHED_BYTES_MAX) return false
  await client.urn({ archive: new Uint8Array(await archive.arrayBuffer()), record, height })
  return true
}
