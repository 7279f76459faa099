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
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { mapAsync, unique } from '../../../../core/base/lists.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import {
  canStrikeVotersOff,
  hasResult,
  isBeforeCount,
  isDraft,
} from '../../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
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
import { takesPaperCodes } from '../../register/turnout/paper-codes.ts'
import type { CopyDecisions, PaperVoter } from '../../register/turnout/paper-voters.ts'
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

/** `content` and `records` are in the order of `elections`. */
export interface StrikePlan extends ActPlan<readonly Strikes[]> {
  readonly act: 'strike' | 'strike-retraction'
  readonly records: readonly ElectionRecord[]
  readonly voters: readonly PaperVoter[]
  readonly hasPapers: boolean
  /** Whether no other registrar is known to have signed. The network does not say who has named whom. */
  readonly isFirst: boolean
}

/** Plans to strike voters off in each election that has them and is still open. */
export async function planStrikes(
  client: Client,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<StrikePlan> {
  // A strike and its retraction name the same keys, so both begin with this plan.
  const plan = await planStrikeRetraction(client, elections, voters, reporter)
  // Only here, because an earlier release may have signed such a strike, which must stay retractable.
  if (!plan.records.every(takesPaperCodes) && voters.some((voter) => voter.isCode || voter.citesCode))
    throw new Refusal('paper-code-invalid', say.strike.onlyNames)

  const acts = plan.records.map((record, i): PlannedAct => {
    const named = plan.content[i]!.credentials.map(({ voter, key }) => ({
      name: voter.label ?? voter.name,
      key,
    }))
    return { record, act: { kind: 'strike', voters: named } }
  })
  const problems = [...plan.problems]
  if (voters.some((voter) => voter.isUnconfirmed))
    problems.push({ code: 'names-unchecked', message: say.uncheckedNames, remedy: 'give-own-list' })
  return { ...plan, act: 'strike', acts, problems }
}

/** Plans to take back this registrar's signature under the strikes of these voters. A made strike stays. */
export async function planStrikeRetraction(
  client: Client,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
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
  const open = concerned.filter((one) => isBeforeCount(recordOf(one)) && !isDraftOfCopy(recordOf(one)))
  for (const election of open.length > 0 ? open : concerned) requireOpen(recordOf(election))

  const problems: Problem[] = []
  for (const election of elections) {
    const paper = recordOf(election).draft.name
    const names = election.unmatched?.join(', ')
    if (names) problems.push({ code: 'people-unmatched', message: say.papers.unmatched({ paper, names }) })
    if (!concerned.includes(election) || open.includes(election)) continue
    problems.push(
      isDraft(recordOf(election))
        ? { code: 'paper-not-ready', message: say.papers.notReady({ paper }) }
        : { code: 'paper-closed', message: say.papers.closed({ paper }) },
    )
  }

  const records = open.map(recordOf)
  return {
    act: 'strike-retraction',
    office: 'registrar',
    elections: uuidsOf(records),
    content: await mapAsync(open, (election) => lookUpKeys(client, election, voters, reporter)),
    problems,
    records,
    voters,
    hasPapers: elections.some(({ credentials }) => credentials !== undefined),
    isFirst: records.every((record) => undecidedStrikes(record) === 0),
  }
}

function recordOf(election: RegisterElection): ElectionRecord {
  return election.read.record
}

export function isDraftOfCopy(record: ElectionRecord): boolean {
  return isDraft(record) && isCorrectedElectionCopy(record)
}

/** Fails unless voters can be struck off now. */
function requireOpen(record: ElectionRecord): void {
  const { name } = record.draft
  if (isRoster(record))
    throw new Refusal(
      'refused',
      'A meeting has no votes on paper: a struck-off member could still vote.',
      'remove-voter',
    )
  if (provisionsOf(record).paper === false) throw new Refusal('refused', `"${name}" has no paper ballots.`)
  if (!canStrikeVotersOff(record))
    throw new Refusal('wrong-phase', say.strike.notNow({ name, isEarly: isDraft(record) }))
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
  const { draft, roll } = recordOf(election)
  const exchanges = await client.exchanges(election.read)
  const held = heldExchanges(exchanges).filter(hasResult)
  const isExchanged = canBeExchanged(heldExchanges(exchanges), roll?.voters ?? 0)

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
      for (const exchange of held) ticket ??= await findOnRoll(exchange.draft.uuid)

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
  if (!copies || !isCorrectedElectionCopy(recordOf(election))) return 'yes'
  return copies[recordOf(election).draft.uuid] ?? (election.credentials ? undefined : 'yes')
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
  const { records, content, voters, isFirst } = plan
  const first = records[0]!
  const tickets = countTickets(plan)
  const deadline = requestDeadline('strikes', records)
  const counts = records.map(({ draft }, i) =>
    joinTexts([draft.name, `${content[i]!.credentials.length}`], ': '),
  )

  return {
    title: say.strike.title,
    action: say.strike.action({ count: voters.length }),
    subject: records,
    parts: [
      say.strike.story({ isFinal: tickets > 0 }),
      listVoters(voters),
      content.some(({ credentials }) => plan.hasPapers && credentials.length < voters.length) &&
        joinTexts(counts, ', '),
      tickets > 0 && say.strike.tickets({ count: tickets }),
      first.draft.questions.some(isNumbers) && say.totals.published,
      !isFirst && {
        facts: [
          [
            say.strike.signers({ count: first.draft.registrarThreshold }),
            sayRegistrars(viewer, registrarsOf(first)),
          ],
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

/** Signs the strikes, and waits until they are final. After `note`, fails with the names of voters on no roll. */
export async function signStrikes(
  plan: ApprovedPlan<StrikePlan>,
  session: SigningSession,
  note?: (outcomes: readonly StrikeOutcome[]) => Promise<unknown>,
): Promise<readonly StrikeOutcome[]> {
  const outcomes = await sendStrikes(plan, session)
  await note?.(outcomes)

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
  if (hasPapers) {
    const papers = outcomes.map(({ record }) => ({
      election: record.draft.uuid,
      name: record.draft.name,
      struck: record.paper?.struck ?? 0,
      undecided: undecidedStrikes(record),
    }))
    const rows = papers.map(({ name, struck, undecided }) => [name, struck, undecided])
    const lines = [
      'You have signed.',
      table([['ballot paper', 'struck off', 'awaiting other registrars'], ...rows]),
    ]
    return { lines, json: { voters: voters.length, papers } }
  }

  const { lists, record } = outcomes[0]!
  const { registrarThreshold } = record.draft
  const { named = 0, struck = 0 } = record.paper ?? {}
  const { tickets } = record
  const [withdrawn, undecided] = [withdrawnOnPaper(record), undecidedStrikes(record)]
  const done = undecided > 0 ? 'You have signed.' : 'Done, and final.'
  const lines = [
    `${lists === 0 ? 'You had already struck off all of them.' : done} ` +
      `Struck off in all: ${struck}; ${withdrawn} of them had cast a ballot.`,
  ]
  if (tickets?.waiting)
    lines.push(
      `${tickets.waiting} more will be once the trustees have opened their tickets. The count waits for that.`,
    )
  if (tickets?.absent)
    lines.push(`${tickets.absent} never handed in a credential, and could not vote electronically.`)
  if (undecided > 0)
    lines.push(
      `${undecided} more will be once ${registrarThreshold} registrars have named them, each from a checked list.`,
    )

  // The record counts only the made strikes as named.
  const counts = {
    lists,
    named: named + (tickets ? 0 : undecided),
    struck,
    withdrawn,
    undecided,
    registrarThreshold,
  }
  return { lines, json: { voters: voters.length, ...counts, ...ticketsView(record) } }
}

export const STRIKE_RETRACTION: Act<StrikePlan, readonly StrikeOutcome[]> = {
  view: ({ records, voters }) => ({
    title: say.strike.retraction.title,
    action: say.strike.retraction.action,
    subject: records,
    parts: [listVoters(voters), say.strike.retraction.story],
    canBeUndone: true,
  }),

  async sign(plan, session) {
    const outcomes = await sendStrikes(plan, session)
    const struckIn = (record: ElectionRecord): number => reconciliationOf(record).struckOff
    if (outcomes.some(({ lists, record }, i) => lists === 0 && struckIn(record) > struckIn(plan.records[i]!)))
      throw new Refusal('change-made', say.signing.tooLate, 'unstrike')
    return outcomes
  },

  report(outcomes, { voters }) {
    const lists = sumOf(outcomes, (outcome) => outcome.lists)
    if (lists === 0)
      throw new Refusal(
        'nothing-to-retract',
        'No strike of these voters waits with your signature.',
        'unstrike',
      )

    const undecided = sumOf(outcomes, ({ record }) => undecidedStrikes(record))
    const { named = 0, struck = 0, withdrawn = 0 } = outcomes[0]!.record.paper ?? {}
    return {
      lines: [`Your signatures no longer count. Strikes that still lack signatures: ${undecided}.`],
      json: { retracted: true, voters: voters.length, lists, named, struck, withdrawn, undecided },
    }
  },
}
