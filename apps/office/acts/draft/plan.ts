/** Turns a draft file into the elections to publish. Commands and the desk show and sign the same plan. */

import * as z from 'zod'
import type { Custody } from '../../../../client/api/custody.ts'
import { custodyOf } from '../../../../client/custody/holders.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { collect, compact, itemsAt } from '../../../../core/base/lists.ts'
import { ok, type Result } from '../../../../core/base/result.ts'
import { exchangeIn, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import type { Booklet } from '../../../../core/election/files/types.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { haveSameTexts } from '../../../../core/ledger/changes/copy.ts'
import type { ElectionSummary } from '../../../../core/ledger/proofs/outline.ts'
import { type AccompaniedDraft, companionOf, shownDraft } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isDisposed } from '../../../../core/ledger/record/disposal.ts'
import { awaitsPaperCheck } from '../../../../core/ledger/record/group.ts'
import { missingPieces } from '../../../../core/ledger/record/preconditions.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import type { ElectionDraft, ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { type Problem, problemLine } from '../../base/diagnostics/problem.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { isMidnight, machineTimeZone } from '../../base/format/local-time.ts'
import { maxMotionsOf } from '../../base/group-rules.ts'
import { includesBytes } from '../../base/lists.ts'
import { hasRemainingFiles } from '../../importing/drafts/appearance/copy.ts'
import type { PublishedFiles } from '../../importing/drafts/appearance/published.ts'
import {
  changesMaker,
  correctionRejection,
  mustCopyAwaitRelease,
  uncorrectable,
} from '../../importing/drafts/copy.ts'
import {
  defaultTermsOf,
  hasCodes,
  hasUnequalWeights,
  keptTermsOf,
  withFormerPollWait,
  withPublishedWait,
  withTerms,
} from '../../importing/drafts/default-terms.ts'
import { type DraftFileContext, readDraft, timeZoneOf } from '../../importing/drafts/draft-file.ts'
import { checkEligible, checkQuorum, eligibleOn, writtenEligible } from '../../importing/drafts/eligible.ts'
import {
  deriveUuid,
  exchangeDrafts,
  exchangeProblems,
  serialiseDraft,
} from '../../importing/drafts/exchange-drafts.ts'
import {
  type DividedFile,
  type ExchangeFields,
  splitExchange,
} from '../../importing/drafts/exchange-field.ts'
import { type ExchangePlan, planExchanges } from '../../importing/drafts/exchange-plan.ts'
import { labelProblems, listLabels } from '../../importing/drafts/labels.ts'
import {
  isPapersFile,
  type PlannedPapers,
  planPapers,
  type SeriesOrigin,
} from '../../importing/drafts/papers-file.ts'
import { identifyDrafts, isPollFile, readPollDraft } from '../../importing/drafts/poll-file.ts'
import { checkSpares, isYes } from '../../importing/drafts/provisions.ts'
import { isSoonForReturnKey } from '../../importing/drafts/return-codes.ts'
import { isFields, statesRules } from '../../importing/drafts/rules.ts'
import { DESCRIBED } from '../../importing/drafts/translations.ts'
import { scaleOf } from '../../importing/voters/scale.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import { namesOf } from '../../network/party-names.ts'
import { findDraftingFault, requireCurrent } from '../../network/require-version.ts'
import { weightsOf, weightWarning } from '../../register/codes/weight-report.ts'
import { type Allotment, allot } from '../../register/rolls/series/allot.ts'
import { type ActPlan, toProblems } from '../plan.ts'
import { custodyProblems } from './custody.ts'
import { asElection, rulesIn } from './preview.ts'
import {
  findBudgetFault,
  findNamesakes,
  namesakeWarnings,
  ruleWarnings,
  signerWarnings,
  timeWarnings,
  zoneWarnings,
} from './warnings.ts'

