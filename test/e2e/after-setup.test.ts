/** A node runs with what `psephos setup` has stored, by the commands that setup and the container give. */
import assert from 'node:assert/strict'
import { copyFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { wildcardAddresses } from '../../apps/cli/ports.ts'
import { requireRunnable } from '../../apps/cli/setup/systemd.ts'
import { readHome, readSettings } from '../../node/home/home.ts'
import { loadHomeNote } from '../../node/home/notes.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aPerson, runCommand } from '../support/processes/command-line.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  MAIN,
  psephos,
  psephosJson,
  requireBuild,
  startNode,
  startProcess,
  until,
} from '../support/processes/processes.ts'
import { statusOf } from '../support/processes/town.ts'
import { instructionsOf } from '../support/source/dockerfile-rules.ts'
import { ROOT } from '../support/source/source-files.ts'

const CERTIFICATES = join(ROOT, 'test/fixtures/certificates')

interface Alone {
  readonly home: string
  readonly pagesPort: number
  readonly chain: string
}

/** Sets up a lone validator in `directory`/node, with its own certificate. */
async function setUpAlone(directory: string): Promise<Alone> {
  const [home, chain] = [join(directory, 'node'), join(directory, 'chain.pem')]
  const port = await reservePorts(2)
  await copyFile(join(CERTIFICATES, 'local.pem'), chain)
  const words = `--name Athens --network Votes --domain 127.0.0.1:${port + 1} --port ${port} --service none --backup none --yes`
  const tls = ['--tls', 'own', '--certificate', chain, '--certificate-key', join(CERTIFICATES, 'local.key')]
  await psephosJson(['setup', 'alone', '--home', home, ...words.split(' '), ...tls])
  return { home, pagesPort: port + 1, chain }
}

/** Returns the command of an instruction in the Dockerfile, with `volume` in place of /data. */
async function containerCommand(instruction: string, volume: string): Promise<readonly string[]> {
  const all = instructionsOf(await readFile(join(ROOT, 'ops/docker/Dockerfile'), 'utf8'))
  const { text } = all.find(({ name }) => name === instruction)!
  const words = JSON.parse(text.slice(text.indexOf('['))) as readonly string[]
  return words.map((word) => word.replace('/data', volume))
}

function untilBlock(home: string): Promise<true> {
  return until(`${home} has a block`, async () => (await statusOf(home)).height > 0 || undefined)
}

describe('a home that setup has made', () => {
  before(requireBuild)

  it("runs by the container's commands, and votes although its certificate has expired", () =>
    inTemporaryDirectory(async (directory) => {
      const { home, pagesPort, chain } = await setUpAlone(directory)
      await copyFile(join(CERTIFICATES, 'expired.pem'), chain)
      const again = await psephos(['setup', '--home', home])
      assert.equal(again.exitCode, 0, again.stderr)
      assert.match(again.stderr, /expired on 2020-01-07/)
      assert.ok(again.stdout.includes(`  psephos start --home ${home}\n`))
      const [program, ...health] = await containerCommand('HEALTHCHECK', directory)
      assert.equal(program, 'psephos')
      assert.equal((await psephos(health)).exitCode, 1)
      const node = await startProcess(home, await containerCommand('CMD', directory), HERE)
      try {
        assert.match(node.log(), /the pages have no usable certificate/)
        assert.match((await loadHomeNote(home, 'certificate'))?.problem?.reason ?? '', /chain\.pem expired/)
        await assert.rejects(fetch(`http://127.0.0.1:${pagesPort}/`))
        await untilBlock(home)
        assert.equal((await psephos(health)).exitCode, 0)
      } finally {
        await node.stop()
      }
    }))

  it('names a stored passphrase that is out of date, and asks a person for the present one', () =>
    inTemporaryDirectory(async (directory) => {
      const { home } = await setUpAlone(directory)
      const passphrase = (await readFile(`${home}.passphrase`, 'utf8')).trim()
      await writeFile(`${home}.passphrase`, 'an earlier passphrase')
      const start = ['start', '--home', home]
      assert.match(
        (await runCommand(start)).stderr,
        /passphrase-wrong: the passphrase in \S+node\.passphrase/,
      )
      // With this option the node stops by itself, because the test's standard input is empty.
      const person = aPerson(passphrase)
      const asked = await runCommand([...start, '--stop-with-stdin', '--log-level', 'error'], '', person)
      assert.deepEqual([asked.exitCode, person.questions.length], [0, 1], asked.stderr)
      await writeFile(join(home, 'setup.json'), '{')
      assert.match((await runCommand(start)).stderr, /passphrase-missing/)
    }))

  it('gets no service unless the command works for it, apart from an old certificate', () =>
    inTemporaryDirectory(async (directory) => {
      const { home, chain } = await setUpAlone(directory)
      const warnings: string[] = []
      const check = (setsCertificate: boolean, main = MAIN): Promise<void> =>
        requireRunnable(
          [process.execPath, main],
          { home, setsCertificate },
          { warn: (text) => warnings.push(text) },
        )
      await check(true)
      await assert.rejects(check(false, join(directory, 'missing.js')), /cannot run the node: .*missing\.js/s)
      await copyFile(join(CERTIFICATES, 'expired.pem'), chain)
      await assert.rejects(check(true), /cannot run the node: \S+ expired .* No service was installed/)
      await check(false)
      assert.match(warnings.join('\n'), /^the user psephos cannot use the certificate .* renew it$/)
    }))

  it('is offered a live copy, which follows it and answers on both address families', () =>
    inTemporaryDirectory(async (directory) => {
      const { home } = await setUpAlone(directory)
      const copy = join(directory, 'copy')
      const { peers: listen } = wildcardAddresses(await reservePorts(1))
      const observe = ['--observe', '--genesis', join(home, 'genesis.json'), '--listen', ...listen]
      const nodes = [await startNode(home, [], HERE), await startNode(copy, observe, HERE)]
      try {
        await untilBlock(copy)
        const setup = (...words: readonly string[]): ReturnType<typeof psephos> =>
          psephos(['setup', '--home', home, '--yes', ...words])
        assert.match((await setup()).stdout, /Keep a live copy.*psephos setup copy/s)
        const { peerId } = await readHome(copy)
        const addresses = listen.map(
          (at) => `${at.replace('0.0.0.0', '127.0.0.1').replace('::', '::1')}/p2p/${peerId}`,
        )
        for (const address of addresses) await psephosJson(['status', '--home', home, '--peer', address])
        const adopt = ['setup', 'copy', '--home', copy, '--domain', '127.0.0.1', '--service', 'none', '--yes']
        assert.equal((await psephosJson<{ address: string }>(adopt)).address, addresses[0])
        const own = addresses[0]!.replace(peerId!, (await readHome(home)).peerId!)
        assert.match((await setup('--live-copy', own)).stderr, /the peer id of this node/)
        await setup('--live-copy', addresses[0]!)
        assert.deepEqual((await readSettings(home)).peers, [addresses[0]])
        assert.doesNotMatch((await setup()).stdout, /live copy/)
      } finally {
        for (const node of nodes) await node.stop()
      }
    }))
})
