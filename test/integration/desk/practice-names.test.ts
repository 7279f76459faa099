/** The names of a clerk's own elections in the practice. */
import { strict as assert } from 'node:assert'
import type { DeskPageRequest } from '../../../apps/desk/pages/page.ts'
import { markedDraft, markedName } from '../../../apps/desk/pages/practice/mark.ts'
import { NO_HEAD } from '../../../apps/desk/store/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { DRAFT } from '../../support/desk/desk-drafts.ts'

const visitTo = (isPractice: boolean): DeskPageRequest =>
  ({ texts: TEXTS, network: { isPractice } }) as DeskPageRequest
const PRACTICE = visitTo(true)

describe('the mark of the practice', () => {
  it('is added once to the names of an election and its ballot papers', () => {
    const once = markedDraft(PRACTICE, {
      ...DRAFT,
      paperHeads: [{ ...NO_HEAD, name: 'Best practice' }, NO_HEAD],
    })
    assert.equal(once.name, 'The bridge (Practice)')
    assert.deepEqual(once.paperHeads, [{ ...NO_HEAD, name: 'Best practice (Practice)' }, NO_HEAD])
    assert.deepEqual(markedDraft(PRACTICE, once), once)
    assert.equal(markedName(PRACTICE, TEXTS.practice.sample.name), TEXTS.practice.sample.name)
  })

  it('is not added in a real network', () => {
    assert.equal(markedName(visitTo(false), DRAFT.name), DRAFT.name)
  })
})
