/**
 * The web pages in Firefox and WebKit: from a voter's letter to the recount. Other tests try the rest
 * of the pages, in Chromium.
 */

import assert from 'node:assert/strict'
import { join } from 'node:path'
import { letterLink } from '../../client/voting/letter-link.ts'
import { byDepth } from '../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { aTownWithLiar, aTownWithTls, type PagesTown } from '../support/browser/town.ts'
import { aRoll, DRAFT, draft, skipToOpening, skipToResult } from '../support/processes/town.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { firefox, webKit } from './engines.ts'
import { aroundTests } from './suite.ts'
import type { DriverPage } from './web-driver.ts'

const ENGINES = Object.entries({ Firefox: firefox, WebKit: webKit })
const DYING = 2

const PARK_BALLOTS = [
  [1, 0],
  [0, 1],
  [1, 0],
]

/**
 * For a `describe`: starts a town in which "The park" has a result, and another election is open. Returns a
 * function that gives a test the town, and the link of an unused letter.
 */
function inTown<T extends PagesTown>(
  start: (directory: string) => Promise<T>,
): () => { readonly town: T; readonly link: string } {
  let town: T
  let links: string[]
  before(function () {
    skipWithout(this, ...['setpriv', 'firefox-esr', 'Xvfb', 'WebKitWebDriver'].map(program))
  })
  aroundTests((runTests) =>
    anHourAgo(async (directory, skipTo) => {
      town = await start(join(directory, 'town'))
      try {
        const park = await draft(town, { ...DRAFT, name: 'The park', opensAt: '+15m', closesAt: '+30m' })
        const ended = await aRoll(town, park, 3)
        await skipToOpening(town, park, skipTo)
        for (const [index, answer] of PARK_BALLOTS.entries())
          await town.client.vote(park, ended.credentials[index]!, [answer], MAX_WAIT_MS)
        await skipToResult(town, park, skipTo)

        const { uuid, credentials } = await openAtPresent(town, skipTo, ENGINES.length)
        links = credentials.map((code) => letterLink(town.pages[0]!, uuid, code))
        await runTests()
      } finally {
        await town.close()
      }
    }),
  )
  return () => ({ town, link: links.pop()! })
}

describe('the web pages over HTTP/2', () => {
  const stage = inTown(aTownWithTls)

  for (const [name, engine] of ENGINES)
    it(`let people vote, check their ballots and recount a result in ${name}`, () =>
      engine(async (visitor) => {
        const { town, link } = stage()
        await vote(visitor, link)
        const requests = "performance.getEntries().filter(({ name }) => name.includes('/psephos/'))"
        const protocols = `${requests}.flatMap((one) => one.nextHopProtocol || []).join()`
        assert.match(await visitor.evaluate(protocols), /^h2(?:,h2)*$/)
        await checkBallot(visitor)
        await readResult(visitor, town.pages[0]!)
      }))
})

// `election.test.ts` has this story in Chromium.
for (const [name, engine] of byDepth([], ENGINES))
  describe(`the web pages of four nodes in ${name}`, () => {
    const stage = inTown(aTownWithLiar)

    it('let people vote, check, change their votes and recount, although one node lies and one dies', () =>
      engine(async (visitor) => {
        const { town, link } = stage()
        await vote(visitor, link)
        await town.kill(DYING)
        await checkBallot(visitor)
        await changeVote(visitor, link)
        await readResult(visitor, town.pages[0]!)
        assert.ok(town.liar.lies() > 0, 'the pages asked the node that lies, too')
      }))
  })

async function vote(visitor: DriverPage, link: string): Promise<void> {
  await visitor.open(link)
  await visitor.press('button', 'Start')
  await visitor.see('textbox', 'Your voting code')
  assert.doesNotMatch(await visitor.address(), /#/, 'the code is no longer in the address')
  await visitor.press('button', 'Continue')
  await visitor.press('radio', 'Yes')
  await visitor.press('button', 'Continue')
  await visitor.press('button', 'Cast my ballot')
  await visitor.see('heading', 'You have voted')
}

/** Checks the ballot by its tracking number, as somebody does who comes back later. */
async function checkBallot(visitor: DriverPage): Promise<void> {
  const [, tracker = ''] = await visitor.read(/Tracking number\s+(\S+)/)
  await visitor.reload()
  // The page moves its buttons once it has checked the receipt.
  await visitor.see('heading', 'You have voted')
  await visitor.press('button', 'Go to the first page')
  await visitor.press('button', 'Check my ballot')
  await visitor.type(/tracking number/, tracker)
  await visitor.press('button', 'Check')
  await visitor.see('heading', 'Your ballot counts')
}

async function changeVote(visitor: DriverPage, link: string): Promise<void> {
  await visitor.open(link)
  await visitor.press('button', 'Change my vote')
  await visitor.press('button', 'Continue')
  await visitor.press('button', 'Change my vote')
  await visitor.press('radio', 'No')
  await visitor.press('button', 'Continue')
  await visitor.press('button', 'Cast my ballot')
  await visitor.see('heading', 'You have voted')
}

/** Reads the result of the other election, and recounts it. */
async function readResult(visitor: DriverPage, address: string): Promise<void> {
  await visitor.open(`${address}results.html`)
  await visitor.press('link', 'The park')
  await visitor.see('link', 'Recount here')
  await visitor.read(/Yes\W+2\s+66\.7%\W+No\W+1\s+33\.3%/)
  await visitor.press('link', 'Recount here')
  await visitor.press('button', 'Recount here')
  await visitor.see('heading', 'The recount gives the certified result.')
}
