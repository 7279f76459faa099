/**
 * Damages archives like a clever forger: after a change, it recomputes every hash that depends on it. Only a
 * check that understands the content can then detect the change.
 *
 * These hashes are the names of files, the references in later files (hexadecimal), the election's hash in
 * ballots (base64) and the hash inside a ballot's signature. The forger has no secret, so proofs and
 * signatures remain unchanged.
 *
 * This code follows the specification and uses none of the product's code, not even for JSON.
 */
import { createHash } from 'node:crypto'

/** One file of an archive, as text. The kind of the header is `header`. */
export interface LooseFile {
  readonly kind: 'header' | 'data' | 'event'
  readonly text: string
}

const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest()
const hex = (text: string): string => sha256(text).toString('hex')
const base64 = (text: string): string => sha256(text).toString('base64').replaceAll('=', '')

/** Returns the files of a valid archive. */
export function unpack(archive: Uint8Array): readonly LooseFile[] {
  const bytes = Buffer.from(archive)
  const files: LooseFile[] = []
  for (let at = 0; at < bytes.length;) {
    const name = bytes.toString('latin1', at, at + 100).replace(/\0+$/, '')
    const size = Number.parseInt(bytes.toString('latin1', at + 124, at + 135), 8)
    const text = bytes.toString('utf8', at + 512, at + 512 + size)
    files.push({
      kind: name === 'BELENIOS' ? 'header' : name.endsWith('.event.json') ? 'event' : 'data',
      text,
    })
    at += 512 + Math.ceil(size / 512) * 512
  }
  return files
}

/** Creates an archive of these files. Each is named by the hash of its text. */
export function pack(files: readonly LooseFile[]): Uint8Array {
  const time = Number((JSON.parse(files[0]?.text ?? '{}') as { timestamp?: string }).timestamp ?? 0)
  return Buffer.concat(
    files.map(({ kind, text }) =>
      packFile(kind === 'header' ? 'BELENIOS' : `${hex(text)}.${kind}.json`, text, time),
    ),
  )
}

/** Creates one file of a tar, with its header and padding. */
export function packFile(name: string, text: string | Uint8Array, time: number): Uint8Array {
  const content = Buffer.from(text)
  const header = Buffer.alloc(512)
  header.write(name)
  header.write(`0000644\0${'0000000\0'.repeat(2)}`, 100)
  header.write(
    `${content.length.toString(8).padStart(11, '0')}\0${time.toString(8).padStart(11, '0')}\0`,
    124,
  )
  header.write('        0', 148)
  const sum = header.reduce((total, byte) => total + byte, 0)
  header.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148)
  return Buffer.concat([header, content, Buffer.alloc((512 - (content.length % 512)) % 512)])
}

/**
 * Replaces the text of one file, and recomputes all hashes that depend on it in the later files. `keep` names
 * fields that are the change itself, so they are not recomputed.
 */
export function rehashed(
  files: readonly LooseFile[],
  changed: number,
  text: string,
  keep: readonly string[] = [],
): readonly LooseFile[] {
  const renamed = new Map<string, string>()
  return files.map((file, index) => {
    if (index < changed || file.kind === 'header') return file
    let now = index === changed ? text : file.text
    if (index > changed) for (const [old, fresh] of renamed) now = now.replaceAll(old, fresh)
    if (now !== file.text && !(index === changed && keep.includes('signature.hash')))
      now = withSignedHash(now)
    if (now !== file.text) {
      renamed.set(hex(file.text), hex(now))
      renamed.set(base64(file.text), base64(now))
    }
    return { ...file, text: now }
  })
}

/**
 * Recomputes the hash in a ballot's signature from the rest of the ballot. Returns any other text unchanged.
 */
function withSignedHash(text: string): string {
  const at = text.lastIndexOf(',"signature":{"hash":"')
  return at < 0 ? text : text.replace(/("signature":\{"hash":")[^"]*/, `$1${base64(`${text.slice(0, at)}}`)}`)
}

/**
 * Recomputes the heights and parents of all events but keeps their payloads, so that the events form a valid
 * chain.
 */
export function rechained(files: readonly LooseFile[]): readonly LooseFile[] {
  let parent: string | undefined
  let height = 0
  return files.map((file) => {
    if (file.kind !== 'event') return file
    const { type, payload } = JSON.parse(file.text) as { type: string; payload?: string }
    const text = JSON.stringify({ parent, height, type, payload })
    parent = hex(text)
    height += 1
    return { ...file, text }
  })
}

/** A leaf of a JSON document: its path and its value. */
export interface JsonLeaf {
  readonly path: readonly (string | number)[]
  readonly value: string | number | boolean
}

/**
 * Returns every leaf of a JSON document, including those of documents inside strings (messages of
 * certificates).
 */
export function leaves(json: unknown, path: readonly (string | number)[] = []): readonly JsonLeaf[] {
  const inner = typeof json === 'string' ? embedded(json) : json
  if (typeof inner === 'object' && inner !== null)
    return Object.entries(inner).flatMap(([key, value]) =>
      leaves(value, [...path, Array.isArray(inner) ? Number(key) : key]),
    )
  return [{ path, value: inner as JsonLeaf['value'] }]
}

/** Returns the document with another value at the path. */
export function withLeaf(json: unknown, path: readonly (string | number)[], value: unknown): unknown {
  const [key, ...rest] = path
  if (key === undefined) return value
  if (typeof json === 'string') return JSON.stringify(withLeaf(embedded(json), path, value))
  if (Array.isArray(json))
    return json.map((item, index) => (index === key ? withLeaf(item, rest, value) : item))
  return Object.fromEntries(
    Object.entries(json as object).map(([name, item]) => [
      name,
      name === key ? withLeaf(item, rest, value) : item,
    ]),
  )
}

/** Returns the paths of everything inside a JSON document, including its containers. */
export function inside(json: unknown, path: readonly (string | number)[] = []): readonly JsonLeaf['path'][] {
  const inner = typeof json === 'string' ? embedded(json) : json
  if (typeof inner !== 'object' || inner === null) return []
  return Object.entries(inner).flatMap(([key, value]) => {
    const at = [...path, Array.isArray(inner) ? Number(key) : key]
    return [at, ...inside(value, at)]
  })
}

/** Returns the document without the field or element at the path. */
export function withoutNode(json: unknown, path: JsonLeaf['path']): unknown {
  const [key, ...rest] = path
  if (typeof json === 'string') return JSON.stringify(withoutNode(embedded(json), path))
  const entries = Object.entries(json as object)
    .filter(([name]) => rest.length > 0 || name !== String(key))
    .map(([name, value]) => [name, name === String(key) ? withoutNode(value, rest) : value] as const)
  return Array.isArray(json) ? entries.map(([, value]) => value) : Object.fromEntries(entries)
}

function embedded(text: string): unknown {
  return text.startsWith('{') ? JSON.parse(text) : text
}
