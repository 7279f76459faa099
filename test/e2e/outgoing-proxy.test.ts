/** An office behind the real proxy tinyproxy. The servers have a certificate of the company's own authority. */
import { strict as assert } from 'node:assert'
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { connect } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { idText } from '../../apps/office/base/format/text.ts'
import { toHex } from '../../core/base/bytes.ts'
import { answersFile } from '../support/basics/answers-file.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aBrowser, PASSPHRASE } from '../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../support/desk/desk-drafts.ts'
import { bringList } from '../support/desk/registrar.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { HERE, MAIN, requireBuild, until } from '../support/processes/processes.ts'
import { aStartedTown, skipToOpening, skipToResult, someOffices } from '../support/processes/town.ts'
import { LINUX, program, skipWithout } from '../support/programs/needs.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../support/programs/pebble.ts'
import { WITH_LOADER } from '../support/source/loader.ts'
import { ROOT } from '../support/source/source-files.ts'

const NAME = 'vote.town.example'
/** The proxy connects from this address, so a server can tell which way a request came. */
const FROM_PROXY = '127.0.0.2'

/** Returns the arguments of `unshare` for a command that asks no name server, and may know `NAME`. */
function withNames(directory: string, knowsName: boolean, command: readonly string[]): string[] {
  const [hosts, nsswitch] = [join(directory, `hosts-${knowsName}`), join(directory, 'nsswitch.conf')]
  writeFileSync(hosts, `127.0.0.1 localhost ${knowsName ? NAME : ''}\n`)
  writeFileSync(nsswitch, 'passwd: files\nhosts: files\n')
  const script = 'mount --bind "$0" /etc/hosts; mount --bind "$1" /etc/nsswitch.conf; shift; exec "$@"'
  return ['--map-root-user', '--mount', 'sh', '-ec', script, hosts, nsswitch, ...command]
}

/** Runs a command like {@link withNames}, and returns what it has printed, also if it fails. */
async function run(words: readonly string[], env: NodeJS.ProcessEnv): Promise<string> {
  const running = promisify(execFile)('unshare', words, {
    cwd: ROOT,
    env: { PATH: process.env.PATH, ...env },
  })
  const { stdout, stderr } = await running.catch((failure) => failure)
  return `${stdout}${stderr}`.trim()
}

/** Calls `use` with the value of `HTTPS_PROXY` for a proxy that wants a password. */
async function withProxy(directory: string, use: (proxy: string) => Promise<void>): Promise<void> {
  const port = await reservePorts(1)
  const config = join(directory, 'tinyproxy.conf')
  writeFileSync(config, `Port ${port}\nListen 127.0.0.1\nBind ${FROM_PROXY}\nBasicAuth clerk right\n`)
  const proxy = spawn('unshare', withNames(directory, true, ['tinyproxy', '-d', '-c', config]), {
    stdio: 'ignore',
  })

  try {
    await until('the proxy listens', () => {
      const socket = connect(port, '127.0.0.1')
      return once(socket, 'connect').then(
        () => socket.destroy(),
        () => undefined,
      )
    })
    await use(`http://clerk:right@127.0.0.1:${port}`)
  } finally {
    proxy.kill('SIGKILL')
  }
}

/** Asks an identity provider once for each set of variables, and prints each outcome. */
const ASKING = `
import { OidcProvider } from './apps/enrolment/log-in/provider.ts'
const [issuer, cases] = JSON.parse(process.argv[1])
for (const variables of cases) {
  Object.assign(process.env, { NO_PROXY: '' }, variables)
  const provider = new OidcProvider({ issuer, clientId: 'a', clientSecret: 'b', scopes: [], claims: [], acr: [] })
  const asked = provider.keys().then(() => provider.trySecret(issuer))
  console.log(await asked.then(() => 'ok', ({ fault }) => fault))
}`

