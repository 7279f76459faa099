/** The built pages on a site whose peers answer from a test's chain. */
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { loadSiteFiles } from '../../../node/web/files.ts'
import type { WebPeer } from '../../support/client/web-peers.ts'
import type { TestChain } from '../../support/ledger/ledger-builders.ts'
import { type LoopbackSite, serve } from '../site.ts'

/** Serves the built pages of the chain's network. */
export async function servePages(
  { networkId, genesis }: TestChain,
  peers: readonly WebPeer[],
): Promise<LoopbackSite> {
  const site = { network: toHex(networkId), hosts: peers.map(({ address }) => address) }
  const files = await loadSiteFiles({ site, genesis: genesisFile(genesis) })
  const served = [...files.values()].map(({ name, content, headers }) => {
    return [`/${name}`, { type: headers['content-type'] ?? '', content }] as const
  })
  return serve(
    Object.fromEntries(served),
    files.get('results.html')?.headers['content-security-policy'] ?? '',
  )
}
