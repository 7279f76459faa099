/** A town with one validator and two desks, and how its two clerks and its voters find their way. */

import assert from 'node:assert/strict'
import { cpSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { startDesk } from '../../../apps/desk/server.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aClerk, atTasks, type BrowserClerk } from '../../support/browser/clerk.ts'
import { aContext, type SkipPagesTo, skippingPages } from '../../support/browser/clock.ts'
import { type PagesTown, startWithPages } from '../../support/browser/town.ts'
import { someOffices } from '../../support/processes/town.ts'
import { signTask, untilFresh } from '../../tools/rehearse/steps.ts'
import { ScreenChecker, TELEPHONE } from './screens.ts'
import { twoDesks } from './settled.ts'

export const NAME = 'Millbrook town election'

export interface TownSceneOptions {
  readonly out?: string | undefined
  /** Whether axe checks each new kind of page, even without pictures. */
  readonly checksAccess?: boolean
}

export interface TownScene {
  readonly town: PagesTown
  readonly browser: Browser
  /** The administrator, who is also the first registrar. */
  readonly pat: BrowserClerk
  /** The second registrar. */
  readonly sam: BrowserClerk
  readonly screens: ScreenChecker
  readonly skipTo: SkipPagesTo
  /** The folders of Pat's and Sam's desks. */
  readonly folders: readonly string[]
  /** Deletes a clerk's whole folder, and opens an empty desk. Returns the paths of the copies of the keys. */
  replaceDesk(clerk: BrowserClerk): Promise<string[]>
}

/** Calls `use` in a running town. Fails afterwards if a screen has broken a rule. */
export function withScene(
  { out, checksAccess = false }: TownSceneOptions,
  use: (scene: TownScene) => Promise<void>,
): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const names = { registrarNames: ['Pat Lane', 'Sam Reed'] }
    const town = await startWithPages(
      await someOffices(join(directory, 'town'), 1, ['--name', 'Millbrook'], names),
    )
    const browser = await startChromium()
    const desks = [...(await twoDesks(town))]
    const folders = ['first-desk', 'second-desk'].map((name) => join(town.directory, name))
    const screens = new ScreenChecker(out)
    const clerkAt = async (url: string): Promise<BrowserClerk> => {
      const clerk = await aClerk(browser, url, !checksAccess, (page) => screens.atDesk(page))
      await clerk.page.waitForURL(/\/elections$/)
      screens.follow(clerk.page)
      return clerk
    }
    try {
      const [pat, sam] = [await clerkAt(desks[0]!.url), await clerkAt(desks[1]!.url)]
      const replaceDesk = async (clerk: BrowserClerk): Promise<string[]> => {
        const index = clerk === pat ? 0 : 1
        const folder = folders[index]!
        const stick = `${folder}-stick`
        await clerk.page.goto('about:blank')
        await desks[index]!.stop()
        cpSync(join(folder, 'keys'), stick, { recursive: true })
        rmSync(folder, { recursive: true })
        desks[index] = await startDesk({ folder })
        await clerk.page.goto(desks[index].url)
        return readdirSync(stick).map((office) => join(stick, office, `${office}.key`))
      }
      await use({
        town,
        browser,
        pat,
        sam,
        screens,
        folders,
        replaceDesk,
        skipTo: skippingPages(browser, skipTo),
      })
      screens.faults.push(...pat.complaints, ...sam.complaints)
    } catch (cause) {
      const pages = browser.contexts().flatMap((context) => context.pages())
      const texts = await Promise.all(pages.map((page) => page.locator('body').innerText()))
      throw new Error(`${cause}\nThe windows showed:\n${[...texts, ...screens.faults].join('\n-----\n')}`, {
        cause,
      })
    } finally {
      await browser.close()
      for (const desk of desks) await desk.stop()
      await town.close()
    }
    assert.deepEqual(screens.faults, [])
  })
}

/** Returns the sums of both clerks' counts. */
function countsOf({ pat, sam }: TownScene): BrowserClerk['counts'] {
  const sum = (key: keyof BrowserClerk['counts']): number => pat.counts[key] + sam.counts[key]
  return { passphrases: sum('passphrases'), signatures: sum('signatures'), files: sum('files') }
}

/** Checks the effort of `work`. The keys must be locked before it, and each clerk unlocks them once. */
export async function sitting<T>(
  scene: TownScene,
  { signatures, files }: Omit<BrowserClerk['counts'], 'passphrases'>,
  work: () => Promise<T>,
): Promise<T> {
  const before = countsOf(scene)
  const outcome = await work()
  assert.deepEqual(countsOf(scene), {
    passphrases: before.passphrases + 2,
    signatures: before.signatures + signatures,
    files: before.files + files,
  })
  return outcome
}

/** Opens the task list by the shortest way, and checks that it names `due` among the things that wait. */
export async function findDue(clerk: BrowserClerk, due: string | RegExp): Promise<void> {
  const { page } = clerk
  const back = 'All tasks'
  await untilFresh()
  if (page.url().includes('/election?')) await page.reload()
  else if (await page.getByRole('link', { name: back }).isVisible()) await clerk.click(back)
  else for (const name of ['Elections', NAME]) await clerk.click(name)
  await atTasks(clerk)
  assert.doesNotMatch(await page.locator('main').innerText(), /nothing to do/)
  await page.locator('#due').getByText(due).first().waitFor()
  await clerk.look()
}

/** Presses the button of a task that must be waiting. */
export async function doTask(clerk: BrowserClerk, task: string): Promise<void> {
  await findDue(clerk, task)
  await clerk.click(task)
}

/** Pat completes the open form of a change, and both registrars sign. */
export async function agreeOn({ pat, sam }: TownScene, reason: string): Promise<void> {
  await pat.type('Reason', reason)
  await pat.click('Continue')
  await pat.sign('Sign this change')
  await pat.sees('Requested, but not yet in force')
  await pat.look()
  await doTask(sam, 'Decide on a requested change')
  await sam.sees(reason)
  await sam.sign('Sign this change')
  await sam.sees('Changes after publication')
}

/** Both registrars find a task, and sign on its page. */
export async function bothSign({ pat, sam }: TownScene, task: Parameters<typeof signTask>[1]): Promise<void> {
  for (const clerk of [pat, sam]) {
    await findDue(clerk, task)
    await signTask(clerk, task)
  }
}

export async function recordOnce(
  { town }: TownScene,
  uuid: string,
  isReached: (record: ElectionRecord) => boolean,
): Promise<ElectionRecord> {
  return (await town.client.waitFor(uuid, isReached, MAX_WAIT_MS)).record
}

/** Opens a letter's link on a new, small telephone. */
export async function scan({ browser }: TownScene, link: string): Promise<Page> {
  const page = await (await aContext(browser, { viewport: TELEPHONE, locale: 'en-GB' })).newPage()
  await page.goto(link)
  return page
}

/** Presses buttons on a telephone, and checks the screen before each. */
export async function press({ screens }: TownScene, page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) {
    await page.getByRole('button', { name }).waitFor()
    await screens.onTelephone(page)
    await page.getByRole('button', { name }).click()
  }
}

/** Waits for a text on a telephone, checks the screen, and closes its window. */
export async function leaveAt({ screens }: TownScene, page: Page, text: string | RegExp): Promise<void> {
  await page.locator('main').getByText(text).first().waitFor()
  await screens.onTelephone(page)
  await page.context().close()
}
