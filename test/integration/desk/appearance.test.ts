/** The organiser, statements, pictures and documents at the desk. */
import { strict as assert } from 'node:assert'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { matchPictures } from '../../../apps/desk/pages/appearance/many-pictures.ts'
import { profileOf } from '../../../apps/desk/store/draft.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { missingPieces } from '../../../core/ledger/record/preconditions.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { atADesk, type DeskScene, type DeskSceneOptions, PASSPHRASE } from '../../support/desk/desk.ts'
import { dayIn, formFields, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { aCopyOf, anEditor, type DraftEditor } from '../../support/desk/draft-editor.ts'
import { assertShows, mistakeAt, pathOf } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing } from '../../support/desk/signing.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import { aDocument, aLogo, aPortrait } from '../../support/ledger/appearance.ts'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'

const TOWN = { name: 'Town of <Marathon>', colour: '1D4F91', does: 'save' }

/** Writes a draft whose second question has all that a question can have. */
async function aPresentedDraft(scene: DeskScene, more: object = {}): Promise<DraftEditor> {
  await scene.browser.send('look', { ...TOWN, newLogo: aLogo() })
  const editor = await anEditor(scene)
  await editor.press('add-question', { template: 'one', description: '- see https://town.example' })
  await editor.press('save', {
    'question-2': 'Who?',
    'paste-2': 'Ada\t"A **bridge**\n\n<script>"\nBo\nCy',
    'second-2': 'statement',
    'random-2': 'yes',
    'document-2-file': aDocument(),
    ...more,
  })
  await editor.press('down-answer-2-1', { 'picture-2-1-file': aPortrait(1) })
  return editor
}

