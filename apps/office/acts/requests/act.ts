/**
 * The act of signing a request, whatever it asks for. This file words what all requests share: the elections, the
 * reason and the signatures. A planner adds the parts of its own kind as `ChangePlan.view`.
 */

import { changeText } from '../../../../client/changes/lines.ts'
import { memberFor, memberOf } from '../../../../client/group/member.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { turnoutOf } from '../../../../client/result/model.ts'
import { maxOf } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'
import { isSameRegistrarAct } from '../../../../core/ledger/record/requests-ssz.ts'
import { say } from '../../base/diagnostics/message.ts'
import { draftNames, recordsIn } from '../../network/queries/records.ts'
import {
  type AnyRequested,
  type AnyStatus,
  hasSigned,
  idOf,
  outcomeOf,
  waitingActs,
} from '../../network/queries/request-status.ts'
import { signaturesUnder } from '../../network/queries/signatures.ts'
import { type Act, inZoneOf, joinTexts, type Part, type Text, type View, type Viewer } from '../view.ts'
import { beginsCorrection } from './announcement.ts'
import { type ChangeAct, nameChange } from './changes.ts'
import { outcomeJson, reportLines } from './outcome.ts'
import { type AnyPlan, isMade, settledOutcomes, signChange } from './plan.ts'
import { countParts, isOfMeeting } from './subjects.ts'

export interface RequestReport {
  readonly ok: true
  /** Whether the change is made in all elections. */
  readonly made: boolean
  readonly requests: readonly ReturnType<typeof outcomeJson>[]
}

export const REQUEST_ACT: Act<AnyPlan, readonly AnyStatus[], RequestReport> = {
  view: viewRequest,
  sign: signChange,
  report: (outcomes, plan, { genesis }) => ({
    lines: reportLines(outcomes, plan, genesis),
    json: {
      ok: true,
      made: isMade(plan, outcomes),
      requests: outcomes.map((one) => outcomeJson(one, genesis)),
    },
  }),
}

function viewRequest(plan: AnyPlan, viewer: Viewer): View {
  const { act, office, requests } = plan
  const subject = unique(recordsIn(requests))
  if (settledOutcomes(plan))
    return { title: () => 'Nothing is left to sign', subject, parts: [], canBeUndone: true }

  const { title = say.request.sign, parts, ...own } = plan.view?.(viewer, plan) ?? viewChange(plan, viewer)
  const reasons = unique(requests.map(({ request }) => request.reason)).filter(Boolean)
  return {
    title,
    subject,
    parts: [
      parts,
      { facts: reasons.map((reason) => [say.request.reason, reason]) },
      act === 'change' && unique(requests.flatMap(findRivals)).map((id) => say.request.rival({ id })),
    ],
    signatures:
      act === 'change' && office === 'registrar' ? signaturesUnder(requests, viewer.now) : undefined,
    canBeUndone: act === 'retraction',
    ...own,
  }
}

/** Words a change of plans, the withdrawal of a draft, or the retraction from any request. */
function viewChange(plan: AnyPlan, { publicKey }: Viewer): Partial<View> {
  const { requests } = plan
  // The ledger lets one request ask for different things in its elections, so none stands for the others.
  const names: Part = (_, locale) => {
    const texts = requests.map(({ record, request }) =>
      changeText(request.change, record, inZoneOf(record, locale)),
    )
    if (new Set(texts).size === 1) return texts[0]!
    return texts.map((text, i) => `${locale.name(requests[i]!.record.draft.name)}: ${text}`)
  }
  if (plan.act === 'retraction') return { title: say.request.retract, parts: [names, listSubjects(plan)] }

  const asked = requests.flatMap((part) => (plan.act === 'draft-withdrawal' ? 'draft' : (actOf(part) ?? [])))
  // The end of a meeting includes the cancellation of its motions without ballots.
  const acts = asked.includes('end') ? asked.filter((one) => one !== 'cancel') : asked
  const [act] = acts
  if (act === undefined) return { parts: [names, listSubjects(plan)] }

  const isOfVoting = acts.some((one) => !['draft', 'void', 'end'].includes(one))
  // A sum would count a voter once for each ballot paper.
  const turnouts = requests.map(({ record }) => {
    const { roll } = turnoutOf(recordFigures(record))
    const voted: Text = ({ request }, { format: { number } }) =>
      roll ? request.share({ voted: number(record.voted), all: number(roll) }) : number(record.voted)
    return joinTexts([requests.length > 1 && record.draft.name, voted], ': ')
  })
  const outcomes = requests.map((part) => outcomeOf(part))
  const isRepeated = publicKey !== undefined && outcomes.every((one) => hasSigned(one, { publicKey }))
  return {
    title: say.request.acts[act],
    button: say.request.sign,
    ...(act === 'withdraw' && { action: say.request.ask.withdraw }),
    // Only the reason announces a correction, and another registrar may have written it.
    ...(act === 'correct' && { action: say.request.acts.cancel }),
    parts: [
      isRepeated && say.request.repeated,
      isOfVoting && act !== 'correct' && names,
      unique(acts.map((one) => say.request.effects[one === 'shorten' ? 'move' : one])),
      listSubjects(plan),
      isOfVoting && { facts: [[say.request.voted, joinTexts(turnouts, ', ')]] },
      !isRepeated && outcomes.some(({ signers }) => signers.length > 0) && say.request.ownCheck,
    ],
    ways: act === 'cancel' || act === 'void' ? ['vote-anew'] : [],
  }
}

/** Names the elections of a plan if their vote has several, and says if the plan leaves some of those out. */
export function listSubjects({ requests }: AnyPlan): Part {
  const members = requests.map(memberOf)
  const parts = maxOf(members, countParts)
  return [
    (members.length > 1 || parts > 1 || members.some(({ corrects }) => corrects)) && {
      facts: [[say.request.appliesTo, joinTexts(draftNames(recordsIn(members)), ', ')]],
    },
    requests[0]!.request.change.kind in say.request.acts && members.length < parts && say.request.someParts,
  ]
}

/** Returns the ids of the other waiting requests for the same act. */
function findRivals(part: AnyRequested): readonly string[] {
  return waitingActs([part.record])
    .filter((rival) => isSameRegistrarAct(rival.request.change, part.request.change))
    .map(idOf)
    .filter((id) => id !== idOf(part))
}

/** Returns the change of plans that a request amounts to; undefined if it asks for another act. */
export function actOf({ record, request, whole }: AnyRequested): ChangeAct | undefined {
  const member = memberFor(record)
  const act = nameChange(member, request.change)
  // A reason must not make the cancellation of several papers look like the correction of one.
  const isAlone = (whole?.elections ?? 1) === 1 && !isOfMeeting(member)
  return act === 'cancel' && isAlone && beginsCorrection(request) ? 'correct' : act
}
