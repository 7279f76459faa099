/** The pictures of the clerks' guide: the ways in, a list of tasks, and a ballot paper with too few ballots. */
import type { Page } from 'playwright-core'
import { TEXTS } from '../../apps/locales/compiled/desk.ts'
import { openTab } from '../../test/support/browser/clerk.ts'
import { atADesk, type DeskScene } from '../../test/support/desk/desk.ts'
import { aCouncilVote, castCouncilBallots } from '../../test/support/desk/short-paper.ts'
import { extend } from '../../test/support/ledger/ledger-builders.ts'
import { findAddress, press, runScene, type Studio, takeScreenshot, WINDOW } from './studio.ts'

async function showPractice(studio: Studio): Promise<void> {
  const t = TEXTS.practice
  const clerk = await studio.openDesk()
  await clerk.getByRole('button', { name: t.try }).waitFor()
  const entrance = await takeScreenshot(clerk)
  await press(clerk, t.try)
  const tasks = await findAddress(clerk, t.tasks)
  await studio.save('clerks-start', [entrance, await takeScreenshot(clerk)], WINDOW)

  await clerk.goto(tasks)
  const voting = await takeScreenshot(clerk)
  await press(clerk, t.overview)
  await press(clerk, t.close)
  await findAddress(clerk, t.result)
  await clerk.goto(tasks)
  await studio.save('clerks-tasks', [voting, await takeScreenshot(clerk)], WINDOW)
}

function showShortPaper(studio: Studio): Promise<void> {
  const show = async ({ browser, chain }: DeskScene): Promise<void> => {
    const vote = aCouncilVote(chain)
    castCouncilBallots(chain, vote)
    extend(chain, [], vote.closesAt)

    const context = await studio.browser.newContext({
      viewport: WINDOW,
      deviceScaleFactor: 1.5,
      locale: 'en-GB',
    })
    const open = (path: string): Promise<Page> => openTab(context, browser, `${path}?election=${vote.id}`)
    const screens = [
      await takeScreenshot(await open('election')),
      await takeScreenshot(await open('count-others')),
    ]
    await studio.save('clerks-short-paper', screens, WINDOW)
  }
  // The first registrar's desk would ask for the voting codes, which this scene makes without a desk.
  return atADesk(show, { registrar: 'registrar 2' })
}

await runScene(async (studio) => {
  await showPractice(studio)
  await showShortPaper(studio)
})
