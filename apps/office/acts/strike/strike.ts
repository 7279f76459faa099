/**
 * Strikes off voters who voted on paper. Voters who are already struck off are skipped, so a registrar can
 * repeat a strike with a longer list or after an interruption.
 *
 * A front end finds the voters (`list-strikes.ts`, or the desk's own list) and calls `planStrikes`. Then it shows
 * and signs the plan as the act `STRIKE`. `send.ts` packs the voters into lists, and `../requests/send.ts` signs them.
 *
 * If the roll comes from an exchange, registers contain only tickets, and nobody knows which credential
 * belongs to which voter. The trustees then open each struck-off ticket: they decrypt the credential that was
 * handed in with it (`core/ledger/tickets/tickets.ts`).
 *
 * Remaining risks (docs/security/risks.md):
 * - If the register and `missing.csv` both lack a person, a line without a number can strike off that
 *   person's namesake. A current list of voters prevents this.
 * - If a list has no numbers, a voter who logs in for a corrected paper with a new name and address appears as two people.
 * - If the registrar has compared no register at the signing, one without a seal causes only a warning.
 * - If a script signs a reserve's roll without its register, the maker can withhold it to prevent strikes.
 * - Strikes that a registrar sends in many small lists slow down reports.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberOf } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { compact, mapAsync, unique } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { hasResult, isDraft } from '../../../../core/ledger/record/status.ts'
import { say, textOf } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../../base/diagnostics/reporter.ts'
import { table } from '../../base/format/text.ts'
import { recordsRead, uuidsOf } from '../../network/queries/records.ts'
import { requestDeadline } from '../../network/queries/requests.ts'
import { signaturesOf } from '../../network/queries/signatures.ts'
import { withdrawnOnPaper } from '../../network/queries/totals-status.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import { canBeExchanged, heldExchanges } from '../../register/codes/fixed-registers.ts'
import { credentialIn, type RegisterElection } from '../../register/codes/voter-register.ts'
import type { CopyDecisions } from '../../register/turnout/copy-decisions.ts'
import { takesPaperCodes } from '../../register/turnout/paper-codes.ts'
import type { PaperVoter } from '../../register/turnout/paper-voters.ts'
import type { Scope } from '../offer.ts'
import { ticketsView } from '../paper/paper-text.ts'
import type { ActPlan, ApprovedPlan, PlannedAct } from '../plan.ts'
import {
  type Act,
  joinTexts,
  type Part,
  sayRegistrars,
  type View,
  type Viewer,
  zoneOfElection,
} from '../view.ts'
import { type StrikeOutcome, type Strikes, type StruckVoter, sendStrikes } from './send.ts'
import { checkStrike, checkStrikeRetraction, type NamedMembers, strikesOf } from './standing.ts'

/** `content` and `members` are in the order of `elections`. */
export interface StrikePlan extends ActPlan<readonly Strikes[]> {
  readonly act: 'strike' | 'strike-retraction'
  readonly members: readonly Member[]
  readonly voters: readonly PaperVoter[]
  readonly hasPapers: boolean
  /** Whether no other registrar is known to have signed. The network does not say who has named whom. */
  readonly isFirst: boolean
  /** Gets the outcomes once the strikes are final, also if the act then fails because a voter is on no roll. */
  readonly onSent?: (outcomes: readonly StrikeOutcome[]) => Promise<unknown>
}

