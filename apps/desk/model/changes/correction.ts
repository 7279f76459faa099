/**
 * Plans and signs all that one clerk can do for a correction: end the faulty ballot, publish the copy, and sign
 * its roll. Each step follows from the network's state, so an interrupted correction goes on where it stopped.
 */

import { isRegistrarOf, type Member, originalsOf } from '../../../../client/group/member.ts'
import { type CorrectionPlan, viewCorrection } from '../../../office/acts/draft/correction.ts'
import type { PublicationPlan } from '../../../office/acts/draft/plan.ts'
import { plannedRecords } from '../../../office/acts/draft/view.ts'
import { type ApprovedPlan, coveredBy, hashOfPlan } from '../../../office/acts/plan.ts'
import { findCopyMaker } from '../../../office/acts/requests/announcement.ts'
import { planChange, planDraftWithdrawal } from '../../../office/acts/requests/changes.ts'
import { type ChangePlan, signChange } from '../../../office/acts/requests/plan.ts'
import { planRollSecrecy } from '../../../office/acts/roll/disclosure.ts'
import type { UnreportedAct } from '../../../office/acts/view.ts'
import { fieldTime } from '../../../office/base/format/local-time.ts'
import { awaits } from '../../../office/network/queries/requests.ts'
import { signaturesUnder } from '../../../office/network/queries/signatures.ts'
import { openSession, type SigningSession } from '../../../office/network/session.ts'
import { COPY_LEAD_MIN_MS, COPY_LEAD_MS } from '../../limits.ts'
import { accessOf, type DraftContent } from '../../store/draft.ts'
import { type DeskOffice, keyPath } from '../../store/keys.ts'
import type { Desk } from '../desk.ts'
import { timeIn } from '../draft-editing.ts'
import { unlessFailed } from '../failures.ts'
import { type DeskElection, loadElection } from '../load-election.ts'
import { liveAmong } from '../members.ts'
import { settleEarlierPaper } from '../paper/earlier-paper.ts'
import { sendDraft } from '../publication.ts'
import { mayKeepLetters } from '../spares.ts'
import { cancellationsOf } from '../tasks/correction.ts'
import { isToDo } from '../tasks/index.ts'
import { hasOwnKey, isOwnKey } from '../tasks/task.ts'
import { planCodes, publishCodes, publishedRolls } from '../voters/codes.ts'
import { hashList } from '../voters/list.ts'
import { fetchPendingCopies } from './copies.ts'

export interface CorrectionInput {
  readonly draft: DraftContent
  readonly publication: PublicationPlan
  /** The faulty election, or all ballot papers of a series that has no signed roll. */
  readonly originals: readonly Member[]
  readonly reason: string
}

/** Postpones an opening that has passed or is too near. `shown` is an earlier proposal, which stays if it can. */
export function withReachableOpening(draft: DraftContent, now: number, shown = ''): DraftContent {
  const timeOf = (text: unknown): number => timeIn(draft, String(text), now)

  const soonest = now + COPY_LEAD_MIN_MS
  const proposed = now + Math.min(COPY_LEAD_MS, (timeOf(draft.closesAt) - now) / 2)
  if (!(timeOf(draft.opensAt) < soonest && proposed >= soonest)) return draft

  const opensAt = timeOf(shown) >= soonest ? shown : fieldTime(proposed, draft.timeZone)
  const isOvertaken = timeOf(draft.earliestClosing) <= timeOf(opensAt)
  return { ...draft, opensAt, ...(isOvertaken && { earliestClosing: undefined, leastVoters: undefined }) }
}

/** Returns undefined while other registrars must cancel the original. `edit` is the unpublished copy. */
export async function planCorrection(
  desk: Desk,
  edit: DeskElection,
  input: CorrectionInput,
): Promise<CorrectionPlan | undefined> {
  const { draft, publication, originals } = input
  const { snapshot, folder, progress } = edit
  const ending = await planEnding(desk, edit, input)
  if (ending === 'awaited') return undefined

  const publishes = ending?.act !== 'change' || signaturesUnder(ending.requests, desk.now).missing <= 1
  const original = originals[0]!
  const copy = plannedRecords(publication)[0]!
  const maker = findCopyMaker(copy, original)
  const voters =
    publishes && accessOf(draft) === 'letters' && isOwnKey(snapshot, maker) ? progress.voters : undefined

  return {
    originals,
    publication,
    ending,
    act: 'correction',
    office: (ending ?? publication).office,
    elections: [...(ending?.elections ?? []), ...publication.elections],
    content: {
      ending: ending && hashOfPlan(ending),
      publication: publishes ? hashOfPlan(publication) : undefined,
      list: voters && (await hashList(folder, voters)),
      keepsLetters: await mayKeepLetters(desk, edit, snapshot.registrar, original, copy),
    },
    problems: publication.problems,
    acts: ending?.acts,
    warnings: publication.warnings ?? [],
  }
}

