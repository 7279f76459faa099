/**
 * Reads a zip (PKWARE's APPNOTE, without ZIP64) in which every program finds the same files. A zip names its files
 * twice, and can hold bytes that neither list shows. Libraries accept that, so `unzip` could show a file that was never
 * checked. Here each byte must belong to a listed file, and both lists must agree.
 */
import { concatAll, equalBytes } from '../../core/base/bytes.ts'
import type { ByteSource } from '../../core/election/archive/read-tar.ts'

export interface ZipEntry {
  /** The path, with slashes. */
  readonly name: string
  /** The size after unpacking. */
  readonly size: number
  /** The CRC-32 that the zip states for the unpacked file. `read` does not check it. */
  readonly checksum: number
  /** The first bytes; undefined if the file is compressed. */
  readonly start: Uint8Array | undefined
  /** Unpacks the file. Rejects if it is damaged. */
  read(): Promise<Uint8Array>
}

const [LOCAL, DESCRIPTOR, CENTRAL, END] = [0x04034b50, 0x08074b50, 0x02014b50, 0x06054b50]
const [STORED, DEFLATED] = [0, 8]
/** The extra fields with times, owners and sizes. Others can give a file a second name. */
const PLAIN_EXTRAS = [0x000a, 0x5455, 0x5855, 0x7855, 0x7875]

const TAIL_BYTES = 8 * 1024 * 1024

/** Maximum size of all unpacked files, by the size of the zip. Encrypted ballots shrink to a third at best. */
const maxUnpackedBytes = (packed: number): number => 16 * packed + 64 * 1024 * 1024

/** Lists the files of a zip, without its folders. Unpacks nothing. Throws an `Error` that names the fault. */
export function listZip(zip: ByteSource): readonly ZipEntry[] {
  // The walk jumps between the directory and the files, so it keeps the end of the zip in memory.
  const tailAt = Math.max(0, zip.length - TAIL_BYTES)
  const tail = zip.read(tailAt, zip.length - tailAt)
  const bytesAt = (at: number, length: number): Uint8Array => {
    demand(at >= 0 && at + length <= zip.length, 'it is cut off')
    return at < tailAt ? zip.read(at, length) : tail.subarray(at - tailAt, at - tailAt + length)
  }
  const u16 = (at: number): number => bytesAt(at, 2).reduceRight((sum, byte) => sum * 256 + byte)
  const u32 = (at: number): number => u16(at) + u16(at + 2) * 65_536
  const areSame = (a: number, b: number, length: number): boolean =>
    equalBytes(bytesAt(a, length), bytesAt(b, length))
  const skipExtras = (from: number, length: number): number => {
    let at = from
    while (at < from + length && PLAIN_EXTRAS.includes(u16(at))) at += 4 + u16(at + 2)
    demand(at === from + length, 'a file in it has unknown attributes')
    return at
  }

  const end = zip.length - 22
  demand(u32(end) === END && u16(end + 20) === 0, 'it is cut off, or has a comment or other bytes at its end')
  const directory = u32(end + 16)
  const entries: ZipEntry[] = []
  let [central, local, unpacked] = [directory, 0, 0]
  for (let left = u16(end + 10); left > 0; left--) {
    const [method, packed, size, length] = [
      u16(central + 10),
      u32(central + 20),
      u32(central + 24),
      u16(central + 28),
    ]
    const name = new TextDecoder().decode(bytesAt(central + 46, length)).replaceAll('\\', '/')
    demand(u32(central) === CENTRAL && u32(central + 42) === local && u32(local) === LOCAL, HIDDEN)
    demand(u16(local + 8) === method && u16(local + 26) === length, HIDDEN)
    demand(areSame(local + 30, central + 46, length), HIDDEN)
    const isLink = u16(central + 40) >> 12 === 0xa
    const isEncrypted = ((u16(central + 8) | u16(local + 6)) & 1) !== 0
    const isPlain = method === DEFLATED || (method === STORED && packed === size)
    demand(isPlain && !isLink && !isEncrypted && u16(central + 32) === 0, `"${name}" is no plain file`)
    unpacked += size
    demand(unpacked <= maxUnpackedBytes(zip.length), `"${name}" unpacks to ${size} bytes, which is too much`)

    // The checksum and both sizes stand before the content, or else behind it.
    const from = skipExtras(local + 30 + length, u16(local + 28))
    const hasDescriptor = (u16(local + 6) & 8) !== 0
    const sizes = !hasDescriptor ? local + 14 : from + packed + (u32(from + packed) === DESCRIPTOR ? 4 : 0)
    demand(areSame(sizes, central + 16, 12), HIDDEN)
    demand([0, packed].includes(u32(local + 18)) && [0, size].includes(u32(local + 22)), HIDDEN)
    const checksum = u32(central + 16)
    local = hasDescriptor ? sizes + 12 : from + packed
    central = skipExtras(central + 46 + length, u16(central + 30))

    if (name.endsWith('/') && size === 0 && packed <= 2) continue
    const start = method === STORED ? bytesAt(from, Math.min(size, 16)) : undefined
    const read = async (): Promise<Uint8Array> =>
      start ? bytesAt(from, size) : inflate(bytesAt(from, packed), size)
    entries.push({ name, size, checksum, start, read })
  }

  demand(local === directory && central === end && u32(end + 12) === end - directory, HIDDEN)
  demand(new Set(entries.map(({ name }) => name)).size === entries.length, 'two of its files have one name')
  return entries
}

const HIDDEN = 'it has content that its directory does not list'

function demand(isMet: boolean, fault: string): void {
  if (!isMet) throw new Error(fault)
}

/** Unlike `fflate`, the built-in decoder refuses bytes behind the end of the stream. */
async function inflate(packed: Uint8Array, size: number): Promise<Uint8Array> {
  const reader = new Blob([packed as Uint8Array<ArrayBuffer>])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'))
    .getReader()
  const chunks: Uint8Array[] = []
  let length = 0
  for (let next = await reader.read(); !next.done && length <= size; next = await reader.read()) {
    chunks.push(next.value)
    length += next.value.length
  }
  demand(length === size, HIDDEN)
  return concatAll(chunks)
}
