/** Drafts the wards' elections, makes their codes, and casts ballots. Seeds share codes and ciphertexts. */
import { strict as assert } from 'node:assert'
import { mkdtemp, readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { orFail } from '../../../apps/office/base/error.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { VotersFile } from '../../../apps/office/importing/voters/voters-file.ts'
import type { NetworkConnection } from '../../../apps/office/network/connection.ts'
import { writeCodeSet } from '../../../apps/office/register/codes/credentials.ts'
import {
  credentialsIn,
  loadAllCodes,
  readCredentials,
} from '../../../apps/office/register/codes/credentials-file.ts'
import { pointsFor } from '../../../apps/office/register/codes/issue.ts'
import { newSpares } from '../../../apps/office/register/codes/spare-lines.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import type { QuestionRule } from '../../../core/election/rules/types.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { registrarsOf } from '../../../core/ledger/record/registrars.ts'
import { pollDrafts } from '../../../core/ledger/record/verify-poll.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { memoizeByKey } from '../../support/basics/memoized-arithmetic.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'
import { MINUTE_MS, type TownNetwork } from './network.ts'
import type { CountingSlip } from './observer.ts'
import {
  MIN_ONLINE_BALLOTS,
  type PersonChoice,
  type PersonVote,
  paperVotes,
  type TownContest,
  type Townsperson,
} from './people.ts'
import type { TownSetting, TownWeights } from './setting.ts'
import type { TownTrustee } from './trustee.ts'

/** How long a count with a deadline waits for its release. */
export const RELEASE_MS: number = 30 * MINUTE_MS
const FIRST_NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva', 'Finn', 'Gus', 'Hana', 'Ines', 'Jon']
const CANDIDATES = ['Voss', 'Haddad', 'Okafor']
const AREAS = [54, 61, 68, 75, 97, 120]
/** Each weight gets a spare, so that any person can get a new letter. */
const SPARES = AREAS.length + 1

/** The paper ballots as the clerks type them. */
export interface TypedTotals {
  readonly votes: readonly PersonVote[]
  readonly slip?: CountingSlip | 'swapped columns' | 'a lost digit'
}

/** A ward's present election, and the clerks' own notes on it. */
export interface TownWard {
  readonly uuid: string
  readonly people: readonly Townsperson[]
  readonly codes: Codes
  /** The code of each person on the roll. */
  readonly ownCodes: ReadonlyMap<Townsperson, Code>
  /** The ward's election that this one corrects. */
  readonly original?: TownWard
  /** Names the ballot box, by the first election that used it. A copy may keep the box of its original. */
  readonly box: string
  /** The number of the spare letter that a person got. */
  readonly letters: Map<Townsperson, number>
  /** The people whose strikes the clerks have signed, and not taken back. */
  readonly struck: Set<Townsperson>
  /** The paper ballots of people who are not on the roll, and so cannot be struck off. */
  readonly offRoll: PersonVote[]
  /** All totals that have been public, also in the originals. */
  readonly published: TypedTotals[]
  /** The clerks' latest count of the box, also if psephos has refused it. */
  typed?: TypedTotals
  /** The paper ballots in the totals that the clerks have signed. */
  stated?: readonly PersonVote[]
  /** Those of them that are not sealed. */
  counted?: readonly PersonVote[]
  /** Whether `stated` lacks ballots, because psephos has refused to show their votes. Only version 6 does. */
  isHeldBack?: boolean
  /** Whether letters have come since the first totals, and since the last acceptance. */
  hasNewLetters?: boolean
  /** Whether the draft or the roll has accepted all disclosures. */
  countsEveryBallot: boolean
}

interface Code {
  readonly secret: bigint
  readonly credential: Uint8Array
}

export interface CodeFiles {
  readonly register: string
  readonly roll: string
}

interface Codes extends CodeFiles {
  readonly byName: ReadonlyMap<string, Code>
  readonly spares: readonly Code[]
}

/** What drafts need. `folder` gets the registers. */
export interface DraftingContext {
  readonly network: TownNetwork
  readonly connection: NetworkConnection
  readonly trustee: TownTrustee
  readonly setting: TownSetting
  readonly folder: string
}

const QUESTIONS: Readonly<Record<TownContest, AnyQuestion>> = {
  motion: ledger.QUESTIONS[0]!,
  mayor: { question: 'Who shall be mayor?', answers: CANDIDATES, blank: false, min: 1, max: 1 },
  ranking: {
    type: 'NonHomomorphic',
    question: 'Who shall be mayor?',
    answers: CANDIDATES,
    extra: '{"type":"PreferentialVoting","blank":true,"method":"InstantRunoff","lot":true}',
  },
}

function ruleOf({ contest }: TownSetting): QuestionRule {
  if (contest === 'mayor') return { kind: 'seats', seats: 1 }
  if (contest === 'ranking') return { kind: 'ranked', mistakes: 'invalid' }
  const half = { comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' } as const
  return { kind: 'motion', yes: 0, no: 1, majorities: [half] }
}

async function buildDraft(
  { network, connection, trustee, setting }: DraftingContext,
  original?: ElectionRecord,
): Promise<AccompaniedDraft> {
  trustee.mayRotateBefore('a draft')
  const reconciles = setting.draftedBy === 'desk'
  const provisions: Provisions = {
    spares: SPARES,
    paper: true,
    release: true,
    ...(!setting.countsEveryBallot && { leastBallots: MIN_ONLINE_BALLOTS }),
    ...(reconciles ? { reconcile: true } : { releaseMs: RELEASE_MS }),
  }
  const quorum = setting.quorum > 0 && { quorum: { counts: 'people', needs: setting.quorum } as const }
  const corrects = original?.draft.uuid
  const opensAt = network.time + 5 * MINUTE_MS
  return aDraftWith(
    { rules: { questions: [ruleOf(setting)], ...quorum }, provisions, ...(corrects && { corrects }) },
    {
      uuid: createUuid(ledger.seededRandom(`after ${corrects}`)),
      ...(original && { name: original.draft.name }),
      questions: [QUESTIONS[setting.contest]],
      registrars: original ? registrarsOf(original) : ledger.aDraft().registrars.slice(0, setting.registrars),
      mandatoryTrustees: await trustee.fetchParties(connection.client),
      opensAt,
      closesAt: opensAt + 40 * MINUTE_MS,
    },
  )
}

const WEIGHTS: Readonly<Record<TownWeights, (place: number) => number>> = {
  equal: () => 1,
  classes: (place) => (place % 2 === 0 ? 1 : 3),
  'large-holder': (place) => (place === 0 ? 25 : 1),
  flats: (place) => AREAS[place % AREAS.length]!,
}

function peopleOf(weights: TownWeights, size: number): readonly Townsperson[] {
  return Array.from({ length: size }, (_, i) => ({
    name: `${FIRST_NAMES[i % 10]} Meier ${Math.floor(i / 10) + 1}`,
    weight: WEIGHTS[weights](i),
  }))
}

/** Returns the town's present list of these people. It has only names, and weights if they differ. */
export function listOf(people: readonly Townsperson[]): VotersFile {
  const isWeighted = people.some(({ weight }) => weight !== 1)
  const lines = [{ name: 'name', weight: 'weight' }, ...people].map(({ name, weight }) =>
    isWeighted ? `${name},${weight}` : name,
  )
  return { ...orFail(readVoterList(utf8(lines.join('\n')))), path: 'voters.csv' }
}

const codesFor = memoizeByKey(async (folder: string, uuid: string, weights: TownWeights, size: number) => {
  const { voters, isWeighted } = listOf(peopleOf(weights, size))
  const lines = [...voters, ...newSpares(voters, SPARES)]
  const secrets = lines.map((_, i) => createCredential(ledger.seededRandom(`code ${i}`)))
  const table = { voters: lines, isWeighted, headings: {}, otherColumns: [] }
  const out = await mkdtemp(join(folder, 'codes-'))
  const options = { election: uuid, listOnly: true }
  return loadCodes(uuid, await writeCodeSet(out, table, pointsFor(uuid, secrets), options))
})

/** Reads the letters that lie beside a register. */
async function loadCodes(uuid: string, { register, roll }: CodeFiles): Promise<Codes> {
  const holders = orFail(readCredentials(await readFile(await credentialsIn(dirname(register)))))
  const codes = (await loadAllCodes(dirname(register))).map((code): Code => {
    const secret = credentialSecret(uuid, code)
    return { secret, credential: publicCredential(secret) }
  })
  const byName = new Map(holders.map(({ name }, i) => [name, codes[i]!]))
  return { register, roll, byName, spares: codes.slice(holders.length) }
}

function wardOf(
  { setting }: DraftingContext,
  uuid: string,
  people: readonly Townsperson[],
  codes: Codes,
): TownWard {
  const holders = people.filter(({ name }) => codes.byName.has(name))
  return {
    uuid,
    box: uuid,
    people,
    codes,
    ownCodes: new Map(holders.map((person) => [person, codes.byName.get(person.name)!])),
    letters: new Map(),
    struck: new Set(),
    offRoll: [],
    published: [],
    countsEveryBallot: setting.countsEveryBallot,
  }
}

function publish({ network, trustee }: DraftingContext, drafts: readonly AccompaniedDraft[]): void {
  const published = network.block(drafts.map((draft) => draftBy(network.chain, draft)))
  assert.deepEqual(published, [], 'dead end: a draft is refused')
  trustee.mayRotateBefore('a key ceremony')
  trustee.holdCeremonies(drafts)
}

/** Publishes the town's elections with their keys. The clerks must still sign the rolls. */
export async function draftWards(place: DraftingContext): Promise<TownWard[]> {
  const { network, setting, folder } = place
  const { sizes, weights } = setting
  const poll = { poll: 'Town', electorates: sizes.map((_, i) => `Ward ${i + 1}`) }
  const plain = Array<AccompaniedDraft>(sizes.length).fill(await buildDraft(place))
  const drafts =
    plain.length === 1
      ? plain
      : pollDrafts(network.chain.networkId, ledger.keyOf('administrator 1'), poll, plain).drafts
  publish(place, drafts)
  return Promise.all(
    drafts.map(async ({ uuid }, i) =>
      wardOf(place, uuid, peopleOf(weights, sizes[i]!), await codesFor(folder, uuid, weights, sizes[i]!)),
    ),
  )
}

/** Publishes the corrected copy of a ward's election. The clerks must still sign its roll. */
export async function draftCopy(
  place: DraftingContext,
  original: TownWard,
  keepsPaper: boolean,
  makeCodes: (uuid: string) => Promise<CodeFiles>,
): Promise<TownWard> {
  const draft = await buildDraft(place, place.network.record(original.uuid))
  publish(place, [draft])
  const { uuid } = draft
  const { people, published, countsEveryBallot, box, offRoll } = original
  const copy = wardOf(place, uuid, people, await loadCodes(uuid, await makeCodes(uuid)))
  return { ...copy, original, published, countsEveryBallot, ...(keepsPaper && { box, offRoll }) }
}

export function listEligible({ people }: TownWard): readonly Townsperson[] {
  return people.filter(({ isRemoved }) => !isRemoved)
}

/** Lists the people whose online ballots the ledger must count. */
export function listOnlineVoters({ people, struck }: TownWard): readonly Townsperson[] {
  return people.filter((person) => person.online !== undefined && !struck.has(person))
}

/** Lists the paper voters who lack their strike. */
export function listUnstruck({ people, struck }: TownWard): readonly Townsperson[] {
  return people.filter((person) => person.paper !== undefined && !struck.has(person))
}

export function listWronglyStruck({ struck }: TownWard): readonly Townsperson[] {
  return [...struck].filter(({ paper, tookHome }) => paper === undefined && !tookHome)
}

/** Returns the ballots in a ward's box. */
export function boxOf({ people, offRoll }: TownWard): readonly PersonVote[] {
  return [...paperVotes(people), ...offRoll]
}

/** Writes a choice as the numbers of a ballot: a mark or a rank for each answer. */
export function marksOf(contest: TownContest, choice: PersonChoice): number[] {
  return QUESTIONS[contest].answers.map((_, answer) => choice.indexOf(answer) + 1)
}

const encrypted = memoizeByKey(
  (election: Parameters<typeof createAnyBallot>[0], marks: number[]) =>
    createAnyBallot(election, 1n, [marks], ledger.seededRandom(`${marks}`)),
  ({ hash }, marks) => toHex(hash) + marks,
)

/**
 * Makes a ballot with the newest letter of a person. Equal choices share their ciphertexts, so the proofs are
 * not valid. The height tells a person's ballots apart.
 */
export function ballotOf(
  { network: { chain }, setting }: DraftingContext,
  ward: TownWard,
  person: Townsperson,
  choice: PersonChoice,
): Transaction {
  const spare = ward.letters.get(person)
  const { secret, credential } = spare ? ward.codes.spares[spare - 1]! : ward.ownCodes.get(person)!
  const shared = encrypted(ledger.anyBeleniosOf(chain, ward.uuid), marksOf(setting.contest, choice))
  const signature = { ...shared.signature, challenge: BigInt(chain.state.head.height) }
  return ledger.named(chain.state, ledger.cast({ ...shared, credential, signature }), secret)
}

/** Returns a person's public credential as the register has it. */
export function credentialOf({ ownCodes }: TownWard, person: Townsperson): Uint8Array {
  return ownCodes.get(person)!.credential
}