/** Checks that a page shows all of that draft, and that its link gives the document. */
async function showsAll({ browser }: DeskScene, page: string): Promise<void> {
  const text = (await browser.open(page)).text.replace(/;base64,[^"]+/g, '')
  assert.match(text, /src="data:image\/png[^>]*><bdi>Town of &lt;Marathon.*fill="#1d4f91"/)
  assertShows(text, '<li>see ', 'href="https://town.example')
  assertShows(
    text,
    officeTexts.terms.randomOrder,
    '>Bo<',
    'src="data:image/jpeg',
    '>Ada<',
    '<strong>bridge',
    '&lt;script',
    '>Cy<',
  )
  const document = await browser.open(/href="([^"]*document\?[^"]*)"/.exec(text)![1]!.replace('&amp;', '&'))
  assertShows(document.headers['content-disposition']!, 'attachment')
  assert.equal(toHex(document.bytes), toHex(aDocument()))
}

/** A network that fails on the pieces of files until it is mended. */
function aBrokenLine(): DeskSceneOptions & { readonly mend: () => void } {
  let isBroken = true
  return {
    sent: (batch) => assert.ok(!isBroken || batch.every(({ kind }) => kind !== 'filePiece')),
    mend: () => {
      isBroken = false
    },
  }
}

describe('the look of an election at the desk', () => {
  it('gives a file to an answer only if their names leave no doubt', () => {
    const files = ['jo\u0308rg_weiß.JPG', 'Ada.jpg', 'Bo.jpg', 'bo.png', '1-1.png']
    assert.deepEqual(matchPictures(files, ['Ada Lee', 'Jörg Weiß', 'Bo', '1.1', '11']), [
      'Jörg Weiß',
      ...Array(4),
    ])
  })

  it('suggests a darker shade for a pale colour, and keeps the logo meanwhile', () =>
    atADesk(async (scene) => {
      const earlier = await anEditor(scene)
      const pale = await scene.browser.send('look', { ...TOWN, colour: '#ffee00', newLogo: aLogo() })
      const [, shade] = /darker shade (#\w{6})/.exec(pale.text)!
      await scene.browser.send('look', { ...formFields(pale.text), does: 'darken' })
      await earlier.press('save')
      assert.equal(earlier.stored().organiser, undefined)
      await scene.browser.send('draft-look', { election: earlier.election, name: 'Club', does: 'save' })
      assert.deepEqual(earlier.stored().organiser, { name: 'Club' })
      const { path, stored } = await anEditor(scene)
      assert.equal(stored().organiser?.colour, shade)
      assert.equal(toHex(readFileSync(join(path, stored().organiser!.logo!))), toHex(aLogo()))
    }))

  it('names a refused picture at its field, and loses neither texts nor other pictures', () =>
    atADesk(async (scene) => {
      const { press, stored } = await anEditor(scene)
      await press('save', { 'picture-1-1-file': aPortrait(1) })
      const before = profileOf(stored().questions[0]!.answers[0]!)
      const files = { 'picture-1-1-file': utf8('<svg/>'), 'picture-1-2-file': aPortrait(2) }
      const { text } = await press('down-answer-1-1', { ...files, 'statement-1-1': 'Typed' })
      assertShows(text, mistakeAt('picture-1-1-file', 'file', 'SVG'))
      const [first, second] = stored().questions[0]!.answers.map(profileOf)
      assert.deepEqual(first, { ...before, statement: 'Typed' })
      assert.ok(second?.picture)
      await press('drop-picture-1-2')
      assert.equal(stored().questions[0]!.answers[1], 'No')
    }))

  for (const [kind, typed] of Object.entries({
    election: {},
    poll: { lists: 'several', groups: 'North\nSouth' },
    series: { lists: 'papers', 'paper-1': 'Bridge', 'paper-2': 'Council' },
  }))
    it(`of an interrupted ${kind} is published later, shown without the draft, and copied`, () => {
      const line = aBrokenLine()
      return atADesk(async (first) => {
        const { election, publish } = await aPresentedDraft(first, typed)
        await showsAll(first, `publish?election=${election}`)
        await publish()
        if (kind === 'election') {
          const { text } = await first.browser.open(`document?election=${election}&question=1`)
          assertShows(text, officeTexts.publication.filesMissing)
        }
        line.mend()
        const scene = { ...first, browser: await first.restart() }
        const { browser, chain } = scene
        const { page } = await browser.open(`publish?election=${election}`)
        assert.equal(pathOf({ page }), kind === 'election' ? 'publish-files' : 'publish')
        const tasks = await browser.send(page, { election, name: WRITTEN.name, passphrase: PASSPHRASE })
        const records = [...elections(chain.state)]
        assert.deepEqual(records.map(missingPieces), kind === 'election' ? [0] : [0, 0])
        const id = tasks.page.split('=')[1]!
        const copies = async (): Promise<void> =>
          showsAll(scene, (await (await aCopyOf(scene, id)).press('check', WRITTEN)).page)
        await copies()
        for (const name of ['elections', 'organiser.json'])
          rmSync(join(scene.folder, name), { recursive: true })
        const own = kind === 'poll' ? records[1]!.draft.uuid : id
        await showsAll(scene, `draft?election=${own}`)
        await copies()
      }, line)
    })

  it('publishes no meeting with an organiser that its page did not show', () =>
    atADesk(async ({ browser, chain }) => {
      extend(chain, [], Date.now())
      const typed = { ...WRITTEN, 'opens-date': dayIn(3), 'closes-date': dayIn(3), passphrase: PASSPHRASE }
      const { passphrase: _, ...fields } = {
        ...formFields((await browser.open('new-meeting')).text),
        ...typed,
      }
      const first = await browser.send('new-meeting', fields)
      await browser.sign(
        await assertStaleSignsNothing({ browser, chain }, first, () => browser.send('look', TOWN)),
      )
      assert.equal([...elections(chain.state)].length, 1)
    }))

  it('gives a meeting the organiser, even if its publication is interrupted', () => {
    const line = aBrokenLine()
    return atADesk(async ({ browser, chain, folder }) => {
      extend(chain, [], Date.now())
      await browser.send('look', { ...TOWN, newLogo: aLogo() })
      const days = { 'opens-date': dayIn(3), 'closes-date': dayIn(3) }
      const fields = formFields((await browser.open('new-meeting')).text)
      await browser.send('new-meeting', { ...fields, ...WRITTEN, ...days, passphrase: PASSPHRASE })
      const election = [...elections(chain.state)][0]!.draft.uuid
      line.mend()
      assertShows(
        await browser.open(`election?election=${election}`),
        texts.elections.next,
        texts.elections.tasks.publish,
      )
      const stale = await browser.open(`publish-files?election=${election}`)
      const file = join(folder, 'organiser.json')
      const organiser = readFileSync(file)
      const refused = await assertStaleSignsNothing({ browser, chain }, stale, () =>
        writeFileSync(file, '{}'),
      )
      assert.equal(refused.status, 422)
      writeFileSync(file, organiser)
      await browser.sign(stale)
      const record = recordOf(chain, election)
      assert.deepEqual(
        [companionOf(record).appearance?.organiser?.name, missingPieces(record)],
        [TOWN.name, 0],
      )
    }, line)
  })
})
