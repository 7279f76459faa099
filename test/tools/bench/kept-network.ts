/** Keeps a made network with a long chain in `~/.cache/psephos-bench`, because it takes minutes to make. */

import { copyFile, cp, link, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { dataPaths } from '../../../node/home/home.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { prepareHome } from './daemons.ts'
import type { MadeNetwork } from './made-network.ts'

/** A network is made anew after this time, well before its open election closes. */
const KEPT_MS = 20 * 86_400_000

/** Runs `use` on a copy of the network with this name, whose homes are ready to start. `make` gets a new directory. */
export async function withKeptNetwork<N extends MadeNetwork, T>(
  name: string,
  make: (directory: string) => Promise<N>,
  use: (network: N) => Promise<T>,
): Promise<T> {
  const kept = join(homedir(), '.cache', 'psephos-bench', name)
  const known: (N & { readonly madeAt: number }) | undefined = await readFile(join(kept, 'about')).then(
    deserialize,
    () => undefined,
  )
  const made = known && Date.now() - known.madeAt < KEPT_MS ? known : await makeAndKeep(kept, make)

  const directory = await mkdtemp(join(kept, 'run-'))
  try {
    const { database } = dataPaths(made.nodes[0]!.home)
    await cp(made.directory, directory, { recursive: true, filter: (path) => path !== database })
    const nodes = made.nodes.map((node) => ({ ...node, home: join(directory, basename(node.home)) }))
    for (const node of nodes) {
      await copyDatabase(database, dataPaths(node.home).database)
      await prepareHome({ ...made, nodes: [node] }, node)
    }
    return await use({ ...made, directory, nodes })
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** Links the tables instead of copying them, because LevelDB never changes a table. */
async function copyDatabase(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true, mode: 0o700 })
  for (const name of await readdir(from))
    await (name.endsWith('.ldb') ? link : copyFile)(join(from, name), join(to, name))
}

async function makeAndKeep<N extends MadeNetwork>(
  kept: string,
  make: (directory: string) => Promise<N>,
): Promise<N> {
  await rm(kept, { recursive: true, force: true })
  await mkdir(kept, { recursive: true })
  const network = await make(join(kept, 'homes'))

  // A real database has had time to merge its files.
  const database = await openLevelDatabase(dataPaths(network.nodes[0]!.home).database)
  await database.compact()
  await database.close()
  await writeFile(join(kept, 'about'), serialize({ ...network, madeAt: Date.now() }))
  return network
}
