/**
 * Records a node's recent log and its views of itself for `psephos support`. A thread does the writing
 * (`recorder-worker.ts`), so a slow disk cannot hold the node, and a blocked node can still be asked and profiled.
 * The node works the same if the recorder fails.
 */
import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { MessageChannel, type Worker } from 'node:worker_threads'
import { reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { type State, stateRoot } from '../../../core/ledger/state/state.ts'
import type { Chain } from '../../chain/chain.ts'
import type { Logger } from '../../system/log/logger.ts'
import { startThread } from '../../system/threads/start-thread.ts'
import type { OperatorEndpoint } from '../api/server.ts'
import { recorderPaths, type SavedViews, VIEW_NAMES, type ViewName } from './files.ts'
import { Landmarks } from './landmarks.ts'
import { MAX_WAITING_CHARACTERS, RECORDER_STOP_MS, SAVE_INTERVAL_MS, VIEW_TIMEOUT_MS } from './limits.ts'
import type { RecorderData, RecorderMessage } from './recorder-worker.ts'

export class Recorder {
  /** Holds the first lines of the log until the thread starts. */
  readonly #channel = new MessageChannel()
  readonly #waiting = new Int32Array(new SharedArrayBuffer(4))
  #thread: Worker | undefined

  /** Starts to write. Call it only while this process holds the home's lock. */
  start(home: string, logger: Logger): void {
    const { port2: port } = this.#channel
    const data: RecorderData = { paths: recorderPaths(home), waiting: this.#waiting, port }
    const warn = (error: unknown): void =>
      logger.warn('the recorder has stopped, so psephos support gets old data', { reason: reasonOf(error) })
    try {
      this.#thread = startThread('recorder-worker', import.meta.url, data, {
        transferList: [port],
        resourceLimits: { maxYoungGenerationSizeMb: 1 },
      }).on('error', warn)
    } catch (error) {
      warn(error)
    }
  }

  recordLine(line: string): void {
    this.#send('line', line)
  }

  /** Saves the node's views now, at each interval, on request, and a last time when the result is stopped. */
  watch(chain: Chain, endpoints: readonly OperatorEndpoint[]): { stop(): Promise<void> } {
    const landmarks = new Landmarks()
    const mark = (state: State): void => landmarks.add(state.head.height, state.head.id, stateRoot(state))
    mark(chain.state())
    chain.onCommit(({ state }) => mark(state))

    const readView = async (name: ViewName, isAsked: boolean): Promise<string> => {
      if (name === 'blocks') return JSON.stringify(landmarks.list())
      const endpoint = endpoints.find(({ path }) => path === `/${name}`)
      if (endpoint === undefined) throw new Error('metrics are off, because httpListen is not set')
      // They look for the backups, whose disk should not be woken every minute.
      if (name === 'metrics' && !isAsked) throw new Error('only a node that answers gives them')
      return (await endpoint.answer({})).body
    }
    const save = async (isAsked: boolean): Promise<void> =>
      this.#send(
        isAsked ? 'asked-views' : 'views',
        JSON.stringify(await collectViews((name) => readView(name, isAsked))),
      )

    const onAsk = (): void => void save(true)
    const timer = setInterval(() => void save(false), SAVE_INTERVAL_MS)
    this.#channel.port1.on('message', onAsk)
    void save(false)
    return {
      stop: () => {
        clearInterval(timer)
        this.#channel.port1.off('message', onAsk)
        return save(false)
      },
    }
  }

  /** Waits a moment for the last writes. Never rejects. */
  async stop(): Promise<void> {
    this.#channel.port1.close()
    if (this.#thread === undefined || this.#thread.threadId < 0) return
    await Promise.race([once(this.#thread, 'exit').catch(ignoreError), wait(RECORDER_STOP_MS)])
  }

  #send(kind: RecorderMessage['kind'], text: string): void {
    if (Atomics.load(this.#waiting, 0) + text.length > MAX_WAITING_CHARACTERS) return
    Atomics.add(this.#waiting, 0, text.length)
    this.#channel.port1.postMessage({ kind, text } satisfies RecorderMessage)
  }
}

async function collectViews(read: (name: ViewName) => Promise<string>): Promise<SavedViews> {
  const texts: Partial<Record<ViewName, string>> = {}
  const faults: Partial<Record<ViewName, string>> = {}
  const late = Promise.withResolvers<never>()
  using _timer = setTimeout(
    () => late.reject(new Error(`the node did not give it in ${VIEW_TIMEOUT_MS} ms: check its disks`)),
    VIEW_TIMEOUT_MS,
  )

  const collect = async (name: ViewName): Promise<void> => {
    try {
      texts[name] = await Promise.race([read(name), late.promise])
    } catch (error) {
      faults[name] = reasonOf(error)
    }
  }
  await Promise.all(VIEW_NAMES.map(collect))
  return { savedAt: Date.now(), texts, faults }
}