interface Elections {
  /** One election, the electorates of a poll, several ballot papers, or the roster of a meeting. */
  readonly drafts: readonly AccompaniedDraft[]
  /** The parsed draft file. */
  readonly json?: unknown
  readonly poll?: { readonly id: string; readonly names: readonly string[] }
  readonly papers?: PlannedPapers
  /** The times and sizes of each draft's exchanges, if the file asks for any. */
  readonly schedules?: readonly ExchangePlan[]
}

interface Publication extends Pick<Elections, 'drafts'> {
  /** The exchanges of each draft; empty if there are none. */
  readonly exchanges: readonly (readonly ElectionDraft[])[]
}

export interface PublicationPlan extends ActPlan<Publication>, Omit<Elections, 'drafts'> {
  /** Who can decrypt the ballots of each draft. */
  readonly custodies: readonly Custody[]
  /** The election that a copy corrects. */
  readonly original?: ElectionRecord
  /** Whether only a release begins a copy's count, because of earlier paper voters. */
  readonly hasNoDeadline?: boolean
  /** What remains of the booklet that a copy shares with its original after a removal. */
  readonly keptBooklet?: Booklet | undefined
  /** The other elections of which a warning speaks, because they have the name of a draft. */
  readonly namesakes: readonly ElectionSummary[]
  /** How many voters of the list get each ballot paper. */
  readonly allotted?: readonly number[] | undefined
  /** The maximum number of motions, if the plan publishes a meeting. */
  readonly motions?: number | undefined
  /** The size of the list of voters. */
  readonly voters?: number | undefined
  /** What only a front end knows: its polling place, its own offer to count every ballot, and its documents' links. */
  readonly paperPlace?: string | undefined
  readonly offersEveryBallot?: boolean
  readonly documentAt?: (question: number) => string
}

export interface PlanContext extends DraftFileContext, SeriesOrigin {
  readonly offices: Parameters<typeof custodyOf>[1]
  /** The weights on the list of voters, if there is one. */
  readonly listed?: readonly bigint[] | undefined
  /** The network's protocol version, if it is known. */
  readonly version?: number | undefined
  /** Whether there is a list of voters, and its weights differ. */
  readonly hasUnequalWeights?: boolean | undefined
  /** The list of voters, if the plan is to warn of its weights and of its values for ballot papers. */
  readonly list?: VoterList | undefined
  /** The elections with which voters could confuse a draft. Default: none. */
  readonly liveElections?: readonly ElectionSummary[] | undefined
  /** The number of elections that the network has ever had. */
  readonly drafted?: number
  readonly findRecord: (uuid: string) => Promise<ElectionRecord | undefined>
  readonly fetchFiles: (record: ElectionRecord) => Promise<PublishedFiles>
}

/** A plan's context, with the draft file before it got any default. Ids follow from that file. */
interface Reading extends PlanContext {
  readonly written: unknown
}

type Planned<T = Elections> = Result<T, RefusalData<string>>

/** Stands in for the uuid of an election with exchanges, until that is derived from its contents. */
const UNNAMED = '11111111111111'

const CORRECTS = z.looseObject({ corrects: z.string().refine(isUuid) })

