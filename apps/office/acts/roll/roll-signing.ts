/**
 * Plans and signs the rolls of a list of elections: of one election or exchange, or of all ballot papers of a
 * series. All rolls are checked before any is signed. An interrupted signing can be repeated.
 */

import { dirname, resolve } from 'node:path'
import type { Custody } from '../../../../client/api/custody.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { allRecords, currentRecords } from '../../../../client/queries/group.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type Reporter, reportFact } from '../../base/diagnostics/reporter.ts'
import { includesBytes } from '../../base/lists.ts'
import { requiredScale, requireScale, rescale, scaleOf } from '../../importing/voters/scale.ts'
import type { VotersFile } from '../../importing/voters/voters-file.ts'
import { listWarnings } from '../../importing/voters/warnings.ts'
import { fetchMember } from '../../network/queries/members.ts'
import {
  fetchCodeGroup,
  fetchPapersAround,
  isPaperGroup,
  type PaperGroup,
  requirePapers,
  requireSameTerms,
} from '../../network/queries/papers.ts'
import { warnOfDescriptions } from '../../network/queries/polls.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import { pollRecord } from '../../network/transactions.ts'
import { findRevivedVoters, type OldFiles } from '../../register/codes/changes/copy.ts'
import { hasRevokedSince } from '../../register/codes/changes/later-changes.ts'
import { labelOf, quotedNames } from '../../register/codes/compare.ts'
import { registerIn } from '../../register/codes/credentials-file.ts'
import { fingerprintOf, fixRegisters } from '../../register/codes/fixed-registers.ts'
import {
  asAccepted,
  type RollFile,
  readRoll,
  rollOfPeople,
  warnOfWeights,
} from '../../register/codes/roll.ts'
import { type WeightReport, weightReport } from '../../register/codes/weight-report.ts'
import {
  noteShortExchanges,
  requireExchanged,
  requireOwnTickets,
  requireReserveNeeded,
} from '../../register/rolls/exchange/compare.ts'
import type { ListedExchangeOptions } from '../../register/rolls/exchange/credentials.ts'
import { noteHolders, warnOfUncomparedGroups } from '../../register/rolls/exchange/groups.ts'
import { type ProblemCollector, withProblems } from '../../register/rolls/problem-collector.ts'
import { allot } from '../../register/rolls/series/allot.ts'
import type { RollPaths } from '../../register/rolls/series/registers.ts'
import { custodyProblems } from '../draft/custody.ts'
import { fetchTerms, type PublishedTerms } from '../draft/terms.ts'
import { type ActPlan, type ApprovedPlan, toProblems } from '../plan.ts'
import { saveNote } from '../release/carried-notes.ts'
import {
  acceptedRefusal,
  checkRollPublication,
  checkRollSignature,
  isFixedMaker,
  needsReturnKey,
  takesRoll,
} from './checks.ts'
import { acceptsDisclosure, originOf, peopleOn, planRollSecrecy } from './disclosure.ts'
import { requireUnchosen } from './enrolled-papers.ts'
import { replacementProblems, requireMakerFirst, requireMakersRegister, withOwnRegister } from './maker.ts'
import { requireFitForReturnCodes, requirePrintersRoll, sendDueReturnKeys } from './return-key.ts'
import { compareWithList, type ListInput, type RollComparison } from './roll-list.ts'
import { despiteCopies, publishRoll, rollStatusOf, signRoll } from './roll-transactions.ts'
import { comparePapers, ofPaper } from './series-rolls.ts'

export interface RollInput extends ListInput, ListedExchangeOptions {
  readonly list?: VotersFile | undefined
  /** The files of a copy's original, for a registrar who compares no list. They show revoked codes. */
  readonly oldFiles?: OldFiles | undefined
  /** The content of `roll.json`, if the caller has read it before connecting. */
  readonly content?: RollFile | undefined
  /** The registrar who will sign. Without one, the rolls are only checked. */
  readonly registrar?: Uint8Array | undefined
  /** Whether to publish the rolls, too. Otherwise, another registrar must have published them. */
  readonly publishes?: boolean
  /** Whether an election that has accepted this very roll is no error, unless it is void. */
  readonly isRepeatable?: boolean
  /** Whether to note where the register of ballot papers is, so that a release finds it. */
  readonly notesPath?: boolean
}

/** An election, and how far a roll has come in it. */
export interface RollStanding {
  readonly member: Member
  readonly isPublished: boolean
  readonly isAccepted: boolean
  readonly signers: readonly Uint8Array[]
}

export function standingOf(member: Member, roll: RollFile): RollStanding {
  const { accepted, signers = [] } = rollStatusOf(member.record, roll) ?? {}
  return { member, isPublished: accepted !== undefined, isAccepted: accepted === true, signers }
}

