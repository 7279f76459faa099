/** `psephos pages check` beside a real Chromium, at a server that looks at who asks. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname } from 'node:path'
import { chromium } from 'playwright-core'
import { toHex } from '../../core/base/bytes.ts'
import { genesisFile, networkIdOf } from '../../core/ledger/genesis.ts'
import { loadSiteFiles } from '../../node/web/files.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { findChromium, requireChromium } from '../support/browser/chromium.ts'
import { aGenesis } from '../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../support/processes/command-line.ts'
import { requireBuild } from '../support/processes/processes.ts'

type Requests = ReadonlyMap<string, IncomingHttpHeaders>

/** The headers whose values differ between machines and versions, with the form that all of them have. */
const VARYING: Readonly<Record<string, RegExp>> = {
  host: /^127\.0\.0\.1:\d+$/,
  origin: /^http:\/\/127\.0\.0\.1:\d+$/,
  'user-agent':
    /^Mozilla\/5\.0 \(.+\) AppleWebKit\/537\.36 \(KHTML, like Gecko\) \w*Chrome\/[\d.]+ Safari\/537\.36$/,
  'sec-ch-ua': /"Chromium";v="\d+"/,
  'sec-ch-ua-platform': /^"\w+"$/,
  'accept-language': /^[a-z]{2}\b/,
}

function formOf(headers: IncomingHttpHeaders = {}): Readonly<Record<string, unknown>> {
  // The formats of pictures change with the version, too.
  const entries = Object.entries({ ...headers, accept: headers.accept?.replace(/image\/\w+,/g, '') })
  return Object.fromEntries(entries.map(([name, value]) => [name, VARYING[name]?.test(`${value}`) || value]))
}

/** Serves the released pages, but changes a file if `cheats` says so. Returns the first request for each file. */
async function withServer(
  use: (address: string) => Promise<unknown>,
  cheats: (name: string, headers: IncomingHttpHeaders) => boolean = () => false,
): Promise<Requests> {
  const requests = new Map<string, IncomingHttpHeaders>()
  const genesis = genesisFile(aGenesis())
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const site = { network: toHex(networkIdOf(genesis)), hosts: [address] }
  const files = await loadSiteFiles({ site, genesis, address })
  server.on('request', ({ url = '', headers }, response) => {
    const name = url.slice(1) || 'index.html'
    const file = files.get(name)
    if (file === undefined) return void response.writeHead(404).end()
    if (!requests.has(name)) requests.set(name, headers)
    response.writeHead(200, file.headers).end(cheats(name, headers) ? 'steal()' : file.content)
  })
  try {
    await use(address)
    return requests
  } finally {
    server.closeAllConnections()
    server.close()
  }
}

/** Opens both pages in the whole Chromium, because its headless shell leaves out some headers. */
async function visit(address: string): Promise<void> {
  const options = { executablePath: findChromium()!, chromiumSandbox: process.getuid?.() !== 0 }
  const browser = await chromium.launch({ ...options, args: ['--disable-gpu'] })
  try {
    const page = await browser.newPage()
    page.setDefaultTimeout(MAX_WAIT_MS)
    for (const file of ['', 'results.html']) {
      await page.goto(address + file)
      await page.locator('h1').first().waitFor()
    }
  } finally {
    await browser.close()
  }
}

const check = (address: string): Promise<CommandRun> => runCommand(['pages', 'check', address])

describe('psephos pages check', () => {
  let ofChromium: Requests

  before(async function () {
    requireBuild()
    requireChromium(this)
    ofChromium = await withServer(visit)
  })

  it('asks for each file with the headers of Chromium, and says what a match does not prove', async () => {
    const own = await withServer(async (address) => {
      const { exitCode, stdout, stderr } = await check(address)
      assert.equal(exitCode, 0, stdout + stderr)
      assert.match(
        stdout.replace(/\s+/g, ' '),
        /sent this command the same pages.*does not prove what voters get/,
      )
    })
    const types = [...ofChromium.keys()].map((name) => extname(name))
    for (const type of ['.html', '.js', '.css', '.json']) assert.ok(types.includes(type), type)
    for (const [name, headers] of ofChromium) assert.deepEqual(formOf(own.get(name)), formOf(headers), name)
  })

  it('finds a server that changes the page or a script for every browser', async () => {
    for (const changed of ['index.html', [...ofChromium.keys()].find((name) => name.endsWith('.js'))!]) {
      const signs = Object.entries(formOf(ofChromium.get(changed)))
      await withServer(
        async (address) => {
          const { exitCode, stdout } = await check(address)
          assert.equal(exitCode, 1)
          assert.ok(stdout.replace(/\s+/g, ' ').includes(`1 file with another content: ${changed}`), stdout)
        },
        (name, headers) =>
          name === changed && signs.every(([sign, value]) => formOf(headers)[sign] === value),
      )
    }
  })
})