/** Adds the default terms to a draft file, checks it, and computes all uuids. Sends nothing. */
export async function planPublication(
  json: unknown,
  context: PlanContext,
): Promise<Planned<PublicationPlan>> {
  const { corrects } = CORRECTS.safeParse(json).data ?? {}
  const original = corrects === undefined ? undefined : await context.findRecord(corrects)
  requireCurrent(original ? [original] : [])
  // A copy waits for its release if it must, also if it has taken `release: false` from its original.
  const file = original && mustCopyAwaitRelease(original) ? { ...(json as object), release: 'true' } : json
  const complete = withDefaults(file, context, original)
  const appearance = original && companionOf(original).appearance
  // A copy must name the same pieces of a booklet to share them.
  const hasFixedPieces = appearance?.booklet && !appearance.booklet.sizes
  const seated = context.genesis.registrars.map(({ publicKey }) => publicKey)
  let reading: Reading = {
    ...context,
    written: file,
    vacantSeats: original ? registrarsOf(original).filter((key) => !includesBytes(seated, key)) : [],
    separatesPictures: !hasFixedPieces,
  }
  let read = await readElections(complete, reading)
  const kept =
    read.ok && original ? await fetchKeptFiles(read.value.drafts[0]!, original, context) : undefined
  if (kept) {
    reading = { ...reading, keptAppearance: appearance }
    read = await readElections(complete, reading)
  }

  let elections = await readEarlierRun(file, read, reading)
  // An earlier run can have had another list of voters, or none.
  const published = read.ok && !elections && (await context.findRecord(read.value.drafts[0]!.uuid))
  if (published)
    elections = await readEarlierRun(withDefaults(file, context, original, published), read, reading)
  // A poll's id covers its maker and its release, whose defaults depend on the registrars and version of its time.
  for (const maker of isPollFile(file) ? [false, true] : []) {
    const earlier = withDefaults({ maker, ...(file as object) }, context) as Record<string, unknown>
    elections ??= await readEarlierRun(earlier, read, reading)
    elections ??= await readEarlierRun(withFormerPollWait(earlier), read, {
      ...reading,
      separatesPictures: false,
    })
  }
  // Before protocol version 7, an earlier run has cut the booklet at fixed sizes.
  if (context.files?.size)
    elections ??= await readEarlierRun(withDefaults(file, context, original, published || undefined), read, {
      ...reading,
      separatesPictures: false,
    })
  // An older network takes only the rest of an earlier run.
  elections ??= findDraftingFault(context.version) ?? read
  if (!elections.ok) return elections

  const plan = publicationOf({ ...elections.value, json }, context)
  const unfit = findBudgetFault(plan.content.drafts, context)
  if (unfit) return unfit
  if (!corrects) return findQuorumFault(plan, context) ?? ok(plan)
  if (!original) return refusal('unknown-election', uncorrectable(corrects, 'unknown').words)
  return planCopy({ ...plan, keptBooklet: kept?.booklet }, original, context)
}

/** Checks that the draft of a plan can correct `original`, and adds what follows from that. */
async function planCopy(
  plan: PublicationPlan,
  original: ElectionRecord,
  context: PlanContext,
): Promise<Planned<PublicationPlan>> {
  const { findRecord, offices } = context
  const draft = plan.content.drafts[0]!
  const copy = asElection(draft)
  const fault = correctionRejection(original, draft, context)
  // A copy that is published may have taken the place of its original.
  if (fault && !(await findRecord(draft.uuid))) return refusal('draft-invalid', fault.words, fault.remedy)

  const lineage = [original]
  for (const record of lineage) {
    const { corrects } = companionOf(record)
    const earlier = corrects && (await findRecord(corrects))
    if (earlier) lineage.push(earlier)
  }

  const problems = [...plan.problems]
  if (changesMaker(original, copy)) {
    const [holder = '', maker = ''] = namesOf(offices, 'registrar', [
      original.roll!.registrar,
      draft.registrars[0]!,
    ])
    problems.push({ code: 'other-maker', field: ['maker'], message: say.maker.changed({ holder, maker }) })
  }
  return ok({ ...plan, original, hasNoDeadline: awaitsPaperCheck(copy, lineage), problems })
}

/**
 * Returns an electorate's files if its copy lacks only the parts that the validators have removed. The copy must
 * then name its original's files, and the ledger leaves those parts out.
 */
async function fetchKeptFiles(
  copy: AccompaniedDraft,
  original: ElectionRecord,
  context: PlanContext,
): Promise<PublishedFiles | undefined> {
  const hasFiles = original.pieces && missingPieces(original) === 0 && !isDisposed(original)
  if (!hasFiles || original.ending?.electorates === undefined || haveSameTexts(original, asElection(copy)))
    return undefined
  const published = await context.fetchFiles(original)
  return hasRemainingFiles(copy, original, published) ? published : undefined
}

