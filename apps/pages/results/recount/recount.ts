/**
 * Recounts an archive in web workers, running every check that `psephos audit` runs.
 *
 * A page cannot use shared memory unless it is served with special HTTP headers. The page therefore hands a
 * small batch of ballots to each idle worker, and the first worker collects the findings of all workers. The
 * archive is a `Blob`, so every worker can read it without making a copy.
 */

import { clamp, sumOf } from '../../../../core/base/collections.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { WORKER } from './worker.ts'
import type {
  ExtraFiles,
  RecountInput,
  RecountRequest,
  RecountResult,
  WorkerMessage,
} from './worker-messages.ts'

/**
 * How many ballots a worker gets in one batch. A hints file speeds up verification, so batches are larger
 * when there is one. Either way, a batch takes about 0.1 s.
 */
const PIECE_BALLOTS = 64
const PIECE_WITH_HINTS = 512
/**
 * Maximum number of workers. Each worker needs a few megabytes of memory. With more workers than this, the
 * first worker becomes the bottleneck, because it collects all findings.
 */
const WORKERS_MAX = 16

/**
 * The progress of a recount. In the `reading` stage, the recount checks the archive's entries and the
 * election's setup. In the `result` stage, it checks the encrypted tally, its decryption and the result.
 */
export interface RecountProgress {
  readonly stage: 'reading' | 'ballots' | 'result'
  readonly done: number
  readonly ballots: number
}

export interface RecountOptions extends ExtraFiles {
  readonly onProgress: (progress: RecountProgress) => void
  /** Stops the recount when aborted. The recount then rejects with the signal's reason. */
  readonly signal: AbortSignal
}

/** The part of the Trusted Types API that this file uses. Some browsers lack the API. */
interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { readonly createScriptURL: (url: string) => string },
  ): { createScriptURL(url: string): string }
}
const { trustedTypes } = globalThis as { readonly trustedTypes?: TrustedTypes }

/** A Trusted Types policy that allows only one script URL: that of the recount worker. */
const policy = trustedTypes?.createPolicy('recount', {
  createScriptURL: (url) => {
    if (url !== WORKER) throw new TypeError(`${url} is not the worker of a recount`)
    return url
  },
})

type TimedRecount = RecountResult & { readonly seconds: number }

/** Recounts an archive. Rejects if a worker fails, for example because the device has too little memory. */
export function recount(archive: Blob, options: RecountOptions): Promise<TimedRecount> {
  const began = performance.now()
  const { onProgress, signal, hints, proofs, companion } = options
  const piece = hints === undefined ? PIECE_BALLOTS : PIECE_WITH_HINTS
  const workers = tabulate(clamp(navigator.hardwareConcurrency, 1, WORKERS_MAX), startWorker)
  const [first, ...helpers] = workers as [Worker, ...Worker[]]
  const send = (worker: Worker, request: RecountRequest): void => worker.postMessage(request)

  let ballots = Number.POSITIVE_INFINITY
  let handedOut = 0
  let done = 0
  let isCounted = false

  const giveTo = (worker: Worker): void => {
    if (handedOut >= ballots) return
    const to = Math.min(handedOut + piece, ballots)
    send(worker, { kind: 'examine', from: handedOut, to })
    handedOut = to
  }
  const begin = (work: RecountInput, count: number): void => {
    ballots = count
    onProgress({ stage: 'ballots', done, ballots })
    for (const worker of helpers) send(worker, { kind: 'help', archive, hints, work })
  }
  const end = (): void => {
    // Ask for the report only once. A slow worker can still send `ready` after all ballots have been
    // examined.
    if (isCounted) return
    isCounted = true
    onProgress({ stage: 'result', done, ballots })
    send(first, { kind: 'report' })
  }

  return new Promise<TimedRecount>((resolve, reject) => {
    signal.throwIfAborted()
    signal.addEventListener('abort', () => reject(signal.reason), { once: true })
    const onMessage = (worker: Worker, message: WorkerMessage): void => {
      if (message.kind === 'work') begin(message.work, message.ballots)
      else if (message.kind === 'report')
        resolve({ ...message.recounted, seconds: (performance.now() - began) / 1000 })
      else if (message.kind === 'failed') reject(new Error(message.reason))
      else {
        if (message.kind === 'seen') {
          send(first, { kind: 'take', seen: message.seen })
          done += sumOf(message.seen, ({ from, to }) => to - from)
          onProgress({ stage: 'ballots', done, ballots })
        }
        if (done === ballots) end()
        else giveTo(worker)
      }
    }

    for (const worker of workers) {
      worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => onMessage(worker, data)
      worker.onerror = ({ message }) => reject(new Error(message || 'a worker of the recount failed'))
    }
    onProgress({ stage: 'reading', done: 0, ballots: 0 })
    send(first, { kind: 'open', archive, hints, proofs, companion })
  }).finally(() => {
    for (const worker of workers) worker.terminate()
  })
}

function startWorker(): Worker {
  // The policy returns a `TrustedScriptURL`, which TypeScript's DOM types lack.
  const address = (policy?.createScriptURL(WORKER) ?? WORKER) as string
  return new Worker(address, { type: 'module' })
}
