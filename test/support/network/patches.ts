/** Reads the table of the patches to libp2p. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../../scripts/build/settings.ts'

export interface Libp2pPatch {
  readonly file: string
  /** The function that applies the patch. */
  readonly name: string
  /** The path of the test's file, and a part of its title. */
  readonly test: string
  readonly title: string
}

const FOLDER = join(ROOT, 'network/patches')
const ROW = /^\| `(.+?)` \| `(\w+)` \| .+ \| \[(.+)\]\((.+)\) \|$/gm

export const PATCHES: readonly Libp2pPatch[] = [
  ...readFileSync(join(FOLDER, 'README.md'), 'utf8').matchAll(ROW),
].map(([, file = '', name = '', title = '', test = '']) => ({ file, name, title, test: join(FOLDER, test) }))
