import { strict as assert } from 'node:assert'
import { elections, isCopy, statusOf } from '../../../core/ledger/index.ts'
import { generated, openPapers, succeeded, WARD_LIST, withPapers } from '../../support/desk/ballot-papers.ts'
import { dayIn, formFields } from '../../support/desk/desk-drafts.ts'

describe('a correction while people vote', () => {
  it('begins with the edit, and ends with a published copy', () =>
    withPapers(
      async (scene) => {
        const { id, as, save, records, chain } = scene
        const files = [
          `${await generated(scene)}/registers.zip`,
          '--voters',
          await save('own.csv', WARD_LIST),
        ]
        succeeded(await as('registrar 1', 'roll', 'publish', id, ...files, '--yes'))
        openPapers(scene)
        assert.equal(statusOf(records()[0]!), 'open')

        const clerk = await scene.restart()
        const tasks = await clerk.open(`election?election=${id}`)
        const button = formFields(/<form[^>]*action="copy".*?<\/form>/s.exec(tasks.text)![0])
        const editor = await clerk.send('copy', button)
        assert.equal(formFields(editor.text)['answer-1-1'], 'Yes')
        const fields = formFields(editor.text)
        await clerk.send('draft', { ...fields, 'answer-1-1': 'Aye', does: 'check' })
        // The test's chain is ahead of the desk's clock, so the desk does not postpone the opening by itself.
        const details = formFields((await clerk.open(`draft?election=${fields.election}&step=details`)).text)
        const signed = await clerk.sign(
          await clerk.send('draft', { ...details, 'opens-date': dayIn(3), does: 'check' }),
        )
        assert.deepEqual(records().map(statusOf), ['cancelled', 'open', 'open'])
        assert.equal(elections(chain.state).filter(isCopy).length, 1, signed.text)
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
