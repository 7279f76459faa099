/** A registrar signs no roll of an election whose files the desk cannot show. */

import { utf8 } from '../../../core/base/bytes.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertLacks, assertShows, fieldNamed, shows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'
import { aDocument, aPortrait } from '../../support/ledger/appearance.ts'

describe('the form that signs a roll', () => {
  for (const [field, aFile] of Object.entries({ 'picture-1-1': () => aPortrait(1), 'document-1': aDocument }))
    it(`is missing while the node withholds ${field}`, () => {
      let isWithheld = true
      return atADesk(
        async (scene) => {
          const { browser } = scene
          const { election, press, publish } = await anEditor(scene)
          await press('save', { [`${field}-file`]: aFile() })
          await publish()
          const offered = await previewList(browser, { election, list: utf8('name\nAda\nBo\n') })
          await browser.send('voters', { ...formFields(offered.text), does: 'take' })
          const codes = async (): Promise<string> => (await browser.open(`codes?election=${election}`)).text
          let page = await codes()
          assertShows(page, texts.look.unseen)
          assertLacks(page, fieldNamed('plan'))
          isWithheld = false
          for (let tries = 0; tries < 20 && shows(page, texts.look.unseen); tries++) page = await codes()
          assertShows(page, fieldNamed('plan'))
        },
        { lies: { transaction: (bytes) => (isWithheld ? undefined : bytes) } },
      )
    })
})
