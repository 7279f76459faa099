/**
 * Plans and signs the rolls of a list of elections: of one election or exchange, or of all ballot papers of a
 * series. All rolls are checked before any is signed. An interrupted signing can be repeated.
 */

import { dirname, resolve } from 'node:path'
import type { Client, Custody } from '../../../../client/index.ts'
import { equalBytes, shell, toHex } from '../../../../core/base/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import {
  companionOf,
  type ElectionRecord,
  eligibleOf,
  haveSameTexts,
  isCopy,
  isSeriesId,
  isVoid,
  membershipOf,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import { awaitsItsPoll } from '../../../../core/ledger/record/electorate.ts'
import { ImpossibleError } from '../../diagnostics/impossible-error.ts'
import { type Reporter, reportFact } from '../../diagnostics/reporter.ts'
import { OfficeError } from '../../error.ts'
import { pollUntil } from '../../network/transactions.ts'
import { requireSameQuestions } from '../../reading/chain/other-questions.ts'
import { fetchPapers, requireSameTerms } from '../../reading/chain/papers.ts'
import { warnOfDescriptions } from '../../reading/chain/polls.ts'
import { atScale, requiredScale, requireScale, scaleOf } from '../../reading/voters/scale.ts'
import { registerIn } from '../../register/codes/credentials-file.ts'
import { fingerprintOf, fixRegisters } from '../../register/codes/fixed-registers.ts'
import {
  asAccepted,
  type RollFile,
  readRoll,
  rollOfPeople,
  warnOfWeights,
} from '../../register/codes/roll.ts'
import type { WeightReport } from '../../register/codes/weight-report.ts'
import {
  checkReserve,
  noteShortExchanges,
  requireExchanged,
  requireOwnTickets,
} from '../../register/rolls/exchange/compare.ts'
import type { ListedExchangeOptions } from '../../register/rolls/exchange/credentials.ts'
import { noteHolders, warnOfUncomparedGroups } from '../../register/rolls/exchange/groups.ts'
import { type ProblemCollector, withProblems } from '../../register/rolls/problem-collector.ts'
import { limitedPaperName } from '../../register/rolls/series/allot.ts'
import type { RollPaths } from '../../register/rolls/series/registers.ts'
import type { ActPlan, ApprovedPlan } from '../../signing/plan.ts'
import type { SigningSession } from '../../signing/session.ts'
import { readOrigin } from '../changes/scope.ts'
import { custodyProblems } from '../drafts/custody.ts'
import { readTerms } from '../drafts/terms.ts'
import { saveNote } from '../ending/carried-notes.ts'
import { replacementProblems, requireMakerFirst, requireMakersRegister, withOwnRegister } from './maker.ts'
import {
  afterSigning,
  awaitsReturnKey,
  isPrinter,
  requireFitForReturnCodes,
  requirePrintersRoll,
} from './return-key.ts'
import { compareWithList, type ListInput, type RollComparison } from './roll-list.ts'
import { despiteCopies, publishRoll, rollStatusOf, signRoll } from './roll-transactions.ts'
import { comparePapers, ofPaper } from './series-rolls.ts'

export interface RollInput extends ListInput, ListedExchangeOptions {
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
  /** What to do with the roll of a reserve exchange that is not needed so far. By default, it is a problem. */
  readonly earlyReserve?: 'refuse' | 'sign'
}

/** A roll that has passed the checks for its election. */
export interface CheckedRoll extends RollComparison {
  readonly record: ElectionRecord
  /** The election as the network has it, in lines for a terminal. */
  readonly terms: readonly string[]
  readonly weights: WeightReport
  /** True if the roll was compared with the result of the election's exchanges and matched it. */
  readonly isExchanged: boolean
}

