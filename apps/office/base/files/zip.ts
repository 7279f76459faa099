/**
 * Streams files into a zip archive, so that they do not have to fit in memory. The files are not compressed.
 */
import { Zip, ZipPassThrough } from 'fflate'

export interface ZippedFile {
  readonly name: string
  readonly content: Iterable<Uint8Array> | AsyncIterable<Uint8Array>
}

/** Yields the bytes of the zip. The files' total size must not exceed `ZIP_BYTES_MAX`. */
export async function* streamZip(files: Iterable<ZippedFile>): AsyncGenerator<Uint8Array> {
  let ready: Uint8Array[] = []
  const zip = new Zip((error, chunk) => {
    if (error !== null) throw error
    ready.push(chunk)
  })
  const takeReady = (): readonly Uint8Array[] => {
    const chunks = ready
    ready = []
    return chunks
  }

  for (const { name, content } of files) {
    const entry = new ZipPassThrough(name)
    zip.add(entry)
    for await (const chunk of content) {
      entry.push(chunk)
      yield* takeReady()
    }
    entry.push(new Uint8Array(0), true)
    yield* takeReady()
  }
  zip.end()
  yield* takeReady()
}
