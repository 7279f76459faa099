/**
 * Talks to one process of the web server, which the node distrusts as it does a peer. A server that breaks a
 * rule or hangs is killed. A server that only sends much is read more slowly.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { RateLimiter } from '../../core/base/rate-limiter.ts'
import { reasonOf } from '../../core/base/text.ts'
import type { HttpResponder } from '../../network/http/responses.ts'
import type { WriteLog } from '../system/log/levels.ts'
import { createFrameReader, FrameWriter } from '../web-link/frames.ts'
import { MAX_TEXT_LENGTH } from '../web-link/limits.ts'
import type { Broker, BrokerRequest, ToNode, ToServer, WebReport } from '../web-link/messages.ts'
import { toLogText } from './broker.ts'
import {
  CONGESTED_BYTES,
  DECODING_BURST_MS,
  DECODING_SHARE,
  EXCESS_RATE,
  FRAME_LIMITS,
  HANG_MS,
  HEARTBEAT_MS,
  MAX_STDERR_BYTES,
  MAX_UNSENT_BYTES,
  READ_COST_MS,
  STOP_SERVER_MS,
} from './limits.ts'
import { QueryResponder } from './responder.ts'
import { parseServerMessage } from './schema.ts'

export interface ServerPorts {
  readonly answer: HttpResponder
  readonly broker: Broker
  /** Returns false if it has dropped the line. */
  readonly log: (...line: Parameters<WriteLog>) => boolean
  readonly onReport: (report: WebReport) => void
  /** Default: `HANG_MS`. */
  readonly hangMs?: number | undefined
}

export class ServerProcess {
  /** Resolves to true at the first report, or to false if the process ends before. */
  readonly ready: Promise<boolean>
  /** Resolves with the reason when the process has ended. */
  readonly ended: Promise<string>
  readonly #child: ChildProcessWithoutNullStreams
  readonly #ports: ServerPorts
  readonly #writer = new FrameWriter<ToServer>((batch) => this.#writeBatch(batch))
  readonly #responder: QueryResponder
  readonly #excess = new RateLimiter(EXCESS_RATE)
  readonly #readiness = Promise.withResolvers<boolean>()
  /** Set while the server has too many bytes to read. */
  #room: PromiseWithResolvers<void> | undefined
  #breach: string | undefined
  #stderr = ''
  #isReady = false
  #isReportDue = true
  #isBrokering = false
  #silentBeats = 0
  /** How long the server had waited for a processor when its silence began. */
  #queuedMs = 0

