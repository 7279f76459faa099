/** Defines the content of a report, which comes either from the network's records or from an archive. */
import {
  claimedResult,
  type ElectionRecords,
  type Figures,
  recordFigures,
  splitVotes,
  type Trust,
} from '../../../client/index.ts'
import type { AuditReport } from '../../../core/election/audit/index.ts'
import { type Html, html } from '../html.ts'
import type { ArchiveFacts } from './archive.ts'
import type { Words } from './words.ts'

export interface ReportContent {
  /**
   * The election's records on the chain, with every act. Missing if the report is made from an archive alone.
   */
  readonly chain?: { readonly records: ElectionRecords; readonly trust: Trust }
  /** The content of the archive, and its audit. Undefined before the election opens. */
  readonly board?: { readonly facts: ArchiveFacts; readonly audit: AuditReport }
  /**
   * Describes the first problem found, if any. Some problems cannot be seen in the archive alone, such as a
   * mismatch between the archive and the certified record.
   */
  readonly problem?: string
}

/**
 * Returns the figures that the validators certified. If the report is made from an archive alone, returns the
 * archive's figures.
 */
export function figuresOf({ chain, board }: ReportContent, { texts }: Words): Figures {
  if (chain !== undefined) return recordFigures(chain.records.read.record)
  const { audit, facts } = board ?? {}
  const questions = audit?.outcomes.map(({ question }) => question) ?? []
  return {
    uuid: audit?.election ?? '',
    name: audit?.name || texts.unreadable,
    description: facts?.election?.description ?? '',
    questions,
    ...splitVotes(questions, audit && claimedResult(audit)),
    ...(facts?.roll && { roll: facts.roll }),
    ballots: audit?.ballots ?? 0,
    voted: audit?.counted ?? 0,
    ...(facts?.talliedWeight !== undefined && { votedWeight: facts.talliedWeight }),
  }
}

export function pair(name: string, value: Html | string | readonly Html[]): Html {
  return html`<tr><th scope="row">${name}</th><td>${value}</td></tr>`
}
