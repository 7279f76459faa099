/** Loads what a page needs to ask the network: the settings of its site and the genesis file. */
import type { OpenOptions } from '../../../client/pages.ts'
import { parseSite, SITE_FILE, type Site } from '../../../client/site.ts'
import { element } from './element.ts'
import { PageError } from './problem.ts'

/** Where a client keeps trusted heads, and ballots until they are final. Pages of one origin share it. */
const STORE = 'psephos'

/** Reads the settings of the site. Throws if its server does not have them. */
export async function loadSite(): Promise<Site> {
  const site = parseSite(await (await fetched(SITE_FILE)).json())
  if (site === undefined) throw new Error(`${SITE_FILE} is damaged`)
  return site
}

/** Returns the options with which a client asks the hosts of a site. */
export async function clientOptions({ network, hosts }: Site): Promise<OpenOptions> {
  const genesis = new Uint8Array(await (await fetched('genesis.json')).arrayBuffer())
  return { genesis, network, peers: hosts.map((host) => new URL(host, document.baseURI).href), store: STORE }
}

/** Has the browser connect to the first hosts while it still loads the client, which asks two of them. */
export function connectEarly({ hosts }: Site): void {
  for (const host of hosts.slice(0, 2))
    document.head.append(
      element('link', { rel: 'preconnect', href: new URL(host, document.baseURI).origin, crossorigin: '' }),
    )
}

/**
 * Returns a function that loads a part of the page once. After a failure, browsers do not load a part again,
 * so only a new page helps.
 */
export function laterPart<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | undefined
  let isMissing = false
  return () => {
    loading ??= load()
    return loading.catch((cause: unknown) => {
      if (isMissing) location.reload()
      isMissing = true
      throw new PageError('no-peer', 'a part of the page did not arrive', cause)
    })
  }
}

/**
 * The options are those with which `page.html` begins to load the same files, so that they are not loaded
 * twice.
 */
async function fetched(name: string): Promise<Response> {
  const response = await fetch(name).catch((cause: unknown) => {
    throw new PageError('no-peer', `${name} did not arrive`, cause)
  })
  if (!response.ok) throw new PageError('no-peer', `${name}: HTTP status ${response.status}`)
  return response
}