  constructor(child: ChildProcessWithoutNullStreams, ports: ServerPorts) {
    this.#child = child
    this.#ports = ports
    this.#responder = new QueryResponder({
      answer: ports.answer,
      send: (piece, chunks) => this.send(piece, chunks),
      awaitRoom: () => this.#awaitRoom(),
      onFailure: (protocol, error) =>
        ports.log('error', 'a question of a web page failed', { protocol, reason: String(error) }),
      onExcess: () => this.#countExcess(),
    })
    this.ready = this.#readiness.promise
    this.ended = this.#awaitEnd()

    // A broken pipe means that the process has ended, or will be found silent.
    for (const emitter of [child, child.stdin, child.stdout, child.stderr])
      emitter.on('error', () => undefined)
    this.#readFrames()
    this.#readStderr()
  }

  get pid(): number | undefined {
    return this.#child.pid
  }

  send(message: ToServer, body?: readonly Uint8Array[]): void {
    if (this.#child.stdin.destroyed) return
    this.#writer.send(message, body)
    if (this.#countUnsentBytes() > MAX_UNSENT_BYTES) this.#kill('it does not read its responses')
  }

  /** Asks the server to close its ports and to end. Kills it if it is still starting, or overdue. */
  stop(graceMs: number): void {
    if (!this.#isReady) return void this.#kill('it was stopped during its start')
    this.send({ kind: 'stop', graceMs })
    const timer = setTimeout(() => this.#kill('it did not stop in time'), graceMs + STOP_SERVER_MS)
    void this.ended.then(() => clearTimeout(timer))
  }

  async #awaitEnd(): Promise<string> {
    const child = this.#child
    const heartbeat = setInterval(() => this.#checkHeartbeat(), HEARTBEAT_MS)
    if (child.exitCode === null && child.signalCode === null)
      await new Promise((resolve) => child.once('exit', resolve))
    // The last log lines and the cause of a crash may still be in the pipes.
    await new Promise((resolve) => setTimeout(resolve, 10))

    clearInterval(heartbeat)
    this.#closePipes()
    this.#readiness.resolve(false)
    if (this.#breach !== undefined) return `the web server was killed, because ${this.#breach}`
    const end = `the web server ended with ${child.signalCode ?? `exit code ${child.exitCode}`}`
    return this.#stderr === '' ? end : `${end}: ${toLogText(this.#stderr)}`
  }

  #kill(breach: string): void {
    this.#breach ??= breach
    this.#child.kill('SIGKILL')
    this.#closePipes()
  }

  #closePipes(): void {
    for (const pipe of [this.#child.stdin, this.#child.stdout, this.#child.stderr]) pipe.destroy()
    this.#responder.stop()
    this.#room?.resolve()
  }

  /** Counts the node's own heartbeats instead of the time, so that a suspended or stalled node blames no server. */
  #checkHeartbeat(): void {
    this.#responder.expireIdleResponses()
    if (!this.#isReportDue) {
      this.#isReportDue = true
      return void this.send({ kind: 'ping' })
    }

    const queuedMs = readQueuedMs(this.pid)
    if (this.#silentBeats++ === 0) this.#queuedMs = queuedMs
    const silentMs = this.#silentBeats * HEARTBEAT_MS - (queuedMs - this.#queuedMs)
    if (silentMs >= (this.#ports.hangMs ?? HANG_MS)) this.#kill('it does not respond')
  }

  #readFrames(): void {
    const { stdout } = this.#child
    const read = createFrameReader((value, body) => {
      const message = parseServerMessage(value)
      if (message === undefined) throw new Error('a message has the wrong form')
      if (this.#breach === undefined) this.#handleMessage(message, body)
    }, FRAME_LIMITS)
    /** When the time spent on decoding will be within its share again. */
    let paidAt = 0

    stdout.on('data', (bytes: Uint8Array) => {
      const begunAt = performance.now()
      try {
        read(bytes)
      } catch (error) {
        const breach = error instanceof SyntaxError ? 'a message is no JSON' : reasonOf(error)
        return void this.#kill(breach)
      }

      const now = performance.now()
      // A long time may be a pause of the garbage collector or of the machine.
      const costMs = Math.min(now - begunAt, DECODING_BURST_MS) + READ_COST_MS
      paidAt = Math.max(paidAt, begunAt - DECODING_BURST_MS / DECODING_SHARE) + costMs / DECODING_SHARE
      if (paidAt <= now) return
      stdout.pause()
      setTimeout(() => stdout.resume(), paidAt - now)
    })
  }

  #readStderr(): void {
    let length = 0
    this.#child.stderr.on('data', (bytes: Buffer) => {
      if (length < MAX_TEXT_LENGTH) this.#stderr += bytes.toString('utf8', 0, MAX_TEXT_LENGTH)
      length += bytes.length
      if (length > MAX_STDERR_BYTES) this.#kill('it floods its standard error')
    })
  }

  /** Throws if the message breaks a rule. */
  #handleMessage(message: ToNode, body: Uint8Array): void {
    if (body.length > 0 && message.kind !== 'ask' && message.kind !== 'save')
      throw new Error(`the message ${message.kind} has a body`)

    switch (message.kind) {
      case 'ask':
      case 'more':
      case 'cancel':
        // The report of a busy server may wait behind many queries.
        if (this.#isReady && this.#room === undefined) this.#silentBeats = 0
        return void this.#responder.handleRequest(message, body)
      case 'report':
        return void this.#acceptReport(message)
      case 'log': {
        const fields = Object.entries(message.fields).map(([name, value]) => [
          name,
          typeof value === 'string' ? toLogText(value) : value,
        ])
        const marked = { ...Object.fromEntries(fields), process: 'web' }
        if (!this.#ports.log(message.level, toLogText(message.message), marked)) this.#countExcess()
        return
      }
      default:
        if (this.#isBrokering) throw new Error('it asks for two things of the home at once')
        void this.#brokerRequest(message, body)
    }
  }

  #acceptReport(report: WebReport): void {
    if (!this.#isReportDue) throw new Error('it reports without being asked')
    this.#isReportDue = false
    this.#silentBeats = 0
    this.#ports.onReport(report)
    this.#isReady = true
    this.#readiness.resolve(true)
  }

  async #brokerRequest(request: BrokerRequest, body: Uint8Array): Promise<void> {
    this.#isBrokering = true
    try {
      await this.#awaitRoom()
      this.send({ kind: 'brokered' }, [await this.#ports.broker(request, body)])
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      this.send({ kind: 'brokered', error: { message: reasonOf(error), code } })
    }
    this.#isBrokering = false
  }

  #countExcess(): void {
    if (!this.#excess.consume('', 1, performance.now())) this.#kill('it floods the node')
  }

  #countUnsentBytes(): number {
    return this.#writer.bytes + this.#child.stdin.writableLength
  }

  #awaitRoom(): Promise<void> | undefined {
    if (this.#countUnsentBytes() > CONGESTED_BYTES && !this.#child.stdin.destroyed)
      this.#room ??= Promise.withResolvers()
    return this.#room?.promise
  }

  #writeBatch(batch: Uint8Array): void {
    this.#child.stdin.write(batch, () => {
      if (this.#room === undefined) return
      // The server has read, so it is alive.
      this.#silentBeats = 0
      if (this.#countUnsentBytes() > CONGESTED_BYTES) return
      this.#room.resolve()
      this.#room = undefined
    })
  }
}

/** Returns how long a process's main thread has waited for a processor. Only Linux tells it; elsewhere it is 0. */
function readQueuedMs(pid: number | undefined): number {
  try {
    return Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[1]) / 1e6 || 0
  } catch {
    return 0
  }
}
