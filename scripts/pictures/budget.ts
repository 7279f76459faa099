/** The picture of a budget's ballot: the first projects, a search at the limit, and the basket. */
import { PROJECTS, serveCity } from '../../test/browser/vote/city.ts'
import { LETTER } from '../../test/browser/vote/club.ts'
import { press, runScene, TELEPHONE, takeScreenshot } from './studio.ts'

await runScene(async (studio) => {
  const site = await serveCity({ spending: { max: 200_000 } })
  studio.defer(site.close)
  const page = await studio.openPage(site.origin + LETTER, TELEPHONE)
  // The picture shows the page as voters get it, without the mark of a trial.
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('body::before { display: none } :root { --pinned: 0px }')
    document.adoptedStyleSheets.push(sheet)
  })
  const shoot = async (): Promise<Buffer> => {
    await page.locator('.project:visible').first().locator('.is-painted').waitFor()
    await page.evaluate(() => (document.activeElement as HTMLElement).blur())
    return takeScreenshot(page)
  }

  await press(page, 'Start')
  await press(page, 'Continue')
  const first = await shoot()

  for (const project of [0, 3, 5]) await page.getByRole('checkbox', { name: PROJECTS[project]! }).check()
  await page.getByRole('searchbox').fill('cycle lakowa')
  const search = await shoot()

  await page.getByRole('searchbox').fill('fifty river')
  await page.locator('#basket').click()
  await studio.save('budget-ballot', [first, search, await shoot()], TELEPHONE)
})
