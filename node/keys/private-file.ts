/** Reads a small file that only its owner may read: a key, or the token of the operator's endpoints. */
import { open } from 'node:fs/promises'
import { resolve } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { shell, unicodeText } from '../../core/base/index.ts'
import { NodeError } from '../system/error.ts'
import { MAX_HTTP_TOKEN_LENGTH, MAX_KEY_FILE_BYTES, MIN_PASSPHRASE_LENGTH } from './limits.ts'

export async function readKeyFile(path: string): Promise<Uint8Array> {
  try {
    await using file = await open(path, 'r')
    const stats = await file.stat()
    // Skip the permission check for pipes and devices. Also skip it on Windows, which has no Unix file modes.
    const othersRights = stats.isFile() && process.platform !== 'win32' ? stats.mode & 0o077 : 0
    if (othersRights !== 0) {
      const mode = (stats.mode & 0o777).toString(8)
      throw new NodeError(
        'key-exposed',
        `${path} is open to group or others (mode ${mode}): ${shell`chmod 600 ${path}`}`,
      )
    }

    // Stop one byte past the limit, because a pipe or a device has no size.
    const bytes = new Uint8Array(
      await buffer(file.createReadStream({ end: MAX_KEY_FILE_BYTES, autoClose: false })),
    )
    if (bytes.length > MAX_KEY_FILE_BYTES)
      throw new NodeError('key-invalid', `${path} has more than ${MAX_KEY_FILE_BYTES} bytes: it is no key`)
    return bytes
  } catch (error) {
    if (error instanceof NodeError) throw error
    throw new NodeError('key-missing', `no key can be read at ${path}`, error)
  }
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
  return requireHttpToken(unicodeText(await readKeyFile(path))?.text.trim() ?? '', path)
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
