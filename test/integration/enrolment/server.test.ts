/** How an enrolment server is served: with a certificate of its own, or below a path behind a proxy. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { request as plainRequest } from 'node:http'
import { request } from 'node:https'
import { createConnection } from 'node:net'
import { join } from 'node:path'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { ENTRY_BYTES_MAX, ENTRY_VALUES_MAX, UNFINISHED_BYTES_MAX } from '../../../apps/enrolment/limits.ts'
import { startServer } from '../../../apps/enrolment/server.ts'
import { anEnrolmentServer } from '../../support/enrolment/enrolment-server.ts'
import { ROOT } from '../../support/source/source-files.ts'

const [certificate, certificateKey] = ['local.pem', 'local.key'].map((name) =>
  join(ROOT, 'test/fixtures/certificates', name),
) as [string, string]
/** A provider that does not answer. The server opens without it. */
const NO_PROVIDER = { issuer: 'http://127.0.0.1:9/' }
const VOTERS = 'name,email\nAda,ada@x.example\n'

function askByTls(url: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { ca: readFileSync(certificate), agent: false, family: 4 }, async (response) =>
      resolve(Buffer.concat(await response.toArray()).toString()),
    )
    sent.on('error', reject).end()
  })
}

describe('the routes of an enrolment server', () => {
  it('speaks TLS with the certificate of the settings', async () => {
    const [port = 0] = await findFreePorts(1)
    const settings = { address: `https://localhost:${port}/`, certificate, certificateKey }
    const desk = await anEnrolmentServer({ provider: NO_PROVIDER, voters: VOTERS, port, settings })
    const { desks } = JSON.parse(await askByTls(`${settings.address}enrolment.json`)) as {
      readonly desks: unknown
    }
    assert.deepEqual(desks, [settings.address])
    await assert.rejects(fetch(`http://127.0.0.1:${port}/enrolment.json`))
    await desk.stop()
  })

  it('refuses a certificate for another name', async () => {
    const settings = { address: 'https://enrol.athens.example/', certificate, certificateKey }
    await assert.rejects(anEnrolmentServer({ provider: NO_PROVIDER, voters: VOTERS, settings }), {
      code: 'settings-invalid',
    })
  })

  it('answers below the path of its address, whether the proxy removes it or not', async () => {
    const [port = 0] = await findFreePorts(1)
    const origin = `http://127.0.0.1:${port}`
    const settings = { address: `${origin}/enrol/` }
    const desk = await anEnrolmentServer({ provider: NO_PROVIDER, voters: VOTERS, port, settings })
    for (const path of ['/enrol/enrolment.json', '/enrolment.json'])
      assert.equal((await fetch(origin + path)).status, 200, path)
    await desk.stop()
  })
})

describe('the room for requests: a stranger who does not finish requests to a server', () => {
  it('is refused when they fill their room, and small requests are still answered', async () => {
    const server = await startServer(
      { token: () => ({}) } as never,
      { listen: { host: '127.0.0.1', port: 0, isLoopback: true }, address: 'http://127.0.0.1/' },
      { count: { add: () => undefined }, logger: {} } as never,
    )
    const url = `http://127.0.0.1:${server.port}/token`
    const part = new Uint8Array(ENTRY_BYTES_MAX / 2 + 1)
    try {
      const status = await new Promise((resolve) => {
        for (let bytes = 0; bytes <= UNFINISHED_BYTES_MAX; bytes += part.length)
          plainRequest(url, { method: 'POST', agent: false }, ({ statusCode }) => resolve(statusCode))
            .on('error', () => undefined)
            .write(part)
      })
      assert.equal(status, 503)
      assert.equal((await fetch(url, { method: 'POST', body: '{}' })).status, 200)
      const nested = async (depth: number): Promise<number> =>
        (await fetch(url, { method: 'POST', body: '['.repeat(depth) + ']'.repeat(depth) })).status
      assert.deepEqual([await nested(ENTRY_VALUES_MAX), await nested(ENTRY_VALUES_MAX + 1)], [200, 400])
    } finally {
      await server.stop()
    }
  })

  it('loses a connection on which too many requests wait behind each other', async () => {
    const server = await startServer(
      { notice: {} } as never,
      { listen: { host: '127.0.0.1', port: 0, isLoopback: true }, address: 'http://127.0.0.1/' },
      { count: { add: () => undefined }, logger: {} } as never,
    )
    const socket = createConnection({ host: '127.0.0.1', port: server.port })
    const asked = 'GET /enrolment.json HTTP/1.1\r\nhost: a\r\n'
    socket.write(`${`${asked}\r\n`.repeat(99)}${asked}connection: close\r\n\r\n`)
    let answers = ''
    socket.on('data', (part) => {
      answers += part
    })
    await once(socket, 'close').catch(() => undefined)
    await server.stop()
    assert.ok(answers.split('HTTP/1.1 200').length < 100)
  })
})
