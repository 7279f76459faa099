/** Requests to an identity provider with an office's own certificate, through the real proxy tinyproxy. */
import { strict as assert } from 'node:assert'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { connect } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { until } from '../support/processes/processes.ts'
import { LINUX, program, skipWithout } from '../support/programs/needs.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../support/programs/pebble.ts'
import { WITH_LOADER } from '../support/source/loader.ts'
import { ROOT } from '../support/source/source-files.ts'

/** The proxy connects from this address, so the provider can tell which way a request came. */
const FROM_PROXY = '127.0.0.2'

const ASKING = `
import { OidcProvider } from './apps/enrolment/log-in/provider.ts'
const [issuer, cases] = JSON.parse(process.argv[1])
for (const variables of cases) {
  Object.assign(process.env, { NO_PROXY: '' }, variables)
  const provider = new OidcProvider({ issuer, clientId: 'a', clientSecret: 'b', scopes: [], claims: [], acr: [] })
  const asked = provider.keys().then(() => provider.trySecret(issuer))
  console.log(await asked.then(() => 'ok', ({ fault }) => fault))
}`

/** Asks the provider once for each set of variables. Node.js reads authorities only when a process starts. */
async function outcomes(issuer: string, env: NodeJS.ProcessEnv, cases: readonly object[]): Promise<string> {
  const args = [WITH_LOADER, '--input-type=module', '-e', ASKING, JSON.stringify([issuer, cases])]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: ROOT, env })
  return stdout.trim().replaceAll('\n', ' ')
}

describe('an enrolment server behind a proxy', () => {
  before(function () {
    skipWithout(this, LINUX, program('tinyproxy'))
  })

  it("follows HTTPS_PROXY and NO_PROXY, works without a useless proxy, and checks the provider's certificate", () =>
    inTemporaryDirectory(async (directory) => {
      const port = await reservePorts(3)
      const issuer = `https://127.0.0.1:${port + 1}`
      const sources: unknown[] = []
      const tls = { cert: readFileSync(SERVER_CERTIFICATE), key: readFileSync(SERVER_KEY) }
      const server = createServer(tls, ({ socket }, response) => {
        sources.push(socket.remoteAddress)
        response.setHeader('content-type', 'application/json')
        response.end(JSON.stringify({ issuer, jwks_uri: issuer, token_endpoint: issuer, keys: [] }))
      }).listen(port + 1, '127.0.0.1')
      const config = join(directory, 'tinyproxy.conf')
      writeFileSync(config, `Port ${port}\nListen 127.0.0.1\nBind ${FROM_PROXY}\nBasicAuth clerk right\n`)
      const proxy = spawn('tinyproxy', ['-d', '-c', config], { stdio: 'ignore' })
      try {
        await until('the proxy listens', () => {
          const socket = connect(port, '127.0.0.1')
          return once(socket, 'connect').then(
            () => socket.destroy(),
            () => undefined,
          )
        })
        const HTTPS_PROXY = `http://clerk:right@127.0.0.1:${port}`
        const useless = [
          { HTTPS_PROXY: HTTPS_PROXY.replace('right', '100%wrong') },
          { HTTPS_PROXY: `127.0.0.1:${port}` },
          { HTTPS_PROXY: `${HTTPS_PROXY}/proxy.pac` },
          { HTTPS_PROXY: `socks5://127.0.0.1:${port}` },
          { HTTPS_PROXY: `127.0.0.1:${port + 2}` },
        ]
        const trusting = await outcomes(issuer, { NODE_EXTRA_CA_CERTS: SERVER_CERTIFICATE }, [
          { HTTPS_PROXY },
          { HTTPS_PROXY, NO_PROXY: '127.0.0.1' },
          ...useless,
        ])
        assert.equal(trusting, 'ok ok ok ok ok ok ok')
        // Without the authority, the direct way fails, too.
        const failing = await outcomes(issuer, {}, [{ HTTPS_PROXY }, ...useless])
        assert.equal(failing, 'certificate proxy proxy proxy proxy no-connection')
        assert.deepEqual(sources, [...Array(3).fill(FROM_PROXY), ...Array(18).fill('127.0.0.1')])
      } finally {
        proxy.kill('SIGKILL')
        server.close().closeAllConnections()
      }
    }))
})