/** A roll that has passed the checks for its election. */
export interface CheckedRoll extends RollComparison, RollStanding {
  readonly terms: PublishedTerms
  readonly weights: WeightReport
  /** True if the roll was compared with the result of the election's exchanges and matched it. */
  readonly isExchanged: boolean
}

export interface RollPlan
  extends ActPlan<{
    readonly publishes: boolean
    readonly rolls: readonly (Pick<RollFile, 'hash' | 'spares'> & {
      readonly fingerprint: Uint8Array | undefined
    })[]
  }> {
  /** The id under which the codes were made, and the series if they are those of ballot papers. */
  readonly id: string
  readonly series: PaperSeries | undefined
  /** The entries behind the content's hashes. Abandoned and corrected ballot papers are left out. */
  readonly rolls: readonly CheckedRoll[]
  /** The roll of all voters. For ballot papers, it is never published. */
  readonly all: RollComparison
  readonly custody: Custody
  /** The directory of the file, in which the printer has the secrets of the return codes. */
  readonly directory: string
  /** The path of the key beside which the compared registers are noted. */
  readonly notes: string | undefined
  /** The id of a series or corrected paper and the path of its register, to be noted beside the key. */
  readonly pathNote: readonly [id: string, path: string] | undefined
}

/** Checks `roll.json` for an election, or `registers.zip` for a series. A registrar signs no roll unseen. */
export async function planRolls(
  client: Client,
  id: string,
  file: string,
  input: RollInput,
  reporter: Reporter,
): Promise<RollPlan> {
  const { list, registrar, publishes = false } = input
  const group = await fetchCodeGroup(client, id)
  if (registrar) requireCurrent(currentRecords(group))
  const papers = isPaperGroup(group) ? group : undefined
  if (papers && registrar && !publishes && list === undefined)
    throw new Refusal('usage', say.roll.errors.needsList({ about: 'papers' }), 'add-voters')
  const first = group.members[0]!.read.record
  const around = papers ?? (await fetchPapersAround(client, first))
  if (registrar && around && !papers) requireUnchosen(around, first)

  const { all, rolls, register, ...checked } = await withProblems(reporter, async (collector) => {
    const check = async (uuid: string, files: RollPaths, listInput: ListInput): Promise<CheckedRoll> => {
      const roll = { ...(input.content ?? (await readRoll(files.roll))), file }
      return checkMemberRoll(
        client,
        uuid,
        roll,
        { ...input, ...listInput, id, around, ownRegister: files.register },
        collector,
      )
    }
    if (papers) return { ...(await comparePapers(papers, file, input, check, collector)), register: file }

    const ownRegister = await registerIn(dirname(file))
    const all = await check(id, { roll: file, register: ownRegister }, input)
    return { all, rolls: [all], register: input.register?.[0] ?? ownRegister }
  })

  const {
    member: { record },
    compared,
    terms,
  } = rolls[0]!
  const { custody } = terms
  const secrecy = planRollSecrecy(
    rolls.map(({ terms, roll, signers }) => ({ ...originOf(terms), ...peopleOn(roll), signers })),
  )
  const problems = [
    ...secrecy.problems,
    ...checked.problems,
    ...custodyProblems(custody),
    ...(registrar ? replacementProblems(rolls) : []),
    ...toProblems('voters', list ? listWarnings(list) : []),
    ...toProblems('papers', list && papers ? allot(papers.series, list).doubts : []),
    ...(around && !papers ? await checkRevocations(client, record, around, register, input) : []),
  ]

  // A release trusts only a register that this registrar has published or compared.
  const isNoted =
    input.notesPath && (publishes || compared === 'people') && (papers || isCorrectedElectionCopy(record))

  return {
    act: 'roll',
    office: 'registrar',
    elections: rolls.map(({ member }) => member.uuid),
    content: {
      publishes,
      rolls: rolls.map(({ roll: { hash, spares = [], fingerprint } }) => ({ hash, spares, fingerprint })),
    },
    problems,
    disclosure: secrecy.disclosure,
    id,
    series: papers?.series,
    rolls,
    all,
    custody,
    directory: dirname(file),
    notes: input.signer?.key,
    pathNote: isNoted ? [id, resolve(register)] : undefined,
  }
}

/** Warns if the roll of a corrected paper has a code that another paper has revoked, or may have one. */
async function checkRevocations(
  client: Client,
  copy: ElectionRecord,
  papers: PaperGroup,
  register: string,
  { oldRegister, ...input }: RollInput,
): Promise<readonly Problem[]> {
  if (!isCorrectedElectionCopy(copy) || copy.roll !== undefined || !hasRevokedSince(copy, allRecords(papers)))
    return []

  const files = oldRegister === undefined ? input.oldFiles : { ...input, oldRegister }
  if (files === undefined || !(await pathExists(register))) {
    return [
      {
        code: 'revocations-unchecked',
        message: say.spares.mayRevive,
        remedy: 'compare-original',
        isAdvisory: true,
      },
    ]
  }
  const revived = await findRevivedVoters(client, copy, { ...files, register })
  const names = quotedNames(revived.map(labelOf))
  return revived.length === 0 ? [] : [{ code: 'code-revived', message: say.spares.revived({ names }) }]
}

