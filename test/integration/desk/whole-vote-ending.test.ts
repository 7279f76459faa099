/** Several ballot papers end as one vote: one table, release, recount, form for lots and declaration. */

import { strict as assert } from 'node:assert'
import { unzipSync } from 'fflate'
import { verifyDeclaration } from '../../../apps/office/documents/report/declaration.ts'
import { aClosedTown, aCountedTown, declareTown } from '../../support/client/town-night.ts'
import { atADesk, type DeskReply } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { assertVerifies } from '../../support/desk/dossier.ts'
import { agreeOnTotals, duePages } from '../../support/desk/ending.ts'
import { visibleHtml } from '../../support/desk/page-rules.ts'
import { assertLacks, assertShows, mistakeAt } from '../../support/desk/shows.ts'
import { problemCodes } from '../../support/desk/signing.ts'
import { signingForm } from '../../support/desk/signing-form.ts'
import { changeTexts, officeTexts, texts, verdictTexts } from '../../support/desk/texts.ts'
import { agreeOn, CANCEL, declaring } from '../../support/ledger/endings.ts'
import { recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'

const shown = ({ text }: DeskReply): string =>
  visibleHtml(text)
    .replace(/<\/?bdi>/g, '')
    .replace(/(<[^>]+>|\s)+/g, ' ')

/** Returns the order of the lot that waits for signatures in each paper; undefined if nothing waits. */
function askedLots(chain: TestChain, uuids: readonly string[]): readonly (string | undefined)[] {
  const acts = uuids.map((uuid) => recordOf(chain, uuid).requests!.waiting[0]?.act)
  return acts.map((act) => (act?.kind === 'declare' ? act.lots.map(({ order }) => order).join() : undefined))
}

describe('the end of several ballot papers', () => {
  it('has one release with all figures in sight, which asks about a difference and a cancelled paper', () =>
    atADesk(async ({ browser, chain, restart }) => {
      const { id, uuids } = aClosedTown(chain)
      const page = shown(await browser.open(`release?election=${id}`))
      assertShows(
        page,
        [changeTexts.reconciliation.rows.paperBallots, 'Mayor'],
        ' 0 0 7 7 North ward ',
        ' 5 5 South',
        'Referendum',
      )
      assertLacks(page, texts.deadlines.plain(), officeTexts.signing.deadline, '≠')
      agreeOn(chain, uuids[0]!, CANCEL)
      const held = await (await restart()).open(`release?election=${id}`)
      assert.deepEqual(
        [problemCodes(held), signingForm(held.text)],
        [['paper-cancelled', 'left-out'], undefined],
      )
      assertShows(shown(held), ['Mayor', texts.elections.cancelled, officeTexts.request.leftOut])
      agreeOnTotals(chain, uuids[1]!, 2, 2)
      assertShows(shown(await (await restart()).open(`release?election=${id}`)), '5 ≠ 4 South')
    }))

  it('has one recount, and all lots on one form', () =>
    atADesk(async ({ browser, chain }) => {
      const { id: election, uuids } = aCountedTown(chain)
      const recounted = shown(await browser.send('result', { election }))
      assertShows(
        recounted,
        verdictTexts.provisional,
        verdictTexts.overview.tie,
        'Eva Frost',
        texts.afterwards.result.isSound,
        texts.elections.tasks.lot,
      )
      assert.deepEqual(await duePages(browser, election), ['declare'])
      const form = {
        ...formFields((await browser.open(`declare?election=${election}`)).text),
        'place-1': '1',
      }
      const half = await browser.post('declare', form)
      assertShows(half, 'value="1" selected', mistakeAt('tie-2-place-1'))
      const preview = await browser.post('declare', { ...form, 'tie-2-place-1': '0' })
      assertShows(
        shown(preview),
        [officeTexts.declaration.lot, 'Omar Haddad, Katherine Voss'],
        [officeTexts.declaration.lot, 'Ada Birch, Ben Cole'],
      )
      await browser.sign(preview)
      assert.deepEqual(askedLots(chain, uuids), ['1,0', '0,1', '', ''])
    }))

  it('declares the others while one tie is disputed, and names that paper in the declaration', () =>
    atADesk(async ({ browser, chain, restart }) => {
      const { id, uuids } = aCountedTown(chain)
      const form = formFields((await browser.open(`declare?election=${id}`)).text)
      const preview = await browser.post('declare', { ...form, 'place-1': '0', does: 'later' })
      assertShows(shown(preview), 'North ward', officeTexts.request.leftOut, 'South ward')
      await browser.sign(preview)
      assert.deepEqual(askedLots(chain, uuids), ['0,1', undefined, '', ''])
      agreeOn(chain, uuids.slice(2), declaring())
      const file = await (await restart()).open(`declaration-file?election=${id}`)
      assert.match(shown(file), /North ward Not declared in this document/)
    }))

  it("prints every candidate's votes with lines to sign on, and then writes the report", () =>
    atADesk(async ({ browser, chain, ...scene }) => {
      const town = aCountedTown(chain)
      const election = town.id
      declareTown(chain, town)
      const file = await browser.open(`declaration-file?election=${election}`)
      assert.match(
        shown(file),
        /at a glance.*Winner: Katherine Voss.*Birch is elected.*is carried.*Place and/,
      )
      assert.match(shown(file), /Voss 2 3 Omar Haddad 3 3 Lucy Chen 1 – .*Valid: 6 · Blank: 0 · Invalid: 1/)
      assert.equal(shown(file).match(/registrar 1 \(Signature\) registrar 2 \(Signature\)/g)?.length, 5)
      assert.equal((await verifyDeclaration(file.text, chain)).difference, undefined)
      assert.ok((await verifyDeclaration(file.text.replace('2 / 3', '3 / 3'), chain)).difference)
      assertShows(shown(await browser.send('declaration', { election })), texts.afterwards.result.openReport)
      const report = shown(await browser.open(`kept?election=${election}&file=report.html`))
      assert.match(report, /4 of 4\. The vote at a glance.*Katherine Voss Elected A lot decided/)
      for (const shared of [/If plans change/g, /Declaration of the result\./g, /It is final/g])
        assert.equal(report.match(shared)?.length, 1, shared.source)
      const { bytes } = await browser.open(`kept?election=${election}&file=all`)
      await assertVerifies(scene, bytes)
      const archive = unzipSync(bytes)
      assert.equal(Buffer.from(archive['declaration.html']!).toString(), file.text)
    }))
})
