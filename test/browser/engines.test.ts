/**
 * The web pages in the browsers that people have: from a voter's letter to the recount, served by four real
 * nodes, of which one lies and one dies. Other tests try the rest of the pages, in today's Chromium.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { letterLink } from '../../client/index.ts'
import { Voter } from '../../client/programs.ts'
import { requireChromium } from '../support/browser/chromium.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { aTownWithLiar, aTownWithTls, type PagesTown } from '../support/browser/town.ts'
import { requireBuild } from '../support/processes/processes.ts'
import {
  aRoll,
  DRAFT,
  draft,
  type PreparedTownElection,
  skipToOpening,
  skipToResult,
} from '../support/processes/town.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { type BrowserEngine, firefox, olderChromium, webKit } from './engines.ts'
import type { DriverPage } from './web-driver.ts'

const ENGINES: Readonly<Record<string, BrowserEngine>> = {
  Firefox: firefox,
  WebKit: webKit,
  'older Chromium': olderChromium,
}
const DYING = 2

describe('the web pages in Firefox, in WebKit, and in a Chromium as old as Safari 16.4', () => {
  before(function () {
    requireBuild()
    requireChromium(this)
    skipWithout(this, ...['setpriv', 'firefox-esr', 'Xvfb', 'WebKitWebDriver'].map(program))
  })

  it('let people vote, check their ballots, change their votes and recount results, although one node lies and one dies', () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithLiar(join(directory, 'town'))
      try {
        const park = await draft(town, { ...DRAFT, name: 'The park', opensAt: '+15m', closesAt: '+30m' })
        const ended = await aRoll(town, park, 3)
        await skipToOpening(town, park, skipTo)
        await castAll(town, ended, [
          [1, 0],
          [0, 1],
          [1, 0],
        ])
        await skipToResult(town, park, skipTo)
        const { uuid, credentials } = await openAtPresent(town, skipTo, Object.keys(ENGINES).length)
        const address = town.pages[0]!
        let death: Promise<void> | undefined
        const visits = Object.entries(ENGINES).map(([name, engine], place) =>
          engine(async (visitor) => {
            const link = letterLink(address, uuid, credentials[place]!)
            await vote(visitor, link)
            death ??= town.kill(DYING)
            await death
            await checkBallot(visitor)
            await changeVote(visitor, link)
            await readResult(visitor, address)
          }).catch((cause: unknown) => {
            throw new Error(`${name}: ${cause instanceof Error ? cause.message : cause}`, { cause })
          }),
        )
        const failures = (await Promise.allSettled(visits)).flatMap((visit) =>
          visit.status === 'rejected' ? [String(visit.reason)] : [],
        )
        assert.deepEqual(failures, [])
        assert.ok(town.liar.lies() > 0, 'the pages asked the node that lies, too')
      } finally {
        await town.close()
      }
    }))

  it('let people vote over HTTP/2 in Firefox and WebKit', () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithTls(join(directory, 'town'))
      try {
        const { uuid, credentials } = await openAtPresent(town, skipTo, 2)
        for (const [index, engine] of [firefox, webKit].entries())
          await engine(async (visitor) => {
            await vote(visitor, letterLink(town.pages[0]!, uuid, credentials[index]!))
            const requests = "performance.getEntries().filter(({ name }) => name.includes('/psephos/'))"
            const protocols = `${requests}.flatMap((one) => one.nextHopProtocol || []).join()`
            assert.match(await visitor.evaluate(protocols), /^h2(?:,h2)*$/)
          })
      } finally {
        await town.close()
      }
    }))
})

/** Casts a ballot with each voting code, without a browser. */
async function castAll(
  { genesis, pages }: PagesTown,
  { uuid, credentials }: PreparedTownElection,
  choices: readonly (readonly number[])[],
): Promise<void> {
  const voter = await Voter.open({ genesis: new Uint8Array(readFileSync(genesis)), peers: pages })
  try {
    const cast = choices.map((choice, place) =>
      voter.cast({ election: uuid, credential: credentials[place]!, answers: [choice] }),
    )
    await Promise.all(cast)
  } finally {
    await voter.close()
  }
}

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
