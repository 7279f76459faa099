/** The cipher suites of the servers that speak TLS. Only a certificate with RSA allows those without forward secrecy. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ConnectionOptions, connect, getCiphers } from 'node:tls'
import { startServer } from '../../../apps/enrolment/server.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { LOCAL_CERTIFICATE } from '../../support/node/tls-server.ts'
import { ROOT } from '../../support/source/source-files.ts'

const certificate = join(ROOT, 'test/fixtures/certificates/rsa.pem')
const certificateKey = join(ROOT, 'test/fixtures/certificates/rsa.key')
const RSA = { cert: readFileSync(certificate), key: readFileSync(certificateKey), expiresAt: 0 }

/** Returns the suite on which client and server agree, if there is one. */
async function agreedSuite(port: number, options: ConnectionOptions): Promise<string | undefined> {
  const socket = connect({ host: '127.0.0.1', port, ca: [RSA.cert, LOCAL_CERTIFICATE.cert], ...options })
  return once(socket, 'secureConnect')
    .then(() => socket.getCipher().name)
    .catch(() => undefined)
    .finally(() => socket.destroy())
}

/** Lists all suites of TLS 1.2 that a server takes, and checks that it also speaks TLS 1.3. */
async function suitesAt(port: number): Promise<readonly string[]> {
  assert.match(String(await agreedSuite(port, {})), /^TLS_/)
  const left = new Set(getCiphers().flatMap((name) => (name.startsWith('tls_') ? [] : name.toUpperCase())))
  const taken: string[] = []
  for (;;) {
    const suite = await agreedSuite(port, { maxVersion: 'TLSv1.2', ciphers: [...left].join(':') })
    if (suite === undefined) return taken.sort()
    taken.push(suite)
    left.delete(suite)
  }
}

const secretSuites = (key: string): readonly string[] =>
  ['AES128-GCM-SHA256', 'AES256-GCM-SHA384', 'CHACHA20-POLY1305'].map((cipher) => `ECDHE-${key}-${cipher}`)

describe('TLS has only suites with forward secrecy and AEAD', () => {
  it('at the port of the pages, also after a renewal of the certificate', async () => {
    const { port, setCertificate, close } = await startHttpListener(
      '127.0.0.1:0',
      LOCAL_CERTIFICATE,
      () => {},
    )
    try {
      assert.deepEqual(await suitesAt(port), secretSuites('ECDSA'))
      setCertificate(RSA)
      assert.deepEqual(await suitesAt(port), secretSuites('RSA'))
    } finally {
      await close()
    }
  })

  it('at an enrolment server', async () => {
    const local = { host: '127.0.0.1', port: 0, isLoopback: true }
    const options = { listen: local, address: 'https://localhost/', certificate, certificateKey }
    const { port, stop } = await startServer({} as never, options, {} as never)
    assert.deepEqual(await suitesAt(port).finally(stop), secretSuites('RSA'))
  })
})
