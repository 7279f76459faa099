/**
 * Downloads Node.js for an operating system, and keeps the file so that the next run needs no network. You
 * can also put the file into the downloads folder by hand. The file's hash is checked on every run.
 */
import { strict as assert } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import type { NodeRuntime } from './archive.ts'
import type { TargetSystem } from './systems.ts'

/** Where to download from, and where to keep the files. */
export interface RuntimeSource {
  /** The URL of the folder with the Node.js release, without a slash at its end. */
  readonly release: string
  /** The folder for the downloaded files. */
  readonly downloads: string
  /** Called with a progress message at the start and after every 10 MB. */
  readonly report: (line: string) => void
  /** How long the server may stay silent before the download fails. */
  readonly silenceMs?: number
  /** Maximum size of a download in bytes. */
  readonly bytesMax?: number
}

const REPORT_BYTES = 10_000_000

/**
 * Returns the Node.js executable and its licence. If the download fails or has the wrong hash, throws an
 * error that says what to do.
 */
export async function fetchRuntime(
  { file, sha256, node }: Pick<TargetSystem, 'file' | 'sha256' | 'node'>,
  source: RuntimeSource,
): Promise<NodeRuntime> {
  const path = join(source.downloads, file)
  if (!existsSync(path)) await download(file, source)
  const hash = createHash('sha256').update(readFileSync(path)).digest('hex')
  if (hash !== sha256)
    throw new Error(
      `${path} has the SHA-256 ${hash}, but that of the makers' file is ${sha256}. Delete the file to download it again`,
    )
  const folder = file.replace(/\.(?:zip|tar\.gz)$/, '')
  const unpack = file.endsWith('.zip') ? unpackZip : unpackTar
  return {
    node: unpack(source.downloads, file, `${folder}/${node.path}`),
    licence: unpack(source.downloads, file, `${folder}/LICENSE`),
  }
}

/** Downloads a file. The file gets its final name only when it is complete. */
async function download(file: string, source: RuntimeSource): Promise<void> {
  const address = `${source.release}/${file}`
  mkdirSync(source.downloads, { recursive: true })
  try {
    const content = await contentAt(address, source)
    const part = join(source.downloads, `${file}.part`)
    writeFileSync(part, content)
    renameSync(part, join(source.downloads, file))
  } catch (error) {
    throw new Error(
      `${address} cannot be downloaded: ${reasonOf(error)}. Download it in another way into the folder ${source.downloads}, and start again`,
      { cause: error },
    )
  }
}

async function contentAt(
  address: string,
  { report, silenceMs = 30_000, bytesMax = 100_000_000 }: RuntimeSource,
): Promise<Uint8Array> {
  const stop = new AbortController()
  const silence = setTimeout(
    () => stop.abort(new Error(`the server sent nothing for ${silenceMs / 1000} seconds`)),
    silenceMs,
  )
  try {
    report(`Downloading ${address}`)
    const { ok, status, headers, body } = await fetch(address, { signal: stop.signal })
    if (!ok || body === null) throw new Error(`the server answered with the status ${status}`)
    const size = headers.get('content-length')
    const of = size === null ? '' : ` of ${Math.round(Number(size) / 1e6)}`
    const parts: Uint8Array[] = []
    let received = 0
    for await (const part of body) {
      silence.refresh()
      parts.push(part)
      const before = received
      received += part.length
      if (received > bytesMax) throw new Error(`it has more than ${bytesMax / 1e6} MB`)
      if (Math.floor(received / REPORT_BYTES) > Math.floor(before / REPORT_BYTES))
        report(`  ${Math.floor(received / 1e6)}${of} MB`)
    }
    return Buffer.concat(parts)
  } finally {
    clearTimeout(silence)
    stop.abort()
  }
}

/**
 * Describes why `fetch` failed, using the error's `cause`. If connections to several IP addresses failed, the
 * cause has a code but no message.
 */
function reasonOf(error: unknown): string {
  const { message, cause } = error as Error & { cause?: NodeJS.ErrnoException }
  return cause?.message || cause?.code || message
}

function unpackZip(directory: string, file: string, path: string): Uint8Array {
  const zip = readFileSync(join(directory, file))
  const content = unzipSync(zip, { filter: ({ name }) => name === path })[path]
  assert(content, `${file} has ${path}`)
  return content
}

/**
 * Extracts a file with `tar`. Runs `tar` inside the directory instead of passing a full path, because some
 * versions read `C:` as the name of a remote host.
 */
function unpackTar(directory: string, file: string, path: string): Uint8Array {
  return execFileSync('tar', ['-xzOf', file, path], { cwd: directory, maxBuffer: Number.POSITIVE_INFINITY })
}