/** Compares each quorum with the voters who get its ballot paper. The list of a poll can be that of one electorate. */
function findQuorumFault(
  { content, poll, papers }: PublicationPlan,
  context: PlanContext,
): Planned<never> | undefined {
  const { list, listed = list && weightsOf(list.voters), listedScale } = context
  if (listed === undefined || poll) return undefined
  const places = papers && list && allot(papers.series, list).places
  return content.drafts
    .map((draft, i) => {
      const weights = places?.[i]?.map((k) => listed[k]!) ?? listed
      return checkQuorum(
        rulesIn(draft),
        { voters: weights.length, totalWeight: sumBigInts(weights) },
        listedScale,
      )
    })
    .find((check) => !check.ok)
}

/**
 * Adds the terms of `default-terms.ts` to a draft file. A copy gets those of its original instead. If an earlier run
 * has `published` the file, that election stands in for the list of voters.
 */
export function withDefaults(
  json: unknown,
  context: PlanContext,
  original?: ElectionRecord,
  published?: ElectionRecord,
): unknown {
  const { genesis, now, listed, listedScale } = context
  if (!isFields(json)) return json
  const termed = withTerms(json, original ? keptTermsOf(original) : defaultTermsOf(json, genesis), now)

  // The list of a poll can be that of one electorate, and the ledger derives a poll's id from its terms.
  if (isPollFile(termed)) return termed
  const file = published ? withPublishedWait(termed, published) : termed

  // The roll will have only the people who enrol.
  const { questions } = file
  const eligible = published ? writtenEligible(published) : listed && eligibleOn(listed, listedScale)
  const isRuled = Array.isArray(questions) && statesRules({ ...file, questions })
  const lacksEligible = eligible && isRuled && file.eligible === undefined && !hasCodes(file)
  return lacksEligible ? { ...file, eligible } : file
}

/**
 * Reads a file as it is, if an earlier run has published it or a part of it in that form. Releases up to 0.9
 * added no terms. Their file would otherwise be refused as a changed draft, or get a second poll.
 */
async function readEarlierRun(json: unknown, usual: Planned, context: Reading): Promise<Planned | undefined> {
  const first = usual.ok ? usual.value.drafts[0]!.uuid : UNNAMED
  const written = await readElections(json, { ...context, newUuid: () => first })
  if (!written.ok) return undefined
  const { drafts, schedules } = written.value

  const draft = drafts[0]!
  // Exchanges are published first. Only an id that follows from the content shows whose they are.
  if (schedules && draft.uuid !== first && (await findOwnRecord(exchangeUuid(draft.uuid, 0), context)))
    return written
  const live = new Set(context.liveElections?.map(({ uuid }) => uuid))
  const sent = drafts.find(({ uuid }) => live.has(uuid)) ?? draft
  const earlier = await findOwnRecord(sent.uuid, context)
  return earlier && (draft.uuid !== first || hasDraft(earlier, { ...sent, uuid: earlier.draft.uuid }))
    ? written
    : undefined
}

