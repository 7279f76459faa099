/**
 * What a plain vote costs a node with TLS. The page knows no other node, so that a slow machine cannot make it
 * ask one. `test/unit/client/round-trips.test.ts` counts the questions on virtual time.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { appendFileSync, readFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import type { Language } from '../../../apps/locales/languages.ts'
import { networkIdOf } from '../../../core/ledger/genesis.ts'
import { anHourAgo, openAtPresent } from '../../support/browser/past.ts'
import { freePorts } from '../../support/browser/town.ts'
import { HERE } from '../../support/processes/processes.ts'
import { aStartedTown, DRAFT, someOffices } from '../../support/processes/town.ts'
import { NotingDevice } from '../../tools/bench/crowd/bare.ts'
import {
  ballotIn,
  type CrowdRequest,
  requestsOfVote,
  startTrustingChromium,
} from '../../tools/bench/crowd/browser.ts'
import { deviceOf, TLS_FILES } from '../../tools/bench/crowd/devices.ts'
import { filesIn, wholeVisit } from '../../tools/bench/crowd/whole-visit.ts'
import { aroundTests } from '../suite.ts'
import { assertAlreadyCast } from './imitation.ts'

/** Maximum bytes that the node sends for a visit in English, and for the texts of another language. */
const BYTES_MAX = 160_000
const LANGUAGE_BYTES_MAX = 8000

/** Slows the clock by which the page repeats an unanswered `cast`, because a second receipt costs more bytes. */
const SLOW_CLOCK = `{
  const now = performance.now.bind(performance)
  performance.now = () => now() / 10
}`

/** Returns each path once, because a slow machine makes the page ask again for its receipt. */
const pathsOf = (requests: readonly CrowdRequest[]): readonly string[] =>
  [...new Set(requests.map(({ path }) => path))].filter((path) => !path.includes('/light/')).sort()

describe("a voter's whole visit", () => {
  let stage: { browser: Browser; node: URL; networkId: Uint8Array; uuid: string; codes: string[] }
  let wire = { connections: 0, bytes: 0 }

  aroundTests((runTests) =>
    anHourAgo(async (directory, skipTo) => {
      const offices = await someOffices(join(directory, 'town'), 4)
      const [outer = 0, inner = 0] = await freePorts(2)
      const node = new URL(`https://127.0.0.1:${outer}/`)
      const pages = { listen: `127.0.0.1:${inner}`, address: node.href, hosts: [], ...TLS_FILES }
      const home = offices.homes[0]!
      appendFileSync(join(home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
      const counter = createServer((client) => {
        const counted = wire
        counted.connections++
        const server = connect(inner, '127.0.0.1').on('data', ({ length }) => {
          counted.bytes += length
        })
        client.on('error', () => server.destroy()).pipe(server)
        server.on('error', () => client.destroy()).pipe(client)
      })
      await once(counter.listen(outer, '127.0.0.1'), 'listening')
      const [browser, town] = await Promise.all([
        startTrustingChromium(),
        aStartedTown(
          offices,
          offices.homes.map(() => HERE),
        ),
      ])
      browser.on('context', (context) => void context.addInitScript(SLOW_CLOCK))
      try {
        const { uuid, credentials } = await openAtPresent(town, skipTo, 3, DRAFT)
        const networkId = networkIdOf(readFileSync(join(home, 'genesis.json')))
        stage = { browser, node, networkId, uuid, codes: [...credentials] }
        await runTests()
      } finally {
        await browser.close()
        await town.close()
        counter.close()
      }
    }),
  )

  async function counted<T>(act: () => Promise<T>): Promise<readonly [T, typeof wire]> {
    wire = { connections: 0, bytes: 0 }
    return [await act(), wire]
  }
  const inChromium = (language: Language) =>
    counted(() => requestsOfVote(stage.browser, stage.node, stage.uuid, stage.codes.pop()!, language))

  it('takes 2 connections, 7 requests and at most 160 kB, in Chromium as in the benchmark', async () => {
    const [asked, real] = await inChromium('en')
    assert.equal(pathsOf(asked).length, 7, pathsOf(asked).join(' '))
    assert.ok(real.bytes <= BYTES_MAX, `${real.bytes} bytes`)
    const withFiles = asked.filter(({ body, connection }) => body && connection === asked[0]!.connection)
    assert.match(
      pathsOf(withFiles).join(' '),
      /^\S+\/election\/\S+$/,
      'the code and the ballot travel without cookies',
    )
    const device = new NotingDevice({ startTls: deviceOf(0).startTls })
    const site = { networkId: stage.networkId, nodes: [stage.node] }
    const [end, imitated] = await counted(() =>
      wholeVisit(device, site, ballotIn(asked), { files: filesIn(asked), readingMs: 0 }).finally(() =>
        device.close(),
      ),
    )
    assertAlreadyCast(end, device.noted)
    assert.deepEqual(pathsOf(device.noted), pathsOf(asked))
    assert.deepEqual([real.connections, imitated.connections], [2, 2])
    assert.ok(Math.abs(imitated.bytes / real.bytes - 1) < 0.05, `${imitated.bytes} and ${real.bytes} bytes`)
  })

  it('takes one more file in the language with the longest texts', async () => {
    const [asked, { connections, bytes }] = await inChromium('ru')
    assert.equal(pathsOf(asked).length, 8, pathsOf(asked).join(' '))
    assert.equal(connections, 2)
    assert.ok(bytes <= BYTES_MAX + LANGUAGE_BYTES_MAX, `${bytes} bytes`)
  })
})
