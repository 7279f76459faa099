/**
 * Builds networks, elections and chains for tests. They are deterministic and made with the ledger's own
 * functions, so they are the same as on a node. Every private key is the hash of a name.
 */

import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, GENERATOR } from '../../../core/crypto/group.ts'
import { deriveScalar } from '../../../core/crypto/hash.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { createTrusteeKey, encodeTrusteeKey } from '../../../core/election/dkg/trustee-keys.ts'
import { encodePartialDecryption } from '../../../core/election/formats/decryption-ssz.ts'
import { proveFactors } from '../../../core/election/proofs/factor-proof.ts'
import { type AnyBallot, type AnyElection, isHomomorphic } from '../../../core/election/question-types.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { decodeTally } from '../../../core/election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import type { Ballot, Election, Question, RollEntry } from '../../../core/election/types.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { type Execution, executeBlock, neededBallots } from '../../../core/ledger/blocks/execute.ts'
import { restsUntil } from '../../../core/ledger/blocks/idle.ts'
import { commitmentTo } from '../../../core/ledger/dkg/ceremony.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { genesisState } from '../../../core/ledger/kinds/release.ts'
import { MIN_STANDSTILL_MS } from '../../../core/ledger/limits.ts'
import {
  applies,
  NEWEST_VERSION,
  OLDEST_VERSION,
  type Release,
} from '../../../core/ledger/protocol-version.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { draftBody } from '../../../core/ledger/record/companion.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import {
  electionCeremony,
  electionRecord,
  protocolVersionAt,
  type State,
  stateRoot,
  sumLiveElectionAgendas,
} from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import type {
  Act,
  Block,
  Change,
  ElectionDraft,
  ElectionRecord,
  ExecutionInputs,
  Genesis,
  PaperTotals,
  Party,
  Request,
  RequestPart,
} from '../../../core/ledger/types.ts'
import { IS_DEEP } from '../basics/depth.ts'
import { keyOf, privateKeyOf, seededRandom, signed } from '../basics/parties.ts'
import { assertAgendaHidesNothing } from './agenda.ts'
import { aCeremonyRun, shareOf } from './ceremony-builders.ts'
import { openIfLast } from './hidden-totals.ts'
import { pieceBodies } from './pieces.ts'
import { buildBlock, splitRoll, splitStrikes } from './plain-transactions.ts'
import { named, secretOf } from './replacements.ts'
import { findOrCreateRequestToSign } from './request-to-sign.ts'
import { loadState } from './whole-state.ts'

export { keyOf, privateKeyOf, seededRandom, signAs, signed } from '../basics/parties.ts'
export { named, secretOf } from './replacements.ts'

const names = (noun: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `${noun} ${i + 1}`)

/** 2025-01-01. */
export const GENESIS_TIME = 1_735_689_600_000

/** Creates a genesis with parties named `validator 1`, `administrator 1`, `registrar 1` ... */
export function aGenesis(
  options: {
    readonly network?: string
    readonly validators?: number
    readonly administrators?: number
    readonly registrars?: number
    readonly trustees?: readonly Party[]
    readonly noticeBlocks?: number
    /** Default: the newest. A test names a version only if it is about that version. */
    readonly protocolVersion?: number
    readonly heartbeatMs?: number
    /** The validators' published addresses, by name. */
    readonly addresses?: Readonly<Record<string, readonly string[]>>
  } = {},
): Genesis {
  const { protocolVersion = NEWEST_VERSION } = options
  const party = (name: string): { name: string; publicKey: Uint8Array } => ({
    name,
    publicKey: keyOf(name),
  })
  return {
    network: options.network ?? 'test network',
    time: GENESIS_TIME,
    validators: names('validator', options.validators ?? 2).map((name) => ({
      ...party(name),
      addresses: options.addresses?.[name] ?? [],
    })),
    administrators: names('administrator', options.administrators ?? 1).map(party),
    registrars: names('registrar', options.registrars ?? 3).map(party),
    trustees: options.trustees ?? [],
    // A genesis of the oldest version does not name it.
    ...(protocolVersion !== OLDEST_VERSION && { protocolVersion }),
    parameters: {
      blockIntervalMs: 100,
      heartbeatMs: options.heartbeatMs ?? 1000,
      roundTimeoutMs: 3000,
      roundTimeoutStepMs: 2000,
      roundTimeoutCapMs: 30_000,
      ...(options.noticeBlocks === undefined ? {} : { noticeBlocks: options.noticeBlocks }),
    },
  }
}

