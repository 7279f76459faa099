/** The requests that the voters' page makes to real daemons. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { PageSession } from '../../../apps/cli/load/page-session.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { networkIdOf } from '../../../core/ledger/genesis.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { anHourAgo, openAllAtPresent } from '../../support/browser/past.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import { HERE } from '../../support/processes/processes.ts'
import { DRAFT } from '../../support/processes/town.ts'
import { NotingDevice } from '../../tools/bench/crowd/bare.ts'
import { ballotIn, type CrowdRequest, requestsOfVote } from '../../tools/bench/crowd/browser.ts'
import { aroundTests } from '../suite.ts'
import { assertAlreadyCast } from './imitation.ts'
import { aBrowser, type VoteStage } from './stage.ts'

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()

async function vote(page: Page, { town, open, code }: VoteStage): Promise<void> {
  await page.goto(letterLink(town.pages[0]!, open.uuid, code()))
  await press(page, 'Start')
  await press(page, 'Continue')
  await page.getByLabel('Yes').check()
  await press(page, 'Continue')
  await press(page, 'Cast my ballot')
  await atHeading(page, 'You have voted')
}

/**
 * Returns each different request once, with its body. A slow machine or a resting network makes the page ask
 * further nodes. `test/unit/client/round-trips.test.ts` counts the requests on virtual time.
 */
function distinct(requests: readonly CrowdRequest[]): readonly (readonly string[])[] {
  const firsts = new Map<string, string>()
  for (const { path, body } of requests) {
    const protocol = path.split('/')[2]!
    if (body !== undefined && protocol !== 'light' && !firsts.has(protocol)) firsts.set(protocol, toHex(body))
  }
  return [...firsts]
}

const DRAFTS = {
  'an ordinary election': DRAFT,
  'an election with provisions': { ...DRAFT, oneBallot: true },
}

describe("the requests of the voters' page", () => {
  let stages: readonly VoteStage[]
  aroundTests((runTests) =>
    anHourAgo(async (directory, skipTo) => {
      const starting = aTownWithPages(join(directory, 'town'), byDepth(2, 4), undefined, undefined, [], HERE)
      const [browser, town] = await Promise.all([startChromium(), starting])
      try {
        stages = (await openAllAtPresent(town, skipTo, 3, Object.values(DRAFTS))).map((open) => {
          const codes = [...open.credentials]
          return { town, browser, open, code: () => codes.pop()! }
        })
        await runTests()
      } finally {
        await browser.close()
        await town.close()
      }
    }),
  )

  for (const [index, kind] of Object.keys(DRAFTS).entries())
    it(`read the election and the voter, cast the ballot, and are those that a load test imitates, in ${kind}`, async () => {
      const { town, browser, open, code } = stages[index]!
      const nodes = town.pages.map((address) => new URL(address))
      const asked = await requestsOfVote(browser, nodes[0]!, open.uuid, code())
      assert.deepEqual(
        distinct(asked).map(([protocol]) => protocol),
        ['election', 'voter', 'cast'],
      )
      const ballot = ballotIn(asked)
      const networkId = networkIdOf(
        new Uint8Array(await (await fetch(`${nodes[0]}genesis.json`)).arrayBuffer()),
      )
      const device = new NotingDevice()
      const end = await new PageSession(device, { networkId, nodes })
        .vote(ballot)
        .finally(() => device.close())
      assertAlreadyCast(end, device.noted)
      assert.deepEqual(distinct(device.noted), distinct(asked))
      assert.equal(device.noted[0]!.node, asked.find(({ body }) => body !== undefined)!.node)
    })

  it('put the voter in line while all nodes are busy', async () => {
    const stage = stages[0]!
    const { page } = await aBrowser(stage)
    const headers = { 'access-control-allow-origin': '*' }
    const told = new Set<string>()
    for (const [path, text] of [
      [/\/voter\//, 'You are in line'],
      [/\/cast\//, 'Your ballot is in line'],
    ] as const) {
      await page.route(path, async (route) => {
        const isTold = (await page.locator('main').innerText()).includes(text)
        if (isTold) told.add(text)
        await (told.has(text) ? route.continue() : route.fulfill({ status: 503, headers }))
      })
    }
    await vote(page, stage)
    assert.equal(told.size, 2)
    await page.context().close()
  })

  it('wait for a node that restarts while the code is checked, and say so', async () => {
    const stage = stages[0]!
    const { page } = await aBrowser(stage)
    let state: 'running' | 'away' | 'back' = 'running'
    await page.route(/\/psephos\//, async (route) => {
      if (state === 'running' && route.request().url().includes('/voter/')) state = 'away'
      if (state === 'away' && (await page.getByText('The server is restarting').count()) > 0) state = 'back'
      await (state === 'away' ? route.abort('connectionrefused') : route.continue())
    })

    await vote(page, stage)

    assert.equal(state, 'back')
    await page.context().close()
  })
})
