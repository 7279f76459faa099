/** A clerk writes an election with many candidates, their statements and pictures, and the town's logo. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { profileOf } from '../../../apps/desk/store/draft.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { newViolationsOf } from '../../support/browser/kinds.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'
import { aDocument, aLogo, aPortrait } from '../../support/ledger/appearance.ts'

const NAMES = Array.from({ length: byDepth(12, 30) }, (_, i) => `Candidate ${i + 1}`)

const aFile = (name: string, bytes: Uint8Array): { name: string; mimeType: string; buffer: Buffer } => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: Buffer.from(bytes),
})

/** Does something that loads another page, and waits for that page. */
async function leave(page: Page, act: () => Promise<void>): Promise<void> {
  await Promise.all([page.waitForEvent('load'), act()])
}

const press = (page: Page, name: string): Promise<void> =>
  leave(page, () => page.getByRole('button', { name, exact: true }).last().click())

const choose = (page: Page, id: string, ...files: ReturnType<typeof aFile>[]): Promise<void> =>
  leave(page, () => page.locator(`#${id}`).setInputFiles(files))

/**
 * Waits for a text, and until its page has loaded. A page reloads by itself when background work ends, and
 * `leave` would take that late `load` event for the next page's.
 */
async function sees(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor()
  await page.waitForLoadState()
  assert.deepEqual(await newViolationsOf(page), [], text)
}

describe("the desk's editor", () => {
  before(function () {
    requireChromium(this)
  })

  it('takes many candidates and their pictures at once, and moves one by keyboard', () =>
    atADesk(async (scene) => {
      const chromium = await startChromium()
      try {
        const { election, stored } = await anEditor(scene, 'several')
        const page = await openTab(await chromium.newContext(), scene.browser, `draft?election=${election}`)
        await press(page, 'Name, logo and colour')
        await page.getByLabel('Name of your town').fill('Town of Marathon')
        await page.getByLabel('Pick a colour').fill('#66cc88')
        await choose(page, 'newLogo', aFile('logo.png', aLogo()))
        await sees(page, 'too light')
        await press(page, 'Use the darker shade')
        await press(page, 'Save')
        await leave(page, () => page.getByRole('link', { name: 'Ballot', exact: true }).click())
        await page.getByText('More options').click()
        await choose(page, 'document-1-file', aFile('Notice.pdf', aDocument()))
        await page
          .locator('#paste-1')
          .fill(NAMES.map((name) => `${name}\t${name} wants a **bridge**.`).join('\n'))
        await page.getByLabel('second column').selectOption('statement')
        await press(page, 'Add these answers')
        const pictures = NAMES.map((name, i) => aFile(`${name}.jpg`, i === 3 ? utf8('<svg/>') : aPortrait(i)))
        await choose(page, 'pictures-1', ...pictures)
        await sees(page, 'Candidate 4.jpg: This is an SVG drawing')
        await choose(page, 'picture-1-4-file', aFile('better.jpg', aPortrait(3)))
        assert.equal(await page.locator('#cost-1-1').isVisible(), false)
        const third = profileOf(stored().questions[0]!.answers[2]!)
        await page.getByLabel('Move answer 3 of question 1 up').focus()
        for (const answer of [3, 2]) {
          await page.locator(`#up-answer-1-${answer}:focus`).waitFor()
          await leave(page, () => page.keyboard.press('Enter'))
        }
        assert.deepEqual(stored().questions[0]!.answers[0], third)
        await page
          .frameLocator('iframe')
          .locator('main canvas')
          .nth(NAMES.length - 1)
          .waitFor()
        await leave(page, () => page.getByRole('link', { name: 'Review' }).click())
        await sees(page, 'Notice (PDF)')
        const drawn = await page.evaluate(
          () => [...document.images].filter((one) => one.naturalWidth > 0).length,
        )
        assert.equal(drawn, NAMES.length + 1)
      } finally {
        await chromium.close()
      }
    }))
})
