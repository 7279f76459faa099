import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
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
})
