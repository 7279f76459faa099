/** Two registrars agree who makes the codes, and pass one file. */

import { strict as assert } from 'node:assert'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { readRoll } from '../../../../apps/office/register/codes/roll.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { atADesk, type DeskScene, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { formFields } from '../../../support/desk/desk-drafts.ts'
import { anEditor } from '../../../support/desk/draft-editor.ts'
import { previewList } from '../../../support/desk/lists.ts'
import { visibleHtml } from '../../../support/desk/page-rules.ts'
import { aDeskDraft, bringList, cosign, SECOND, seenIn } from '../../../support/desk/registrar.ts'
import { assertLacks, assertShows, including } from '../../../support/desk/shows.ts'
import { assertStaleSignsNothing, problemCodes } from '../../../support/desk/signing.ts'
import { signingForm } from '../../../support/desk/signing-form.ts'
import { letterTexts, officeTexts } from '../../../support/desk/texts.ts'
import { aPreparation, aRoll, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'

const DRAFT = aDeskDraft()
const { uuid: election } = DRAFT
const LIST = 'name\nAda Ashgrove\nBen\nCy\n'

async function prepare({ chain, browser }: DeskScene): Promise<ReturnType<typeof aPreparation>> {
  const prepared = aPreparation(chain.networkId, DRAFT, aRoll(3))
  extend(chain, [prepared.draft])
  await bringList(browser, election, LIST)
  return prepared
}

describe('the desks of two registrars', () => {
  it('pass one encrypted file, whose comparison the second clerk sees before signing', async () => {
    const batches: (readonly Transaction[])[] = []
    let file: Uint8Array = new Uint8Array()
    await atADesk(
      async (maker) => {
        await prepare(maker)
        await maker.browser.send('codes', { election, passphrase })
        file = (await maker.browser.send('codes', { election, does: 'handover' })).bytes
      },
      { sent: (batch) => void batches.push(batch) },
    )
    assert.ok(!Buffer.from(file).includes('Ashgrove'))
    await atADesk(async (second) => {
      const { chain } = second
      await prepare(second)
      for (const batch of batches) extend(chain, batch)
      const browser = await second.restart()
      const cut = await browser.post('compare', { election, passphrase, file: file.subarray(0, -1) })
      assertShows(cut, officeTexts.handoverError.damaged)

      await bringList(browser, election, LIST.replace('Cy', 'Di'))
      await browser.post('compare', { election, file })
      const mismatch = ['class="mistakes"', 'Cy', 'Di', 'people-differ'] as const
      assertShows((await browser.open(`compare?election=${election}`)).text, ...mismatch)
      await bringList(browser, election, LIST)
      assertLacks(await browser.open(`compare?election=${election}`), 'class="mistakes"', 'people-differ')

      const preview = await browser.post('compare', { election, file })
      assert.match(preview.text, /Voters: 3.*last signature.*vote for people who do not/s)
      assert.equal(recordOf(chain, election).roll?.voters, undefined)
      await browser.sign(preview, '')
      assert.equal(recordOf(chain, election).roll?.signers.length, 2)
      const archived = await readRoll(join(second.folder, 'elections', election, 'roll-of-others.json'))
      assert.deepEqual(archived.hash, recordOf(chain, election).roll?.hash)
    }, SECOND)
  })

  it('leave the codes to the first registrar, and publish no rival roll from a page that stayed open', () =>
    atADesk(async (scene) => {
      const { browser, chain } = scene
      const { chunks } = await prepare(scene)
      assert.equal(signingForm((await browser.open(`codes?election=${election}`)).text), undefined)
      const takeover = await browser.send('codes', { election })
      const fresh = await assertStaleSignsNothing(scene, takeover, () => extend(chain, chunks))
      assert.ok(problemCodes(fresh).includes('rival-roll'))
    }, SECOND))

  it('replace a roll only by the list that the clerk has seen', () =>
    atADesk(async (scene) => {
      const { browser } = scene
      await prepare(scene)
      await browser.send('codes', { election, passphrase })
      const bring = (name: string) => previewList(browser, { election, pasted: LIST + name })
      const preview = await browser.send('voters', {
        election,
        does: 'take',
        seen: seenIn((await bring('Di')).text),
      })
      await assertStaleSignsNothing(scene, preview, () => bring('Eve'))
    }))

  it('unfold a ballot that the desk has drafted but not published', () =>
    atADesk(async (s) => {
      const { election } = await anEditor(s)
      const questions = [{ question: 'Sell the park?', answers: ['Yes', 'No'], min: 1, max: 1, blank: false }]
      extend(s.chain, [
        aPreparation(s.chain.networkId, aDeskDraft({ uuid: election, questions }), aRoll(3)).draft,
      ])
      const browser = await s.restart()
      await bringList(browser, election, 'name\nAda\nBen\nCy\n')
      assertShows(visibleHtml((await browser.open(`codes?election=${election}`)).text), 'Sell the park')
    }))

  it('publish no rival of a roll that arrives while the codes are made', () =>
    atADesk(async (s) => {
      const draft = aDeskDraft()
      const election = draft.uuid
      const prepared = aPreparation(s.chain.networkId, draft, aRoll(3))
      extend(s.chain, [prepared.draft])
      await bringList(s.browser, election, 'name\nAda\nBen\nCy\n')
      const preview = await s.browser.post('codes', { election })
      const timer = setInterval(() => {
        if (!readdirSync(join(s.folder, 'elections', election)).some((one) => one.startsWith('credentials')))
          return
        clearInterval(timer)
        extend(s.chain, prepared.chunks)
      }, 1)
      await s.browser.sign(preview).finally(() => clearInterval(timer))
      assertShows(await s.browser.open(`compare?election=${election}`), 'type="file"')
      assert.equal(recordOf(s.chain, election).rolls.length, 1)
    }, SECOND))

  it('print the place for paper votes that a clerk without the draft types', () =>
    atADesk(async (s) => {
      await prepare(s)
      await s.browser.send('codes', { election, passphrase })
      cosign(s, election, 'registrar 2')
      const browser = await s.restart()
      const settings = formFields((await browser.open(`letters?election=${election}`)).text)
      await browser.send('letters', { ...settings, page: 'https://vote.example/', paperPlace: 'Room 12' })
      assertShows(
        await browser.open(`letters-file?election=${election}&letter=0`),
        letterTexts.phrases.paper({ place: including('Room 12') }),
      )
    }))
})
