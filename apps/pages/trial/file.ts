/** What the clerk's desk and the voters' page of a draft tell each other. */
import type { QuestionMethod } from '../../../client/index.ts'
import type { Question } from '../../../client/pages.ts'
import type { Office } from '../../../client/site.ts'
import type { ElectionDraft } from '../../../core/ledger/index.ts'

/**
 * A question as the client shows it. The desk reads its counting method, so that the page needs no code of
 * the client.
 */
export type TrialQuestion = Question & { readonly method?: QuestionMethod | undefined }

/** A draft as voters will see it. */
export type TrialElection = Pick<ElectionDraft, 'uuid' | 'name' | 'description' | 'opensAt' | 'closesAt'> & {
  readonly questions: readonly TrialQuestion[]
  /** Whether voters log in before the vote, and so need no letter. */
  readonly hasKeys?: boolean
}

/** The file `drafts.json` beside the page. */
export interface TrialFile {
  readonly elections: readonly TrialElection[]
  /** The false voting code: the only one that the page accepts. */
  readonly code: string
  readonly office?: Office | undefined
}

/**
 * The form tells the preview that the draft was saved, or which question the clerk is writing, from 0. -1
 * stands for the start.
 */
export interface PreviewNews {
  readonly place?: number
}
