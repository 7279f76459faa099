/** The README's pictures: three phones with a question, the receipt and the result, and two pages of the desk. */
import type { Page } from 'playwright-core'
import { TEXTS as DESK } from '../../apps/locales/compiled/desk.ts'
import { TEXTS } from '../../apps/locales/compiled/vote.ts'
import { findAddress, press, runScene, TELEPHONE, takeScreenshot, WINDOW } from './studio.ts'

async function vote(page: Page): Promise<readonly Buffer[]> {
  await press(page, TEXTS.start)
  await press(page, TEXTS.next)
  await page.getByRole('radio').first().check()
  const question = await takeScreenshot(page)

  await press(page, TEXTS.next)
  await page.getByRole('radio', { name: 'Yes' }).check()
  await press(page, TEXTS.next)
  await press(page, TEXTS.cast)
  await page.getByRole('heading', { name: TEXTS.done }).waitFor()
  return [question, await takeScreenshot(page)]
}

await runScene(async (studio) => {
  const t = DESK.practice
  const clerk = await studio.openPractice()
  const voter = await studio.openPage(await findAddress(clerk, t.vote), TELEPHONE)
  const overview = await takeScreenshot(clerk)
  const screens = await vote(voter)

  const results = await findAddress(clerk, t.observe)
  await press(clerk, t.close)
  await press(clerk, t.result)
  await voter.goto(results)
  for (const page of [clerk, voter]) await page.getByRole('table').first().waitFor()

  await studio.save('voting', [...screens, await takeScreenshot(voter)], TELEPHONE)
  await studio.save('desk', [overview, await takeScreenshot(clerk)], WINDOW)
})
