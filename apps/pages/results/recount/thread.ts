/**
 * Runs inside each worker of a recount. The worker reads a large archive in chunks, so that its memory
 * use does not grow with the archive's size.
 */

import { randomBytes } from '@noble/hashes/utils.js'
import { assert } from '../../../../core/base/assert.ts'
import { loadArithmetic } from '../../../../core/crypto/points.ts'
import { type ByteSource, createReadAhead } from '../../../../core/election/archive/read-tar.ts'
import { type OpenAudit, openAudit } from '../../../../core/election/audit/audit.ts'
import type { AuditHints } from '../../../../core/election/audit/batch-verify.ts'
import { createExaminer, type ExaminedBallots } from '../../../../core/election/audit/examine.ts'
import {
  BALLOTS_AT_ONCE,
  BALLOTS_WITH_HINTS,
  type BallotWork,
  ballotCount,
} from '../../../../core/election/audit/work.ts'
import { MAX_COMPANION_BYTES } from '../../../../core/election/rules/limits.ts'
import type { ExtraFiles, RecountRequest, WorkerMessage } from './worker-messages.ts'

/**
 * Maximum size of an archive that the first worker loads entirely into memory. Loading it all saves time,
 * because that worker reads the archive several times.
 */
const READ_WHOLE_BYTES: number = 64 * 1024 * 1024
/** How many bytes the first worker reads ahead in an archive that is larger than `READ_WHOLE_BYTES`. */
const AHEAD_BYTES: number = 1024 * 1024
/**
 * How many bytes the other workers read ahead. The amount is small, because the ballots that follow a
 * worker's batch usually go to another worker.
 */
const BALLOTS_BYTES: number = 256 * 1024

/** Reads a blob synchronously. Browsers offer this class only in workers. */
declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer
}

/** The whole files, if the browser has no `FileReaderSync` to read them in chunks. */
const loaded = new WeakMap<Blob, Uint8Array>()

let audit: OpenAudit | undefined
let examine: ReturnType<typeof createExaminer> | undefined
let ballotsAtOnce = BALLOTS_AT_ONCE

// Load the WebAssembly arithmetic, which pages do not load by default. It verifies ballots several times as
// fast as plain JavaScript.
await loadArithmetic()

/** Handles one message from the page. */
export async function handleRequest(request: RecountRequest): Promise<void> {
  if (typeof FileReaderSync === 'undefined')
    for (const part of Object.values(request))
      if (part instanceof Blob) loaded.set(part, new Uint8Array(await part.arrayBuffer()))

  if (request.kind === 'open') open(request.archive, request)
  else if (request.kind === 'help') {
    const work = { ...request.work, archive: sourceOfBlob(request.archive, BALLOTS_BYTES) }
    examine = createExaminer(work, undefined, openHints(request.hints))
    send({ kind: 'ready' })
  } else if (request.kind === 'examine') {
    assert(examine !== undefined, 'a worker gets the archive before ballots')
    const findings: ExaminedBallots[] = []
    for (let next = request.from; next < request.to; next += ballotsAtOnce)
      findings.push(examine(next, Math.min(next + ballotsAtOnce, request.to)))
    send({ kind: 'seen', seen: findings })
  } else if (request.kind === 'take') for (const seen of request.seen) audit?.take(seen)
  else {
    assert(audit !== undefined, 'the first worker has opened the archive')
    const { head } = audit
    send({ kind: 'report', recounted: { report: audit.report(), ...(head && { head }) } })
  }
}

/**
 * Opens the hints file and makes the worker examine ballots in larger batches. Does nothing if there is no
 * hints file.
 */
function openHints(blob: Blob | undefined): AuditHints | undefined {
  if (blob === undefined) return undefined
  ballotsAtOnce = BALLOTS_WITH_HINTS
  return { source: sourceOfBlob(blob, BALLOTS_BYTES), random: randomBytes }
}

function open(blob: Blob, { hints, proofs, companion }: ExtraFiles): void {
  const source = sourceOfBlob(blob, blob.size > READ_WHOLE_BYTES ? AHEAD_BYTES : blob.size)
  let isWorkSent = false
  const sendWork = (work: BallotWork): void => {
    const { archive, ...lists } = work
    send({ kind: 'work', work: lists, ballots: ballotCount(work) })
    isWorkSent = true
  }

  audit = openAudit(source, {
    onWork: sendWork,
    proofs: proofs && readBytes(proofs, 0, proofs.size),
    companion: companion && readBytes(companion, 0, MAX_COMPANION_BYTES + 1),
  })
  // If the file is not an archive, `onWork` was never called.
  if (!isWorkSent) sendWork(audit.work)

  examine = createExaminer(audit.work, undefined, openHints(hints))
  send({ kind: 'ready' })
}

function send(message: WorkerMessage): void {
  postMessage(message)
}

function sourceOfBlob(blob: Blob, aheadBytes: number): ByteSource {
  return createReadAhead(blob.size, (at, length) => readBytes(blob, at, at + length), aheadBytes)
}

function readBytes(blob: Blob, from: number, to: number): Uint8Array {
  return (
    loaded.get(blob)?.slice(from, to) ??
    new Uint8Array(new FileReaderSync().readAsArrayBuffer(blob.slice(from, to)))
  )
}
