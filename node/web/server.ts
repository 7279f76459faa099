/**
 * Serves the web pages on a thread of its own (`web-worker.ts`), and answers the thread's queries about the
 * chain. If the thread dies, the node keeps running and starts a new thread.
 *
 * The thread closes its connections and then ends itself. The node never terminates it, because Node.js aborts
 * the whole process if a thread ends while HTTP/2 reads a request.
 */
import { setTimeout as wait } from 'node:timers/promises'
import type { Registry } from 'prom-client'
import type { HttpResponder } from '../../network/index.ts'
import { requireListenAddress } from '../system/listen-address.ts'
import type { startThread } from '../system/threads/start-thread.ts'
import type { ClosedPort } from './closed-port.ts'
import {
  RESTART_MAX_MS,
  RESTART_MS,
  STOP_GRACE_MS,
  STOP_THREAD_MS,
  THREAD_OLD_MIB,
  THREAD_YOUNG_MIB,
} from './limits.ts'
import { createBridgeServer } from './thread-bridge.ts'
import type {
  SiteValidators,
  ThreadLogLevel,
  ToNode,
  ToThread,
  WebMeasurements,
  WebThreadData,
  WebThreadOptions,
} from './thread-messages.ts'
import { ThreadOutbox } from './thread-outbox.ts'

export interface WebOptions extends WebThreadOptions {
  /** Answers queries about the chain. */
  readonly answer: HttpResponder
  readonly logger: Readonly<
    Record<ThreadLogLevel, (message: string, fields?: Readonly<Record<string, unknown>>) => void>
  >
  /** Starts a thread (`node/system/threads/start-thread.ts`). */
  readonly startThread: typeof startThread
  /** The metrics registry, if metrics are enabled. */
  readonly registry?: Registry | undefined
}

export interface RunningWeb {
  /** The public address of the pages. */
  readonly url: string
  readonly port: number
  /** Counts the failed attempts to get a certificate since the last success. Undefined without ACME. */
  countCertificateFailures(): number | undefined
  /** Lists the ports that the server keeps trying to open. */
  listClosedPorts(): readonly ClosedPort[]
  /** Counts the connections that were closed for lack of room. */
  countRefusedConnections(): number
  /** Changes the checkpoint, and the other nodes that the pages ask. */
  setValidators(validators: SiteValidators): void
  /** Ends the responses that all clients share. Call it after each block, with `RunningNode.isBusy`. */
  afterCommit(isBusy: boolean): void
  /** Closes the ports (`server-closer.ts`), and resolves when the thread has ended or is overdue. */
  stop(graceMs?: number): Promise<void>
}

/** Starts the server. Resolves after the first attempt, and keeps trying if that has failed. */
export async function startWebServer(options: WebOptions): Promise<RunningWeb> {
  const { settings, logger, registry } = options
  // Load the metrics on demand, because commands import this module only to read the pages' settings.
  const updateMetrics = registry && (await import('./metrics.ts')).createWebMetrics(registry)
  let latest: WebMeasurements | undefined
  let refusedCount = 0
  const recordMeasurements = (measurements: WebMeasurements): void => {
    latest = measurements
    refusedCount += measurements.refused
    updateMetrics?.(measurements)
  }

  let validators: SiteValidators = { hosts: settings.hosts ?? [], checkpoint: options.checkpoint }
  let reason = ''
  const tryStartThread = async (listen: string): Promise<WebThread | undefined> => {
    try {
      // Start with the newest checkpoint, so that no page gets an older one in between.
      return await startWebThread(
        { ...options, checkpoint: validators.checkpoint },
        listen,
        recordMeasurements,
      )
    } catch (error) {
      reason = (error as Error).message
      return undefined
    }
  }
  let thread = await tryStartThread(settings.listen)

  const { port } = thread ?? requireListenAddress(settings.listen)
  // Pin the port, so that a restarted thread listens on the same one even if the settings say 0 (any port).
  const listen = settings.listen.replace(/\d+$/, String(port))
  const url = settings.address ?? `http://${listen}/`
  const listClosedPorts = (): readonly ClosedPort[] =>
    thread === undefined ? [{ setting: 'pages.listen', port, code: 'failed' }] : (latest?.closedPorts ?? [])
  const isListening = listClosedPorts().every(({ setting }) => setting !== 'pages.listen')
  if (isListening) logger.info('serving pages', { url })

  const stopping = new AbortController()
  const superviseThread = async (): Promise<void> => {
    let pauseMs = RESTART_MS
    while (!stopping.signal.aborted) {
      if (thread !== undefined) {
        reason = (await thread.ended).message
        thread = undefined
        pauseMs = RESTART_MS
        continue
      }

      logger.error('the web pages are not served, and start again', { reason, inMs: pauseMs })
      await wait(pauseMs, undefined, { signal: stopping.signal }).catch(() => undefined)
      if (stopping.signal.aborted) return
      pauseMs = Math.min(2 * pauseMs, RESTART_MAX_MS)

      thread = await tryStartThread(listen)
      thread?.send({ kind: 'validators', ...validators })
      if (thread !== undefined) logger.info('serving pages again')
    }

    thread?.stop(0)
    await thread?.ended
  }
  const supervision = superviseThread()

  return {
    url,
    port,
    listClosedPorts,
    countRefusedConnections: () => refusedCount,
    countCertificateFailures: () => latest?.certificateFailures,
    setValidators: (next) => {
      if (!areSameValidators(next, validators)) thread?.send({ kind: 'validators', ...next })
      validators = next
    },
    afterCommit: (isBusy) => thread?.send({ kind: 'block', isBusy }),
    stop: async (graceMs = STOP_GRACE_MS) => {
      stopping.abort()
      thread?.stop(graceMs)
      await Promise.race([supervision, wait(graceMs + STOP_THREAD_MS, undefined, { ref: false })])
    },
  }
}

