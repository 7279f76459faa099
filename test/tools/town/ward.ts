/** Drafts the wards' elections, makes their codes, and casts ballots. Seeds share codes and ballots. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import type { ListedVoter } from '../../../apps/office/importing/voters/voter-list.ts'
import { entriesOf, writeCodeSet } from '../../../apps/office/register/codes/credentials.ts'
import { pointsFor } from '../../../apps/office/register/codes/issue.ts'
import { readRoll } from '../../../apps/office/register/codes/roll.ts'
import { newSpares } from '../../../apps/office/register/codes/spare-lines.ts'
import { toHex } from '../../../core/base/index.ts'
import {
  type AnyQuestion,
  createCredential,
  createUuid,
  credentialSecret,
  type RollEntry,
} from '../../../core/election/index.ts'
import { createAnyBallot } from '../../../core/election/internal.ts'
import type { Provisions, QuestionRule } from '../../../core/election/rules/index.ts'
import {
  type AccompaniedDraft,
  type ElectionRecord,
  pollDrafts,
  registrarsOf,
  type Transaction,
} from '../../../core/ledger/index.ts'
import { memoizeByKey } from '../../support/basics/memoized-arithmetic.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'
import { MINUTE_MS, type TownNetwork, TRUSTEE } from './network.ts'
import {
  MIN_ONLINE_BALLOTS,
  type PersonChoice,
  type PersonVote,
  paperVotes,
  type TownContest,
  type Townsperson,
} from './people.ts'
import type { TownSetting, TownWeights } from './setting.ts'

/** How long a count with a deadline waits for its release. */
export const RELEASE_MS: number = 30 * MINUTE_MS
const PEOPLE = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva', 'Finn', 'Gus', 'Hana', 'Ines', 'Jon', 'Kim', 'Lou']
const CANDIDATES = ['Voss', 'Haddad', 'Okafor']
const SPARES = 3

/** A ward's present election, and the clerks' own notes on it. */
export interface TownWard {
  readonly uuid: string
  readonly people: readonly Townsperson[]
  readonly codes: Codes
  /** The ward's election that this one corrects. */
  readonly original?: TownWard
  /** Names the ballot box, by the first election that used it. A copy may keep the box of its original. */
  readonly box: string
  /** The number of the spare letter that a person got. */
  readonly letters: Map<Townsperson, number>
  /** The number of ballots that each code has cast. */
  readonly casts: Map<string, number>
  /** The people whose strikes the clerks have signed, and not taken back. */
  readonly struck: Set<Townsperson>
  /** The paper ballots of people who are not on the roll, and so cannot be struck off. */
  readonly offRoll: PersonVote[]
  /** The paper ballots in the totals that the clerks have signed. */
  stated?: readonly PersonVote[]
  /** Whether `stated` lacks ballots, because psephos has refused to show their votes. */
  isHeldBack?: boolean
}

/** The codes of the people and then of the spares, and the paths of their files. */
interface Codes {
  readonly voters: readonly ListedVoter[]
  readonly secrets: readonly string[]
  readonly entries: readonly RollEntry[]
  readonly spares: readonly number[]
  readonly rollHash: Uint8Array
  readonly register: string
  readonly roll: string
}

/** What drafts need. `folder` gets the registers. */
export interface DraftingContext {
  readonly network: TownNetwork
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

function draftOf({ network, setting }: DraftingContext, original?: ElectionRecord): AccompaniedDraft {
  const reconciles = setting.draftedBy === 'desk'
  const provisions: Provisions = {
    spares: SPARES,
    paper: true,
    release: true,
    leastBallots: MIN_ONLINE_BALLOTS,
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
      mandatoryTrustees: [ledger.aTrustee(TRUSTEE)],
      opensAt,
      closesAt: opensAt + 40 * MINUTE_MS,
    },
  )
}

/** A ward has no more different weights than spares, so that each person can get a spare. */
const WEIGHTS: Readonly<Record<TownWeights, (place: number) => number>> = {
  equal: () => 1,
  small: (place) => 1 + (place % 3),
  'large-holder': (place) => (place === 0 ? 100 : 1 + (place % 2)),
}

function peopleOf(weights: TownWeights): readonly Townsperson[] {
  return PEOPLE.map((name, i) => ({ name, weight: WEIGHTS[weights](i) }))
}

