/** Two registrars each type the totals of several ballot papers once. */
import { strict as assert } from 'node:assert'
import { agreedTotals } from '../../../core/ledger/paper/paper-totals.ts'
import type { PaperTotals } from '../../../core/ledger/types.ts'
import { withPapers } from '../../support/desk/ballot-papers.ts'
import { atADesk, type DeskBrowser, type DeskReply } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { soon } from '../../support/desk/ending.ts'
import { aPaperElection } from '../../support/desk/paper-ballots.ts'
import { assertShows, shows } from '../../support/desk/shows.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { strikeOff } from '../../support/ledger/endings.ts'
import * as b from '../../support/ledger/ledger-builders.ts'

const TOTALS: PaperTotals = { ballots: 170, counts: [[97n, 73n]] }

const words = ({ text }: DeskReply): string => text.replace(/(<[^>]+>|\s)+/g, ' ')

const sheet = (prefix: string, yes: number, no: number): Record<string, string> => ({
  [`${prefix}ballots`]: `${yes + no}`,
  [`${prefix}votes-1-1`]: `${yes}`,
  [`${prefix}votes-1-2`]: `${no}`,
})

const type = (browser: DeskBrowser, { text }: DeskReply, fields: object): Promise<DeskReply> =>
  browser.send('totals', { ...formFields(text), ...fields, does: 'type' })

describe('paper totals that two registrars sign', () => {
  it('are typed once and blind on one form, which can leave a paper out and correct another', () =>
    withPapers(
      async ({ browser, chain, records, id: election }) => {
        const roll = b.aRoll(180)
        for (const { draft } of records()) {
          const { draft: _, ...steps } = b.aPreparation(chain.networkId, draft, roll)
          b.extend(chain, Object.values(steps).flat())
        }
        b.extend(chain, [], records()[0]!.draft.opensAt)
        b.closeElection(chain, records()[0]!.draft.uuid)
        for (const { draft } of records())
          b.extend(chain, [b.aPaperCount(chain, draft.uuid, 'registrar 2', TOTALS)])
        for (const path of ['election', 'changes', 'release', 'result', 'totals'])
          assert.doesNotMatch(
            words(await browser.open(`${path}?election=${election}`)),
            / (170|97|73)\b/,
            path,
          )
        const form = await browser.open(`totals?election=${election}`)
        assert.equal(signingForm(form.text), undefined)
        assert.equal((await type(browser, form, {})).status, 422)
        assert.equal((await type(browser, form, { ...sheet('p1-', 97, 73), 'p2-ballots': '3' })).status, 422)
        const preview = await type(browser, form, { ...sheet('p1-', 97, 73), ...sheet('p2-', 73, 97) })
        assertShows(
          words(preview),
          [texts.paperTotals.later, 'South'],
          officeTexts.totals.unread({ registrar: 'registrar 2' }),
        )
        assertShows(
          words(await browser.sign(preview)),
          'South',
          'North',
          officeTexts.totals.otherTotals(),
          'Yes 73 97',
        )
        assert.deepEqual(records().map(agreedTotals), [TOTALS, undefined, undefined])
        const again = await browser.send('totals', { election, does: 'restart', paper: 'p2-' })
        const mended = { 'p2-votes-1-1': '97', 'p2-votes-1-2': '73', ...sheet('p3-', 97, 73) }
        await browser.sign(await type(browser, again, mended))
        assert.deepEqual(records().map(agreedTotals), [TOTALS, TOTALS, TOTALS])
      },
      { paper: true, reconcile: true },
    ))

  for (const isSame of [true, false])
    it(`are compared when a locked desk signs, which then ${isSame ? 'releases the count' : 'shows the difference'}`, () =>
      atADesk(async ({ browser, chain }) => {
        const draft = aDraftWith({ provisions: { paper: true, release: true, reconcile: true } }, soon(chain))
        const election = b.anOpenElection(chain, { voters: 24, draft })
        strikeOff(chain, election, ...Array(12).keys())
        b.extend(chain, [], b.recordOf(chain, election).draft.closesAt)
        const totals = { ballots: 12, counts: [[5n, 7n]] }
        b.extend(chain, [b.aPaperCount(chain, election, 'registrar 2', totals)])

        const page = `totals?election=${election}`
        const preview = await type(
          browser,
          await browser.open(page),
          isSame ? sheet('', 5, 7) : sheet('', 7, 5),
        )
        assertShows(words(preview), officeTexts.totals.unread(), officeTexts.totals.signAndRelease())
        assert.equal(shows(await browser.sign(preview), officeTexts.totals.differ), !isSame)

        const record = b.recordOf(chain, election)
        const waiting = record.requests!.waiting.map(({ act }) => act.kind)
        assert.deepEqual(
          [agreedTotals(record), waiting],
          isSame ? [totals, ['release']] : [undefined, ['totals', 'totals']],
        )
        await browser.send('lock', {})
        assert.equal(
          shows(words(await browser.open(page)), officeTexts.totals.otherTotals(), ['Yes', 7, 5]),
          !isSame,
        )
      }))

  it('are agreed although both registrars have made a request at the same time', () =>
    atADesk(async ({ browser, chain, restart }) => {
      const election = aPaperElection(chain, { draft: { questions: b.QUESTIONS } })
      const totals = { ballots: 5, counts: [[3n, 2n]] }
      const late = b.aPaperCount(chain, election, 'registrar 2', totals)
      const page = `totals?election=${election}`
      await browser.sign(await type(browser, await browser.open(page), sheet('', 3, 2)))
      b.extend(chain, [late])
      const later = await restart()
      await later.sign(await later.open(page))
      assert.deepEqual(agreedTotals(b.recordOf(chain, election)), totals)
    }))
})
