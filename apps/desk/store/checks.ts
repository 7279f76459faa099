/**
 * Stores in `checks.json` which version of a draft was tried, and who proof-read it. If the questions change,
 * the trial must be repeated.
 */

import { without } from '../../../core/base/lists.ts'
import type { DraftContent } from './draft.ts'
import type { ElectionFolder } from './election.ts'
import { electionFile, fileSchema, STRING_OR_EMPTY, versionOf } from './json-file.ts'

const checksFile = electionFile(
  'checks.json',
  fileSchema({
    /** The hash of the draft's name, questions and rules at the last trial; empty if there was none. */
    tried: STRING_OR_EMPTY,
    proofreader: STRING_OR_EMPTY,
  }),
)

/** Returns the version of a draft's texts. Dates are left out, so they can change without a new trial. */
function hashTexts({ name, description, questions, quorum }: DraftContent): string {
  return versionOf(without([name, description, questions, quorum], [undefined]))
}

/** Whether people have tried the draft as it is now. */
export async function isTried(folder: ElectionFolder, draft: DraftContent): Promise<boolean> {
  return (await checksFile(folder).read()).tried === hashTexts(draft)
}

/** Remembers that people have tried the draft. */
export async function markTried(folder: ElectionFolder, draft: DraftContent): Promise<void> {
  await checksFile(folder).set({ tried: hashTexts(draft) })
}

/** Returns the name of the draft's proof-reader; empty if there is none. */
export async function loadProofreader(folder: ElectionFolder): Promise<string> {
  return (await checksFile(folder).read()).proofreader
}

export async function saveProofreader(folder: ElectionFolder, proofreader: string): Promise<void> {
  await checksFile(folder).set({ proofreader })
}