const codesFor = memoizeByKey(async (folder: string, uuid: string, weights: TownWeights): Promise<Codes> => {
  const voters = peopleOf(weights).map(({ name, weight }) => ({ name, weight: BigInt(weight) }))
  const lines = [...voters, ...newSpares(voters, SPARES)]
  const secrets = lines.map((_, i) => createCredential(ledger.seededRandom(`code ${i}`)))
  const made = pointsFor(uuid, secrets)
  const table = { voters: lines, isWeighted: weights !== 'equal', headings: {}, otherColumns: [] }
  const options = { election: uuid, listOnly: true }
  const files = await writeCodeSet(join(folder, `${uuid}-${weights}`), table, made, options)
  const { spares = [], hash: rollHash } = await readRoll(files.roll)
  return { ...files, voters, secrets, entries: entriesOf(lines, made), spares, rollHash }
})

const keysFor = memoizeByKey(
  (networkId: Uint8Array, draft: AccompaniedDraft) =>
    [ledger.mandatoryCommitmentBy, ledger.mandatoryKeyBy].map((step) => step(networkId, draft, TRUSTEE)),
  (networkId, { uuid }) => toHex(networkId) + uuid,
)

async function wardOf(
  { folder, setting }: DraftingContext,
  uuid: string,
  people: readonly Townsperson[],
): Promise<TownWard> {
  const codes = await codesFor(folder, uuid, setting.weights)
  return {
    uuid,
    box: uuid,
    people,
    codes,
    letters: new Map(),
    casts: new Map(),
    struck: new Set(),
    offRoll: [],
  }
}

function publish({ network }: DraftingContext, drafts: readonly AccompaniedDraft[]): void {
  const { chain } = network
  assert.deepEqual(network.block(drafts.map((draft) => draftBy(chain, draft))), [])
  assert.deepEqual(network.block(drafts.flatMap((draft) => keysFor(chain.networkId, draft))), [])
}

/** Publishes the town's election with its keys and signed rolls. */
export async function draftWards(place: DraftingContext): Promise<TownWard[]> {
  const { network, setting } = place
  const { networkId } = network.chain
  const electorates = Array.from({ length: setting.wards }, (_, i) => `Ward ${i + 1}`)
  const plain = electorates.map(() => draftOf(place))
  const drafts =
    plain.length === 1
      ? plain
      : pollDrafts(networkId, ledger.keyOf('administrator 1'), { poll: 'Town', electorates }, plain).drafts
  publish(place, drafts)
  const wards = await Promise.all(drafts.map(({ uuid }) => wardOf(place, uuid, peopleOf(setting.weights))))
  const rolls = wards.flatMap(({ uuid, codes: { entries, rollHash, spares } }, i) => [
    ...ledger.aPreparation(networkId, drafts[i]!, entries, setting.weights !== 'equal').chunks,
    ...['registrar 1', 'registrar 2'].map((name) => {
      const body = { uuid, registrar: ledger.keyOf(name), rollHash, spares, step: 0 }
      return ledger.signed(networkId, { kind: 'rollSignature', ...body }, name)
    }),
  ])
  assert.deepEqual(network.block(rolls), [])
  return wards
}

/** Publishes the corrected copy of a ward's election. The clerks must still sign its roll. */
export async function draftCopy(
  place: DraftingContext,
  original: TownWard,
  keepsPaper: boolean,
): Promise<TownWard> {
  const draft = draftOf(place, place.network.record(original.uuid))
  publish(place, [draft])
  const copy = await wardOf(place, draft.uuid, original.people)
  return { ...copy, original, box: keepsPaper ? original.box : copy.box }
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
  (election: Parameters<typeof createAnyBallot>[0], secret: bigint, marks: number[], nth: number) =>
    createAnyBallot(election, secret, [marks], ledger.seededRandom(`${secret} ${marks} ${nth}`)),
  ({ hash }, ...others) => toHex(hash) + others.join(' '),
)

/** Makes a ballot with the newest letter of a person. */
export function ballotOf(
  { network, setting }: DraftingContext,
  ward: TownWard,
  person: Townsperson,
  choice: PersonChoice,
): Transaction {
  const spare = ward.letters.get(person)
  const code = ward.codes.secrets[spare ? PEOPLE.length + spare - 1 : ward.people.indexOf(person)]!
  const nth = (ward.casts.get(code) ?? 0) + 1
  ward.casts.set(code, nth)
  const secret = credentialSecret(ward.uuid, code)
  const election = ledger.anyBeleniosOf(network.chain, ward.uuid)
  const ballot = encrypted(election, secret, marksOf(setting.contest, choice), nth)
  return ledger.named(network.chain.state, ledger.cast(ballot), secret)
}

/** Returns a person's public credential as the register has it. */
export function credentialOf({ people, codes }: TownWard, person: Townsperson): Uint8Array {
  return codes.entries[people.indexOf(person)]!.credential
}
