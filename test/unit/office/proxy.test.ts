import { strict as assert } from 'node:assert'
import { proxyFor, serverOf } from '../../../apps/office/network/proxy.ts'

function isProxied(authority: string, NO_PROXY = ''): boolean {
  return (
    proxyFor(serverOf(new URL(`https://${authority}`)), { HTTPS_PROXY: 'proxy:1', NO_PROXY }) !== undefined
  )
}

describe('the choice of the proxy', () => {
  it('leaves out loopback', () => {
    for (const host of ['localhost', '127.0.0.1:8443', '127.8.9.1', '[::1]'])
      assert.ok(!isProxied(host), host)
    for (const host of ['vote.example', '192.0.2.1', '[2001:db8::1]']) assert.ok(isProxied(host), host)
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
