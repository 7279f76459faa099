/**
 * Packs and unpacks `registers.zip`, the one file that the maker of a series' codes hands to the other
 * registrars. It has `roll.json` and the register of the series and of each paper, in a folder for each uuid.
 */

import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { unzipSync } from 'fflate'
import { memberUuids } from '../../../../../core/ledger/record/series.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import { encryptLike, storedChunks } from '../../../base/files/encryption.ts'
import { readInput, readText, unwritable, writeNewFileOf } from '../../../base/files/read-write.ts'
import { streamZip } from '../../../base/files/zip.ts'
import { REGISTERS_BYTES_MAX, ROLL_BYTES_MAX } from '../../../base/limits.ts'
import type { PapersPlan } from '../../../network/queries/papers.ts'

export const REGISTERS_FILE = 'registers.zip'

/** The paths of a roll and of its register. */
export interface RollPaths {
  readonly roll: string
  readonly register: string
}

/** The files of a series and of its papers, by uuid. */
export type SeriesFiles = ReadonlyMap<string, RollPaths>

/** Whether a roll has an entry. The roll of a paper for which nobody has logged in has none, and is never signed. */
export async function hasPeople({ roll }: Pick<RollPaths, 'roll'>): Promise<boolean> {
  return !(await readText(roll, ROLL_BYTES_MAX)).startsWith('[]')
}

export async function packRegisters(path: string, files: SeriesFiles): Promise<void> {
  function* parts(): Parameters<typeof streamZip>[0] {
    for (const [uuid, { roll, register }] of files)
      for (const file of [roll, register])
        yield { name: `${uuid}/${basename(file)}`, content: contentOf(file) }
  }
  async function* contentOf(file: string): AsyncGenerator<Uint8Array> {
    yield await readInput(file, REGISTERS_BYTES_MAX)
  }
  await writeNewFileOf(path, streamZip(parts()), 0o600)
}

/** Unpacks the file into a private temporary directory, which is deleted when `use` ends. */
export async function withRegisters<T>(
  path: string,
  { id, series }: Pick<PapersPlan, 'id' | 'series'>,
  use: (files: SeriesFiles) => Promise<T>,
): Promise<T> {
  const parts = unpack(await readInput(path, REGISTERS_BYTES_MAX))
  await using directory = await mkdtempDisposable(join(tmpdir(), 'psephos-')).catch(unwritable(tmpdir()))

  // The names in the zip are only looked up, so its maker cannot choose where a file is written.
  const extract = async (uuid: string, ...names: readonly string[]): Promise<string> => {
    const name = names.find((candidate) => Object.hasOwn(parts, `${uuid}/${candidate}`))
    if (name === undefined) throw new Refusal('register-unfit', say.register.otherZip({ file: path, id }))
    const file = join(directory.path, `${uuid}-${name}`)
    await writeFile(file, storedChunks(file, [parts[`${uuid}/${name}`]!]), { mode: 0o600 }).catch(
      unwritable(file),
    )
    return file
  }

  const release = encryptLike(path, directory.path)
  try {
    const files = new Map<string, RollPaths>()
    for (const uuid of [id, ...memberUuids(id, series)])
      files.set(uuid, {
        roll: await extract(uuid, 'roll.json'),
        register: await extract(uuid, 'register.csv', 'register.xlsx'),
      })
    return await use(files)
  } finally {
    release()
  }
}

/** Returns the files of a zip that are not compressed; none if it is damaged. They fit into its size. */
function unpack(bytes: Uint8Array): Readonly<Record<string, Uint8Array>> {
  let total = 0
  try {
    return unzipSync(bytes, {
      filter: ({ compression, size }) => {
        total += size
        return compression === 0 && total <= bytes.length
      },
    })
  } catch {
    return {}
  }
}
