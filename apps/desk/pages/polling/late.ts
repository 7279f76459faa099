/** Shows, after the closing, the voters who were not struck off in time. */

import { isFailure } from '../../../office/error.ts'
import { html, listed } from '../../../office/html.ts'
import { uncheckedAmong } from '../../model/paper/checked.ts'
import { doubtfulIn, lateIn } from '../../model/paper/late.ts'
import { paperPeopleOf } from '../../model/paper/people.ts'
import type { DeskElection } from '../../model/situation.ts'
import type { PaperFile } from '../../store/paper.ts'
import { actions, type Content, lead, list, panel, paragraph } from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import type { PageRequest } from '../page.ts'
import { nameHtml } from './look-up.ts'

export async function lateHtml(
  request: PageRequest,
  election: DeskElection,
  file: PaperFile,
): Promise<Content> {
  const { texts } = request
  const t = texts.paper
  const { waiting, sent, twice } = file
  if (waiting.length + sent.length === 0) return paragraph(t.noneTicked)
  const late = await lateIn(request, election, file).catch((error: unknown) => {
    if (!isFailure(error)) throw error
  })
  if (!late) return panel(texts.errors['no-peer'])
  const count = late.length
  const form = electionForm(
    'paper',
    election.uuid,
    actions(button(count ? t.lookTwice : texts.continue, 'twice')),
  )
  if (count === 0) return [paragraph(t.allDone), !twice && doubtfulIn(election, file).length > 0 && form]
  if (twice === undefined) return [lead(t.late({ count })), form]
  if (twice.length === 0) return paragraph(t.noneTwice)
  const unchecked = new Set(uncheckedAmong(twice, await paperPeopleOf(election)))
  const rows = twice.map((voter) => [
    nameHtml(texts, voter, unchecked.has(voter)),
    voter.papers && html`: ${listed(voter.papers)}`,
  ])
  return [lead(t.twice({ count: twice.length })), list(rows), list(t.twiceSteps, 'numbers')]
}
