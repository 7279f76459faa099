/** Lists the current ballot papers of a vote. A row says only what sets its paper apart from the others. */
import { type ElectionRecord, isCopy, isVoid } from '../../../../core/ledger/index.ts'
import { html, userText } from '../../../office/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import type { PendingCorrection } from '../../model/tasks/correction.ts'
import { copyOffer, correctButton } from '../changes/copy.ts'
import { courseHtml } from '../changes/parts.ts'
import { block, heading, list, type PageContent, withDetailBelow } from '../frame/components.ts'
import type { DeskPageRequest } from '../page.ts'
import { statusText } from './poll.ts'

export async function papersHtml(
  request: DeskPageRequest,
  election: DeskElection,
  corrections: readonly PendingCorrection[] = [],
): Promise<PageContent> {
  if (election.papers === undefined) return false
  const { texts } = request
  const t = texts.correction
  const leading = election.slowest!.record
  const rowOf = async (record: ElectionRecord): Promise<PageContent> => {
    const correction = corrections.find(({ original }) => original.draft.uuid === record.draft.uuid)
    const status = statusText(texts, record)
    const own = status === statusText(texts, leading) ? isCopy(record) && t.isDone : status
    const note = correction ? t.isBegun : own
    const name = userText(record.draft.name)
    return [
      block({ class: 'batch' }, [
        html`<span>${note ? withDetailBelow(name, note) : name}</span>`,
        correctButton(request, election, correction?.copy?.snapshot.slowest?.record ?? record),
      ]),
      isVoid(record) &&
        !correction && [
          !isVoid(leading) && (await courseHtml(request, record)),
          await copyOffer(request, election, record),
        ],
    ]
  }
  return [
    heading(texts.papers.title),
    list(await Promise.all(recordsOf(election).map(rowOf)), 'rows', { id: 'papers' }),
  ]
}