/** A small question: one of two answers. */
export const QUESTIONS: readonly Question[] = [
  { question: 'Shall it be built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 },
]

/** Returns a trustee for a draft. The key is that of the named party. */
export function aTrustee(name: string): Party {
  return { name, publicKey: keyOf(name) }
}

/**
 * Returns the part of a draft that names the trustees `trustee 1` ..., their threshold, and these mandatory
 * trustees.
 */
export function thresholdTrustees(
  count: number,
  threshold: number,
  mandatory: readonly string[] = [],
): Pick<ElectionDraft, 'mandatoryTrustees' | 'trustees' | 'trusteeThreshold'> {
  return {
    mandatoryTrustees: mandatory.map(aTrustee),
    trustees: names('trustee', count).map(aTrustee),
    trusteeThreshold: threshold,
  }
}

/**
 * Creates a draft in the network of {@link aGenesis}, with two mandatory trustees. The election opens 10 s
 * and closes 20 s after the genesis.
 */
export function aDraft(changes: Partial<ElectionDraft> = {}): ElectionDraft {
  return {
    uuid: createUuid(seededRandom('uuid')),
    name: 'The bridge',
    description: 'About the bridge over the river.',
    questions: QUESTIONS,
    registrars: [keyOf('registrar 1'), keyOf('registrar 2'), keyOf('registrar 3')],
    registrarThreshold: 2,
    mandatoryTrustees: [aTrustee('validator 1'), aTrustee('validator 2')],
    trustees: [],
    trusteeThreshold: 0,
    opensAt: GENESIS_TIME + 10_000,
    closesAt: GENESIS_TIME + 20_000,
    ...changes,
  }
}

/** Returns the roll of the voters 0 to `count` - 1. Voters without an entry in `weights` have weight 1. */
export function aRoll(count: number, weights: readonly bigint[] = []): readonly RollEntry[] {
  return Array.from({ length: count }, (_, voter) => ({
    credential: publicCredential(secretOf(voter)),
    weight: weights[voter] ?? 1n,
  }))
}

/** Returns a mandatory trustee's private scalar in one election. */
export function trusteeScalar(uuid: string, name: string): bigint {
  return deriveScalar(privateKeyOf(name), `trustee ${uuid}`)
}

/** Creates a valid ballot of a voter. */
export function aBallot(
  election: Election,
  voter: number,
  answers: readonly (readonly number[])[] = election.questions.map(({ answers: list, blank }) => {
    const choices = new Array<number>(list.length + (blank ? 1 : 0)).fill(0)
    choices[choices.length - 1] = 1
    return choices
  }),
  seed = 'ballot',
): Ballot {
  return unwrap(createBallot(election, secretOf(voter), answers, seededRandom(`${seed} of voter ${voter}`)))
}

/**
 * A chain that grows by blocks that the ledger builds and executes, with the data that a node would store
 * next to it.
 */
export interface TestChain {
  readonly networkId: Uint8Array
  readonly genesis: Genesis
  state: State
  /** The durable image after the last block. Keys are in hexadecimal. */
  readonly image: Map<string, readonly [Uint8Array, Uint8Array]>
  readonly blocks: Block[]
  readonly ballots: Map<string, Ballot>
}

export function aChain(genesis: Genesis = aGenesis(), release?: Release): TestChain {
  const networkId = networkIdOf(genesisFile(genesis))
  return {
    networkId,
    genesis,
    state: genesisState(genesis, networkId, release),
    image: new Map(),
    blocks: [],
    ballots: new Map(),
  }
}

/** Creates a chain for a test about an older protocol version. Its validators can upgrade it at once. */
export function aChainOfVersion(protocolVersion: number): TestChain {
  return aChain(aGenesis({ protocolVersion, noticeBlocks: 2 }))
}

/** Returns the inputs that a node passes to the execution. By default, nothing was verified before. */
export function inputsOf(
  chain: TestChain,
  transactions: readonly Transaction[],
  isVerified: (id: string) => boolean = () => false,
): ExecutionInputs {
  const needed = neededBallots(chain.state, transactions).map(toHex)
  return { isVerified, ballots: new Map(needed.map((id) => [id, chain.ballots.get(id)!])) }
}

/** Applies the changes of a block to an image. */
export function keepChanges(image: TestChain['image'], changes: readonly Change[]): void {
  for (const { key, value } of changes) {
    if (value === undefined) image.delete(toHex(key))
    else image.set(toHex(key), [key, value])
  }
}

/**
 * Adds one block with all these transactions. Verifies and builds it. A deep run then executes it again from
 * its parent, like a node that remembers what was verified. Fails if a transaction is refused. A test voter's
 * further ballot gets its replacement.
 */
export function extend(
  chain: TestChain,
  sent: readonly Transaction[],
  time: number = chain.state.head.time + 100,
  isVerified?: (id: string) => boolean,
): Execution {
  const transactions = sent.map((transaction) => named(chain.state, transaction))
  const inputs = inputsOf(chain, transactions, isVerified)
  const built = buildBlock(chain.state, transactions, time, inputs)
  assert.deepEqual(
    built.rejected.map(({ rejection }) => rejection),
    [],
  )
  assert.equal(built.block.transactions.length, transactions.length)
  const execution = IS_DEEP
    ? unwrap(executeBlock(chain.state, built.block, { ...inputs, isVerified: () => true }))
    : built.execution
  commit(chain, built.block, execution, transactions)
  return execution
}

/** Makes an executed block the head of the chain. */
export function commit(
  chain: TestChain,
  block: Block,
  execution: Execution,
  transactions: readonly Transaction[],
): void {
  for (const transaction of transactions)
    if (transaction.kind === 'ballot')
      // Most tests have homomorphic ballots. The others only write them again.
      chain.ballots.set(toHex(ballotId(transaction.ballot)), transaction.ballot as Ballot)
  chain.blocks.push(block)
  keepChanges(chain.image, execution.changes)
  chain.state = execution.state
  assertAgendaHidesNothing(chain.state)
}

/** Replaces the state by the one that a node loads from its disk, which must have the same root. */
export function restart(chain: TestChain): void {
  const loaded = unwrap(loadState(chain.genesis, chain.networkId, chain.image.values()))
  assert.equal(toHex(stateRoot(loaded)), toHex(stateRoot(chain.state)))
  assert.deepEqual(sumLiveElectionAgendas(loaded), sumLiveElectionAgendas(chain.state))
  chain.state = loaded
}

/** Returns the record of an existing election. */
export function recordOf(chain: TestChain, uuid: string): ElectionRecord {
  const record = electionRecord(chain.state, uuid)
  assert.ok(record, `no election ${uuid}`)
  return record
}

/** Returns the Belenios election of a frozen record, which has homomorphic questions only. */
export function beleniosOf(chain: TestChain, uuid: string): Election {
  const election = anyBeleniosOf(chain, uuid)
  assert.ok(isHomomorphic(election), `election ${uuid} has lists, rankings or grades`)
  return election
}

/** Returns the Belenios election of a frozen record, with questions of any type. */
export function anyBeleniosOf(chain: TestChain, uuid: string): AnyElection {
  const election = electionOf(recordOf(chain, uuid))
  assert.ok(election, `election ${uuid} is not frozen`)
  return election
}

/**
 * The transactions that bring a draft to `frozen`: the keys of all trustees or their whole ceremony, the
 * chunks of the roll, and the signatures of the first registrars.
 */
export interface ElectionPreparation {
  readonly draft: Transaction
  readonly keys: readonly Transaction[]
  readonly chunks: readonly Transaction[]
  readonly signatures: readonly Transaction[]
}

/** Creates the key of a mandatory trustee. `scalar` is the private key. */
export function mandatoryKeyBy(
  networkId: Uint8Array,
  { uuid }: ElectionDraft,
  name: string,
  { scalar = trusteeScalar(uuid, name), attempt = 1 }: MandatoryKeyOptions = {},
): Transaction {
  const key = encodeTrusteeKey(createTrusteeKey(scalar, seededRandom(`${uuid} key of ${name}`)))
  return signed(networkId, { kind: 'trusteeKey', uuid, trustee: keyOf(name), attempt, key }, name)
}

export interface MandatoryKeyOptions {
  /** Default: the trustee's own scalar. */
  readonly scalar?: bigint
  readonly attempt?: number
}

/** Creates a mandatory trustee's commitment to its key. */
export function mandatoryCommitmentBy(
  networkId: Uint8Array,
  { uuid }: ElectionDraft,
  name: string,
  { scalar = trusteeScalar(uuid, name), attempt = 1 }: MandatoryKeyOptions = {},
): Transaction {
  const act = { uuid, trustee: keyOf(name), attempt }
  const point = encodePoint(multiplySecret(GENERATOR, scalar))
  const commitment = commitmentTo({ networkId, ...act }, point)
  return signed(networkId, { kind: 'ceremonyCommitment', ...act, commitment }, name)
}

function keysOf(networkId: Uint8Array, draft: ElectionDraft): readonly Transaction[] {
  const run = aCeremonyRun(networkId, draft)
  const names = draft.mandatoryTrustees.map(({ name }) => name)
  return [
    ...run.certificates,
    ...names.map((name) => mandatoryCommitmentBy(networkId, draft, name)),
    ...run.commitments,
    ...names.map((name) => mandatoryKeyBy(networkId, draft, name)),
    ...run.dealings,
    ...run.keys,
  ]
}

export function aPreparation(
  networkId: Uint8Array,
  draft: ElectionDraft,
  roll: readonly RollEntry[],
  isWeighted = false,
): ElectionPreparation {
  const { uuid } = draft
  const nameOf = (key: Uint8Array): string => {
    const all = ['validator', 'registrar', 'trustee'].flatMap((noun) => names(noun, 16))
    return all.find((name) => toHex(keyOf(name)) === toHex(key))!
  }
  const chunks = splitRoll(uuid, draft.registrars[0]!, roll, isWeighted)
  const first = chunks[0]
  assert.ok(first?.kind === 'rollChunk')
  const { rollHash } = first
  return {
    draft: signed(networkId, draftBody(draft, keyOf('administrator 1')), 'administrator 1'),
    // Computed only if used, because daemons run their ceremony themselves with their own keys.
    get keys() {
      return keysOf(networkId, draft)
    },
    // The pieces of any files travel with the roll, because both must be final before the signatures.
    chunks: [
      ...pieceBodies(draft, keyOf('administrator 1')).map((piece) =>
        signed(networkId, piece, 'administrator 1'),
      ),
      ...chunks.map((chunk) => signed(networkId, chunk, nameOf(draft.registrars[0]!))),
    ],
    signatures: draft.registrars
      .slice(0, draft.registrarThreshold)
      .map((registrar) =>
        signed(networkId, { kind: 'rollSignature', uuid, registrar, rollHash }, nameOf(registrar)),
      ),
  }
}

/** Options of {@link aFrozenElection} and {@link anOpenElection}. */
export interface ChainElectionOptions {
  /** The voting code of one more voter, for tests that type it. */
  readonly code?: string
  readonly draft?: Partial<ElectionDraft>
  readonly voters?: number
  /** The weight of each voter. If given, the roll is weighted. */
  readonly weights?: readonly bigint[]
}

/** Drafts an election on the chain and brings it to `frozen`, in two blocks. Returns its uuid. */
export function aFrozenElection(chain: TestChain, options: ChainElectionOptions = {}): string {
  const draft = aDraft(options.draft)
  const roll = [...aRoll(options.voters ?? 3, options.weights)]
  if (options.code !== undefined)
    roll.push({ credential: publicCredential(credentialSecret(draft.uuid, options.code)), weight: 1n })
  const isWeighted = options.weights !== undefined
  const { draft: first, keys, chunks, signatures } = aPreparation(chain.networkId, draft, roll, isWeighted)
  extend(chain, [first])
  extend(chain, [...keys, ...chunks, ...signatures])
  assert.equal(recordOf(chain, draft.uuid).phase, 'frozen')
  return draft.uuid
}

/** Drafts an election on the chain and opens it. Returns its uuid. */
export function anOpenElection(chain: TestChain, options: ChainElectionOptions = {}): string {
  const uuid = aFrozenElection(chain, options)
  extend(chain, [], recordOf(chain, uuid).draft.opensAt)
  return uuid
}

/**
 * Adds a block at the closing time. Any standstill ends before it, so that the count does not wait for that.
 */
export function closeElection(chain: TestChain, uuid: string): void {
  const record = recordOf(chain, uuid)
  const closesAt = closingOf(record)
  if (applies('endings', record) && closesAt - chain.state.head.time > MIN_STANDSTILL_MS)
    extend(chain, [], closesAt - 1)
  extend(chain, [], closesAt)
}

/** Creates a correct partial decryption of a named trustee. */
export function aDecryption(
  chain: TestChain,
  uuid: string,
  name: string,
  seed = '',
): TransactionOf<'partialDecryption'> {
  const record = recordOf(chain, uuid)
  const tally = unwrap(decodeTally(record.draft.questions, record.tally!))
  const random = seededRandom(`decryption of ${name} ${seed}`)
  const { draft } = record
  const isMandatory = draft.mandatoryTrustees.some(({ publicKey }) => toHex(publicKey) === toHex(keyOf(name)))
  const ceremony = electionCeremony(chain.state, uuid)
  assert.ok(ceremony)
  const secret = isMandatory ? trusteeScalar(uuid, name) : shareOf(draft, ceremony, name)
  const decryption = createPartialDecryption(beleniosOf(chain, uuid), tally, secret, random)
  const factorProof =
    record.safeguards && proveFactors(beleniosOf(chain, uuid), tally, decryption.factors, secret, random)
  const transaction = signed(
    chain.networkId,
    {
      kind: 'partialDecryption',
      uuid,
      trustee: keyOf(name),
      decryption: encodePartialDecryption(decryption),
      ...(factorProof && { factorProof }),
    },
    name,
  )
  assert.ok(transaction.kind === 'partialDecryption')
  return transaction
}

/** Whether an election takes the transaction `request`. If it is not drafted yet, the next block decides. */
export function takesRequests({ state }: Pick<TestChain, 'state'>, uuid: string): boolean {
  const record = electionRecord(state, uuid)
  return record === undefined
    ? applies('requests', protocolVersionAt(state, state.head.height + 1))
    : applies('requests', record)
}

const DAY_MS = 86_400_000

/** Returns a request for these acts. Registrars who ask for the same on one day get the same request. */
export function aRequestFor(
  { state }: Pick<TestChain, 'state'>,
  name: string,
  parts: readonly RequestPart[],
  more: Partial<Request> = {},
): Request {
  const { time } = state.head
  const records = parts.flatMap(({ uuid }) => electionRecord(state, uuid) ?? [])
  const wanted = { parts, reason: 'The board has decided so', expiresAt: time - (time % DAY_MS) + 3 * DAY_MS }
  return findOrCreateRequestToSign(records, { ...wanted, ...more }, keyOf(name), time)
}

/** Signs a request, or retracts the signature. */
export function aRequestSignature(
  { networkId, state }: Pick<TestChain, 'networkId'> & Partial<Pick<TestChain, 'state'>>,
  name: string,
  asked: Request,
  isRetraction = false,
): Transaction {
  const request = state && !isRetraction ? openIfLast(state, name, asked, true) : asked
  return signed(networkId, { kind: 'request', registrar: keyOf(name), request, isRetraction }, name)
}

/** Creates a registrar's signature under one act in one election of protocol version 5 or later. */
export function anAct(
  chain: Pick<TestChain, 'networkId' | 'state'>,
  uuid: string,
  name: string,
  act: Act,
  isRetraction = false,
): Transaction {
  return aRequestSignature(chain, name, aRequestFor(chain, name, [{ uuid, act }]), isRetraction)
}

/** Returns the step that a registrar's next strike must name. */
export function strikeStepOf({ state }: Pick<TestChain, 'state'>, uuid: string, name: string): number {
  const record = electionRecord(state, uuid)
  return record?.requests?.strikeSteps[registrarSeatOf(record, keyOf(name))] ?? 0
}

/** Creates a registrar's list of voters who voted on paper, in the form that the election takes. */
export function aStrike(
  chain: Pick<TestChain, 'networkId' | 'state'>,
  uuid: string,
  name: string,
  voters: readonly number[],
  isRetraction = false,
): Transaction {
  const credentials = voters.map((voter) => publicCredential(secretOf(voter)))
  const [list] = splitStrikes(uuid, keyOf(name), credentials)
  assert.ok(list)
  if (!takesRequests(chain, uuid)) return signed(chain.networkId, list, name)
  const step = strikeStepOf(chain, uuid, name)
  return anAct(chain, uuid, name, { kind: 'strike', voters: list.credentials, step }, isRetraction)
}

/**
 * Creates a registrar's statement about the paper ballots, in the form that the election takes. Before
 * protocol version 5, `number` counts the registrar's statements from 1.
 */
export function aPaperCount(
  chain: Pick<TestChain, 'networkId' | 'state'>,
  uuid: string,
  name: string,
  totals: PaperTotals,
  number = 1,
): Transaction {
  if (takesRequests(chain, uuid)) return anAct(chain, uuid, name, { kind: 'totals', totals })
  return signed(chain.networkId, { kind: 'paperTotals', uuid, registrar: keyOf(name), number, totals }, name)
}

/** Adds the blocks of a running network up to `time`: as few as give no standstill and no stall. */
export function runUntil(chain: TestChain, time: number): void {
  while (chain.state.head.time < time) {
    const { state } = chain
    const { heartbeatMs, roundTimeoutMs } = genesisAt(state, state.head.height + 1).parameters
    extend(chain, [], Math.min(time, (restsUntil(state) ?? state.head.time) + heartbeatMs + roundTimeoutMs))
  }
}

/** Returns a ballot as a transaction. */
export function cast(ballot: AnyBallot): Transaction {
  return { kind: 'ballot', ballot }
}
