/** Opens all pages of the desk in each phase of an election whose zone differs from this machine's. */

import { strict as assert } from 'node:assert'
import { PAGES } from '../../../apps/desk/pages/index.ts'
import { createFormat } from '../../../client/format/format.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { succeeded } from '../../support/desk/ballot-papers.ts'
import { type DeskBrowser, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertShows, type Shown } from '../../support/desk/shows.ts'
import { LIST, withSpares } from '../../support/desk/spares.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { agreeOn, declaring } from '../../support/ledger/endings.ts'
import { aDecryption, closeElection, extend } from '../../support/ledger/ledger-builders.ts'

const timeZone = 'Asia/Kathmandu'
const at = (ms: number): string => createFormat('en').timeWithZone(ms, timeZone)

/** Checks each page that shows something else with the election's id than without it. Returns these pages. */
async function checkAll(browser: DeskBrowser, election: string): Promise<ReadonlyMap<string, string>> {
  const titleOf = (text: string): string => /<h1>(.*?)<\/h1>/.exec(text)?.[1] ?? ''
  const pages = new Map<string, string>()
  for (const { path } of PAGES.filter(({ path }) => !/^vote\b|^(?:letters|declaration)-file$/.test(path))) {
    const { text, page } = await browser.open(
      `${path}?election=${election}&what=codes&mailing=notice&act=cancel`,
    )
    if (!text.includes('<main id="main">') || !page.includes(election)) continue
    if (titleOf(text) === titleOf((await browser.open(path)).text)) continue
    assert.match(text, /<title>[^<]*Club.*(?:<h1>Club<|class="subject"><bdi>Club<)/s, path)
    for (const [time] of text.matchAll(/ at \d\d?:\d\d.{0,13}/g)) assertShows(time, 'GMT+5:45')
    pages.set(path, text)
  }
  assert.ok(pages.size > 15, `${[...pages.keys()]}`)
  return pages
}

describe('every page of the desk', () => {
  it('names its election, uses its zone, shows deadlines and marks final steps', () =>
    withSpares(
      async (scene) => {
        const { uuid: election, browser, save, chain } = scene
        const { opensAt, closesAt } = scene.record().draft
        let pages = await checkAll(browser, election)
        const assertOnPages = (part: Shown, ...paths: readonly string[]): void => {
          for (const path of paths) assertShows(pages.get(path)!, part)
        }
        assertOnPages(
          [texts.deadlines.plain({ time: at(opensAt) }), texts.deadlines.vital],
          'voters',
          'codes',
        )
        assertOnPages(texts.deadlines.vital, 'election')
        assert.equal(pages.get('election')?.split(at(opensAt)).length, 2)
        assert.ok((await browser.open('elections')).text.includes(at(opensAt)))
        const preview = await previewList(browser, { election, list: utf8(LIST) })
        await browser.send('voters', { election, does: 'take', seen: formFields(preview.text).seen! })
        assertShows(await browser.open(`codes?election=${election}`), officeTexts.signing.finalLater)
        await browser.send('codes', { election, passphrase })
        await save('register.csv', (await browser.open(`roll?election=${election}&register=1`)).bytes)
        succeeded(
          await scene.cosign(
            await save('roll.json', (await browser.open(`roll?election=${election}`)).bytes),
          ),
        )

        scene.open()
        pages = await checkAll(await scene.restart(), election)
        assertOnPages(texts.deadlines.plain({ time: at(closesAt) }), 'paper', 'mail')
        assertOnPages(texts.deadlines.post(), 'election', 'letters')
        assertOnPages(at(closesAt), 'election', 'all-voters', 'draft')

        closeElection(chain, election)
        for (const { name } of scene.record().draft.trustees)
          extend(chain, [aDecryption(chain, election, name)])
        pages = await checkAll(await scene.restart(), election)
        assertOnPages([texts.elections.next, texts.elections.tasks.provisional], 'election')
        assertOnPages(officeTexts.signing.finalLater, 'declare')
        assertOnPages(at(closesAt), 'result')
        assertOnPages(officeTexts.signing.final, 'destroy')
        agreeOn(chain, election, declaring())
        const last = await scene.restart()
        await last.send('declaration', { election })
        await last.send('result', { election })
        assertShows(await last.open(`election?election=${election}`), [
          texts.elections.next,
          texts.elections.tasks['put-away'],
        ])
        const report = await last.open(`kept?election=${election}&file=report.html`)
        assert.match(report.text, /\d\d:\d\d \(Asia\/Kathmandu, UTC\+05:45\)/)
      },
      { timeZone, closesAt: new Date(Date.now() + 400_000).toISOString() },
    ))

  it('explains a lapsed election in the language of the clerk, and advises a call if no node answers', () =>
    withSpares(async ({ uuid, browser, chain, record, silence, restart }) => {
      extend(chain, [], record().draft.opensAt)
      const { text } = await browser.send('language', { language: 'de', place: `election?election=${uuid}` })
      assert.match(text, /nicht rechtzeitig unterschrieben.*<details>.*nicht bereit/s)
      const weights = await previewList(browser, {
        election: uuid,
        pasted: 'Name,Weight\nA,2\nB,1\nC,1\nD,1',
      })
      assert.match(weights.text, /Das Ergebnis kann für 4 von 4/)
      await silence()
      assert.match((await (await restart()).open('elections')).text, /id="silence">[^<]*Rufen Sie/)
    }))
})
