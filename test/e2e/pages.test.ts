/**
 * The web pages of a running node: its files, its answers for software, and the program of
 * docs/guides/pages.md that verifies them.
 */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { loadNote } from '../../node/home/notes.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aTownWithPages } from '../support/browser/town.ts'
import { HERE, psephos, requireBuild, startNode, until } from '../support/processes/processes.ts'
import { anElectionOpenAtOnce, skipToClosing, someOffices } from '../support/processes/town.ts'
import { ROOT } from '../support/source/source-files.ts'

const run = promisify(execFile)

/** Writes the program of the manual into a project that has the package. */
function aProject(directory: string): string {
  const manual = readFileSync(join(ROOT, 'docs/guides/pages.md'), 'utf8')
  const [, program = ''] = /^```ts\n([\s\S]*?)^```$/m.exec(manual) ?? []
  mkdirSync(join(directory, 'node_modules'), { recursive: true })
  symlinkSync(ROOT, join(directory, 'node_modules', 'psephos'))
  writeFileSync(join(directory, 'package.json'), '{ "type": "module" }')
  writeFileSync(join(directory, 'verify.ts'), program)
  return join(directory, 'verify.ts')
}

describe('the web pages of a node', () => {
  before(requireBuild)

  it('give software a result that the program in the manual verifies', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      try {
        const [site = ''] = town.pages
        const { uuid, credentials } = await anElectionOpenAtOnce(town, 1, skipTo)
        await town.client.vote(uuid, credentials[0] ?? '', [[1, 0]], MAX_WAIT_MS)
        await skipToClosing(town, uuid, skipTo)
        const result = await until('the result', async () => {
          const answer = await fetch(`${site}api/elections/${uuid}/result.json`)
          return answer.ok ? ((await answer.json()) as { questions: unknown }) : undefined
        })
        const [yes, no] = [1, 0].map((votes) => ({ electronic: votes, sum: votes }))
        const answers = [
          { answer: 'Yes', ...yes },
          { answer: 'No', ...no },
        ]
        assert.deepEqual(result.questions, [{ question: 'Shall it be built?', answers }])
        const loader = pathToFileURL(join(ROOT, 'node_modules/tsx/dist/loader.mjs')).href
        const program = aProject(join(directory, 'project'))
        const words = ['--import', loader, program, site, uuid, town.genesis]
        const { stdout } = await run(process.execPath, words, { timeout: MAX_WAIT_MS })
        assert.equal(stdout, 'The bridge: 1,0\n')
      } finally {
        await town.close()
      }
    }))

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
        const { served, problem } = (await loadNote(home, 'certificate')) ?? {}
        assert.equal(served, undefined)
        assert.match(problem?.reason ?? '', fault)
      } finally {
        assert.equal(await node.stop(), 0)
      }
    }))
})
