/**
 * Draws the first screen of a recount. It lets the visitor choose where the archive comes from, and shows the
 * estimated size of the download.
 */

import { disposalText } from '../../../../client/changes/lines.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import { ballotsOnBoard } from '../../../../client/records/compare-audit.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { countWhere } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { choiceCount } from '../../../../core/election/setup/questions.ts'
import { isDisposed } from '../../../../core/ledger/record/disposal.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { actionsLine, button, element, fieldLabel, panel, paragraph, SECONDARY } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { type ObserverLocale, section, ways } from '../parts.ts'
import type { ExtraFiles } from './worker-messages.ts'

/** Returns the heading of a recount. */
export function titleOf({ texts: { recount } }: ObserverLocale, record: ElectionRecord | undefined): string {
  return record === undefined ? recount.title : recount.titleOf({ election: record.draft.name })
}

/** The state and the actions of the first screen. */
export interface RecountStart {
  /** The election to recount. If it is absent, only a file can be recounted. */
  readonly record: ElectionRecord | undefined
  /** Whether the visitor has just stopped a recount. */
  readonly isStopped: boolean
  readonly recountHere: () => Promise<void>
  readonly recountFile: (archive: File, extraFiles: ExtraFiles) => Promise<void>
  readonly save: () => Promise<void>
}

/** Draws the screen on which the visitor fetches an archive or chooses a file. */
export function drawStart(
  locale: ObserverLocale,
  { record, isStopped, recountHere, recountFile, save }: RecountStart,
): PageScreen {
  const { texts, format } = locale
  const { recount } = texts

  /**
   * Finds the archive among the chosen files and recounts it. Also uses the hints, proofs and companion if
   * the visitor chose them.
   */
  const recountChosen = (files: FileList | null | undefined): void => {
    const chosen = [...(files ?? [])]
    const hints = chosen.find(({ name }) => name.endsWith('.hints'))
    const proofs = chosen.find(({ name }) => /proofs(\.json)?$/.test(name))
    const companion = chosen.find(({ name }) => /companion(\.json)?$/.test(name))
    const archive = chosen.find((file) => ![hints, proofs, companion].includes(file)) ?? chosen[0]
    if (archive !== undefined) void recountFile(archive, { hints, proofs, companion })
  }

  const choose = (event: Event): void => recountChosen((event.target as HTMLInputElement).files)
  const drop = (event: DragEvent): void => {
    event.preventDefault()
    recountChosen(event.dataTransfer?.files)
  }
  const file = element(
    'div',
    { class: 'drop', ondragover: (event) => event.preventDefault(), ondrop: drop },
    fieldLabel('file', recount.file),
    element('input', { type: 'file', id: 'file', multiple: true, onchange: choose }),
  )

  const hasBoard = record !== undefined && statusOf(record) !== 'sorting' && !isDisposed(record)
  return {
    title: titleOf(locale, record),
    body: [
      isStopped && panel(recount.stopped),
      paragraph(recount.story),
      record &&
        !hasBoard &&
        panel(isDisposed(record) ? disposalText(record, locale.plans) : texts.standing.sorting),
      hasBoard && [
        paragraph(
          recount.size({
            ballots: format.number(ballotsOnBoard(record)),
            count: ballotsOnBoard(record),
            size: format.size(estimateArchiveBytes(record)),
          }),
        ),
        actionsLine(button(recount.here, recountHere), button(recount.save, save, SECONDARY)),
      ],
      section(recount.fileHeading, paragraph(joinSentences([recount.fileStory, recount.proofsStory])), file),
      ways(locale, record?.draft.uuid),
    ],
  }
}

/**
 * Estimates the size of an archive in bytes. Each ballot adds two files and their headers to the archive. A
 * ballot's size grows with the number of answers.
 */
function estimateArchiveBytes({ draft, ballots }: ElectionRecord): number {
  const choices = sumOf(draft.questions, choiceCount)
  // For rankings and grades, each trustee's shuffle and decryption also add data for every ballot.
  const ranked = countWhere(draft.questions, isNumbers)
  const trustees = draft.mandatoryTrustees.length + draft.trusteeThreshold
  return 20_000 + ballots * (2400 + 564 * choices + (300 + 760 * trustees) * ranked)
}
