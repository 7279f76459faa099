/** The web pages of a node that has a faulty certificate. */
import { strict as assert } from 'node:assert'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadHomeNote } from '../../node/home/notes.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { HERE, psephos, requireBuild, startNode } from '../support/processes/processes.ts'
import { someOffices } from '../support/processes/town.ts'
import { ROOT } from '../support/source/source-files.ts'

describe('the web pages of a node', () => {
  before(requireBuild)

  it('stay closed with a certificate that browsers would refuse, while the node runs', () =>
    inTemporaryDirectory(async (directory) => {
      const { homes, transport } = await someOffices(directory, 1)
      await transport.stop()
      const [home = ''] = homes
      const certificates = join(ROOT, 'test/fixtures/certificates')
      const pages = {
        listen: '127.0.0.1:0',
        address: 'https://localhost/',
        certificate: join(certificates, 'local.pem'),
        key: join(certificates, 'renewed.key'),
      }
      appendFileSync(join(home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
      const fault = /does not belong to the certificate/
      const checked = await psephos(['config', 'check', '--home', home, '--json'])
      assert.equal(checked.exitCode, 1)
      assert.match(checked.stdout, fault)
      const node = await startNode(home, [], HERE)
      try {
        const { served, problem } = (await loadHomeNote(home, 'certificate')) ?? {}
        assert.equal(served, undefined)
        assert.match(problem?.reason ?? '', fault)
      } finally {
        assert.equal(await node.stop(), 0)
      }
    }))
})
