/** Merges evidence files as a registrar does, without other selections of files. */
import { type MergedEvidence, type MergeSteps, mergeChoices } from '../../../apps/enrolment/evidence/merge.ts'
import type { VoterList } from '../../../apps/office/importing/voters/voter-list.ts'

export async function mergeEvidence(
  paths: readonly string[],
  voters: VoterList,
  steps: MergeSteps = {},
): Promise<MergedEvidence> {
  return (await mergeChoices(paths, [], voters, steps)).merged
}