/** Plans to strike voters off in each election that has them and is still open. */
export async function planStrikes(
  client: Client,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<StrikePlan> {
  const plan = await planKeys(client, elections, voters, checkStrike, reporter)
  // Only here, because an earlier release may have signed such a strike, which must stay retractable.
  if (!plan.members.every(takesPaperCodes) && voters.some((voter) => voter.isCode || voter.citesCode))
    throw new Refusal('paper-code-invalid', say.strike.onlyNames)

  const acts = plan.members.map(({ record }, i): PlannedAct => {
    const named = plan.content[i]!.credentials.map(({ voter, key }) => ({
      name: voter.label ?? voter.name,
      key,
    }))
    return { record, act: { kind: 'strike', voters: named } }
  })
  if (!voters.some((voter) => voter.isUnconfirmed)) return { ...plan, acts }
  const unchecked: Problem = { code: 'names-unchecked', message: say.uncheckedNames, remedy: 'give-own-list' }
  return { ...plan, acts, problems: [...plan.problems, unchecked] }
}

/** Plans to take back this registrar's signature under the strikes of these voters. A made strike stays. */
export async function planStrikeRetraction(
  client: Client,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<StrikePlan> {
  return {
    ...(await planKeys(client, elections, voters, checkStrikeRetraction, reporter)),
    act: 'strike-retraction',
  }
}

/** Finds the voters' keys in each election that has them and passes `check`. A strike and its undoing name the same. */
export async function planKeys(
  client: Client,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  check: (group: NamedMembers) => Scope,
  reporter?: Reporter,
): Promise<StrikePlan> {
  requireCurrent(recordsRead(elections))
  const strangers = voters.filter(({ credential }) => !elections.some((one) => credentialIn(one, credential)))
  if (strangers.length > 0)
    throw new Refusal(
      'unknown-credential',
      say.strike.strangers({ names: strangers.map(({ name }) => name) }),
    )

  const concerned = elections.filter(
    (one) => !one.credentials || voters.some(({ credential }) => credentialIn(one, credential)),
  )
  const { members } = check({ selected: concerned.map(memberIn) })
  const uuids = uuidsOf(members)

  const open: RegisterElection[] = []
  const problems: Problem[] = []
  for (const election of elections) {
    const member = memberIn(election)
    const paper = member.title
    const names = election.unmatched?.join(', ')
    if (names) problems.push({ code: 'people-unmatched', message: say.papers.unmatched({ paper, names }) })
    if (uuids.includes(member.uuid)) open.push(election)
    else if (concerned.includes(election))
      problems.push(
        isDraft(member)
          ? { code: 'paper-not-ready', message: say.papers.notReady({ paper }) }
          : { code: 'paper-closed', message: say.papers.closed({ paper }) },
      )
  }

  return {
    act: 'strike',
    office: 'registrar',
    elections: uuids,
    content: await mapAsync(open, (election) => lookUpKeys(client, election, voters, reporter)),
    problems,
    members,
    voters,
    hasPapers: elections.some(({ credentials }) => credentials !== undefined),
    isFirst: members.every((member) => member.undecidedStrikes === 0),
  }
}

function memberIn({ read }: RegisterElection): Member {
  return memberOf(read)
}

/**
 * Splits the voters into those with a credential on the election's roll and those with a ticket for an
 * exchange. If a voter has several tickets, uses the ticket for the exchange that took place.
 */
async function lookUpKeys(
  client: Client,
  election: RegisterElection,
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<Strikes> {
  const { draft, roll } = election.read.record
  const exchanges = await client.exchanges(election.read)
  const held = heldExchanges(exchanges)
  const isExchanged = canBeExchanged(held, roll?.voters ?? 0)

  const reportProgress = reporter && throttleProgress(reporter)
  const credentials: StruckVoter[] = []
  const tickets: StruckVoter[] = []
  for (const [i, voter] of voters.entries()) {
    const { name, others = [], isCode } = voter
    const first = credentialIn(election, voter.credential)
    if (first === undefined || isPaperBallotFor(election, voter.copies) !== 'yes') continue
    // A scanned code is always a credential, even if the same public key is also another voter's ticket.
    if (isCode || election.credentials || exchanges.length + others.length === 0) {
      credentials.push({ voter, key: first })
      continue
    }

    const findOnRoll = async (uuid: string): Promise<Uint8Array | undefined> => {
      for (const key of [first, ...others]) if ((await client.voter(uuid, key)).isOnRoll) return key
      return undefined
    }

    // After an exchange, the register maps a name to a ticket, not to a credential. So search the election's
    // roll only if the file has a bare public key instead of a name.
    const credential = isExchanged && name !== toHex(first) ? undefined : await findOnRoll(draft.uuid)

    // A bare public key can be both this voter's ticket and a credential that another voter handed in. In
    // that case, strike it off both as a ticket and as a credential.
    let ticket: Uint8Array | undefined
    if (credential || others.length > 0)
      for (const exchange of held.filter(hasResult)) ticket ??= await findOnRoll(exchange.draft.uuid)

    if (credential || exchanges.length === 0) credentials.push({ voter, key: credential ?? first })
    if (ticket || (!credential && exchanges.length > 0)) tickets.push({ voter, key: ticket ?? first })
    reportProgress?.(() => `${i + 1} of ${voters.length} voters looked up`)
  }
  return { credentials, tickets }
}

/** Says whether a voter's paper ballot is for an election. Undefined if no clerk has decided. */
export function isPaperBallotFor(
  election: RegisterElection,
  copies?: CopyDecisions,
): CopyDecisions[string] | undefined {
  const { uuid, corrects } = memberIn(election)
  if (!copies || !corrects) return 'yes'
  return copies[uuid] ?? (election.credentials ? undefined : 'yes')
}

export const STRIKE: Act<StrikePlan, readonly StrikeOutcome[]> = {
  view: viewStrikes,
  sign: signStrikes,
  report: reportStrikes,
}

/** Counts the strikes that nobody can take back, because an opened ticket stays open. */
export function countTickets({ content }: StrikePlan): number {
  return content.flatMap(({ tickets }) => tickets).length
}

function viewStrikes(plan: StrikePlan, viewer: Viewer): View {
  const { members, content, voters, isFirst } = plan
  const { record: first, registrars, registrarThreshold: count } = members[0]!
  const tickets = countTickets(plan)
  const deadline = requestDeadline('strikes', members)
  const counts = members.map(({ title }, i) => joinTexts([title, `${content[i]!.credentials.length}`], ': '))

  return {
    title: say.strike.title,
    action: say.strike.action({ count: voters.length }),
    subject: members,
    parts: [
      say.strike.story({ isFinal: tickets > 0 }),
      listVoters(voters),
      content.some(({ credentials }) => plan.hasPapers && credentials.length < voters.length) &&
        joinTexts(counts, ', '),
      tickets > 0 && say.strike.tickets({ count: tickets }),
      first.draft.questions.some(isNumbers) && say.totals.published,
      !isFirst && {
        facts: [
          [say.strike.signers({ count }), sayRegistrars(viewer, registrars)],
          deadline !== undefined && [
            say.signing.deadline,
            (_, { format }) => format.timeWithZone(deadline, zoneOfElection(first)),
          ],
        ],
      },
    ],
    signatures: isFirst ? signaturesOf(first, [], deadline) : undefined,
    canBeUndone: tickets === 0,
  }
}

/** Lists every name for the registrar to check, because a workbook can display one name but contain another. */
export function listVoters(voters: readonly PaperVoter[]): Part {
  const list = voters.map(({ name, label = name, registered, station, isUnconfirmed, isNameless }) => {
    const scanned = station !== undefined && joinTexts([name, say.strike.station, station])
    const text = scanned || (registered ? joinTexts([name, registered], ' = ') : label)
    return isUnconfirmed || isNameless ? { text, mark: say.strike.unchecked } : text
  })
  return { list, isNumbered: true }
}

/** Signs the strikes, and waits until they are final. Then fails with the names of voters on no roll. */
export async function signStrikes(
  plan: ApprovedPlan<StrikePlan>,
  session: SigningSession,
): Promise<readonly StrikeOutcome[]> {
  const outcomes = await sendStrikes(plan, session)
  await plan.onSent?.(outcomes)

  const leftOut = outcomes.flatMap((outcome) => outcome.leftOut)
  if (leftOut.length === 0) return outcomes
  const names = unique(leftOut.map(({ voter }) => voter.name))
  const { code } = leftOut[0]!
  throw new Refusal(code, say.strike.leftOut({ names, isExchanged: code === 'unknown-ticket' }))
}

function reportStrikes(
  outcomes: readonly StrikeOutcome[],
  { voters, hasPapers }: StrikePlan,
): ReturnType<typeof STRIKE.report> {
  const t = say.striking.report
  if (hasPapers) {
    const papers = outcomes.map(({ member }) => ({
      election: member.uuid,
      name: member.title,
      struck: member.record.paper?.struck ?? 0,
      undecided: member.undecidedStrikes,
    }))
    const rows = papers.map(({ name, struck, undecided }) => [name, struck, undecided])
    const lines = [textOf(t.signed), table([[t.paper, t.struck, t.awaiting].map(textOf), ...rows])]
    return { lines, json: { voters: voters.length, papers } }
  }

  const { lists, member } = outcomes[0]!
  const { record, registrarThreshold, undecidedStrikes: undecided } = member
  const { named = 0, struck = 0 } = record.paper ?? {}
  const { waiting = 0, absent = 0 } = record.tickets ?? {}
  const withdrawn = withdrawnOnPaper(record)
  const state = lists === 0 ? t.repeated : undecided > 0 ? t.signed : t.final
  const lines = compact([
    t.inAll({ state, struck, withdrawn }),
    waiting > 0 && t.tickets({ count: waiting }),
    absent > 0 && t.absent({ count: absent }),
    undecided > 0 && t.undecided({ count: undecided, registrars: registrarThreshold }),
  ]).map(textOf)

  // The record counts only the made strikes as named.
  const counts = { named: named + (record.tickets ? 0 : undecided), struck, withdrawn, undecided }
  return {
    lines,
    json: { voters: voters.length, lists, ...counts, registrarThreshold, ...ticketsView(record) },
  }
}

export const STRIKE_RETRACTION: Act<StrikePlan, readonly StrikeOutcome[]> = {
  view: ({ members, voters }) => ({
    title: say.strike.retraction.title,
    action: say.strike.retraction.action,
    subject: members,
    parts: [listVoters(voters), say.strike.retraction.story],
    canBeUndone: true,
  }),

  async sign(plan, session) {
    const outcomes = await sendStrikes(plan, session)
    const isMade = ({ lists, member }: StrikeOutcome, i: number): boolean =>
      lists === 0 && strikesOf(member).made > strikesOf(plan.members[i]!).made
    if (outcomes.some(isMade)) throw new Refusal('change-made', say.signing.tooLate, 'unstrike')
    return outcomes
  },

  report(outcomes, { voters }) {
    const lists = sumOf(outcomes, (outcome) => outcome.lists)
    if (lists === 0) throw new Refusal('nothing-to-retract', say.striking.nothingWaits, 'unstrike')

    const undecided = sumOf(outcomes, ({ member }) => member.undecidedStrikes)
    const { named = 0, struck = 0, withdrawn = 0 } = outcomes[0]!.member.record.paper ?? {}
    return {
      lines: [textOf(say.striking.report.retracted({ count: undecided }))],
      json: { retracted: true, voters: voters.length, lists, named, struck, withdrawn, undecided },
    }
  },
}
