/** The act `TOTALS`: a registrar states the totals of the paper ballots, after the election has closed. */

import { votesText } from '../../../../client/format/votes.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { faultOfTotals } from '../../../../core/ledger/paper/budget-totals.ts'
import { agreedTotals, areSameTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { ENVELOPE_KEY_BYTES, hideTotals } from '../../../../core/ledger/paper/totals-envelope.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { registrarSeatOf, registrarsOf, successionsOf } from '../../../../core/ledger/record/registrars.ts'
import { isDisclosureReason } from '../../../../core/ledger/record/secrecy.ts'
import { findActFault } from '../../../../core/ledger/requests/acts.ts'
import type { HiddenTotalsAct } from '../../../../core/ledger/types/requests.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { FOR_PERSON } from '../../base/format/wording.ts'
import { sheetOf } from '../../counting/paper/paper-figures.ts'
import { statedScale } from '../../importing/voters/scale.ts'
import {
  decryptTotals,
  decryptTotalsKeys,
  fetchVacantSeats,
  isHiddenTotals,
  withReadTotals,
} from '../../network/queries/hidden-totals.ts'
import { canHaveResult } from '../../network/queries/records.ts'
import { type AnyRequested, idOf, pendingOf, waitingActs } from '../../network/queries/request-status.ts'
import { standsFor, subtractTotals } from '../../network/queries/sealed-totals.ts'
import { signaturesOf } from '../../network/queries/signatures.ts'
import {
  lastTotals,
  statedTotals,
  totalsOutcome,
  totalsWarnings,
} from '../../network/queries/totals-status.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningKey, SigningSession } from '../../network/session.ts'
import { joinProblems } from '../draft/plan.ts'
import type { Asker, Scope } from '../offer.ts'
import type { Disclosure } from '../plan.ts'
import { reopeningProblems } from '../requests/changes.ts'
import { type Fault, requireSeat, sayFault } from '../requests/faults.ts'
import { newRequest, planRequests } from '../requests/requests.ts'
import { sendRequests, timeAfter } from '../requests/send.ts'
import type { NamedMembers } from '../strike/standing.ts'
import type { Act } from '../view.ts'
import { paperText, paperView } from './paper-text.ts'
import type { JointTotalsPlan, TotalsPlan } from './totals-plan.ts'
import { viewTotals } from './view.ts'

const WITHOUT_RANKINGS: Problem = {
  code: 'rankings-missing',
  message: say.totals.withoutRankings,
  remedy: 'add-rankings',
}

/** Returns the elections whose paper totals this registrar can state now. */
export function checkTotals({ selected }: NamedMembers, asker: Asker): Scope {
  requireCurrent(selected)
  requireSeat(selected, asker.registrar)

  // The ledger checks only the time of totals that it cannot read.
  const hidden = { kind: 'totals' } as HiddenTotalsAct
  const faultOf = ({ record }: Member) => findActFault(record, hidden, asker.now)
  const members = selected.filter((member) => !faultOf(member))
  if (members.length > 0) return { members }
  throw new Refusal('totals-invalid', sayFault(faultOf(selected.find(canHaveResult) ?? selected[0]!)!))
}

/**
 * Plans the statement of the registrar with this public key. Each ballot paper has totals of its own. `group` has
 * all elections of the poll or series. Hidden totals are compared as far as `withReadTotals` has opened them.
 */
export function planTotals(
  record: ElectionRecord,
  registrar: Uint8Array,
  totals: PaperTotals,
  time: number,
  group: readonly ElectionRecord[] = [record],
): TotalsPlan {
  requireCurrent([record])
  const fault = totals.details && faultOfTotals(record, totals)
  if (fault !== undefined)
    throw new Refusal('totals-invalid', sayFault({ code: 'wrongTotals', values: { detail: fault } }))

  const last = lastTotals(record, registrar, time)
  const standing = statedTotals(record, time).filter(
    (stated): stated is TotalsPlan['rivals'][number] => stated.totals !== undefined,
  )
  const same = standing.filter((stated) => standsFor(record, stated.totals, totals))
  const isSealedPart = (other: PaperTotals): boolean =>
    other.sealed !== undefined && subtractTotals(record, totals, other)?.ballots === other.sealed.ballots
  const rivals = standing.filter(
    (stated) =>
      stated.registrar !== last?.registrar && !same.includes(stated) && !isSealedPart(stated.totals),
  )
  const ifOther = (other?: PaperTotals): PaperTotals | undefined =>
    other && !standsFor(record, other, totals) ? other : undefined

  const problems = [...totalsWarnings(record, totals), ...findUnusualShares(record, totals)]
  // A registrar who changes totals that the others share, as for a late letter, has no dispute with them.
  if (rivals.some((stated) => last?.totals === undefined || !areSameTotals(stated.totals, last.totals)))
    problems.push({ code: 'totals-differ', message: say.totals.differ, isAdvisory: true })
  const warnings = [...reopeningProblems(group, time)]
  if (sheetOf({ record }).hasDetails && totals.details === undefined) warnings.push(WITHOUT_RANKINGS)

  const signatures = signaturesOf(
    record,
    same.map((stated) => stated.registrar),
  )
  const seat = registrarSeatOf(record, registrar)
  const unread = waitingActs([record], time).filter(
    ({ request, signers }) => isHiddenTotals(request.change) && !signers.includes(seat),
  )
  const next = findNextSignature(record, registrar, totals, time)
  const reason = next && 'asked' in next && !next.isRetraction ? next.asked.request.reason : ''
  return {
    act: 'totals',
    office: 'registrar',
    elections: [record.draft.uuid],
    content: { totals, number: (last?.number ?? 0) + 1 },
    problems,
    warnings,
    acts: [{ record, act: { kind: 'totals', totals }, reason }],
    member: memberFor(record),
    isStated: next === undefined,
    replaced: ifOther(last?.totals),
    agreed: ifOther(agreedTotals(record)),
    rivals,
    unread: unread.flatMap(({ signers }) => signers),
    mayBeLast: next !== undefined && [signatures, ...unread].some(({ missing }) => missing === 1),
    signatures,
  }
}

/**
 * Returns what a registrar must sign to stand for these totals; undefined if it does so already. To return to
 * the agreed totals, it retracts its signature under other ones.
 */
function findNextSignature(
  record: ElectionRecord,
  publicKey: Uint8Array,
  totals: PaperTotals,
  time: number,
  reason?: string,
): { readonly asked: AnyRequested; readonly isRetraction: boolean } | { readonly fault: Fault } | undefined {
  const seat = registrarSeatOf(record, publicKey)
  const signed = waitingActs([record], time).find(
    ({ request, signers }) => request.change.kind === 'totals' && signers.includes(seat),
  )
  if (totalsOutcome(record, { registrar: seat, totals }) === 'agreed')
    return signed && { asked: signed, isRetraction: true }

  const change = { kind: 'totals', totals } as const
  const fault = findActFault(record, change, time)
  if (fault !== undefined) return { fault }
  const asked = planRequests([{ record, change }], reason, { publicKey }, time)[0]!
  return signed && idOf(signed) === idOf(asked) ? undefined : { asked, isRetraction: false }
}

/** Joins the plans of ballot papers. A warning that all of them share appears once. */
export function joinTotals(parts: readonly TotalsPlan[]): JointTotalsPlan {
  return {
    act: 'totals',
    office: 'registrar',
    elections: parts.flatMap(({ elections }) => elections),
    content: parts.map(({ content }) => content),
    problems: joinProblems(
      parts.map(({ member }) => member.title),
      parts.map(({ problems }) => problems),
    ),
    warnings: parts[0]?.warnings ?? [],
    acts: parts.flatMap(({ acts = [] }) => acts),
    parts,
  }
}

/** Returns the plan's totals, or those that keep a subtotal sealed if its disclosure is not accepted. */
function totalsToSign({ member, content }: TotalsPlan, disclosure: Disclosure | undefined): PaperTotals {
  return (disclosure?.reason === undefined && disclosure?.sealing?.[member.uuid]) || content.totals
}

export const TOTALS: Act<JointTotalsPlan, readonly Member[]> = {
  view: viewTotals,

  // Each paper has a request of its own, so that a dispute about one ballot box holds up no other.
  sign: ({ parts, disclosure }, session) =>
    Array.fromAsync(parts, async (part) =>
      memberFor(withReadTotals(await publishTotals(part, disclosure, session), session.key)),
    ),

  // Commands and programs state the totals of one paper at a time.
  report(members, { parts, disclosure }, { genesis, publicKey }) {
    const { record, uuid, registrarThreshold, hasPaperTotals: agreed } = members[0]!
    const fate = totalsOutcome(record, {
      registrar: registrarSeatOf(record, publicKey!),
      totals: totalsToSign(parts[0]!, disclosure),
    })

    const lines = [paperText(record, FOR_PERSON) ?? '']
    if (fate !== 'agreed' && agreed)
      lines.push(
        `Your totals do not count: the registrars have agreed on others. These stand until ${registrarThreshold} registrars state yours.`,
      )
    return {
      lines,
      json: { election: uuid, agreed, fate, registrarThreshold, paper: paperView(record, genesis) },
    }
  },
}

/** Signs the totals, unless this registrar stands for them already. Returns the election's latest record. */
async function publishTotals(
  plan: TotalsPlan,
  disclosure: Disclosure | undefined,
  session: SigningSession,
): Promise<ElectionRecord> {
  const { client, key } = session
  const { uuid } = plan.member
  const totals = totalsToSign(plan, disclosure)
  const read = await client.election(uuid)
  const reason = disclosure?.elections.includes(uuid) ? disclosure.reason : undefined
  const record = withoutOtherAcceptances(
    withReadTotals(read.record, key),
    reason ?? plan.acts?.[0]?.reason,
    key,
  )

  const next = findNextSignature(record, key.publicKey, totals, timeAfter(read.time), reason)
  if (next === undefined) return read.record
  if ('fault' in next) throw new Refusal('totals-invalid', sayFault(next.fault))

  const isNew = applies('secrecy', record) && pendingOf(next.asked) === undefined
  const asked = isNew ? await hideRequest(next.asked, totals, session) : next.asked
  return (await sendRequests(session, [asked], next.isRetraction))[0]!.record
}

/** Leaves out the requests that accept a disclosure which the signer has not seen, so that it joins none of them. */
function withoutOtherAcceptances(
  record: ElectionRecord,
  shown: string | undefined,
  { publicKey }: SigningKey,
): ElectionRecord {
  const { requests } = record
  if (requests === undefined) return record
  const waiting = requests.waiting.filter(
    ({ reason, signers }) =>
      reason === shown || !isDisclosureReason(reason) || signers.includes(registrarSeatOf(record, publicKey)),
  )
  return { ...record, requests: { ...requests, waiting } }
}

/**
 * Hides the totals of a new request. It takes the key of waiting totals, because then a colleague's desk can compare
 * both without its passphrase. A removed registrar may know that key, so it gets a new one after a removal.
 */
async function hideRequest(
  { record, request }: AnyRequested,
  totals: PaperTotals,
  session: SigningSession,
): Promise<AnyRequested> {
  const { uuid } = record.draft
  const vacant = await fetchVacantSeats(session, record)
  const [known] =
    vacant.length + successionsOf(record).length > 0 ? [] : decryptTotalsKeys(record, session.key)
  const key = known ?? systemRandom(ENVELOPE_KEY_BYTES)

  const seats = registrarsOf(record).map((publicKey, seat) => (vacant.includes(seat) ? undefined : publicKey))
  const hidden = hideTotals(uuid, totals, key, seats, systemRandom)
  const asked = newRequest([{ record, change: hidden }], request.reason, request.expiresAt)[0]!
  return { ...asked, request: { ...asked.request, change: decryptTotals(uuid, hidden, [key]) } }
}

/** Maximum usual shares of a ballot box. Blank ballots are commoner, because voters skip questions. */
const MAX_USUAL_SHARES = { invalid: 0.03, blank: 0.1 } as const

/** Maximum number of blank or invalid ballots that is usual in a box of any size. */
const MAX_USUAL_BALLOTS = 2

/**
 * Returns a problem for each question with an unusual share of blank or of invalid ballots. A clerk may fill a gap
 * with invalid ballots, and a shifted list gives blank ones.
 */
function findUnusualShares(record: ElectionRecord, totals: PaperTotals): readonly Problem[] {
  const { ballots, counts, details } = totals
  const scale = statedScale(record)
  return record.draft.questions.flatMap((asked, question) => {
    const row = counts[question] ?? []
    const hasBlank = !isNumbers(asked) && !isLists(asked) && asked.blank
    const votes = { invalid: details?.invalid[question] ?? 0n, blank: hasBlank ? (row[0] ?? 0n) : 0n }
    // Totals without details do not state their weight.
    const whole = details?.weight ?? (record.roll?.isWeighted ? sumBigInts(row) : BigInt(ballots))

    return (['invalid', 'blank'] as const).flatMap((kind): readonly Problem[] => {
      const share = Number(votes[kind]) / Number(whole)
      if (!(share > MAX_USUAL_SHARES[kind] && Math.round(share * ballots) > MAX_USUAL_BALLOTS)) return []
      const message = say.totals.unusual({
        question: asked.question,
        isBlank: kind === 'blank',
        votes: votesText(votes[kind], scale),
        whole: votesText(whole, scale),
      })
      return [{ code: `many-${kind}`, field: ['counts', question], message, isAdvisory: true }]
    })
  })
}
