/**
 * The act `PAPER_ACTS`: the paper totals with the strikes and the release that go with them, for one signature.
 *
 * The ledger takes a release only after the totals are agreed. So the plan shows the release of the expected
 * elections, and the act plans it again from the chain once the totals are final.
 */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { paperVotingCountersOf } from '../../../../core/ledger/paper/paper.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import type { PaperTotals } from '../../../../core/ledger/types/paper.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { signaturesUnder } from '../../network/queries/signatures.ts'
import type { SigningKey } from '../../network/session.ts'
import type { Asker } from '../offer.ts'
import { type ActPlan, coveredBy, hashOfPlan } from '../plan.ts'
import { listChecks } from '../release/view.ts'
import { type AnyPlan, signChange } from '../requests/plan.ts'
import { listVoters, type StrikePlan, signStrikes } from '../strike/strike.ts'
import type { Act, Part, View, Viewer } from '../view.ts'
import { checkTotals, joinTotals, planTotals, TOTALS } from './paper-count.ts'
import type { JointTotalsPlan } from './totals-plan.ts'
import { viewTotals } from './view.ts'

/** What the front end adds to the typed totals. */
interface PaperActsInput {
  readonly strikes: StrikePlan | undefined
  /** All elections of the poll or series. */
  readonly group: readonly Member[]
  readonly hasPapers: boolean
  /** Gets each election with its signed totals, before the release. */
  readonly onStated: (member: Member, key: SigningKey) => Promise<unknown>
  /** Plans the release, if it may join. It passes the elections through `expect`, or else reads them anew. */
  readonly planRelease: ((expect?: (member: Member) => Member) => Promise<AnyPlan | undefined>) | undefined
}

/** The acts of one signature: strikes, totals and release. The content has that of each. */
export interface PaperActsPlan extends ActPlan, PaperActsInput {
  readonly totals: JointTotalsPlan
  readonly release: AnyPlan | undefined
}

/** Plans the totals of these elections. Returns undefined unless each voter of the strikes has one paper ballot. */
export async function planPaperActs(
  counts: ReadonlyMap<Member, PaperTotals>,
  asker: Asker,
  input: PaperActsInput,
): Promise<PaperActsPlan | undefined> {
  const { strikes, group, planRelease } = input
  const byId = new Map([...counts].map(([{ uuid }, totals]) => [uuid, totals]))
  const fits = (member: Member): boolean =>
    byId.get(member.uuid)?.ballots === member.votersOnPaper + countStrikes(member, strikes)
  if (strikes && !strikes.members.every(fits)) return undefined

  checkTotals({ selected: [...counts.keys()] }, asker)
  const parts = [...counts].map(([member, typed]) =>
    planTotals(expectActs(member, strikes), asker.registrar!, typed, asker.now, recordsIn(group)),
  )
  const totals = joinTotals(parts)

  const isLast = parts.every(({ mayBeLast }) => mayBeLast) && (!strikes || completesStrikes(strikes))
  const expect = (member: Member): Member => memberFor(expectActs(member, strikes, byId.get(member.uuid)))
  const release = isLast ? await planRelease?.(expect) : undefined
  const content = [strikes?.content, totals.content, release && describeRelease(release)]
  return { ...totals, ...input, content, totals, release }
}

/** Returns the number of voters that the strikes name in one election. */
function countStrikes({ uuid }: Member, strikes: StrikePlan | undefined): number {
  return strikes?.content[strikes.elections.indexOf(uuid)]?.credentials.length ?? 0
}

/** Whether this signature is expected to be the last one under the strikes. The record names no voters. */
export function completesStrikes(strikes: StrikePlan): boolean {
  return strikes.members.every(
    ({ registrarThreshold, undecidedStrikes }, i) =>
      registrarThreshold <= 2 &&
      undecidedStrikes === (registrarThreshold === 1 ? 0 : strikes.content[i]!.credentials.length),
  )
}

/** Returns the record as it will be once the strikes are made, and these totals are agreed. */
function expectActs(member: Member, strikes: StrikePlan | undefined, totals?: PaperTotals): ElectionRecord {
  let { record } = member
  const count = countStrikes(member, strikes)
  if (count > 0) {
    const paper = paperVotingCountersOf(record)
    record = { ...record, paper: { ...paper, struck: paper.struck + count } }
    if (record.requests) record = { ...record, requests: { ...record.requests, strikes: [] } }
  }
  return totals
    ? { ...record, safeguards: { ...record.safeguards!, agreement: { totals, numbers: [] } } }
    : record
}

/** Returns all that a release means, without the revision, which the strikes and the totals advance. */
function describeRelease({ requests }: AnyPlan): unknown {
  return requests.map(({ record, request }) => {
    const { cast, counting, struckOff } = reconciliationOf(record)
    const { uuid } = record.draft
    return [uuid, record.board?.hash, cast, counting, struckOff, agreedTotals(record), request.reason]
  })
}

export const PAPER_ACTS: Pick<Act<PaperActsPlan, void>, 'view' | 'sign'> = {
  view: viewPaperActs,

  // After an interruption, each remaining act is a task of its own.
  async sign(plan, session) {
    if (plan.strikes) await signStrikes(coveredBy(plan, plan.strikes), session)
    const members = await TOTALS.sign(coveredBy(plan, plan.totals), session)
    for (const member of members) await plan.onStated(member, session.key)
    if (plan.release === undefined) return
    if (members.some(({ hasPaperTotals }) => !hasPaperTotals)) warn(session.reporter, say.totals.differ)

    const release = await plan.planRelease!()
    const hashOf = (one: AnyPlan): string => hashOfPlan({ ...one, content: describeRelease(one) })
    if (release === undefined || hashOf(release) !== hashOf(plan.release))
      return warn(session.reporter, say.ending.notReleased)
    await signChange(coveredBy(plan, release), session)
  },
}

function viewPaperActs({ strikes, totals, release, hasPapers }: PaperActsPlan, viewer: Viewer): View {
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
