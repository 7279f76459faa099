/** The requests that the voters' page makes to real daemons. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { letterLink } from '../../../client/index.ts'
import { HERE } from '../../e2e/processes.ts'
import { DRAFT } from '../../e2e/town.ts'
import { startChromium } from '../chromium.ts'
import { anHourAgo, openAtPresent } from '../past.ts'
import { aroundTests } from '../suite.ts'
import { aTownWithPages } from '../town.ts'
import { atHeading } from './screen.ts'
import { aBrowser, type Stage } from './stage.ts'

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()

async function vote(page: Page, { town, open, code }: Stage): Promise<void> {
  await page.goto(letterLink(town.pages[0]!, open.uuid, code()))
  await press(page, 'Start')
  await press(page, 'Continue')
  await page.getByLabel('Yes').check()
  await press(page, 'Continue')
  await press(page, 'Cast my ballot')
  await atHeading(page, 'You have voted')
}

/** Whether a slow machine has caused further requests: a block was late, or the ballot was. */
const isDelayed = (asked: readonly string[]): boolean =>
  ['voter', 'cast'].some((name) => asked.indexOf(name) !== asked.lastIndexOf(name))

for (const [kind, file] of [
  ['an ordinary election', DRAFT],
  ['an election with provisions', { ...DRAFT, oneBallot: true }],
] as const)
  describe(`the requests of the voters' page in ${kind}`, () => {
    let stage: Stage
    aroundTests((runTests) =>
      anHourAgo(async (directory, skipTo) => {
        const starting = aTownWithPages(join(directory, 'town'), 4, undefined, undefined, [], HERE)
        const [browser, town] = await Promise.all([startChromium(), starting])
        try {
          const open = await openAtPresent(town, skipTo, 8, file)
          const codes = [...open.credentials]
          stage = { town, browser, open, code: () => codes.pop()! }
          await runTests()
        } finally {
          await browser.close()
          await town.close()
        }
      }),
    )

    it('are two for the election, one for the voter and one for the ballot', async () => {
      let asked: string[] = []
      for (let voters = 0; voters === 0 || (voters < 6 && isDelayed(asked)); voters++) {
        const { page, complaints } = await aBrowser(stage)
        asked = []
        page.on('request', (request) => {
          const [, protocol] = /\/psephos\/\w+\/([\w-]+)\//.exec(request.url()) ?? []
          if (protocol !== undefined) asked.push(protocol)
        })
        await vote(page, stage)
        assert.deepEqual(complaints, [])
        await page.context().close()
      }
      // Two heads of different heights cost one request for their comparison.
      assert.match(asked.join(), /^election,election,(light,)?voter,cast$/)
    })

    if (file === DRAFT)
      it('put the voter in line while all nodes are busy', async () => {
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
  })
