/** Shows the paper totals with the strikes and the release that go with them, for one signature. */

import { say } from '../../base/diagnostics/message.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { signaturesUnder } from '../../network/queries/signatures.ts'
import { listChecks } from '../release/view.ts'
import type { AnyPlan } from '../requests/plan.ts'
import { listVoters, type StrikePlan } from '../strike/strike.ts'
import type { Part, View, Viewer } from '../view.ts'
import type { JointTotalsPlan } from './totals-plan.ts'
import { viewTotals } from './view.ts'

interface PaperActs {
  readonly strikes: StrikePlan | undefined
  readonly totals: JointTotalsPlan
  readonly release: AnyPlan | undefined
}

export function viewPaperActs(
  { strikes, totals, release }: PaperActs,
  viewer: Viewer,
  hasPapers: boolean,
): View {
  const view = viewTotals(totals, viewer, hasPapers)
  const parts: Part = [
    view.parts,
    strikes && [say.strike.story({ isFinal: true }), listVoters(strikes.voters)],
  ]
  if (release === undefined) return { ...view, parts, ...(strikes && { action: say.totals.strikeAndSign }) }

  return {
    ...view,
    action: say.totals.signAndRelease({ hasStrikes: strikes !== undefined }),
    parts: [
      parts,
      { heading: say.totals.release },
      listChecks(recordsIn(release.requests)),
      say.totals.compare,
    ],
    signatures: { ...signaturesUnder(release.requests, viewer.now), deadline: undefined },
    canBeUndone: false,
    forGood: say.release.forGood,
  }
}
