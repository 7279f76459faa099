/** A node's certificate by ACME, from Debian's pebble. */
import { strict as assert } from 'node:assert'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { request } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { readSettings, settingsPath } from '../../node/home/home.ts'
import { loadHomeNote } from '../../node/home/notes.ts'
import type { AcmeSettings } from '../../node/home/pages-settings.ts'
import { formatSettingsYaml } from '../../node/home/settings.ts'
import { RENEWAL_INFO_MS, RETRY_MS } from '../../node/web/acme/limits.ts'
import { CertificateRenewal, type RenewalState } from '../../node/web/acme/renewal.ts'
import { computeAcmeRenewalId } from '../../node/web/acme/renewal-info.ts'
import { acmeFolderOf, createBroker } from '../../node/web-host/broker.ts'
import type { TlsCertificate } from '../../node/web-link/messages.ts'
import { createManualClock } from '../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aTlsServer } from '../support/node/tls-server.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  MAIN,
  type NodeProcess,
  requireBuild,
  startNode,
  until,
} from '../support/processes/processes.ts'
import { nextCertificate } from '../support/processes/served-certificate.ts'
import { someOffices, statusOf, untilBlocksOrRest } from '../support/processes/town.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { SERVER_CERTIFICATE, withPebble } from '../support/programs/pebble.ts'

const NAME = 'vote.athens.test'
const LIFETIME_S = 21

async function startWith(
  home: string,
  port: number,
  acme: AcmeSettings,
  executable: string,
): Promise<NodeProcess> {
  const pages = { listen: `127.0.0.1:${port}`, address: `https://${NAME}/`, acme }
  writeFileSync(settingsPath(home), formatSettingsYaml({ ...(await readSettings(home)), pages }))
  return startNode(home, [], executable)
}

/** Waits until both the health check and the metric show this number of failures. */
async function untilFailures(home: string, failures: number): Promise<void> {
  await until(`${failures} failures are reported`, async () =>
    (await statusOf(home)).checks.find(({ name, value }) => name === 'certificate' && value === failures),
  )
  const metrics = await (await fetch(`http://${(await readSettings(home)).httpListen}/metrics`)).text()
  assert.match(metrics, new RegExp(`^psephos_pages_certificate_failures\\S* ${failures}$`, 'm'))
}

/**
 * Forwards to pebble, notes the paths, and fails the first download. It adds `renewalInfo`, which Debian's
 * pebble lacks, and there asks to renew every certificate at once.
 */
function proxyOf({ directory }: AcmeSettings, paths: string[]): RequestListener {
  const ca = readFileSync(SERVER_CERTIFICATE)
  return (asked, response) => {
    const { url = '', method, headers } = asked
    const isFirstDownload = url.startsWith('/certZ/') && !paths.includes('failed')
    paths.push(isFirstDownload ? 'failed' : url)
    const suggestedWindow = { start: '2020-01-01T00:00:00Z', end: '2020-01-02T00:00:00Z' }
    if (isFirstDownload) return void response.writeHead(500).end()
    if (url.startsWith('/info/')) return void response.end(JSON.stringify({ suggestedWindow }))
    const forwarded = request(new URL(url, directory), { method, headers, ca }, async (answer) => {
      const body = await text(answer)
      const { 'content-length': _, ...kept } = answer.headers
      const more = `{"renewalInfo":"https://${headers.host}/info",`
      response.writeHead(answer.statusCode!, kept).end(url === '/dir' ? body.replace('{', more) : body)
    })
    asked.pipe(forwarded)
  }
}

describe('a node with a certificate by ACME', () => {
  before(function () {
    requireBuild()
    skipWithout(this, program('pebble'))
  })

  it('fetches the same certificate after a failed download, and a new one when the authority asks', () =>
    inTemporaryDirectory((home) =>
      withPebble(home, 45 * 86_400, async (pebble) => {
        const paths: string[] = []
        const proxy = await aTlsServer(proxyOf(pebble.acme, paths))
        const acme = { ...pebble.acme, directory: `https://localhost:${proxy.port}/dir` }
        const settings = { listen: '127.0.0.1:0', address: `https://${NAME}/`, acme }
        const clock = createManualClock(Date.now())
        const stop = new AbortController()
        const used = new Set<TlsCertificate['cert']>()
        const afterPause = async (ms: number): Promise<void> => {
          await clock.advance(ms)
          await until('the renewal pauses', async () => clock.nextTimer())
        }
        const orders = (): number => new Set(paths.filter((path) => path.startsWith('/finalize'))).size
        const states: RenewalState[] = []
        const state = (): RenewalState => states.at(-1)!
        const broker = createBroker(home, settings)
        void new CertificateRenewal(settings, { clock, log: () => undefined, broker }).run((next) => {
          states.push(next)
          if (next.current !== undefined) used.add(next.current.cert)
        }, stop.signal)
        try {
          await afterPause(0)
          assert.deepEqual(state().problem, {
            reason: 'the authority answered with HTTP status 500',
            advice: 'wait: the authority has a fault, and the node tries again',
          })
          const order = join(acmeFolderOf(home, settings.address, acme), 'order.json')
          assert.equal(statSync(order).mode & 0o077, 0)
          await afterPause(RETRY_MS)
          assert.deepEqual(
            [used.size, orders(), state().problem, existsSync(order)],
            [1, 1, undefined, false],
          )
          await afterPause(RENEWAL_INFO_MS)
          assert.deepEqual([used.size, orders()], [2, 2])
          const asked = paths.filter((path) => path.startsWith('/info/'))
          assert.deepEqual(asked, [`/info/${computeAcmeRenewalId([...used][0]!)}`])
        } finally {
          stop.abort()
          await proxy.close()
        }
      }),
    ))

  it('reports a failed challenge and goes on; with an open port, it gets and renews a certificate', () =>
    inTemporaryDirectory((directory) =>
      withPebble(directory, LIFETIME_S, async ({ acme, root }) => {
        const {
          homes: [home = ''],
          transport,
        } = await someOffices(join(directory, 'town'), 1)
        await transport.stop()
        const port = await reservePorts(2)
        let node = await startWith(
          home,
          port,
          {
            ...acme,
            email: 'it@athens.test',
            listen: `127.0.0.1:${port + 1}`,
          },
          HERE,
        )
        try {
          await untilFailures(home, 1)
          assert.match(node.log(), /connection refused.*port 80 is open/)
          await untilBlocksOrRest(home, 1)
          assert.equal(await node.stop(), 0)

          node = await startWith(home, port, acme, MAIN)
          const server = { host: '127.0.0.1', port, servername: NAME, ca: root }
          await nextCertificate(server, await nextCertificate(server))
          await untilFailures(home, 0)
          await until(
            'the note has the certificate',
            async () => (await loadHomeNote(home, 'certificate'))?.served,
          )
          const { headers } = await fetch(`http://${acme.listen}//other.test/`, { redirect: 'manual' })
          assert.equal(headers.get('location'), `https://${NAME}//other.test/`)
          assert.doesNotMatch(node.log(), /PRIVATE KEY/)
        } finally {
          await node.stop()
        }
        const folder = acmeFolderOf(home, `https://${NAME}/`, acme)
        for (const name of ['.', ...readdirSync(folder)])
          assert.equal(statSync(join(folder, name)).mode & 0o077, 0, name)
      }),
    ))
})
