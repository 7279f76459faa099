/** Prepares a scene with desks once for several tests, because that often takes longer than a test itself. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { lockFileOf } from '../../../apps/desk/instance-lock.ts'
import { withSkippingClock } from '../basics/shifted-clock.ts'
import type { TestChain } from '../ledger/ledger-builders.ts'
import type { DeskScene } from './desk.ts'

type Parts = readonly [DeskScene, ...unknown[]]
type WithScene<T extends Parts> = (use: (...parts: T) => Promise<void>) => Promise<void>
type Rewind = () => Promise<void>

/**
 * Returns a function like `withScene` that prepares the scene only once. Before each use, it puts back the
 * desks' files, their chains and the wall clock, and restarts the desks. It puts back nothing else, such as a
 * mail server. Call this outside of a test, and not with another shared scene.
 */
export function sharedScene<T extends Parts>(withScene: WithScene<T>): WithScene<T> {
  let prepared: Promise<{ parts: T; time: number; rewinds: readonly Rewind[] }> | undefined
  let close = async (): Promise<void> => {}
  after(() => close())

  const prepare = (): NonNullable<typeof prepared> =>
    new Promise((resolve, reject) => {
      const running = withScene(
        (...parts) =>
          new Promise((end) => {
            close = () => {
              end()
              return running
            }
            resolve({ parts, time: Date.now(), rewinds: parts.filter(isDesk).map(markDesk) })
          }),
      )
      running.catch(reject)
    })
  return async (use) => {
    prepared ??= prepare()
    const { parts, time, rewinds } = await prepared
    await withSkippingClock(async (skipTo) => {
      skipTo(time)
      for (const rewind of rewinds) await rewind()
      await use(...parts)
    })
  }
}

function isDesk(part: unknown): part is DeskScene {
  return typeof part === 'object' && part !== null && 'restart' in part
}

/** Notes a desk's chain, and the files in and beside its folder. Returns a function that puts them back. */
function markDesk(desk: DeskScene): Rewind {
  const chain = copyOf(desk.chain)
  const restoreFiles = markDirectory(dirname(desk.folder))
  return async () => {
    // The first restart ends the work that the last test left running. The second empties the desk's caches.
    await desk.restart()
    restoreFiles()
    Object.assign(desk.chain, copyOf(chain))
    Object.assign(desk.browser, await desk.restart())
  }
}

function copyOf(chain: TestChain): TestChain {
  return { ...chain, image: new Map(chain.image), blocks: [...chain.blocks], ballots: new Map(chain.ballots) }
}

function markDirectory(directory: string): () => void {
  // The running desk owns its lock file.
  const list = (): string[] =>
    readdirSync(directory).filter((name) => join(directory, name) !== lockFileOf(directory))
  const names = list()
  const restores = names.map((name) => {
    const path = join(directory, name)
    return statSync(path).isDirectory() ? markDirectory(path) : markFile(path)
  })
  const { mode } = statSync(directory)
  return () => {
    mkdirSync(directory, { recursive: true, mode })
    for (const name of list()) if (!names.includes(name)) rmSync(join(directory, name), { recursive: true })
    for (const restore of restores) restore()
  }
}

function markFile(path: string): () => void {
  const [bytes, { mode, atime, mtime }] = [readFileSync(path), statSync(path)]
  return () => {
    rmSync(path, { recursive: true, force: true })
    writeFileSync(path, bytes, { mode })
    utimesSync(path, atime, mtime)
  }
}
