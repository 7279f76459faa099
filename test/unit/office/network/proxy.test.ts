import { strict as assert } from 'node:assert'
import { findBypass, proxyFor } from '../../../../apps/office/network/proxy.ts'

function isProxied(authority: string, NO_PROXY = ''): boolean {
  return proxyFor(new URL(`https://${authority}`), { HTTPS_PROXY: 'proxy:1', NO_PROXY }) !== undefined
}

describe('the choice of the proxy', () => {
  it('leaves out loopback', () => {
    for (const host of [
      'localhost',
      'vote.localhost.',
      '127.0.0.1:8443',
      '127.8.9.1',
      '[::1]',
      '[::ffff:127.0.0.1]',
    ])
      assert.ok(!isProxied(host), host)
    for (const host of ['vote.example', 'localhost.example', '192.0.2.1', '[2001:db8::1]'])
      assert.ok(isProxied(host), host)
  })

  it('reads the variables in the order of curl', () => {
    const hostFor = (scheme: string, env: NodeJS.ProcessEnv): string | undefined =>
      proxyFor(new URL(`${scheme}://vote.example`), env)?.host
    assert.equal(hostFor('https', { https_proxy: 'a:1', HTTPS_PROXY: 'b:1', ALL_PROXY: 'c:1' }), 'a:1')
    assert.equal(hostFor('https', { HTTPS_PROXY: '', ALL_PROXY: 'c:1', http_proxy: 'd:1' }), 'c:1')
    assert.equal(hostFor('http', { ALL_PROXY: 'c:1', http_proxy: 'd:1' }), 'd:1')
    assert.equal(hostFor('http', { HTTPS_PROXY: 'b:1', HTTP_PROXY: 'e:1' }), undefined)
    assert.equal(hostFor('https', { HTTPS_PROXY: 'http://me:1234@b/' }), 'b:1080')
    assert.equal(hostFor('https', { HTTPS_PROXY: 'b:80' }), 'b')
  })

  it("leaves a voter's command only the proxy's addresses, loopback and the hosts in NO_PROXY", () => {
    const env = { HTTPS_PROXY: 'proxy:1', NO_PROXY: 'own.example,192.0.2.0/29' }
    const hosts = ['/ip4/127.0.0.1', '/ip6/::1', '/dns4/node.own.example', '/ip4/192.0.2.1']
    for (const address of ['https://vote.example/', ...hosts.map((host) => `${host}/tcp/7000/p2p/ID`)])
      assert.equal(findBypass(address, env), undefined, address)

    const others = ['/ip4/192.0.2.9/tcp/7000/p2p/ID', '/dnsaddr/own.example/p2p/ID', 'http://vote.example/']
    for (const address of others) {
      assert.notEqual(findBypass(address, env), undefined, address)
      assert.equal(findBypass(address, {}), undefined, address)
    }
    assert.notEqual(findBypass('https://vote.example/', { HTTP_PROXY: 'proxy:1' }), undefined)
  })

  it('obeys the domains, addresses, ranges and ports in NO_PROXY', () => {
    for (const [authority, covering, other] of [
      ['vote.town.example', ['*', 'x, TOWN.example', '.town.example', '*.example'], ['own.example', '.', '']],
      ['town.example:8443', ['town.example', 'town.example:8443'], ['town.example:443', 'a.town.example']],
      ['192.0.2.9', ['192.0.2.9', '192.0.2.0/24', '192.0.2.9:443'], ['2.9', '192.0.2.0/29', '192.0.2.0/99']],
      ['[2001:db8::1]', ['2001:db8::1', '[2001:db8::1]:443', '2001:db8::/32'], ['::1', '0.0.0.0/0']],
    ] as const) {
      for (const entry of covering) assert.ok(!isProxied(authority, entry), entry)
      for (const entry of other) assert.ok(isProxied(authority, entry), entry)
    }
  })
})
