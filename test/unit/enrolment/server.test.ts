/** How an enrolment desk is served: with a certificate of its own, or below a path behind a proxy. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import { freePorts } from '../../../apps/cli/ports.ts'
import { anEnrolmentDesk } from '../../support/enrolment/enrolment-desk.ts'
import { ROOT } from '../../support/source/source-files.ts'

const [certificate, certificateKey] = ['local.pem', 'local.key'].map((name) =>
  join(ROOT, 'test/fixtures/certificates', name),
) as [string, string]
/** A provider that does not answer. The desk opens without it. */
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

describe('the server of an enrolment desk', () => {
  it('speaks TLS with the certificate of the settings', async () => {
    const [port = 0] = await freePorts(1)
    const settings = { address: `https://localhost:${port}/`, certificate, certificateKey }
    const desk = await anEnrolmentDesk({ provider: NO_PROVIDER, voters: VOTERS, port, settings })
    const { desks } = JSON.parse(await askByTls(`${settings.address}enrolment.json`)) as {
      readonly desks: unknown
    }
    assert.deepEqual(desks, [settings.address])
    await assert.rejects(fetch(`http://127.0.0.1:${port}/enrolment.json`))
    await desk.stop()
  })

  it('refuses a certificate for another name', async () => {
    const settings = { address: 'https://enrol.athens.example/', certificate, certificateKey }
    await assert.rejects(anEnrolmentDesk({ provider: NO_PROVIDER, voters: VOTERS, settings }), {
      code: 'settings-invalid',
    })
  })

  it('answers below the path of its address, whether the proxy removes it or not', async () => {
    const [port = 0] = await freePorts(1)
    const origin = `http://127.0.0.1:${port}`
    const settings = { address: `${origin}/enrol/` }
    const desk = await anEnrolmentDesk({ provider: NO_PROVIDER, voters: VOTERS, port, settings })
    for (const path of ['/enrol/enrolment.json', '/enrolment.json'])
      assert.equal((await fetch(origin + path)).status, 200, path)
    await desk.stop()
  })
})
