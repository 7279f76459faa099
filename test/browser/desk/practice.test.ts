/** A newcomer's way from the desk's first screen to a result, by what the screens say. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { lockFileOf } from '../../../apps/desk/instance-lock.ts'
import { TEXTS } from '../../../apps/locales/compiled/vote.ts'
import { pathExists } from '../../../node/home/home.ts'
import { deskArchive, FOLDER } from '../../../scripts/desk-archive/archive.ts'
import { SYSTEMS } from '../../../scripts/desk-archive/systems.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { aClerk, type BrowserClerk } from '../../support/browser/clerk.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { aBrowser } from '../../support/desk/desk.ts'
import { unpack } from '../../support/desk/unpack.ts'
import { requireBuild, until } from '../../support/processes/processes.ts'
import { LINUX, skipWithout } from '../../support/programs/needs.ts'

const NOTICE = 'Practice: this is not a real election.'

/** Follows a link into a new tab, which must say that it is a practice. */
async function tabOf(clerk: BrowserClerk, link: string): Promise<Page> {
  const [page] = await Promise.all([clerk.page.context().waitForEvent('page'), clerk.click(link)])
  await page.getByText(NOTICE).waitFor()
  return page
}

async function vote(clerk: BrowserClerk): Promise<void> {
  const page = await tabOf(clerk, 'Vote now')
  const { start, next, cast } = TEXTS
  for (const name of [start, next, /Mei Tanaka/, next, /^Yes/, next, cast]) {
    clerk.effort.clicks++
    await page.getByRole(typeof name === 'string' ? 'button' : 'radio', { name, exact: true }).click()
  }
  await page.getByRole('heading', { name: 'You have voted' }).waitFor()
  assert.ok(await page.getByText(NOTICE).isVisible())
  assert.deepEqual(await axeViolations(page), [])
  assert.match(await page.evaluate(() => localStorage.getItem('psephos-receipts') ?? ''), /practice-receipt/)
  await page.close()
}

async function practise(url: string): Promise<void> {
  const browser = await startChromium()
  try {
    const clerk = await aClerk(browser, url)
    await clerk.click('Try it on this computer')
    await vote(clerk)
    assert.deepEqual(clerk.effort, { clicks: 9, fields: 0 })
    await clerk.sees('People who have voted: 21')
    await clerk.sees(/You have voted as \W?Alex Archer/)
    assert.deepEqual(await clerk.page.locator('main :is(button, .button):not(.secondary)').allInnerTexts(), [
      'Close it now',
    ])
    const letter = await tabOf(clerk, 'See your letter')
    assert.match(await letter.locator('main').innerText(), /Town of Millbrook.*Alex Archer/s)
    await letter.close()
    const observers = await tabOf(clerk, 'See what observers see')
    await observers.getByRole('heading', { name: 'Millbrook town election' }).waitFor()
    await observers.close()
    await clerk.click('Close it now')
    await clerk.click('See the result')
    await clerk.sees(/21 of 30/)
    await clerk.sees(NOTICE)
    await clerk.click(/^(?:Record the lot|Declare the result)$/)
    await clerk.page
      .getByRole('heading', { level: 1, name: /^(?:Record the lot|Declare the result)$/ })
      .waitFor()
    // The neighbours vote at random, so candidates can be tied.
    const places = await clerk.page.getByLabel(/^Place \d/).all()
    for (const [i, place] of places.entries()) await place.selectOption({ index: i + 1 })
    if (places.length > 0) await clerk.click('Continue')
    await clerk.sign('Declare the result')
    await clerk.sees('The result is declared')
    await clerk.click('Leave the practice')
    await clerk.sees('I have an invitation')
    assert.equal(await clerk.page.getByText(NOTICE).count(), 0)
    assert.deepEqual(clerk.complaints, [])
  } finally {
    await browser.close()
  }
}

describe('a newcomer at the desk', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('votes in a practice election with nine clicks and declares its result, with nothing but the download for Linux', function () {
    skipWithout(this, LINUX)
    return inTemporaryDirectory(async (directory) => {
      // A copy of Node.js would not start if its shared libraries lie beside the original.
      const node = Buffer.from(`#!/bin/sh\nexec '${process.execPath}' "$@"\n`)
      const runtime = { node, licence: new Uint8Array(1) }
      unpack(deskArchive(SYSTEMS.linux!, runtime, 0), directory)
      const env = { HOME: directory, PATH: join(directory, 'path') }
      mkdirSync(env.PATH)
      symlinkSync('/usr/bin/dirname', join(env.PATH, 'dirname'))
      assert.equal(spawnSync(join(directory, FOLDER, 'Open the desk.sh'), { env }).status, 0)
      const lock = lockFileOf(join(directory, 'psephos-desk'))
      const url = /url=([^"]+)/.exec(readFileSync(lock, 'utf8'))![1]!
      await practise(url).finally(async () => (await aBrowser(url)).send('practice/close', {}))
      await until('the end of the desk', async () => ((await pathExists(lock)) ? undefined : true))
    })
  })
})
