/**
 * Compares the pages that web servers send with the pages of this release. Each site has its own settings, so
 * the settings and the headers that depend on them are allowed to differ.
 */

import { CHECKPOINT_BYTES_MAX } from '../../../client/light/limits.ts'
import { CHECKPOINT_FILE, parseSite, SITE_FILE, type SiteSettings } from '../../../client/site.ts'
import { equalBytes, fromJson, toHex } from '../../../core/base/bytes.ts'
import { compact, sortByText } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { networkIdOf } from '../../../core/ledger/genesis.ts'
import { parsePageAddress } from '../../../network/page-addresses.ts'
import { GENESIS_FILE, type SiteFile } from '../../../node/web/files.ts'
import { isFailure, orFail } from '../base/error.ts'
import { GENESIS_BYTES_MAX, PAGE_FILES_AT_ONCE, SITE_BYTES_MAX, SITE_REDIRECTS_MAX } from '../base/limits.ts'
import { type ShownChange, verifyChanges } from './checkpoints.ts'
import { type FileMismatch, groupMismatches, type ReleaseDifference } from './differences.ts'
import { fetchPageFile } from './fetch.ts'
import { findHeaderErrors } from './headers.ts'
import { loadOwnRelease, loadReleasedFiles, MANIFEST_FILE, releaseIn } from './release.ts'

/** The result of checking one server's pages. */
export interface ServerReport {
  readonly address: string
  /** Why the server gave no answer. If set, the other fields are empty, except for `address`. */
  readonly unreachable?: string
  /** The psephos release, according to the server's manifest. */
  readonly release?: string
  /** The site's settings. They are not compared with the release. */
  readonly site?: SiteSettings
  /** The changes of validators in the checkpoint that the pages use. */
  readonly changes?: readonly ShownChange[]
  readonly differences: readonly ReleaseDifference[]
}

/**
 * Converts an address that the user has typed, with or without `https://`, to the form that {@link
 * checkServer} takes.
 */
export function serverAddress(typed: string): string {
  const page = typed.trim().replace(/(?:index|results)\.html$/, '')
  return orFail(parsePageAddress(/^\w+:\/\//.test(page) ? page : `https://${page}`))
}

/** Fetches all files of a site and compares them with this release. Calls `onFile` after each file. */
export async function checkServer(
  address: string,
  signal: AbortSignal,
  onFile: (done: number, total: number) => void,
): Promise<ServerReport> {
  try {
    // Follow the redirects to the pages. Each redirect to another site is a difference from the release.
    const differences: ReleaseDifference[] = []
    let from = new URL(address)
    while (differences.length < SITE_REDIRECTS_MAX) {
      const { url, elsewhere } = await fetchPageFile(from, SITE_BYTES_MAX, signal)
      if (elsewhere === undefined)
        return { address, ...(await compare(new URL('./', url), differences, signal, onFile)) }

      const isSafe = parsePageAddress(elsewhere.origin).ok
      const insecure = isSafe ? '' : '; that address has no TLS'
      const text = `${from.host} sends visitors to ${elsewhere.href}, and the voting codes of their letters with them${insecure}`
      differences.push({ what: 'redirect', files: [], text })
      if (!isSafe) break
      from = elsewhere
    }
    return { address, differences }
  } catch (error) {
    if (!isFailure(error, 'site-unreachable')) throw error
    return { address, unreachable: error.message, differences: [] }
  }
}

async function compare(
  base: URL,
  before: readonly ReleaseDifference[],
  signal: AbortSignal,
  onFile: (done: number, total: number) => void,
): Promise<Omit<ServerReport, 'address'>> {
  const fetchContent = async (name: string, bytesMax: number): Promise<Uint8Array | undefined> => {
    const { status, content } = await fetchPageFile(new URL(name, base), bytesMax, signal)
    return status === 200 ? content : undefined
  }

  const [siteJson, genesis, manifest] = await Promise.all([
    fetchContent(SITE_FILE, SITE_BYTES_MAX),
    fetchContent(GENESIS_FILE, GENESIS_BYTES_MAX),
    fetchContent(MANIFEST_FILE, SITE_BYTES_MAX),
  ])
  const site = siteJson && parseSite(fromJson(siteJson))
  if (site === undefined || genesis === undefined) {
    const name = site === undefined ? SITE_FILE : GENESIS_FILE
    const text = `there are no pages of psephos, or their file ${name} is missing or damaged`
    return { differences: [...before, { what: 'settings', files: [name], text }] }
  }

  const checkpoint = site.hasCheckpoint && (await fetchContent(CHECKPOINT_FILE, CHECKPOINT_BYTES_MAX))
  const shown = verifyChanges(genesis, checkpoint)

  const files = await loadReleasedFiles({ site, genesis, checkpoint, address: base.href })
  const faults = await compareFiles([...files.values()], base, signal, onFile)
  const release = releaseIn(manifest)
  const ownName = await loadOwnRelease()
  const differences = compact<ReleaseDifference>([
    manifest !== undefined &&
      release !== ownName && {
        what: 'release',
        files: [MANIFEST_FILE],
        text:
          release === undefined
            ? `these are the pages of an earlier release than ${ownName}, which does not say its name`
            : `these are the pages of release ${release}, and this is ${ownName}. Compare them with psephos ${release}`,
      },
    ...before,
    toHex(networkIdOf(genesis)) !== site.network && {
      what: 'settings',
      files: [SITE_FILE, GENESIS_FILE],
      text: `${GENESIS_FILE} is of another network than ${SITE_FILE}, so the pages refuse it`,
    },
    ...shown.differences,
    ...groupMismatches(faults),
  ])
  return present({ release, site, changes: shown.changes, differences })
}

/** Fetches and compares the files, several at a time. */
async function compareFiles(
  files: readonly SiteFile[],
  base: URL,
  signal: AbortSignal,
  onFile: (done: number, total: number) => void,
): Promise<readonly FileMismatch[]> {
  const faults: FileMismatch[] = []
  const waiting = files.values()
  const stop = new AbortController()
  const either = AbortSignal.any([signal, stop.signal])
  const work = async (): Promise<void> => {
    for (const { name, content, headers } of waiting) {
      // Ask for the folder instead of index.html, as a visitor would.
      const answer = await fetchPageFile(
        new URL(name === 'index.html' ? './' : name, base),
        content.length,
        either,
      )
      const is = answer.content && equalBytes(answer.content, content) ? 'same' : 'other'
      faults.push(
        answer.status === 200
          ? { name, is, headers: findHeaderErrors(headers, answer.headers) }
          : { name, is: 'missing', headers: [] },
      )
      onFile(faults.length, files.length)
    }
  }
  // If the server stops answering, abort the other requests, too.
  await Promise.all(Array.from({ length: PAGE_FILES_AT_ONCE }, work)).finally(() => stop.abort())
  return sortByText(faults, ({ name }) => name)
}
