/**
 * Reads the description of a network from a web address where a node serves its pages, such as
 * `https://vote.athens.example/`.
 */

import { parseSite, SITE_FILE, type SiteSettings } from '../../../client/site.ts'
import { jsonOf } from '../../../core/base/bytes.ts'
import { unique } from '../../../core/base/lists.ts'
import { loadFailureExplainer } from '../../../network/hosts/libp2p-transport.ts'
import { isWebAddress } from '../../../network/http/requests.ts'
import { parsePageAddress } from '../../../network/page-addresses.ts'
import { GENESIS_FILE } from '../../../node/web/files.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { isFailure, orFail } from '../base/error.ts'
import { readAtMost } from '../base/files/read-write.ts'
import { GENESIS_BYTES_MAX, SITE_BYTES_MAX, SITE_TIMEOUT_MS } from '../base/limits.ts'
import { fetchThroughProxy } from './proxy-fetch.ts'

/** A site's description of its network. It must not be trusted until a person has checked the network id. */
export interface FoundSite {
  /** The address of the site, with a trailing `/`. */
  readonly address: string
  readonly genesis: Uint8Array
  /** Web addresses of nodes, beginning with the site's own. */
  readonly peers: readonly string[]
  /** Web addresses of the nodes that the site's pages ask. */
  readonly hosts: readonly string[]
  readonly office?: SiteSettings['office']
}

/** Reads the site at an address that a person typed. The default is HTTPS, or HTTP on this machine. */
export async function readSite(typed: string, signal: AbortSignal): Promise<FoundSite> {
  const text = typed.trim()
  const scheme = /^(?:127\.0\.0\.1|localhost)(?::\d+)?(?:\/|$)/i.test(text) ? 'http' : 'https'
  const address = orFail(parsePageAddress(/^\w+:\/\//.test(text) ? text : `${scheme}://${text}`))

  // Both files share one time limit.
  const timeout = AbortSignal.timeout(SITE_TIMEOUT_MS)
  const fetchNamed = (name: string, bytesMax: number): Promise<Uint8Array> =>
    fetchFile(new URL(name, address), bytesMax, AbortSignal.any([signal, timeout]))

  const site = parseSite(jsonOf(new TextDecoder().decode(await fetchNamed(SITE_FILE, SITE_BYTES_MAX))))
  if (site === undefined || !site.hosts.every((host) => URL.canParse(host, address))) throw notASite(address)

  const hosts = site.hosts.map((host) => new URL(host, address).href).filter(isWebAddress)
  return {
    address,
    genesis: await fetchNamed(GENESIS_FILE, GENESIS_BYTES_MAX),
    peers: unique([address, ...hosts]),
    hosts,
    office: site.office,
  }
}

function notASite(address: string): Refusal {
  return new Refusal('site-invalid', say.connection.noSite({ address }))
}

async function fetchFile(url: URL, bytesMax: number, signal: AbortSignal): Promise<Uint8Array> {
  try {
    const response = await fetchThroughProxy(url, { signal })
    const bytes = response.ok && response.body !== null && (await readAtMost(response.body, bytesMax))
    if (!bytes) throw notASite(new URL('./', url).href)
    return bytes
  } catch (error) {
    if (isFailure(error)) throw error
    const [, reason] = (await loadFailureExplainer())(error)
    throw new Refusal('site-unreachable', say.connection.silentSite({ host: url.host, reason })).causedBy(
      error,
    )
  }
}
