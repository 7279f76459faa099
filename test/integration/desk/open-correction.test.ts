import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { isCorrectedElectionCopy } from '../../../core/ledger/record/group.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { openPapers, WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import { PASSPHRASE } from '../../support/desk/desk.ts'
import { dayIn, formFields } from '../../support/desk/desk-drafts.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertLacks } from '../../support/desk/shows.ts'
import { codesIn } from '../../support/desk/spares.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
import {
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  recordOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'

describe('a correction while people vote', () => {
  it('begins with the edit, and ends with an open copy that takes the old codes', () =>
    withPapers(
      async (scene) => {
        const { id, browser, folder, records, chain } = scene
        await bringList(browser, id, WARD_LIST)
        await browser.send('codes', { election: id, passphrase: PASSPHRASE })
        const [code] = codesIn(plainCodes(folder, id, 'credentials.csv'))
        openPapers(scene)
        assert.equal(statusOf(records()[0]!), 'open')

        const clerk = await scene.restart()
        const changes = await clerk.open(`changes?election=${id}`)
        const button = formFields(/<form[^>]*action="copy".*?<\/form>/s.exec(changes.text)![0])
        const editor = await clerk.send('copy', button)
        assert.equal(formFields(editor.text)['answer-1-1'], 'Yes')
        const fields = formFields(editor.text)
        await clerk.send('draft', { ...fields, 'answer-1-1': 'Aye', does: 'check' })
        // The test's chain is ahead of the desk's clock, so the desk does not postpone the opening by itself.
        const details = formFields((await clerk.open(`draft?election=${fields.election}&step=details`)).text)
        const review = await clerk.send('draft', {
          ...details,
          'opens-date': dayIn(3),
          'closes-date': dayIn(6),
          does: 'check',
        })
        assert.match(review.text, /Correction: [^<]*-\d\d 08:00 UTC → [\d-]{10} 08:00 UTC/)
        assertLacks(review, texts.deadlines.plain(), officeTexts.signing.deadline)
        await clerk.sign(review)
        assert.deepEqual(records().map(statusOf), ['cancelled', 'open', 'open'])

        const { draft } = elections(chain.state).find(isCorrectedElectionCopy)!
        const { uuid } = draft
        extend(chain, aPreparation(chain.networkId, draft, aRoll(1)).keys)
        extend(chain, [], draft.opensAt)
        assert.equal(statusOf(recordOf(chain, uuid)), 'open')
        const secret = credentialSecret(uuid, code!)
        extend(chain, [
          cast(unwrap(createBallot(beleniosOf(chain, uuid), secret, [[1, 0]], seededRandom('copy')))),
        ])
        assert.equal(recordOf(chain, uuid).voted, 1)
      },
      {
        closesAt: `${dayIn(5)}T08:00:00Z`,
        timeZone: 'UTC',
        registrars: ['registrar 1'],
        spares: 3,
        paper: false,
        leastBallots: 2,
      },
    ))
})
