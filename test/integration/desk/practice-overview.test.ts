/** The first page of the practice. */
import type { DeskPageRequest } from '../../../apps/desk/pages/page.ts'
import { electionSection } from '../../../apps/desk/pages/practice/overview.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { memberFor } from '../../../client/group/member.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { DRAFT } from '../../support/desk/desk-drafts.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'

describe('the overview of the practice', () => {
  it('counts voters on paper among the people who have voted', async () => {
    const visit = { texts: TEXTS, folder: { settings: { read: async () => ({ page: [] }) } } }
    const paper = { named: 4, struck: 4, totals: [] }
    const record = {
      phase: 'tallied',
      draft: { ...DRAFT, trustees: [], mandatoryTrustees: [] },
      ballots: 6,
      voted: 6,
      paper,
    }
    const drawn = await electionSection(
      visit as unknown as DeskPageRequest,
      memberFor(record as unknown as ElectionRecord),
    )
    assertShows(drawn, texts.practice.voted({ count: 10 }))
  })
})