/** Reads a site, and one of its files as the check of pages does. Prints the file's status. */
const READING = `
import { readSite } from './apps/office/network/site.ts'
import { fetchPageFile } from './apps/office/hosting/fetch.ts'
const { signal } = new AbortController()
await readSite(process.argv[1], signal)
console.log((await fetchPageFile(new URL(process.argv[1]), 1000, signal)).status)`

describe('an office behind a proxy', () => {
  before(function () {
    const isMet = spawnSync('unshare', ['--map-root-user', '--mount', 'true']).status === 0
    skipWithout(this, LINUX, program('tinyproxy'), { name: 'the right to make namespaces', isMet })
    requireBuild()
  })

  it('follows HTTPS_PROXY and NO_PROXY, never goes around a useless proxy, and checks certificates', () =>
    inTemporaryDirectory((directory) =>
      withProxy(directory, async (HTTPS_PROXY) => {
        const port = await reservePorts(2)
        const issuer = `https://${NAME}:${port}`
        const sources: unknown[] = []
        const tls = { cert: readFileSync(SERVER_CERTIFICATE), key: readFileSync(SERVER_KEY) }
        const server = createServer(tls, ({ socket, url }, response) => {
          sources.push(socket.remoteAddress)
          response.writeHead(200, { 'content-type': 'application/json', connection: 'close' })
          const provider = { issuer, jwks_uri: issuer, token_endpoint: issuer, keys: [] }
          const site = { network: 'a'.repeat(64), hosts: ['./'] }
          response.end(JSON.stringify(url?.startsWith('/node') ? site : provider))
        }).listen(port, '127.0.0.1')
        const evaluate = async (code: string, argument: string, env: object) => {
          const node = [process.execPath, WITH_LOADER, '--input-type=module', '-e', code, argument]
          return (await run(withNames(directory, true, node), { ...env })).replaceAll('\n', ' ')
        }
        const ask = (env: object, cases: readonly object[]): Promise<string> =>
          evaluate(ASKING, JSON.stringify([issuer, cases]), env)
        const useless = [
          { HTTPS_PROXY: HTTPS_PROXY.replace('right', '100%wrong') },
          { HTTPS_PROXY: HTTPS_PROXY.replace(/.*@/, '') },
          { HTTPS_PROXY: `${HTTPS_PROXY}/proxy.pac` },
          { HTTPS_PROXY: HTTPS_PROXY.replace('http', 'socks5') },
          { HTTPS_PROXY: `127.0.0.1:${port + 1}` },
        ]
        const trusting = { NODE_EXTRA_CA_CERTS: SERVER_CERTIFICATE }

        try {
          assert.equal(await ask(trusting, useless), 'proxy proxy proxy proxy proxy')
          assert.deepEqual(sources, [])
          assert.equal(await ask({}, [{ HTTPS_PROXY }]), 'certificate')

          assert.equal(
            await ask(trusting, [{ HTTPS_PROXY, NO_PROXY: 'town.example' }, { HTTPS_PROXY }]),
            'ok ok',
          )
          assert.deepEqual(sources.splice(0), [...Array(3).fill('127.0.0.1'), ...Array(3).fill(FROM_PROXY)])

          assert.equal(
            await evaluate(READING, `${issuer}/node`, { ...trusting, ALL_PROXY: HTTPS_PROXY }),
            '200',
          )
          assert.deepEqual(sources.splice(0), Array(3).fill(FROM_PROXY))
          assert.equal(await evaluate(READING, `${issuer}/node`, trusting), '200')
          assert.deepEqual(sources, Array(3).fill('127.0.0.1'))
        } finally {
          server.close().closeAllConnections()
        }
      }),
    ))

  it('holds an election from the desk, although only the proxy finds the node', () =>
    withDirectoryAndClock((directory, skipTo) =>
      withProxy(directory, async (HTTPS_PROXY) => {
        const port = await reservePorts(2)
        const page = `https://${NAME}:${port}/`
        const publish = (address: string): readonly string[] => [
          address.replace('/ip4/127.0.0.1', `/dns4/${NAME}`),
          address.replace(/.*\/p2p/, `/dns4/${NAME}/tcp/${port}/https/p2p`),
        ]
        const offices = await someOffices(join(directory, 'town'), 1, ['--registrars', '1'], { publish })
        const settings = join(offices.homes[0]!, 'node.yaml')
        const pages = {
          listen: `127.0.0.1:${port}`,
          address: page,
          certificate: SERVER_CERTIFICATE,
          key: SERVER_KEY,
        }
        appendFileSync(settings, `\npages: ${JSON.stringify(pages)}\n`)
        const town = await aStartedTown(offices, [HERE])

        const { PATH, NODE_OPTIONS } = process.env
        const env = { PATH, NODE_OPTIONS, HOME: directory, HTTPS_PROXY, SSL_CERT_FILE: SERVER_CERTIFICATE }
        const inOffice = (...words: string[]): string[] =>
          withNames(directory, false, [process.execPath, MAIN, ...words])
        const folder = join(directory, 'desk')
        const desk = spawn('unshare', inOffice('desk', folder, '--json'), {
          env,
          stdio: ['ignore', 'pipe', 'inherit'],
        })

        try {
          const [line] = await once(createInterface({ input: desk.stdout }), 'line')
          const browser = await aBrowser(JSON.parse(line).url)
          const id = idText(town.trust.networkId)
          const mistyped = await browser.send('network', { address: `${NAME}:${port + 1}`, id })
          assert.match(mistyped.text, /the proxy 127\.0\.0\.1:\d+ does not reach vote\.town\.example:\d+ /)
          await browser.send('network', { genesis: readFileSync(town.genesis), id })
          for (const [office, key] of [
            ['administrator', town.administratorKey],
            ['registrar', town.registrarKeys[0]],
          ] as const) {
            mkdirSync(join(folder, 'keys', office), { recursive: true })
            copyFileSync(key, join(folder, 'keys', office, `${office}.key`))
            copyFileSync(
              key.replace(/key$/, 'card.json'),
              join(folder, 'keys', office, `${office}.card.json`),
            )
          }

          const election = await aDraftAtTheDesk(browser)
          const published = await browser.send('publish', { election, passphrase: PASSPHRASE })
          assert.match(published.page, /^election/)
          await bringList(browser, election, 'Name\nAda\nBen\nCy\n')
          await browser.send('codes', { election, passphrase: PASSPHRASE })
          await browser.send('letters', { election, does: 'settings', language: 'en', page, contact: 'Hall' })
          const letters = await browser.open(`letters-file?election=${election}&batch=1`)
          const [code = '', ...others] = new Set(letters.text.match(/\b\w{5}-\w{6}-\w{5}-\w{6}\b/g))
          assert.equal(others.length, 2)
          await skipToOpening(town, election, skipTo)

          const voting = (credential: string): string[] => {
            const letter = join(directory, credential)
            writeFileSync(letter, credential)
            const files = ['--credential', letter, '--genesis', town.genesis, '--keep', `${letter}-kept`]
            return ['vote', election, '--answers', answersFile('[[1,0]]'), ...files, '--json']
          }
          const vote = inOffice(...voting(code))
          const wrongPassword = HTTPS_PROXY.replace('right', 'wrong')
          assert.match(await run(vote, { ...env, HTTPS_PROXY: wrongPassword }), /wants a valid password/)
          assert.match(await run(vote, env), /"ok":true/)
          for (const other of others) {
            const { stdout } = await runCommand([...voting(other), '--peer', town.addresses[0]!])
            assert.match(stdout, /"ok":true/)
          }
          const doctor = inOffice('doctor', page, '--network', toHex(town.trust.networkId), '--json')
          assert.match(await run(doctor, env), /^\{"ok":true/)

          await skipToResult(town, election, skipTo)
          await until('the desk shows the result', async () => {
            const { text } = await browser.open(`result?election=${election}`)
            return /Yes\W+3\b.*No\W+0\b/s.test(text.replace(/<[^>]*>/g, ' ')) || undefined
          })
        } finally {
          desk.kill('SIGKILL')
          await town.close()
        }
      }),
    ))
})
