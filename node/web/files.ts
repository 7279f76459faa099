/**
 * Collects all files of a site: the built pages (`scripts/build/pages.ts`), the site's settings, and the
 * network's genesis file and checkpoint. A node serves these files. `psephos pages export` writes them to a
 * directory, and `psephos pages check` compares them with the files on a server.
 */
import { hash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { NO_CHANGES } from '../../client/light/checkpoint.ts'
import { encodeCheckpointFile } from '../../client/light/checkpoint-file.ts'
import { CHECKPOINT_FILE, SITE_FILE, type SiteSettings } from '../../client/site.ts'
import { equalBytes, fromUtf8, utf8 } from '../../core/base/bytes.ts'
import { networkIdOf } from '../../core/ledger/genesis.ts'
import { requirePagesDirectory } from '../system/installation.ts'
import { buildSiteHeaders, cacheControlOf, type HttpHeaders } from './headers.ts'

/** The name under which the site serves the genesis file. */
export const GENESIS_FILE = 'genesis.json'

/** The data from which a site's files are made. */
export interface SiteOptions {
  readonly site: SiteSettings
  /** The bytes of the genesis file. */
  readonly genesis: Uint8Array
  /** The bytes of the checkpoint, if the validators have changed. Otherwise the site has an empty one. */
  readonly checkpoint?: Uint8Array | undefined
  /** The public address, such as `https://vote.town.example/`. */
  readonly address?: string | undefined
  /** The directory of the built pages. Default: the pages of this release. */
  readonly directory?: string | undefined
}

export interface SiteFile {
  /** The file's path, relative to the site's URL. `index.html` is also served at the site's URL itself. */
  readonly name: string
  readonly content: Uint8Array
  /** The headers that a server must send with the file, apart from transfer headers such as its length. */
  readonly headers: HttpHeaders
  /** A weak entity tag (RFC 9110, 8.8.3). It is weak because compressed and uncompressed content share it. */
  readonly etag: string
  /** The content, compressed with Brotli (RFC 7932), if the build made such a copy. */
  readonly brotli?: Uint8Array | undefined
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.json': 'application/json; charset=utf-8',
}
/** The extension of the compressed copies that the build writes beside the original files. */
const BROTLI = '.br'
/** Maximum size of `site.json` with the genesis file in it. Released readers take 64 KiB. */
export const SITE_WITH_GENESIS_BYTES_MAX = 32_768

/** Returns the files of a site by name, each with its headers. */
export async function loadSiteFiles(options: SiteOptions): Promise<ReadonlyMap<string, SiteFile>> {
  return buildSiteFiles(options, await readBuiltPages(options.directory ?? requirePagesDirectory()))
}

/** Like {@link loadSiteFiles}, with built pages that are read already. */
export function buildSiteFiles(
  options: SiteOptions,
  built: ReadonlyMap<string, Uint8Array>,
): ReadonlyMap<string, SiteFile> {
  const { site, genesis, checkpoint, address } = options
  const contents = new Map([
    ...[...built].filter(([name]) => !name.endsWith(BROTLI)),
    [SITE_FILE, encodeSiteSettingsJson(options)] as const,
    [GENESIS_FILE, genesis] as const,
    [CHECKPOINT_FILE, checkpoint ?? encodeCheckpointFile(networkIdOf(genesis), NO_CHANGES)] as const,
  ])

  // The headers allow only the policies and style sheets that the pages have.
  const siteHeaders = buildSiteHeaders({
    site,
    address,
    trustedTypes: findTrustedTypesPolicies(contents),
    styles: hashInlineStyles(contents),
  })

  const files = new Map<string, SiteFile>()
  for (const [name, content] of contents) {
    const type = TYPES[extname(name)] ?? 'application/octet-stream'
    const headers = { 'content-type': type, 'cache-control': cacheControlOf(name), ...siteHeaders }
    const brotli = built.get(`${name}${BROTLI}`)
    files.set(name, { name, content, headers, etag: computeEtag(content), brotli })
  }
  return files
}

/** Returns the value of {@link SiteFile.etag}. */
export function computeEtag(content: Uint8Array): string {
  return `W/"${hash('sha256', content, 'base64url').slice(0, 22)}"`
}

/** Returns `site.json`, with the genesis file if it fits, and if its text gives the same bytes again. */
function encodeSiteSettingsJson({ site, genesis, checkpoint }: SiteOptions): Uint8Array {
  const settings: SiteSettings = { ...site, hasCheckpoint: checkpoint && true }
  const genesisText = fromUtf8(genesis) ?? ''
  const withGenesis = utf8(JSON.stringify({ ...settings, genesis: genesisText }))

  const fits = withGenesis.length <= SITE_WITH_GENESIS_BYTES_MAX && equalBytes(utf8(genesisText), genesis)
  return fits ? withGenesis : utf8(JSON.stringify(settings))
}

/** Returns the content of each built file by its name. */
export async function readBuiltPages(directory: string): Promise<ReadonlyMap<string, Uint8Array>> {
  const names = (await readdir(directory)).sort()
  const files = names.map(
    async (name) => [name, new Uint8Array(await readFile(join(directory, name)))] as const,
  )
  return new Map(await Promise.all(files))
}

/** Returns SHA-256 hashes in Base64. */
function hashInlineStyles(files: ReadonlyMap<string, Uint8Array>): readonly string[] {
  const styles = searchFiles(files, '.html', /<style[^>]*>(.*?)<\/style>/gs)
  return styles.map((style) => hash('sha256', style, 'base64'))
}

/** Returns the names of the policies that the scripts create. */
function findTrustedTypesPolicies(files: ReadonlyMap<string, Uint8Array>): readonly string[] {
  const names = searchFiles(files, '.js', /\.createPolicy\(["'`]([\w#=/@.%-]+)["'`]/g)
  return [...new Set(names)].sort()
}

/** Returns the first group of each match in the files that have this extension. */
function searchFiles(
  files: ReadonlyMap<string, Uint8Array>,
  extension: string,
  pattern: RegExp,
): readonly string[] {
  return [...files]
    .filter(([name]) => name.endsWith(extension))
    .flatMap(([, content]) => [...(fromUtf8(content) ?? '').matchAll(pattern)])
    .map(([, group = '']) => group)
}
