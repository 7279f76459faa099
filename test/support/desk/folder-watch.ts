/** Checks that a GET changes no file of a desk, and that the desk declares each file of an election. */
import { strict as assert } from 'node:assert'
import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { groupOfFile } from '../../../apps/desk/store/files.ts'

export interface WatchedDesk {
  readonly folder: string
  readonly isWorking: () => boolean
}

/** Lists the files with their versions. Leaves out the practice, whose node writes by itself. */
function versionsIn(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name)
    const about = statSync(path, { throwIfNoEntry: false })
    if (about === undefined || name === 'practice') return []
    if (basename(dirname(folder)) === 'elections' && !name.startsWith('.'))
      assert.ok(groupOfFile(name), `declare ${name} in apps/desk/store/files.ts`)
    return about.isDirectory() ? [path, ...versionsIn(path)] : [`${path} ${about.ino} ${about.mtimeMs}`]
  })
}

export class FolderWatch {
  readonly #desk: WatchedDesk | undefined
  #begun = 0
  #ended = 0

  constructor(desk: WatchedDesk | undefined) {
    this.#desk = desk
  }

  post<T>(send: () => Promise<T>): Promise<T> {
    this.#begun++
    return send().finally(() => this.#ended++)
  }

  /** Checks the folder, unless work or a form can change it meanwhile. */
  async get<T>(page: string, send: () => Promise<T>): Promise<T> {
    const [desk, posts] = [this.#desk, this.#begun]
    if (desk === undefined || desk.isWorking() || this.#ended < posts) return send()
    const before = versionsIn(desk.folder)
    const reply = await send()
    if (this.#begun === posts) assert.deepEqual(versionsIn(desk.folder), before, `GET ${page} changed files`)
    return reply
  }
}
