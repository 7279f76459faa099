import { strict as assert } from 'node:assert'
import { PeerAddresses } from '../../../apps/desk/model/addresses.ts'
import type { DeskSettings } from '../../../apps/desk/store/folder.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../client/types.ts'

const tcp = (name: string): string => `/dns/${name}.example/tcp/7000/p2p/${name}`
const web = (name: string): string => `https://${name}.example/`
const aValidator = (name: string, page: string = name): { addresses: string[] } => ({
  addresses: [tcp(name), `/dns/${page}.example/tcp/443/https/p2p/${name}`],
})

/** Returns the addresses of a desk whose only founder is `a`, after it has read these validators. */
function aDeskAfter(validators: readonly object[]): PeerAddresses {
  const founders = [aValidator('a')]
  const addresses = new PeerAddresses({ genesis: { validators: founders } } as unknown as TrustRoot, {
    peers: [],
  })
  addresses.follow({ next: { validators }, everyone: () => founders } as unknown as CertifiedGenesis)
  return addresses
}

describe("the desk's addresses", () => {
  it('include the web address of a validator that has joined', () => {
    const addresses = aDeskAfter([aValidator('a'), aValidator('b')])
    assert.deepEqual(addresses.addWebAddresses(), [tcp('a'), tcp('b'), web('a'), web('b')])
  })

  it('are tried anew if only a web address has changed', () => {
    assert.equal(aDeskAfter([aValidator('a')]).proposed, undefined)
    const addresses = aDeskAfter([aValidator('a', 'new')])
    assert.deepEqual(addresses.addWebAddresses(addresses.proposed ?? []), [tcp('a'), web('new')])
  })

  it('keep a changed web address over a restart', () => {
    const stored = aDeskAfter([aValidator('a', 'new')]).stored({ page: [] } as unknown as DeskSettings)
    const trust = { genesis: { validators: [aValidator('a')] } } as unknown as TrustRoot
    assert.deepEqual(new PeerAddresses(trust, stored).addWebAddresses(), [tcp('a'), web('new')])
  })
})
