/** Unpacks the parts of a workbook, the files inside its zip. */
import { unzipSync } from 'fflate'
import { UNPACKED_BYTES_MAX } from '../../base/limits.ts'
import { overLimit } from './table.ts'

/** Normalises a part's name. Capitals do not count, and some programs write backslashes. */
export function partName(name: string): string {
  return name.replaceAll('\\', '/').replace(/^\//, '').toLowerCase()
}

/** A zip whose parts are unpacked on demand. Throws if it is damaged, or if they are too large together. */
export class WorkbookZip {
  readonly names: Set<string> = new Set()
  readonly #bytes: Uint8Array
  #packed = 0
  #unpacked = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.unpack([])
  }

  /** Returns the parts with these normalised names, and undefined for each missing one. */
  unpack(names: readonly string[]): readonly (Uint8Array | undefined)[] {
    const wanted = new Set(names)
    const seen = new Set<string>()
    const files = unzipSync(this.#bytes, {
      filter: ({ name: written, size, originalSize }) => {
        const name = partName(written)
        this.names.add(name)
        if (!wanted.has(name)) return false
        if (seen.has(name)) throw new Error('two parts have one name')
        seen.add(name)
        this.#packed += size
        if (this.#packed > this.#bytes.length) throw new Error('parts overlap')
        this.#unpacked += Math.max(size, originalSize)
        if (this.#unpacked <= UNPACKED_BYTES_MAX) return true
        throw overLimit('mebibytes', UNPACKED_BYTES_MAX >> 20)
      },
    })

    const parts = new Map(Object.entries(files).map(([name, part]) => [partName(name), part]))
    return names.map((name) => parts.get(name))
  }
}
