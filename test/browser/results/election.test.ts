/**
 * The observers' pages on a real network: an election from its draft to the result, with people who vote on
 * paper.
 */

import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aContext, type SkipPagesTo, skippingPages } from '../../support/browser/clock.ts'
import { assertLanguages, assertTree } from '../../support/browser/screen.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  DRAFT,
  draft,
  type PreparedTownElection,
  skipToClosing,
} from '../../support/processes/town.ts'
import { checkReceipts } from '../../tools/rehearse/voters.ts'
import { aroundTests } from '../suite.ts'
import { unfoldAll } from './unfold.ts'

/** Drafts a poll over two electorates, and returns its id. */
async function aPoll({ directory, administratorKey, homes }: PagesTown): Promise<string> {
  const file = join(directory, 'poll.json')
  const times = { opensAt: '+1h', closesAt: '+2h' }
  const poll = { name: 'The road', questions: DRAFT.questions, electorates: ['North', 'South'], ...times }
  writeFileSync(file, JSON.stringify(poll))
  const draft = ['election', 'draft', file, '--key', administratorKey, '--home', homes[0] ?? '']
  return (await psephosJson<{ poll: string }>(draft)).poll
}

describe('the observers’ pages of an election', () => {
  let skipTo: SkipPagesTo
  let town: PagesTown
  let later: string
  let poll: string
  let short: PreparedTownElection
  let page: Page
  const receipts: string[] = []

  aroundTests((runTests) =>
    withDirectoryAndClock(async (directory, skip) => {
      town = await aTownWithPages(join(directory, 'town'), 1)
      const browser = await startChromium()
      try {
        skipTo = skippingPages(browser, skip)
        page = await (
          await aContext(browser, { viewport: { width: 320, height: 640 }, locale: 'en-GB' })
        ).newPage()
        later = await draft(town, { ...DRAFT, name: 'Later vote' })
        poll = await aPoll(town)
        await runTests()
      } finally {
        await browser.close()
        await town.close()
      }
    }),
  )

  /**
   * Opens a page of the first node, and returns its text. Everybody can read the page, in every language, and
   * it has the expected tree.
   */
  async function textOf(address: string, heading: string, tree: string): Promise<string> {
    await page.goto('about:blank')
    await page.goto(`${town.pages[0]}results.html${address}`)
    await page.getByRole('heading', { level: 1, name: heading, exact: true }).waitFor()
    await page.locator('.waiting').first().waitFor({ state: 'detached' })
    await assertTree(page, tree)
    await unfoldAll(page)
    await assertLanguages(page, tree)
    return page.locator('main').innerText()
  }

  it('say what an election waits for, and from whom', async () => {
    const list = await textOf('', 'Elections', 'elections')
    assert.match(list, /Upcoming\s+The road \(2 groups of voters\)\s+Voting begins on \w+day.*\s+Later vote/)
    const draft = await textOf(`#${later}`, 'Later vote', 'election-being-prepared')
    assert.match(draft, /Upcoming\s+Voting begins on/i)
    assert.match(draft, /needs signatures from 2 of these registrars: registrar-1 and registrar-2/)
    assert.doesNotMatch(draft, /Turnout|Votes|\b0\b/)
    const road = await textOf(`#${poll}`, 'The road', 'poll')

    assert.match(road, /Groups of voters\s+North\s+South/)
  })

  it('say before the count in which order answers win ties', async () => {
    const questions = [{ question: 'Who?', answers: ['A', 'B'], method: 'schulze', tieOrder: ['B', 'A'] }]
    const uuid = await draft(town, { ...DRAFT, questions, opensAt: '+1h', closesAt: '+2h' })
    await page.goto('about:blank')
    await page.goto(`${town.pages[0]}results.html#${uuid}`)
    await page.getByText(/first in this order wins: .B. and .A.\./).waitFor({ state: 'attached' })
  })

  /** Has two people vote at home, and strikes off two who voted on paper, one of them the same. */
  async function vote({ uuid, credentials }: PreparedTownElection): Promise<void> {
    const open = await textOf(`#${uuid}`, 'Town vote', 'election-open')
    assert.match(open, /Voting now\s+Voting ends on .*\s+0 of 4 have voted/i)
    assert.match(open, /Voters on the list\s+4\s+Voters who voted\s+none/)
    assert.doesNotMatch(open, /Votes/)
    for (const [voter, answers] of [[1, 0] as const, [0, 1] as const].entries())
      receipts.push((await town.client.vote(uuid, credentials[voter] ?? '', [answers], MAX_WAIT_MS)).receipt)
    const list = join(town.directory, 'paper.csv')
    writeFileSync(list, 'voter 2\nvoter 3\n')
    const register = ['--register', join(town.directory, `letters-${uuid}`, 'register.csv')]
    for (const key of town.registrarKeys) {
      const options = [...register, '--yes', '--key', key, '--home', town.homes[0] ?? '']
      await psephosJson(['roll', 'strike', uuid, list, ...options])
    }
  }

  it('show no rows of zeros while people vote, then votes at home and on paper with their sum', async () => {
    short = await anElectionOpenAtOnce(town, 4, skipTo, { ...DRAFT, name: 'Town vote' })
    await vote(short)
    const { uuid } = short
    const count = join(town.directory, 'count.json')
    writeFileSync(count, '{"ballots": 2, "result": [[2, 0]]}')
    await textOf(`#${uuid}`, 'Town vote', 'election-with-votes')
    await skipToClosing(town, uuid, skipTo)
    // The page asks again by itself.
    await page.getByText('The paper ballots are not counted yet').waitFor()
    for (const key of town.registrarKeys)
      await psephosJson([
        'election',
        'paper',
        uuid,
        count,
        '--yes',
        '--key',
        key,
        '--home',
        town.homes[0] ?? '',
      ])
    const text = await textOf(`#${uuid}`, 'Town vote', 'result')
    assert.match(text, /Answer\s+Electronic\s+On paper\s+Sum\s+Share\s+Yes\s+1\s+2\s+3\s+100\.0%/)
    assert.match(text, /Voters who voted electronically\s+1\s+Voters who voted on paper\s+2/)
    assert.match(text, /Turnout: 3 of 4 on the roll \(75\.0%\)/)
  })

  it('leave it to the voters’ page to say which ballot does not count', async () => {
    const browser = page.context().browser()!
    assert.deepEqual(await checkReceipts(browser, `${town.pages[0]}#${short.uuid}`, receipts), {
      'This ballot does not count, because you voted on paper': 1,
      'Your ballot counts': 1,
    })
  })

  it('recount an election from its nodes, and save a record that anybody can recount', async () => {
    await textOf(`#${short.uuid}/recount`, 'Recount: Town vote', 'recount-of-election')
    await page.getByRole('contentinfo').getByText('One institution alone').waitFor()
    await page.getByRole('button', { name: 'Recount here' }).click()
    await page.getByText('The recount gives the certified result.').waitFor()
    await page.locator('.waiting').first().waitFor({ state: 'detached' })
    const text = await page.locator('main').innerText()
    assert.match(text, /Answer\s+Recounted\s+Certified\s+Yes\s+1\s+1\s+No\s+0\s+0/)
    assert.match(
      text,
      /1 electronic ballot from somebody who also voted on paper.*no other ballot is missing/,
    )
    const saving = page.waitForEvent('download')
    await page.getByRole('link', { name: 'Save the archive' }).click()
    const file = await (await saving).path()
    assert.equal(auditArchive(new Uint8Array(readFileSync(file))).ok, true)
    // The network certifies that a file from elsewhere is the record.
    await page.getByRole('button', { name: 'Recount a file' }).click()
    await page.locator('#file').setInputFiles(file)
    await page.getByText('The recount gives the certified result.').waitFor()
    assert.doesNotMatch(text, /This recount did not check/)
    assert.match(await page.locator('main').innerText(), /This recount did not check changes of plans/)
  })

  it('tell who did what, without telling when somebody voted', async () => {
    const text = await textOf(`#${short.uuid}/records`, 'Who did what: Town vote', 'records')
    assert.match(text, /administrator \(administrator\) drafted the election/)
    assert.match(text, /registrar-2 \(registrar\) struck off 2 voters who voted on paper/)
    assert.match(text, /The voting ended with 2 ballots/)
    assert.doesNotMatch(text, /Ballots by day/)
  })

  it('say what to do if there is no such election', async () => {
    await textOf('#GnV4KBVfcnFcae', 'Elections', 'no-such-election')
    await page.getByText(/This vote was not found/).waitFor()
  })
})