/** Plans to end what stands in the copy's way: its original, or an earlier copy without a roll. */
async function planEnding(
  desk: Desk,
  { uuid, snapshot }: DeskElection,
  { originals, reason }: CorrectionInput,
): Promise<ChangePlan | 'awaited' | undefined> {
  const { administrator, registrar, isRemoved } = snapshot
  const original = originals[0]!
  const live = [...liveAmong(originals), ...(await fetchPendingCopies(desk, original))]
  if (live.length === 0) return undefined

  if (live.every(({ roll }) => roll === undefined))
    return planDraftWithdrawal(live, reason, { publicKey: administrator! })

  const asked = cancellationsOf({ original, edit: uuid }, desk.now)
  const joined = asked.find((request) => awaits(request, registrar))
  const hasSigned = joined === undefined && asked.some(({ signed }) => hasOwnKey(snapshot, signed))
  if (hasSigned || isRemoved || !isRegistrarOf(original, registrar)) return 'awaited'
  return planChange(live, { kind: 'cancel' }, joined?.asked?.reason ?? reason, { publicKey: registrar! })
}

/** Returns the act of a correction. Only a desk has it, because its steps need two keys and the desk's files. */
export function correctionAct(
  desk: Desk,
  edit: DeskElection,
  draft: DraftContent,
): UnreportedAct<CorrectionPlan, void> {
  return { view: viewCorrection, sign: (plan, session) => signCorrection(desk, edit, plan, draft, session) }
}

/** Takes the approved steps. It stops before one whose key has another passphrase, which then remains a task. */
async function signCorrection(
  desk: Desk,
  edit: DeskElection,
  plan: ApprovedPlan<CorrectionPlan>,
  draft: DraftContent,
  session: SigningSession,
): Promise<void> {
  const { ending, publication, content, isCarried } = plan
  const openAs = async (office: DeskOffice): Promise<SigningSession | undefined> => {
    if (office === plan.office) return session
    const key = await desk.keyring.key(office)
    return key && openSession(session, { ...key, office, path: keyPath(desk.folder, office) }, session)
  }

  if (ending !== undefined) {
    const outcomes = await signChange(coveredBy(plan, ending), session)
    if (outcomes.some(({ state }) => state !== 'made')) return
  }

  const administrator = content.publication && (await openAs('administrator'))
  if (!administrator) return
  await sendDraft(desk, edit.folder, draft, coveredBy(plan, publication), administrator)

  const registrar = content.list && (await openAs('registrar'))
  if (!registrar) return
  desk.network!.forgetAll()
  const copy = await loadElection(desk, publication.papers?.id ?? edit.uuid, true)
  if (copy === undefined || !(await signRoll(desk, copy, plan, registrar))) return
  if (isCarried !== undefined)
    await settleEarlierPaper(desk, copy.uuid, isCarried, { ...registrar, approved: plan })
}

/** Signs the copy's roll, unless its plan has anything that the clerk has not seen. */
async function signRoll(
  desk: Desk,
  copy: DeskElection,
  approved: ApprovedPlan<CorrectionPlan>,
  session: SigningSession,
): Promise<boolean> {
  const { content, originals } = approved
  const { voters } = copy.progress
  if (voters === undefined || !isToDo(copy.snapshot, 'codes')) return false
  if (publishedRolls(copy).length > 0 || (await hashList(copy.folder, voters)) !== content.list) return false

  const planned = await unlessFailed(planCodes(desk, copy, voters), 'voter-unclear')
  if (planned === undefined) return false
  const { problems, keepsCodes, count, onRolls } = planned
  const { disclosure } = planRollSecrecy(
    copy.members.map((member) => ({
      election: member,
      original: originalsOf(member, copy.versions)[0],
      ...onRolls.get(member.uuid)!,
    })),
  )
  const hasNewVoters = originals[0]!.roll !== undefined && count > originals[0]!.voters
  if (problems.length > 0 || disclosure?.codes.length || keepsCodes !== content.keepsLetters || hasNewVoters)
    return false

  await publishCodes(desk, copy, voters, { ...session, approved })
  return true
}
