/** The picture of the voters' guide: the first page, the review of the choices, and the receipt. */
import { TEXTS as DESK } from '../../apps/locales/compiled/desk.ts'
import { TEXTS } from '../../apps/locales/compiled/vote.ts'
import { findAddress, press, runScene, takeScreenshot } from './studio.ts'

/** Tall enough for the whole review, and for the receipt down to its tracker. */
const TALL_TELEPHONE = { width: 390, height: 1040 }

await runScene(async (studio) => {
  const clerk = await studio.openPractice()
  const page = await studio.openPage(await findAddress(clerk, DESK.practice.vote), TALL_TELEPHONE)
  await page.getByRole('button', { name: TEXTS.start }).waitFor()
  const first = await takeScreenshot(page)

  await press(page, TEXTS.start)
  await press(page, TEXTS.next)
  await page.getByRole('radio').first().check()
  await press(page, TEXTS.next)
  await page.getByRole('radio', { name: 'Yes' }).check()
  await press(page, TEXTS.next)
  await page.getByRole('button', { name: TEXTS.cast }).waitFor()
  const review = await takeScreenshot(page)

  await press(page, TEXTS.cast)
  await page.getByRole('heading', { name: TEXTS.done }).waitFor()
  await studio.save('voters', [first, review, await takeScreenshot(page)], TALL_TELEPHONE)
})