/** Checks a roll file without a network, and compares it with the list of voters. */
export function checkRoll(
  file: string,
  input: ListInput,
  reporter: Reporter,
): Promise<RollComparison & Pick<CheckedRoll, 'weights'> & Pick<ActPlan, 'problems'>> {
  return withProblems(reporter, async (collector) => {
    const roll = await readRoll(file)
    const weights = warnOfWeights(rollOfPeople(roll), collector.under('weights'))
    return { weights, ...(await compareWithList({ ...roll, file }, undefined, input, collector)) }
  })
}

type NamedRoll = RollFile & { readonly file: string }

interface MemberInput extends Omit<RollInput, 'list'>, ListInput {
  /** The ballot papers of which the election is one, or corrects one. */
  readonly around: PaperGroup | undefined
  /** The id of the series if the election is checked as one of its ballot papers. */
  readonly id: string
  /** The path of the register that comes with the roll. */
  readonly ownRegister: string
}

async function checkMemberRoll(
  client: Client,
  uuid: string,
  offered: NamedRoll,
  input: MemberInput,
  collector: ProblemCollector,
): Promise<CheckedRoll> {
  const { registrar, publishes, id } = input
  const record = await pollRecord(
    client,
    uuid,
    (now) =>
      !registrar ||
      publishes ||
      hasEndedWithoutResult(now) ||
      (now.roll ?? rollStatusOf(now, offered)) !== undefined,
  )

  const accepted = { ...offered, ...asAccepted(offered, record) }
  const member = memberFor(record)
  await requireTakes(client, member, accepted, input)
  const roll = await withScale(client, record, accepted, input)

  const directory = dirname(roll.file)
  const papers = isCorrectedElectionCopy(record) ? undefined : input.around
  const makersElection = provisionsOf(record).maker && { client, record, registrar, series: papers?.id }
  if (makersElection) requireMakerFirst(makersElection, roll, input)
  const people = rollOfPeople(roll)
  // An election with paper ballots takes any roll, because its voters on paper need it to open.
  const { leastBallots = 0, paper } = provisionsOf(record)
  if (!paper && record.roll === undefined && people.voters < leastBallots)
    throw new Refusal('roll-too-short', say.ending.fewVoters({ voters: people.voters, least: leastBallots }))
  await requireFitForReturnCodes(client, record)

  if (registrar) {
    await requirePrintersRoll(client, member, { roll, directory }, registrar)
    if (id === uuid && papers) requireSameTerms(requirePapers(papers))
    await warnOfDescriptions(client, uuid, collector.under('descriptions'))
    await requireReserveNeeded(client, record)
  }

  const terms = await fetchTerms(client, record)
  const isExchanged = await checkExchanges(client, record, roll, input, collector)
  const comparison = await compareWithList(roll, { client, record }, input, collector)

  const fingerprinted = makersElection
    ? await withOwnRegister(makersElection, comparison.roll, directory, input.ownRegister)
    : comparison.roll
  if (makersElection) await requireMakersRegister(makersElection, fingerprinted)

  const weights = weightReport(people.weights)
  return {
    ...comparison,
    ...standingOf(member, fingerprinted),
    roll: fingerprinted,
    terms,
    weights,
    isExchanged,
  }
}

/** Fails unless the roll has the scale that its election needs. A roll without one has that of the list. */
async function withScale(
  client: Client,
  record: ElectionRecord,
  roll: NamedRoll,
  { list }: ListInput,
): Promise<NamedRoll> {
  const exchange = exchangeIn(record.draft.questions)
  const required = requiredScale(record, exchange && (await client.election(exchange.election)).record)
  if (record.roll === undefined) requireScale(roll.weightScale ?? scaleOf(list?.voters ?? []), required)
  return required === undefined ? roll : { ...roll, weightScale: required }
}

