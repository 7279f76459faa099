/**
 * Real daemons grow from one to four. Then the founder's node stops, and a copy of it from before the growth
 * takes its web address. That copy signs a second chain, on which the founder is still alone.
 */
import assert from 'node:assert/strict'
import { appendFileSync, copyFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { LightClient } from '../../client/programs.ts'
import { letterLink } from '../../client/voting/letter-link.ts'
import type { SkipTo } from '../support/basics/shifted-clock.ts'
import { startChromium } from '../support/browser/chromium.ts'
import { extendTimeouts } from '../support/browser/clock.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { atHeading } from '../support/browser/screen.ts'
import { freePorts } from '../support/browser/town.ts'
import { decide } from '../support/processes/decide.ts'
import { reservePorts } from '../support/processes/ports.ts'
import {
  HERE,
  type NodeProcess,
  psephos,
  psephosJson,
  startNode,
  until,
} from '../support/processes/processes.ts'
import {
  aStartedTown,
  type OpenTownElection,
  type RunningTown,
  someOffices,
  statusOf,
} from '../support/processes/town.ts'
import { aroundTests } from './suite.ts'
import { aBrowser } from './vote/stage.ts'
import { OWN_SCRIPT, serveNewspaper, untilShown } from './widget.ts'

interface Scene {
  readonly directory: string
  readonly town: RunningTown
  readonly browser: Browser
  readonly open: OpenTownElection
  /** The homes and web addresses of the four validators. The first is the founder. */
  readonly homes: readonly string[]
  readonly pages: readonly string[]
  /** The nodes that run besides the founder's. */
  readonly nodes: NodeProcess[]
}

/** Lets a home serve the pages. They ask the founder's node second. */
function servePages(home: string, pages: readonly string[], place: number): void {
  const settings = { listen: new URL(pages[place]!).host, hosts: pages.filter((_, other) => other !== place) }
  appendFileSync(join(home, 'node.yaml'), `\npages: ${JSON.stringify(settings)}\n`)
}

/** Copies the founder's home. The copy listens for nodes at another port, so that no validator reaches it. */
async function copyFounder(town: RunningTown, copy: string): Promise<void> {
  await town.nodes.get(0)!.stop()
  cpSync(town.homes[0]!, copy, { recursive: true })
  const [path, port] = [join(copy, 'node.yaml'), /tcp\/\d+/.exec(town.addresses[0]!)![0]]
  writeFileSync(path, readFileSync(path, 'utf8').replace(port, `tcp/${await reservePorts(1)}`))
  await town.start(0)
}

async function grow({ town, homes, pages, nodes }: Scene): Promise<void> {
  for (const [place, home] of [...homes.entries()].slice(1)) {
    const listen = ['--listen', `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`, '--unencrypted']
    await psephosJson(['init', '--home', home, '--name', `Newcomer ${place}`, ...listen])
    await psephosJson(['genesis', 'join', '--newcomer', '--home', home, town.genesis])
    servePages(home, pages, place)
    nodes.push(await startNode(home, [], HERE))
    const from = await decide(homes.slice(0, Math.min(place, 2)), ['join', join(home, 'card.json')])
    await until('the new seat', async () => (await statusOf(homes[0]!)).height >= from || undefined)
  }
}

async function hold(directory: string, skipTo: SkipTo, use: (scene: Scene) => Promise<void>): Promise<void> {
  const offices = await someOffices(join(directory, 'town'), 1)
  const pages = (await freePorts(4)).map((port) => `http://127.0.0.1:${port}/`)
  const homes = [offices.homes[0]!, ...[1, 2, 3].map((place) => join(directory, `newcomer-${place}`))]
  servePages(homes[0]!, pages, 0)
  const [browser, town] = await Promise.all([startChromium(), aStartedTown(offices, [HERE])])
  const nodes: NodeProcess[] = []
  try {
    const scene = {
      directory,
      town,
      browser,
      homes,
      pages,
      nodes,
      open: await openAtPresent(town, skipTo, 6),
    }
    await copyFounder(town, join(directory, 'copy'))
    await grow(scene)
    await town.nodes.get(0)!.stop()
    town.nodes.delete(0)
    await use(scene)
  } finally {
    await browser.close()
    await Promise.all(nodes.map((node) => node.stop()))
    await town.close()
  }
}

describe('a network that has grown from one validator to four', () => {
  let scene: Scene
  let codes: string[]
  aroundTests((runTests) =>
    anHourAgo((directory, skipTo) =>
      hold(directory, skipTo, (held) => {
        scene = held
        codes = [...held.open.credentials]
        return runTests()
      }),
    ),
  )

  const visit = async (page: Page): Promise<void> => {
    await page.goto('about:blank')
    await page.goto(letterLink(scene.pages[1]!, scene.open.uuid, codes.at(-1)!))
  }

  /** Votes on the second validator's page, and checks that the true chain has the ballot. */
  async function vote(page: Page): Promise<void> {
    const press = (name: string): Promise<void> => page.getByRole('button', { name }).click()
    await visit(page)
    await press('Start')
    await press('Continue')
    await page.getByLabel('Yes').check()
    await press('Continue')
    await press('Cast my ballot')
    await atHeading(page, 'You have voted')
    codes.pop()
    const list = ['election', 'list', '--home', scene.homes[2]!]
    await until('the third validator has the ballot', async () => {
      const { elections } = await psephosJson<{ elections: readonly { voted: number }[] }>(list)
      return elections[0]!.voted === scene.open.credentials.length - codes.length || undefined
    })
  }

  describe('while the founder is down', () => {
    it('lets a voter vote with the usual questions, and one more file', async () => {
      const { page } = await aBrowser(scene)
      const paths: string[] = []
      page.on('request', (request) => {
        // If an answer is slow, the page also asks the founder, and then tries its fall-back there.
        if (!request.url().startsWith(scene.pages[0]!)) paths.push(new URL(request.url()).pathname)
      })
      await vote(page)
      assert.equal(paths.filter((path) => path === '/checkpoint.json').length, 1)
      const protocols = paths.flatMap((path) => /\/(\w+)\/\d+$/.exec(path)?.[1] ?? [])
      // The page also reads how long the founder was alone. A slow machine makes it compare heads.
      assert.deepEqual(
        [...new Set(protocols)].filter((one) => !['governance', 'blocks', 'light'].includes(one)),
        ['election', 'voter', 'cast'],
      )
      await page.context().close()
    })

    it("is found by a program, a command and a new node through the checkpoint's addresses", async () => {
      const { directory, town, pages } = scene
      const checkpoint = new Uint8Array(await (await fetch(`${pages[2]}checkpoint.json`)).arrayBuffer())
      const light = await LightClient.open({ genesis: readFileSync(town.genesis), checkpoint })
      assert.equal((await light.sync().finally(() => light.close())).head.validators.length, 4)

      const [genesis, home] = [join(directory, 'genesis.json'), join(directory, 'observer')]
      copyFileSync(town.genesis, genesis)
      assert.match((await psephos(['light', 'sync', '--genesis', genesis])).stderr, /no-peer/)
      writeFileSync(join(directory, 'checkpoint.json'), checkpoint)
      const { head } = await psephosJson<{ head: { height: number } }>([
        'light',
        'sync',
        '--genesis',
        genesis,
      ])

      const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
      const observer = await startNode(home, ['--observe', '--genesis', genesis, '--listen', listen], HERE)
      await until(
        'the observer',
        async () => (await statusOf(home)).height >= head.height || undefined,
      ).finally(() => observer.stop())
    })

    it('exports pages with the checkpoint', async () => {
      const folder = join(scene.directory, 'public')
      await psephosJson(['pages', 'export', folder, '--home', scene.homes[1]!])
      assert.ok(existsSync(join(folder, 'checkpoint.json')))
      assert.equal(JSON.parse(readFileSync(join(folder, 'site.json'), 'utf8')).hasCheckpoint, true)
    })
  })

  describe('while the founder signs a second chain', () => {
    before(async () => {
      const copy = join(scene.directory, 'copy')
      scene.nodes.push(await startNode(copy, [], HERE))
      const { height } = await statusOf(copy)
      await until('a false block', async () => (await statusOf(copy)).height > height || undefined)
    })

    /** Keeps the page's questions from these validators' nodes. Files still arrive. */
    const silence = (page: Page, places: readonly number[]) =>
      page.route(
        ({ origin, pathname }) =>
          /\/\d+$/.test(pathname) && places.some((at) => scene.pages[at] === `${origin}/`),
        (route) => route.abort(),
      )

    it('heals a browser that the founder has locked while the site had no checkpoint', async () => {
      const { page } = await aBrowser(scene)
      // The page sees the second chain only if it waits for the founder.
      await extendTimeouts(page)
      await page.route('**/site.json', async (route) => {
        const { hasCheckpoint: _, ...json } = await (await route.fetch()).json()
        await route.fulfill({ json })
      })
      await visit(page)
      await page.getByText(/have signed two versions.*private window/).waitFor()
      await page.goto('about:blank')
      await vote(await page.context().newPage())
      await page.context().close()
    })

    it('lets a voter vote on the true chain if the founder answers first', async () => {
      const { page } = await aBrowser(scene)
      await silence(page, [1])
      await vote(page)
      await page.context().close()
    })

    it('shows voters and observers no election if only the founder answers', async () => {
      const { page } = await aBrowser(scene)
      await silence(page, [1, 2, 3])
      await visit(page)
      await page.getByText('out of date or cannot be verified').waitFor()
      await page.goto(`${scene.pages[1]}results.html`)
      await page.getByText('out of date or cannot be verified').first().waitFor()
      await page.unrouteAll()
      await page.reload()
      await page.getByText('The bridge').first().waitFor()
      await page.context().close()
    })

    it('gives lines for other sites that pin the present validators', async () => {
      const show = ['election', 'show', scene.open.uuid, '--home', scene.homes[1]!]
      const { widget } = await psephosJson<{ widget: string }>(show)
      const newspaper = await serveNewspaper(scene.pages)
      const { page } = await aBrowser(scene)
      try {
        await silence(page, [1, 2, 3])
        // The second script would come from the founder.
        await page.goto(newspaper.publish(widget.replace(/^.*/, OWN_SCRIPT)))
        await untilShown(page, /^No server gives an answer that can be verified/)
        await page.unrouteAll()
        await untilShown(page, /The bridge\s+Voting now/)
      } finally {
        await page.context().close()
        await newspaper.close()
      }
    })

    it('does not fall back to the genesis file if the checkpoint is missing', async () => {
      const { page } = await aBrowser(scene)
      await page.route('**/checkpoint.json', (route) => route.fulfill({ status: 404 }))
      await visit(page)
      await page.getByText('checkpoint.json: HTTP status 404').waitFor({ state: 'attached' })
      await page.context().close()
    })

    it("shows in the check of the pages that the founder's site lacks the checkpoint", async () => {
      assert.equal((await psephos(['pages', 'check', ...scene.pages.slice(1, 3)])).exitCode, 0)
      const { exitCode, stdout } = await psephos(['pages', 'check', ...scene.pages.slice(0, 2)])
      assert.deepEqual([exitCode, stdout.match(/checkpoint is outdated/g)?.length], [1, 1])
    })
  })
})
