import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createSecureServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ROOT } from '../../../support/source/source-files.ts'

const CERTIFICATE = join(ROOT, 'test/fixtures/certificates/local.pem')
const KEY = join(ROOT, 'test/fixtures/certificates/local.key')
const PROGRAM = `
  const { fetchThroughProxy } = await import('./apps/office/network/proxy-fetch.ts')
  process.stdout.write(await (await fetchThroughProxy(process.argv[1])).text(), () => process.exit())`

describe("the office's requests", () => {
  it('use HTTP/1.1, in which a request that times out closes its connection', async () => {
    const options = { cert: readFileSync(CERTIFICATE), key: readFileSync(KEY), allowHTTP1: true }
    const server = createSecureServer(options, ({ httpVersion }, response) => response.end(httpVersion))
    await once(server.listen(0, '127.0.0.1'), 'listening')

    const address = `https://127.0.0.1:${(server.address() as AddressInfo).port}/`
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ['--input-type=module', '--eval', PROGRAM, address],
      {
        cwd: ROOT,
        env: { NODE_EXTRA_CA_CERTS: CERTIFICATE },
      },
    ).finally(() => server.close())
    assert.equal(stdout, '1.1')
  })

  it("reach loopback directly, like the library's, although Node.js is told to use a proxy", async () => {
    const program = `
      const { fetchThroughProxy } = await import('./apps/office/network/proxy-fetch.ts')
      const { fetchPageFile } = await import('./apps/office/hosting/fetch.ts')
      const { createClientTransport } = await import('./client/connection/connect.ts')
      const [, url] = process.argv
      await fetch(url + 'built-in').catch(() => {})
      await fetchThroughProxy(url + 'office')
      await fetchPageFile(new URL(url + 'page'), 100, new AbortController().signal)
      const transport = await createClientTransport(new Uint8Array(32))
      await Array.fromAsync(transport.request(url + 'client/', 'election', new Uint8Array(1))).catch(() => {})
      process.exit()`
    const seen: string[] = []
    const [server, proxy] = ['server', 'proxy'].map((name) =>
      createServer(({ url = '' }, response) => {
        seen.push(`${name} ${url.match(/built-in|office|page|client/)}`)
        response.end()
      }).on('connect', (_, socket) => {
        seen.push('proxy built-in')
        socket.end('HTTP/1.1 502 No\r\n\r\n')
      }),
    )
    for (const one of [server!, proxy!]) await once(one.listen(0, '127.0.0.1'), 'listening')
    const [url, HTTP_PROXY] = [server!, proxy!].map(
      (one) => `http://127.0.0.1:${(one.address() as AddressInfo).port}/`,
    )

    await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program, url!], {
      cwd: ROOT,
      env: { NODE_USE_ENV_PROXY: '1', HTTP_PROXY },
    }).finally(() => [server!.close(), proxy!.close()])
    assert.deepEqual(seen, ['proxy built-in', 'server office', 'server page', 'server client'])
  })
})
