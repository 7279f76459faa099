/** Defines the data that the clerk's desk sends to the voters' page when a clerk tries out a draft. */

import type { Question } from '../../../client/pages.ts'
import type { QuestionMethod } from '../../../client/queries/counting-method.ts'
import type { SiteOffice } from '../../../client/site.ts'
import type { Appearance } from '../../../core/election/rules/appearance.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'

/**
 * A question as the client would return it. The desk adds the counting method, so that the page does not have
 * to load the client library.
 */
export type TrialQuestion = Question & { readonly method?: QuestionMethod | undefined }

/** A draft as voters will see it. */
export type TrialElection = Pick<ElectionDraft, 'uuid' | 'name' | 'description' | 'opensAt' | 'closesAt'> & {
  readonly telephone?: string
  readonly questions: readonly TrialQuestion[]
  readonly appearance?: Appearance
  readonly rules?: ElectionRules
  readonly provisions?: Provisions
  /** Whether voters log in before the election, and so need no letter with a voting code. */
  readonly hasKeys?: boolean
}

/** The contents of `drafts.json`, which the desk serves next to the page. */
export interface TrialFile {
  readonly elections: readonly TrialElection[]
  /** The dummy voting code, which is the only code that the page accepts. */
  readonly code: string
  readonly office?: SiteOffice | undefined
}

/**
 * A message from the desk's draft form to the preview. `place` is the index of the question that the clerk is
 * editing, or -1 for the start screen. A message without `place` means that the draft was saved.
 */
export interface PreviewNews {
  readonly place?: number
}
