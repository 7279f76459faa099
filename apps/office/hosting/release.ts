/**
 * Reads this release's built pages and its manifest, which contains the name of the release.
 * `scripts/build/pages.ts` builds both.
 */
import { fromJson } from '../../../core/base/bytes.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { loadSiteFiles, type SiteFile, type SiteOptions } from '../../../node/web/files.ts'
import { OfficeError } from '../base/error.ts'

/** The file name of the manifest, which is in the same directory as the pages. */
export const MANIFEST_FILE = 'manifest.json'

/**
 * Returns the files that make up a site, using this release's pages. Fails with `pages-missing` in a source
 * checkout that has not been built.
 */
export async function loadReleasedFiles(options: SiteOptions): Promise<ReadonlyMap<string, SiteFile>> {
  return loadSiteFiles(options).catch((error: unknown) => {
    throw new OfficeError('pages-missing', reasonOf(error), error)
  })
}

/**
 * Returns the name of the release in a manifest. Undefined if the manifest is invalid or names no release.
 */
export function releaseIn(manifest: Uint8Array | undefined): string | undefined {
  const { release } = ((manifest && fromJson(manifest)) ?? {}) as { readonly release?: unknown }
  return typeof release === 'string' && /^[\w.+-]{1,64}$/.test(release) ? release : undefined
}

/** Returns the name of this release. */
export async function loadOwnRelease(): Promise<string> {
  const files = await loadReleasedFiles({ site: { network: '', hosts: [] }, genesis: new Uint8Array() })
  return releaseIn(files.get(MANIFEST_FILE)?.content) ?? 'unknown'
}
