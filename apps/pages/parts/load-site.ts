/**
 * Loads the site's settings, genesis file and checkpoint. A page needs them before it can query the network.
 */
import type { OpenOptions } from '../../../client/pages.ts'
import { CHECKPOINT_FILE, OWN_HOST, parseSite, SITE_FILE, type SiteSettings } from '../../../client/site.ts'
import { element } from './element.ts'
import { missingPartError, PageError } from './errors.ts'

/**
 * The name of the client's store for trusted block headers and unfinished ballots. All pages of one origin
 * share this store.
 */
const STORE = 'psephos'

/** Maximum difference of two clocks that agree. The header `Date` has whole seconds, and takes time to arrive. */
export const CLOCKS_AGREE_MS = 5000

export interface LoadedSite extends SiteSettings {
  /** Whether the device's clock agrees with that of the server of the pages. */
  readonly isClockRight: boolean
}

/** Loads the site's settings. Throws if the file is missing or damaged. */
export async function loadSite(): Promise<LoadedSite> {
  const response = await fetchFile(SITE_FILE)
  const aheadMs = Date.now() - Date.parse(response.headers.get('date') ?? '')
  const json = await response.json()
  const site = parseSite(json)
  if (site === undefined) throw new Error(`${SITE_FILE} is damaged`)

  const genesis = typeof json.genesis === 'string' ? json.genesis : undefined
  return { ...site, genesis, isClockRight: Math.abs(aheadMs) <= CLOCKS_AGREE_MS }
}

/** Returns the option `ownNode`, unless a wrong clock could make the old head of a stuck node look new. */
export function ownNodeOf({ hosts, isClockRight }: LoadedSite, base: string): Pick<OpenOptions, 'ownNode'> {
  return hosts[0] === OWN_HOST && isClockRight ? { ownNode: new URL(OWN_HOST, base).href } : {}
}

/** Returns the options for a client that queries the site's hosts. */
export async function loadClientOptions({
  network,
  hosts,
  hasCheckpoint,
  genesis: text,
}: SiteSettings): Promise<OpenOptions & { readonly genesis: Uint8Array }> {
  const [genesis, checkpoint] = await Promise.all([
    text === undefined ? fetchBytes('genesis.json') : new TextEncoder().encode(text),
    hasCheckpoint && fetchBytes(CHECKPOINT_FILE),
  ])

  const peers = hosts.map((host) => new URL(host, document.baseURI).href)
  return { genesis, ...(checkpoint && { checkpoint }), network, peers, store: STORE }
}

/**
 * Makes the browser open connections while the client is still loading. They go to the two hosts that the
 * client will ask.
 */
export function connectEarly({ hosts }: SiteSettings): void {
  for (const host of hosts.slice(0, 2))
    document.head.append(
      element('link', { rel: 'preconnect', href: new URL(host, document.baseURI).origin, crossorigin: '' }),
    )
}

/**
 * Returns a function that loads a part of the page on first use, and only once. If loading has failed, the
 * next call reloads the whole page, because browsers do not retry a failed import.
 */
export function laterPart<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined
  let isMissing = false
  return () => {
    loading ??= load()
    return loading.catch((cause: unknown) => {
      if (isMissing) location.reload()
      isMissing = true
      throw missingPartError(cause)
    })
  }
}

/** Fetches the content of one of the site's files. */
export async function fetchBytes(name: string): Promise<Uint8Array> {
  return new Uint8Array(await (await fetchFile(name)).arrayBuffer())
}

/**
 * Fetches one of the site's files. The `fetch` options must match the preload link in `page.html`, or the
 * browser downloads the file twice.
 */
async function fetchFile(name: string): Promise<Response> {
  const response = await fetch(name).catch((cause: unknown) => {
    throw new PageError('no-peer', `${name} did not arrive`, cause)
  })
  if (!response.ok) throw new PageError('no-peer', `${name}: HTTP status ${response.status}`)
  return response
}
