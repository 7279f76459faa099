/**
 * Reads a small file that other users may not read: a key, or the token of the operator's endpoints.
 *
 * Kubernetes gives the pod's group the right to read and write every file of a volume (`fsGroup`). So a group of
 * this process may have these rights to an encrypted key, and to the token, which changes nothing.
 */
import type { Stats } from 'node:fs'
import { open } from 'node:fs/promises'
import { resolve } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { shell } from '../../core/base/shell.ts'
import { unicodeText } from '../../core/base/unicode.ts'
import { NodeError } from '../system/error.ts'
import { decodeKeystore } from './files/keystore.ts'
import { MAX_HTTP_TOKEN_LENGTH, MAX_KEY_FILE_BYTES, MIN_PASSPHRASE_LENGTH } from './limits.ts'

/** Reads a key or another secret. Only an encrypted one may be open to a group of this process. */
export function readKeyFile(path: string): Promise<Uint8Array> {
  return readPrivateFile(path, (bytes) => decodeKeystore(bytes).ok)
}

async function readPrivateFile(
  path: string,
  allowsGroup: (bytes: Uint8Array) => boolean,
): Promise<Uint8Array> {
  try {
    await using file = await open(path, 'r')
    // Stop one byte past the limit, because a pipe or a device has no size.
    const bytes = new Uint8Array(
      await buffer(file.createReadStream({ end: MAX_KEY_FILE_BYTES, autoClose: false })),
    )

    requirePrivate(path, await file.stat(), allowsGroup(bytes))
    if (bytes.length > MAX_KEY_FILE_BYTES)
      throw new NodeError('key-invalid', `${path} has more than ${MAX_KEY_FILE_BYTES} bytes: it is no key`)
    return bytes
  } catch (error) {
    if (error instanceof NodeError) throw error
    throw new NodeError('key-missing', `no key can be read at ${path}`, error)
  }
}

function requirePrivate(path: string, stats: Stats, allowsGroup: boolean): void {
  // Skip the check for pipes and devices. Also skip it on Windows, which has no Unix file modes.
  if (!stats.isFile() || process.platform === 'win32') return
  const isGroupAllowed = allowsGroup && process.getgroups?.().includes(stats.gid) === true
  if ((stats.mode & (isGroupAllowed ? 0o007 : 0o077)) === 0) return

  const mode = (stats.mode & 0o777).toString(8)
  throw new NodeError(
    'key-exposed',
    `${path} is open to group or others (mode ${mode}): ${shell`chmod 600 ${path}`}`,
  )
}

/**
 * Reads the HTTP token from `httpTokenFile`, if that setting is present. Fails with `key-missing`,
 * `key-exposed` or `key-invalid`.
 */
export async function readHttpToken({
  directory,
  settings,
}: {
  readonly directory: string
  readonly settings: { readonly httpTokenFile?: string }
}): Promise<string | undefined> {
  if (settings.httpTokenFile === undefined) return undefined

  const path = resolve(directory, settings.httpTokenFile)
  const file = await readPrivateFile(path, () => true)
  return requireHttpToken(unicodeText(file)?.text.trim() ?? '', path)
}

/** Returns the token that was read from `path`, or fails with `key-invalid`. */
export function requireHttpToken(token: string, path: string): string {
  if (
    !/^[\x21-\x7e]+$/.test(token) ||
    token.length < MIN_PASSPHRASE_LENGTH ||
    token.length > MAX_HTTP_TOKEN_LENGTH
  )
    throw new NodeError(
      'key-invalid',
      `${path} is not a token, which has ${MIN_PASSPHRASE_LENGTH} to ${MAX_HTTP_TOKEN_LENGTH} ` +
        'letters, digits and signs in one line',
    )
  return token
}
