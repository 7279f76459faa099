import { strict as assert } from 'node:assert'
import { findHeaderErrors } from '../../../../apps/office/hosting/headers.ts'

const POLICY =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self' https://a.example"

/** Compares one header; returns whether the found value is enough. */
function isEnough(name: string, expected: string, found: string): boolean {
  return findHeaderErrors({ [name]: expected }, new Headers({ [name]: found })).length === 0
}

describe('the headers of exported pages', () => {
  it('are reported if they are missing, with the value that they need', () => {
    const expected = { 'referrer-policy': 'no-referrer', 'x-content-type-options': 'nosniff' }
    const found = new Headers({ 'X-Content-Type-Options': 'NoSniff' })
    assert.deepEqual(findHeaderErrors(expected, found), [
      { name: 'referrer-policy', expected: 'no-referrer' },
    ])
  })

  it('may have their parts in another order, and be stricter', () => {
    for (const found of [
      POLICY,
      "connect-src https://a.example 'self';script-src 'wasm-unsafe-eval' 'self';default-src 'none';upgrade-insecure-requests;",
      `default-src 'self', ${POLICY}`,
    ])
      assert.ok(isEnough('content-security-policy', POLICY, found), found)
    assert.ok(isEnough('permissions-policy', 'camera=(), usb=()', 'usb=(),camera=(),midi=()'))
    assert.ok(isEnough('strict-transport-security', 'max-age=100', 'max-age=200; includeSubDomains'))
    assert.ok(isEnough('cache-control', 'no-cache', 'public, max-age=0, must-revalidate'))
    assert.ok(isEnough('cache-control', 'public, max-age=31536000, immutable', 'max-age=600'))
    assert.ok(isEnough('content-type', 'text/javascript; charset=utf-8', 'application/javascript'))
    assert.ok(isEnough('content-type', 'image/svg+xml', 'image/svg+xml; charset="UTF-8"'))
  })

  it('are reported if they allow more', () => {
    for (const found of [
      POLICY.replace("'self' 'wasm", "'self' https://evil.example 'wasm"),
      POLICY.replace("default-src 'none'; ", ''),
      `${POLICY}; script-src-elem *`,
      `script-src *; ${POLICY}`,
    ])
      assert.ok(!isEnough('content-security-policy', POLICY, found), found)
    assert.ok(!isEnough('permissions-policy', 'camera=()', 'camera=(self)'))
    assert.ok(!isEnough('permissions-policy', 'camera=()', 'camera=(), camera=*'))
    assert.ok(!isEnough('strict-transport-security', 'max-age=100', 'max-age=0'))
    assert.ok(!isEnough('cache-control', 'no-cache', 'max-age=600'))
    assert.ok(!isEnough('cache-control', 'public, max-age=31536000, immutable', 'no-store'))
    assert.ok(!isEnough('content-type', 'text/html; charset=utf-8', 'text/html; charset=iso-8859-1'))
    assert.ok(!isEnough('content-type', 'text/css; charset=utf-8', 'text/plain'))
  })

  it('include none that follow visitors or send them away', () => {
    const found = new Headers({ 'set-cookie': 'id=1', refresh: '0; url=https://evil.example/' })
    assert.deepEqual(
      findHeaderErrors({}, found).map(({ name }) => name),
      ['set-cookie', 'refresh'],
    )
    assert.deepEqual(findHeaderErrors({}, new Headers({ link: '<a.js>; rel=modulepreload' })), [])
  })
})