/** Returns the plan that publishes checked drafts. */
export function publicationOf({ drafts, ...more }: Elections, context: PlanContext): PublicationPlan {
  const { administrator, offices, now, list } = context
  const first = drafts[0]!
  const { json, poll, papers, schedules = [] } = more
  const names = poll?.names ?? papers?.series.papers
  const translations = DESCRIBED.safeParse(json).data?.translations
  const timeZone = timeZoneOf(json) ?? machineTimeZone()
  const custodies = drafts.map((draft) => custodyOf({ record: { ...draft, draft, administrator } }, offices))
  const ofEach = custodies.map((custody, i) => [
    ...custodyProblems(custody),
    ...(schedules[i] ? exchangeProblems(schedules[i], drafts[i]!, timeZone) : []),
    ...labelProblems(listLabels(shownDraft(asElection(drafts[i]!)).questions), translations),
  ])
  const namesakes = findNamesakes(drafts, json, context.liveElections)
  // People vote in a meeting while it lasts, however soon or short that is.
  const motions = maxMotionsOf(asElection(first))
  const isKeyLate = provisionsOf(asElection(first)).returnCodes && isSoonForReturnKey(now, first.opensAt)
  const allotment = papers && list && allot(papers.series, list)

  return {
    ...more,
    act: 'publish',
    office: 'administrator',
    elections: drafts.map(({ uuid }) => uuid),
    content: { drafts, exchanges: schedules.map((schedule, i) => exchangeDrafts(drafts[i]!, schedule)) },
    problems: [
      ...joinProblems(names, ofEach),
      ...labelProblems([{ kind: poll ? 'electorates' : 'papers', texts: names ?? [] }], translations),
      ...compact<Problem>([
        isMidnight(first.closesAt, timeZone) && {
          code: 'midnight',
          field: ['closesAt'],
          message: say.publish.midnight,
        },
        isKeyLate && {
          code: 'return-key-late',
          field: ['opensAt'],
          message: say.publish.returnKey,
          remedy: 'send-key-early',
        },
        list && findWeightProblem(list, allotment?.places, first, !!poll),
      ]),
      ...toProblems('papers', allotment?.doubts ?? []),
    ],
    warnings: [
      ...namesakeWarnings(namesakes, first),
      ...drafts.flatMap(ruleWarnings),
      ...signerWarnings(drafts, poll?.names ?? [], context.genesis),
      ...(motions ? [] : timeWarnings(more, first, timeZone, now)),
      ...zoneWarnings(timeZone, now),
    ],
    namesakes,
    custodies,
    motions,
    voters: poll ? undefined : (list?.voters ?? context.listed)?.length,
    allotted: allotment?.places.map(({ length }) => length),
  }
}

/** Joins the items of all electorates. An item that all share appears once; the others get their electorate's name. */
export function byElectorate<T>(
  names: readonly string[] = [],
  itemLists: readonly (readonly T[])[],
  keyOf: (item: T) => string,
  named: (item: T, name: string) => T,
): readonly T[] {
  const keys = itemLists.map((items) => items.map(keyOf))
  const isCommon = (item: T): boolean => keys.every((itemKeys) => itemKeys.includes(keyOf(item)))
  const particular = names.flatMap((name, i) =>
    (itemLists[i] ?? []).flatMap((item) => (isCommon(item) ? [] : [named(item, name)])),
  )
  return [...(itemLists[0] ?? []).filter(isCommon), ...particular]
}

/** `places` has the voters of each ballot paper, if there are several. */
function findWeightProblem(
  { voters }: VoterList,
  places: Allotment['places'] | undefined,
  draft: AccompaniedDraft,
  isDistrict: boolean,
): Problem | undefined {
  const weights = weightsOf(voters)
  const election = asElection(draft)
  const lists = places?.map((indexes) => itemsAt(weights, indexes)) ?? [weights]
  const context = { scale: scaleOf(voters), election, isDistrict }
  const [message] = collect(lists, (part) => weightWarning(part, context))
  const code = hasUnequalWeights(voters) ? 'weights' : 'few-voters'
  return message && { code, message, isAdvisory: code !== 'weights' || countsEveryBallot(election) }
}

