/** Searches files for voting codes, as the finder of a laptop would. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { constants, gunzipSync, inflateRawSync } from 'node:zlib'

const ZIP_ENTRY = 'PK\x03\x04'
const DEFLATED = 8

/** Returns the files below `folder` that have one of the texts, also without hyphens or in an archive. */
export function filesWith(folder: string, texts: readonly string[]): readonly string[] {
  const bare = (text: string): string => text.replaceAll('-', '')
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
    const path = join(folder, name)
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return false
    const content = bare(unpacked(readFileSync(path)))
    return texts.some((text) => content.includes(bare(text)))
  })
}

function unpacked(bytes: Buffer): string {
  if (bytes.toString('hex', 0, 3) === '1f8b08') return unpacked(gunzipSync(bytes))
  const parts = [bytes.toString('latin1')]
  for (let at = bytes.indexOf(ZIP_ENTRY) === 0 ? 0 : -1; at >= 0; at = bytes.indexOf(ZIP_ENTRY, at + 1)) {
    if (bytes.readUInt16LE(at + 8) !== DEFLATED) continue
    const data = bytes.subarray(at + 30 + bytes.readUInt16LE(at + 26) + bytes.readUInt16LE(at + 28))
    parts.push(unpacked(inflateRawSync(data, { finishFlush: constants.Z_SYNC_FLUSH })))
  }
  return parts.join('\n')
}
