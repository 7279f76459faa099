/** A declaration as a clerk prints it: in a browser, out of a file. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { DESK_LANGUAGES } from '../../apps/locales/languages.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { withChainCommands } from '../support/client/chain-commands.ts'
import { aDeclaredMayor } from '../support/client/declared.ts'

describe('a declaration in a browser', () => {
  before(function () {
    requireChromium(this)
  })

  it('prints on one sheet in every language, also with twelve candidates', async () => {
    const { chain, uuid } = aDeclaredMayor()
    const browser = await startChromium()
    try {
      const page = await browser.newPage()
      await withChainCommands(chain, async ({ run, path }) => {
        for (const language of DESK_LANGUAGES) {
          const file = path(`${language}.html`)
          await run('records', uuid, '--declaration', file, '--language', language)
          await page.goto(pathToFileURL(file).href)
          const border = await page
            .locator('.declared')
            .evaluate((box) => getComputedStyle(box).borderTopStyle)
          assert.equal(border, 'solid', 'the policy lets its own style pass')
          await page.locator('.votes tbody').evaluate((rows) => {
            while (rows.children.length < 12) rows.append(rows.children[0]!.cloneNode(true))
          })
          const pdf = (await page.pdf({ format: 'A4' })).toString('latin1')
          assert.equal(pdf.match(/\/Type\s*\/Page\b/g)?.length, 1, language)
        }
      })
    } finally {
      await browser.close()
    }
  })
})