function areSameValidators(a: SiteValidators, b: SiteValidators): boolean {
  return a.hosts.join() === b.hosts.join() && a.checkpoint?.join() === b.checkpoint?.join()
}

/** A thread that serves the pages. */
interface WebThread {
  readonly port: number
  /** Resolves with the reason when the thread has ended. */
  readonly ended: Promise<Error>
  send(message: ToThread): void
  /** Asks the thread to close its ports, and then to end. */
  stop(graceMs: number): void
}

/** Resolves once the thread has tried to open `listen`. Rejects if the thread ends before that. */
async function startWebThread(
  options: WebOptions,
  listen: string,
  onMeasurements: (measurements: WebMeasurements) => void,
): Promise<WebThread> {
  const { startThread, answer, logger, directory, networkId, genesis, checkpoint, pages, socketShare } =
    options
  const settings = { ...options.settings, listen }
  const closed = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  const data: WebThreadData = {
    directory,
    networkId,
    genesis,
    checkpoint,
    pages,
    socketShare,
    settings,
    closed,
  }
  const worker = startThread('web-worker', import.meta.url, data, {
    resourceLimits: { maxYoungGenerationSizeMb: THREAD_YOUNG_MIB, maxOldGenerationSizeMb: THREAD_OLD_MIB },
  })

  const outbox = new ThreadOutbox<ToThread>((messages, buffers) => worker.postMessage(messages, buffers))
  const bridge = createBridgeServer(outbox, answer, (protocol, error) =>
    logger.error('a question of a web page failed', { protocol, reason: String(error) }),
  )

  const stop = (graceMs: number): void => worker.postMessage([{ kind: 'stop', graceMs } satisfies ToThread])
  // `process.exit` ends all threads, for example after an uncaught error or a second signal.
  const stopBeforeExit = (): void => {
    stop(0)
    Atomics.wait(closed, 0, 0, STOP_THREAD_MS)
  }
  process.once('exit', stopBeforeExit)

  let failure = new Error('the thread of the web pages ended')
  const ended = new Promise<Error>((resolve) => {
    worker.once('error', (error: Error) => {
      failure = error
    })
    worker.once('exit', () => {
      process.off('exit', stopBeforeExit)
      bridge.stop()
      resolve(failure)
    })
  })

  return new Promise((resolve, reject) => {
    void ended.then(reject)
    const handleMessage = (message: ToNode): unknown => {
      switch (message.kind) {
        case 'ready':
          return resolve({ port: message.port, ended, send: (sent) => outbox.send(sent), stop })
        case 'failed':
          failure = new Error(message.reason)
          return stop(0)
        case 'log':
          return logger[message.level](message.message, message.fields)
        case 'measurements':
          return onMeasurements(message.measurements)
        default:
          return bridge.handleRequest(message)
      }
    }
    worker.on('message', (messages: readonly ToNode[]) => messages.forEach(handleMessage))
  })
}
