/** Opens the ports for pages, ACME and metrics. A validator needs none of them, so no failure stops it. */
import { reasonOf } from '../../../core/base/text.ts'
import { PORT_RETRY_MS } from '../limits.ts'
import { requireListenAddress } from '../listen-address.ts'
import type { WriteLog } from '../log/levels.ts'
import { type Clock, sleep } from '../time/clock.ts'
import { type ClosedPort, describeClosedPort } from './closed-port.ts'

type Setting = ClosedPort['setting']

export class PortOpener {
  readonly #clock: Clock
  readonly #log: WriteLog
  readonly #closed = new Map<Setting, ClosedPort>()
  readonly #stopping = new AbortController()
  readonly #retries: Promise<void>[] = []

  constructor({ clock, log }: { readonly clock: Clock; readonly log: WriteLog }) {
    this.#clock = clock
    this.#log = log
  }

  /** Lists the ports whose last attempt failed. */
  listClosedPorts(): readonly ClosedPort[] {
    return [...this.#closed.values()]
  }

  /** Calls `listen` until it succeeds at `address` (HOST:PORT). Resolves after the first attempt. */
  async open(setting: Setting, address: string, listen: () => Promise<void>): Promise<void> {
    const { signal } = this.#stopping
    const { port } = requireListenAddress(address)
    const tryListen = async (): Promise<void> => {
      try {
        await listen()
        if (this.#closed.delete(setting)) this.#log('info', 'a port is open now', { setting, port })
      } catch (error) {
        this.#recordFailure(setting, port, ((error as Error).cause ?? error) as NodeJS.ErrnoException)
      }
    }
    const retryUntilOpen = async (): Promise<void> => {
      while (this.#closed.has(setting)) {
        await sleep(this.#clock, PORT_RETRY_MS, signal)
        if (signal.aborted) return
        await tryListen()
      }
    }

    await tryListen()
    this.#retries.push(retryUntilOpen())
  }

  /** Ends the retries. The caller closes the ports that are open. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    await Promise.all(this.#retries)
  }

  #recordFailure(setting: Setting, port: number, error: NodeJS.ErrnoException): void {
    const closed = { setting, port, code: error.code ?? 'failed' }
    if (this.#closed.get(setting)?.code === closed.code) return

    this.#closed.set(setting, closed)
    const fields = { reason: reasonOf(error), advice: describeClosedPort(closed) }
    this.#log('error', 'a port cannot be opened; the node goes on, and tries again', fields)
  }
}
