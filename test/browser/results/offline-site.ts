/** The built pages on a site without a network: its nodes do not exist. */
import { loadSiteFiles } from '../../../node/web/files.ts'
import { type LoopbackSite, serve } from '../site.ts'

/** Serves the pages with the headers of the product that matter to scripts. */
export async function serveOffline(): Promise<LoopbackSite> {
  const files = await loadSiteFiles({ site: { network: '', hosts: [] }, genesis: new Uint8Array(0) })
  const served = [...files.values()].map(({ name, content, headers }) => {
    return [`/${name}`, { type: headers['content-type'] ?? '', content }] as const
  })
  const policy = files.get('results.html')?.headers['content-security-policy'] ?? ''
  return serve(Object.fromEntries(served), policy)
}