/** Fails unless the election has accepted this roll, or can still get the registrar's signature for it. */
async function requireTakes(
  client: Client,
  member: Member,
  roll: NamedRoll,
  { id, registrar, publishes, isRepeatable }: MemberInput,
): Promise<void> {
  const { uuid, terms } = member
  const isKnown = rollStatusOf(member.record, roll) !== undefined
  if (registrar === undefined) {
    if (member.roll && !isKnown) throw acceptedRefusal(member, id === uuid ? 'roll-differs' : 'roll-exists')
    return
  }

  // A registrar can still keep the register. After an interruption, some papers may have their rolls already.
  const mayRepeat = isRepeatable || !publishes || id !== uuid
  if (member.roll && isKnown && mayRepeat && !hasEndedWithoutResult(member)) return

  if (!publishes && !isKnown && takesRoll(member)) {
    const values = { hash: toHex(roll.hash), election: uuid }
    throw terms.maker
      ? new Refusal('roll-unknown', say.roll.errors.replaced(values))
      : new Refusal('roll-unknown', say.roll.errors.unpublished(values), 'publish-roll', {
          id,
          file: roll.file,
        })
  }

  // Publishing the printer's roll once more only signs it.
  const isNew = publishes && !(isKnown && terms.returnCodes && !terms.maker)
  const check = isNew ? checkRollPublication : checkRollSignature
  check({ selected: [member] }, { registrar, genesis: await client.genesis() })
}

/** Fails unless the roll follows from the election's exchanges. Returns false if it was compared with none. */
async function checkExchanges(
  client: Client,
  record: ElectionRecord,
  roll: NamedRoll,
  input: MemberInput,
  collector: ProblemCollector,
): Promise<boolean> {
  const { uuid } = record.draft
  const reporter = collector.under('exchanges')
  if (input.despiteExchange) {
    requireOwnTickets(record, roll)
    reporter.warn('this roll is not compared with the exchanges of the election, as you asked')
    return false
  }

  const listed = input.list && rescale(input.list.voters, roll.weightScale)
  if (!(await requireExchanged(client, uuid, roll, { listed, ...input }, reporter))) return false
  reportFact(reporter, `${roll.file} is the roll that follows from the exchanges of the election`)
  if (input.signer)
    await warnOfUncomparedGroups(client, uuid, input.signer.key, collector.under('other-groups'))
  await noteShortExchanges(client, uuid, collector)
  return true
}

/** Notes the compared registers beside the key. Fails if a roll was compared with another register before. */
async function noteRegisters({ rolls, notes, pathNote }: RollPlan, session: SigningSession): Promise<void> {
  const { key, reporter } = session
  if (notes === undefined) return
  for (const { member, roll, registers, groups } of rolls) {
    const fingerprints = registers.map((register) => fingerprintOf(register, key))
    await fixRegisters(notes, member.record, roll.hash, fingerprints, reporter)
    if (groups) await noteHolders({ key: notes, signingKey: key }, groups.holders, groups.comparedRolls)
  }
  if (pathNote) await saveNote(session, 'paths', pathNote)
}

/** Returns what {@link signRolls} would, if the chain has the registrar's signatures and no return key is due. */
export async function fetchSignedRolls(
  plan: RollPlan,
  session: SigningSession,
): Promise<readonly CheckedRoll[] | undefined> {
  const { client, key } = session
  const rolls: CheckedRoll[] = []
  for (const checked of plan.rolls) {
    const standing = standingOf(await fetchMember(client, checked.member.uuid), checked.roll)
    const { member, isAccepted, signers } = standing
    const isKeyDue = isAccepted && needsReturnKey(member) && isFixedMaker(member, key.publicKey)
    if (!includesBytes(signers, key.publicKey) || isKeyDue || hasEndedWithoutResult(member)) return undefined
    rolls.push({ ...checked, ...standing })
  }

  await noteRegisters(plan, session)
  return rolls
}

/** Signs the rolls, and sends the return keys that this makes due. Returns the rolls with their new standings. */
export async function signRolls(
  plan: ApprovedPlan<RollPlan>,
  session: SigningSession,
): Promise<readonly CheckedRoll[]> {
  const { reporter } = session
  const { rolls } = plan
  await noteRegisters(plan, session)

  const signed: ElectionRecord[] = []
  for (const {
    member: { record, uuid },
    roll,
    terms,
  } of rolls) {
    if (rolls.length > 1) reporter.progress(`signing the roll of ${uuid}`, signed.length / rolls.length)
    const signing = despiteCopies(session, uuid, async () => {
      if (plan.content.publishes && record.roll === undefined)
        await publishRoll(session, uuid, roll, reporter.progress)
      return signRoll(session, uuid, roll, acceptsDisclosure(plan, originOf(terms)))
    })
    signed.push(await (rolls.length > 1 ? signing.catch(ofPaper(record)) : signing))
  }
  const isOverruled = (record: ElectionRecord, i: number): boolean =>
    acceptsDisclosure(plan, originOf(rolls[i]!.terms)) &&
    record.roll !== undefined &&
    !countsEveryBallot(record)
  if (signed.some(isOverruled)) warn(reporter, say.weights.notAll)

  const now = await sendDueReturnKeys(signed.map(memberFor), plan.directory, { ...session, approved: plan })
  return rolls.map((checked, i) => ({ ...checked, ...standingOf(now[i]!, checked.roll) }))
}