async function readElections(json: unknown, context: Reading): Promise<Planned> {
  if (isPapersFile(json)) {
    const papers = planPapers(json, context, context, context.written)
    return papers.ok ? ok({ json, drafts: papers.value.drafts, papers: papers.value }) : papers
  }

  const file = splitExchange(json)
  if (!file.ok) return file
  const { exchange, ofElectorates: fields = exchange ? [exchange] : [] } = file.value

  const read = (isPollFile(json) ? readPoll : readSingle)(file.value, context)
  if (!read.ok) return read
  const first = read.value.drafts[0]!

  const rules = rulesIn(first)
  const weightScale = rules?.weightScale ?? 1
  const factor = BigInt(weightScale) / (context.listedScale ?? 1n)
  const listed = context.listed?.map((weight) => weight * factor)
  const enrolments = fields.length === 0 && isFields(json) && isYes(json.logIn) ? [{}] : fields
  const checks = [checkSpares(first, enrolments.length > 0), checkEligible(rules, enrolments, listed)]

  const plan = { json, ...read.value }
  return (
    checks.find((check) => !check.ok) ??
    (exchange ? addExchanges(plan, fields, { ...context, listed, weightScale }) : ok(plan))
  )
}

function readSingle({ draft, exchange }: DividedFile, context: Reading): Planned {
  const unnamed = { ...context, newUuid: () => UNNAMED }
  const read = readDraft(draft, exchange ? unnamed : context)
  if (!read.ok) return read
  if (!exchange || read.value.uuid !== UNNAMED) return ok({ drafts: [read.value] })

  const file = splitExchange(context.written)
  const written = file.ok ? readDraft(file.value.draft, unnamed) : file
  // A file can be incomplete without its defaults. Its text then stands in for its terms and questions.
  const content = written.ok
    ? written.value
    : { ...read.value, description: JSON.stringify(context.written), questions: [] }
  return ok({ drafts: [{ ...read.value, uuid: deriveUuid(content, exchange, context) }] })
}

function readPoll({ draft, exchange }: DividedFile, context: PlanContext): Planned {
  if (exchange && context.listed)
    return refusal(
      'usage',
      say.publication.errors.pollList({ example: '{ name: Athens, exchange: { voters: 240 } }' }),
    )

  const read = readPollDraft(draft, context)
  if (!read.ok) return read
  const poll = identifyDrafts(read.value, context)
  if (!poll.ok) return poll
  return ok({ drafts: poll.value.drafts, poll: { id: poll.value.id, names: read.value.names.electorates } })
}

/** Plans the exchanges. If an interrupted run has published some, the others get their times and groups. */
async function addExchanges(
  plan: Elections,
  fields: readonly ExchangeFields[],
  context: PlanContext & { readonly weightScale: number },
): Promise<Planned> {
  const findExchange = async (number: number): Promise<ElectionDraft | undefined> =>
    (await findOwnRecord(exchangeUuid(plan.drafts[0]!.uuid, number), context))?.draft
  const drafted = await findExchange(0)

  const elections = plan.drafts.map((election, i) => ({ election, exchange: fields[i]! }))
  const settings = {
    ...context,
    parameters: context.genesis.parameters,
    timeZone: timeZoneOf(plan.json),
    drafted,
  }
  let plans = planExchanges(elections, settings)
  if (plans.ok && drafted) {
    const reserve = await findExchange(plans.value[0]!.sizes.length)
    if (reserve && exchangeIn(reserve.questions)?.isReserve)
      plans = planExchanges(elections, { ...settings, draftedReserve: reserve })
  }
  return plans.ok ? ok({ ...plan, schedules: plans.value }) : plans
}

/** Finds an election of the administrator who plans. */
export async function findOwnRecord(
  uuid: string,
  { findRecord, administrator }: PlanContext,
): Promise<ElectionRecord | undefined> {
  const record = await findRecord(uuid)
  return record && equalBytes(record.administrator, administrator) ? record : undefined
}

export function hasDraft(record: ElectionRecord, draft: ElectionDraft): boolean {
  return serialiseDraft(record.draft) === serialiseDraft(draft)
}

/** Like {@link byElectorate}, for problems. */
export function joinProblems(
  names: readonly string[] | undefined,
  problemLists: readonly (readonly Problem[])[],
): readonly Problem[] {
  return byElectorate(names, problemLists, problemLine, (problem, name) => ({
    ...problem,
    message: (t) => `${name}: ${problem.message(t)}`,
  }))
}
