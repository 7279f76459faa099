/**
 * Keeps the practice: a second desk with a network of its own. Its files are in the desk's subfolder
 * `practice`, and its pages below the address `practice/`. So a form of the practice never reaches the real
 * desk, even if both are open in one browser.
 */
import { readdir, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { asResult } from '../../../../client/error.ts'
import { Mutex } from '../../../../core/base/mutex.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { renameWithRetries } from '../../../../node/system/files/durable-writes.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { FINALITY_TIMEOUT_S } from '../../limits.ts'
import { DeskFolder } from '../../store/folder.ts'
import { BackgroundWork } from '../background-work.ts'
import type { Desk } from '../desk.ts'
import { Keyring } from '../keyring.ts'
import { NetworkCache } from '../network-cache.ts'
import { BLOCK_LOOK_MS } from './limits.ts'

/** The name of the subfolder, and the first segment of the pages' addresses. */
export const PRACTICE = 'practice'

type PracticeDesk = Omit<Desk, 'now'> & { readonly network: NetworkCache }

export class Practice {
  readonly #path: string
  readonly #turns = new Mutex()
  #running: { readonly desk: PracticeDesk; readonly node: { stop(): Promise<void> } } | undefined
  #problem: unknown

  constructor(desk: DeskFolder) {
    this.#path = join(desk.path, PRACTICE)
  }

  /** The error with which the node has stopped or failed to start. */
  get problem(): unknown {
    return this.#problem
  }

  exists(): Promise<boolean> {
    return pathExists(this.#path)
  }

  /** Founds the network unless it exists. After a problem, lets the node try again. */
  prepare(texts: Texts): Promise<void> {
    return this.#turns.runExclusive(async () => {
      if (this.#problem !== undefined) await this.#stop()
      if (!(await this.exists())) await (await import('./network.ts')).foundPractice(this.#path, texts)
    })
  }

  /** Starts the node on first use. Returns undefined if there is no practice, or if it has a problem. */
  desk(): Promise<PracticeDesk | undefined> {
    return this.#turns.runExclusive(async () => {
      if (this.#problem !== undefined) return undefined
      if (this.#running === undefined && (await this.exists())) await this.#start().catch(this.#fail)
      return this.#problem === undefined ? this.#running?.desk : undefined
    })
  }

  /** Deletes the network with its keys and elections. */
  remove(): Promise<void> {
    return this.#turns.runExclusive(async () => {
      await this.#stop()
      if (await this.exists()) {
        await this.#folder()
        // Rename the folder first, so that an interruption leaves no half of a practice.
        await renameWithRetries(this.#path, `${this.#path}.deleted-${Date.now()}`)
      }
      await this.finishDeleting()
    })
  }

  /** Deletes the folders that `remove` has renamed, also those of an interrupted run. */
  async finishDeleting(): Promise<void> {
    const desk = dirname(this.#path)
    for (const name of await readdir(desk))
      if (/^practice\.deleted-\d{13}$/.test(name))
        await rm(join(desk, name), { recursive: true, force: true, maxRetries: 5 })
  }

  stop(): Promise<void> {
    return this.#turns.runExclusive(() => this.#stop())
  }

  readonly #fail = (error: unknown): void => {
    this.#problem = error
  }

  /** Opens the subfolder. Refuses one that a person has made for other files. */
  async #folder(): Promise<DeskFolder> {
    const folder = await DeskFolder.open(this.#path)
    if ((await folder.trust())?.genesis.practice) return folder
    throw new Refusal('not-a-desk', say.practiceRun.foreign({ path: this.#path }))
  }

  async #start(): Promise<void> {
    const folder = await this.#folder()
    const trust = (await folder.trust())!
    const node = await (await import('./network.ts')).startPracticeNode(folder)
    node.done.catch(this.#fail)
    const network = new NetworkCache(trust, { peers: [node.pagesUrl] })
    this.#running = {
      desk: { folder, network, work: new BackgroundWork(), keyring: new Keyring(folder) },
      node,
    }
    await awaitNewBlock(network)
  }

  async #stop(): Promise<void> {
    const { desk, node } = this.#running ?? {}
    this.#running = undefined
    // Work that waits for the network ends when the connection does.
    await Promise.all([desk?.work.stop(), desk?.network.stop()])
    await node?.stop()
    this.#problem = undefined
  }
}

/** Waits for a block, because the node can certify nothing recent until it has made one. */
async function awaitNewBlock(network: NetworkCache): Promise<void> {
  const begun = Date.now()
  const client = await network.client()
  while (Date.now() < begun + FINALITY_TIMEOUT_S * 1000) {
    const read = await asResult(client.genesis())
    if (read.ok && read.value.time >= begun) return
    await wait(BLOCK_LOOK_MS)
  }
  throw new Refusal('timeout', say.practiceRun.silent)
}