export interface RollPlan
  extends ActPlan<{
    readonly publishes: boolean
    readonly rolls: readonly Pick<RollFile, 'hash' | 'spares' | 'fingerprint'>[]
  }> {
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
export function planRolls(
  client: Client,
  id: string,
  file: string,
  input: RollInput,
  reporter: Reporter,
): Promise<RollPlan> {
  const { publishes = false } = input
  return withProblems(reporter, async (collector) => {
    const check = async (uuid: string, files: RollPaths, own: ListInput): Promise<CheckedRoll> =>
      checkFor(
        client,
        uuid,
        { ...(input.content ?? (await readRoll(files.roll))), file },
        { ...input, ...own, id, ownRegister: files.register },
        collector,
      )
    const papers =
      isSeriesId(id) && (await comparePapers(await fetchPapers(client, id), file, input, check, collector))
    const rolls = papers
      ? papers.rolls
      : [await check(id, { roll: file, register: await registerIn(dirname(file)) }, input)]
    const elections = rolls.map(({ record }) => record.draft.uuid)
    const custody = await client.custody(elections[0]!)
    const problems = [...custodyProblems(custody), ...(input.registrar ? replacementProblems(rolls) : [])]
    for (const { code, message } of problems) collector.add(code, message)

    // A release trusts only a register that this registrar has published or compared.
    const isTrusted = publishes || rolls[0]!.compared === 'people'
    const isNoted = input.notesPath && isTrusted && (papers || isCopy(rolls[0]!.record))
    const path = papers ? file : (input.register?.[0] ?? (await registerIn(dirname(file))))
    return {
      act: 'roll',
      office: 'registrar' as const,
      elections,
      content: { publishes, rolls: rolls.map(({ roll }) => signedPart(roll)) },
      rolls,
      all: papers ? papers.all : rolls[0]!,
      custody,
      directory: dirname(file),
      notes: input.signer?.key,
      pathNote: isNoted ? ([id, resolve(path)] as const) : undefined,
    }
  })
}

function signedPart({ hash, spares = [], fingerprint }: RollFile): RollPlan['content']['rolls'][number] {
  return { hash, spares, ...(fingerprint && { fingerprint }) }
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

interface MemberInput extends RollInput {
  /** The id of the series if the election is checked as one of its ballot papers. */
  readonly id: string
  /** The path of the register that comes with the roll. */
  readonly ownRegister: string
}

async function checkFor(
  client: Client,
  uuid: string,
  given: NamedRoll,
  input: MemberInput,
  collector: ProblemCollector,
): Promise<CheckedRoll> {
  const { registrar, publishes, id } = input
  const record = await pollUntil(
    async () => (await client.election(uuid)).record,
    (now) => !registrar || publishes || isVoid(now) || (now.roll ?? rollStatusOf(now, given)) !== undefined,
  )
  const accepted = { ...given, ...asAccepted(given, record) }
  requireTakes(record, accepted, input)
  await requireFitForPoll(client, record)
  const roll = await withScale(client, record, accepted, input)
  const made = provisionsOf(record).maker && { client, record, registrar }
  if (made) await requireMakerFirst(made, roll, input)
  requireEnoughVoters(record, rollOfPeople(roll).voters)
  await requireFitForReturnCodes(client, record)
  const member = membershipOf(record)
  if (registrar !== undefined) {
    await requirePrintersRoll(client, record, { roll, directory: dirname(roll.file) }, registrar)
    if (id === uuid && member?.series.kind === 'papers')
      requireSameTerms(await fetchPapers(client, member.id))
    await warnOfDescriptions(client, uuid, collector.under('descriptions'))
    if (input.earlyReserve !== 'sign')
      await checkReserve(client, record, input.earlyReserve === 'refuse', collector)
  }
  const terms = await readTerms(client, record)
  const isExchanged = await checkExchanges(client, record, roll, input, collector)
  const comparison = await compareWithList(roll, { client, record }, input, collector)
  const own = { directory: dirname(roll.file), register: input.ownRegister }
  const sealed = made ? await withOwnRegister(made, comparison.roll, own) : comparison.roll
  if (made) await requireMakersRegister(made, sealed)
  // Do not warn about weights for an exchange, because its result contains no votes.
  const isExchange = exchangeIn(record.draft.questions) !== undefined
  const weights = warnOfWeights(
    rollOfPeople(roll),
    isExchange ? { warn: () => {} } : collector.under('weights'),
    member?.series.kind === 'papers' ? limitedPaperName(member.series, member.number) : undefined,
  )
  return { ...comparison, roll: sealed, record, terms, weights, isExchanged }
}

/**
 * Fails for the copy of an electorate unless its poll is complete and has the same questions and texts.
 * The ledger ensures all this only from protocol version 6 on.
 */
async function requireFitForPoll(client: Client, record: ElectionRecord): Promise<void> {
  if (!isCopy(record) || record.roll !== undefined) return
  const origin = await readOrigin(client, record)
  if (awaitsItsPoll(origin)) throw new ImpossibleError((t) => t.earlyCopy, 'poll-incomplete')
  if (origin.ending?.electorates === undefined) return
  requireSameQuestions([origin, record])
  const { record: original } = await client.election(companionOf(record).corrects!)
  if (!haveSameTexts(record, original)) throw new ImpossibleError((t) => t.otherTexts)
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
function requireTakes(
  record: ElectionRecord,
  roll: NamedRoll,
  { id, registrar, publishes, isRepeatable }: MemberInput,
): void {
  const { uuid } = record.draft
  const isKnown = rollStatusOf(record, roll) !== undefined
  if (isRepeatable && isKnown && record.roll !== undefined && !isVoid(record)) return
  const cosigns = registrar !== undefined && !publishes
  if (isVoid(record) && (cosigns || (publishes && record.roll === undefined)))
    throw new OfficeError(
      cosigns ? 'refused' : 'wrong-phase',
      `election ${uuid} was abandoned: ${record.reason ?? 'no reason is given'}; ` +
        'it needs a new draft with another id, and new codes. Publish their roll before the new opening',
    )
  // After an interruption, some ballot papers may have accepted their rolls already.
  if (record.roll !== undefined && (!isKnown || (publishes && id === uuid)))
    throw new OfficeError(
      registrar === undefined && id === uuid ? 'roll-differs' : 'roll-exists',
      `election ${uuid} ${publishes ? 'already has an accepted roll' : 'has accepted another roll,'} of ` +
        `${eligibleOf(record)!.voters} voters, with hash ${toHex(record.roll.hash)}. ` +
        'An accepted roll cannot be replaced',
    )
  if (cosigns && !isKnown)
    throw new OfficeError(
      'roll-unknown',
      provisionsOf(record).maker
        ? `the maker has not published this roll (hash ${toHex(roll.hash)}) for election ${uuid}, ` +
            'or has replaced it; ask for its newest roll and register'
        : `nobody has published this roll (hash ${toHex(roll.hash)}) for election ${uuid}; ` +
            shell`publish it with psephos roll publish ${id} ${roll.file} --key REGISTRAR.key --home DIR`,
    )
}

/**
 * Fails if a roll that is not accepted yet has fewer voters than the election's count needs ballots. An election
 * with paper ballots takes any roll, because its voters on paper need it to open.
 */
function requireEnoughVoters(record: ElectionRecord, voters: number): void {
  const { leastBallots = 0, paper } = provisionsOf(record)
  if (paper !== true && record.roll === undefined && voters < leastBallots)
    throw new ImpossibleError((t) => t.ending.fewVoters({ voters, least: leastBallots }), 'roll-too-short')
}

/** Fails unless the roll follows from the election's exchanges. Returns false if it was compared with none. */
async function checkExchanges(
  client: Client,
  record: ElectionRecord,
  roll: NamedRoll,
  input: RollInput,
  collector: ProblemCollector,
): Promise<boolean> {
  const { uuid } = record.draft
  const reporter = collector.under('exchanges')
  if (input.despiteExchange === true) {
    requireOwnTickets(record, roll)
    reporter.warn('this roll is not compared with the exchanges of the election, as you asked')
    return false
  }
  const listed = input.list && atScale(input.list.voters, roll.weightScale)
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
  for (const { record, roll, registers, groups } of rolls) {
    const fingerprints = registers.map((register) => fingerprintOf(register, key))
    await fixRegisters(notes, record, roll.hash, fingerprints, reporter)
    if (groups) await noteHolders({ key: notes, signingKey: key }, groups.holders, groups.comparedRolls)
  }
  if (pathNote) await saveNote(session, 'paths', pathNote)
}

/** Returns what {@link signRolls} would, if the chain has the registrar's signatures and no return key is due. */
export async function signedRolls(
  plan: RollPlan,
  session: SigningSession,
): Promise<readonly CheckedRoll[] | undefined> {
  const { client, key } = session
  const rolls: CheckedRoll[] = []
  for (const one of plan.rolls) {
    const { record } = await client.election(one.record.draft.uuid)
    const { accepted, signers = [] } = rollStatusOf(record, one.roll) ?? {}
    const isKeyDue = accepted && awaitsReturnKey(record) && isPrinter(record, key.publicKey)
    const isSigned = signers.some((signer) => equalBytes(signer, key.publicKey))
    if (!isSigned || isKeyDue || isVoid(record)) return undefined
    rolls.push({ ...one, record })
  }
  await noteRegisters(plan, session)
  return rolls
}

/** Signs the rolls, and sends the return keys that this makes due. Returns the rolls with the new records. */
export async function signRolls(
  plan: ApprovedPlan<RollPlan>,
  session: SigningSession,
): Promise<readonly CheckedRoll[]> {
  const { reporter } = session
  const { rolls } = plan
  await noteRegisters(plan, session)
  const signed: ElectionRecord[] = []
  for (const { record, roll } of rolls) {
    const { uuid } = record.draft
    if (rolls.length > 1) reporter.progress(`signing the roll of ${uuid}`, signed.length / rolls.length)
    const signing = despiteCopies(session, uuid, async () => {
      if (plan.content.publishes && record.roll === undefined)
        await publishRoll(session, uuid, roll, reporter.progress)
      return signRoll(session, uuid, roll)
    })
    signed.push(await (rolls.length > 1 ? signing.catch(ofPaper(record)) : signing))
  }
  const now = await afterSigning(signed, plan.directory, { ...session, approved: plan })
  return rolls.map((one, i) => ({ ...one, record: now[i]! }))
}
