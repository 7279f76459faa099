/**
 * A chain with a drafted election whose key ceremony a test plays step by step. Every trustee does what is
 * due, except those that the test leaves out or replaces. The messages of honest members are derived from
 * their names and created only once, because this is the most expensive part.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { modOrder } from '../../../core/crypto/group.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/archive/archive.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import type { AuditReport } from '../../../core/election/audit/report.ts'
import { polynomialAt } from '../../../core/election/dkg/coefficients.ts'
import { createShare } from '../../../core/election/dkg/share.ts'
import { archiveTimestamp } from '../../../core/ledger/count/board.ts'
import { awaitedPlaces } from '../../../core/ledger/dkg/ceremony.ts'
import { outageThresholdMs } from '../../../core/ledger/dkg/deadlines.ts'
import { allTrustees } from '../../../core/ledger/record/trustees.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type {
  Ceremony,
  CeremonyStep,
  ElectionDraft,
  ElectionRecord,
  Party,
} from '../../../core/ledger/types.ts'
import {
  type CeremonyAttempt,
  certificateBy,
  commitmentBy,
  complaintBy,
  dealingBy,
  keyBy,
  memberCertificates,
  memberKeys,
  memberPolynomial,
} from './ceremony-builders.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  GENESIS_TIME,
  mandatoryCommitmentBy,
  mandatoryKeyBy,
  recordOf,
  seededRandom,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'
import { boardEntries } from './whole-state.ts'

/** The chain, and the election on it. */
export interface CeremonyStage {
  readonly chain: TestChain
  readonly draft: ElectionDraft
}

export interface StageOptions {
  /** The chain to use. Default: a new one. */
  readonly chain?: TestChain
  readonly mandatory?: readonly string[]
  readonly changes?: Partial<ElectionDraft>
  readonly voters?: number
  /** Whether the roll is already accepted, so that the last key freezes the election. */
  readonly hasRoll?: boolean
}

/** These times leave room for several attempts, although each step has a minimum length. */
export const LATE_OPENING: Pick<ElectionDraft, 'opensAt' | 'closesAt'> = {
  opensAt: GENESIS_TIME + 300_000,
  closesAt: GENESIS_TIME + 310_000,
}

/** Drafts an election with the trustees `trustee 1` to `trustee n`, of whom `threshold` can decrypt. */
export function aStage(n: number, threshold: number, options: StageOptions = {}): CeremonyStage {
  const chain = options.chain ?? aChain()
  const draft = aDraft({
    ...thresholdTrustees(n, threshold, options.mandatory),
    ...LATE_OPENING,
    ...options.changes,
  })
  const parts = aPreparation(chain.networkId, draft, aRoll(options.voters ?? 2))
  const roll = options.hasRoll === true ? [...parts.chunks, ...parts.signatures] : []
  extend(chain, [parts.draft, ...roll])
  return { chain, draft }
}

/** Returns a copy that can continue independently. */
export function aCopyOf({ chain, draft }: CeremonyStage): CeremonyStage {
  return {
    draft,
    chain: {
      ...chain,
      image: new Map(chain.image),
      blocks: [...chain.blocks],
      ballots: new Map(chain.ballots),
    },
  }
}

export function stageRecord({ chain, draft }: CeremonyStage): ElectionRecord {
  return recordOf(chain, draft.uuid)
}

export function stageCeremony({ chain, draft }: CeremonyStage): Ceremony {
  const ceremony = electionCeremony(chain.state, draft.uuid)
  assert.ok(ceremony)
  return ceremony
}

/** Returns the trustees that are excluded so far: name, attempt, kind, and the other party's name. */
export function faultsOf(stage: CeremonyStage): readonly string[] {
  const all = allTrustees(stage.draft)
  return stageCeremony(stage).faults.map(({ place, attempt, kind, other }) => {
    const about = other === undefined ? '' : ` ${all[other]?.name}`
    return `${all[place]?.name} ${attempt} ${kind}${about}`
  })
}

/** Returns the names of the members of the current attempt. */
export function memberNames(stage: CeremonyStage): readonly string[] {
  const all = allTrustees(stage.draft)
  return stageCeremony(stage).members.map(({ place }) => all[place]!.name)
}

const attempts = new Map<string, CeremonyAttempt>()

/** Returns an attempt with these members. The same arguments return the same object. */
export function attemptOf(
  { chain, draft }: CeremonyStage,
  attempt: number,
  names: readonly string[],
): CeremonyAttempt {
  const { networkId } = chain
  const { uuid, mandatoryTrustees, trustees, trusteeThreshold } = draft
  const nameList = (parties: readonly Party[]): string => parties.map(({ name }) => name).join(',')
  const key = [
    toHex(networkId),
    uuid,
    nameList(mandatoryTrustees),
    nameList(trustees),
    trusteeThreshold,
    attempt,
    names.join(','),
  ].join('/')
  const members = trustees.filter(({ name }) => names.includes(name))
  const made = attempts.get(key) ?? { networkId, draft, members, attempt }
  attempts.set(key, made)
  return made
}

/** Returns the current attempt of the ceremony. */
export function presentAttempt(stage: CeremonyStage): CeremonyAttempt {
  return attemptOf(stage, stageCeremony(stage).attempt, memberNames(stage))
}

const published = new WeakMap<CeremonyAttempt, Map<string, Transaction>>()

function once<T extends Transaction>(at: CeremonyAttempt, what: string, make: () => T): T {
  const made = published.get(at) ?? new Map<string, Transaction>()
  published.set(at, made)
  const transaction = (made.get(what) as T | undefined) ?? make()
  made.set(what, transaction)
  return transaction
}

/** Returns the transaction that an honest trustee publishes in a step. */
export function honestPart(
  at: CeremonyAttempt,
  step: Exclude<CeremonyStep, 'done'>,
  name: string,
): Transaction {
  const { networkId, draft, attempt } = at
  if (draft.mandatoryTrustees.some((trustee) => trustee.name === name)) {
    const make = step === 'commitments' ? mandatoryCommitmentBy : mandatoryKeyBy
    return once(at, `${step} ${name}`, () => make(networkId, draft, name, { attempt }))
  }
  switch (step) {
    case 'certificates':
      return once(at, `certificate ${name}`, () => certificateBy(at, name))
    case 'commitments':
      return once(at, `commitment ${name}`, () => commitmentBy(at, name))
    case 'dealings':
      return honestDealing(at, name)
    case 'keys':
      return once(at, `key ${name}`, () => keyBy(at, name))
  }
}

export function honestDealing(at: CeremonyAttempt, name: string): TransactionOf<'ceremonyDealing'> {
  return once(at, `dealing ${name}`, () => dealingBy(at, name))
}

/** Returns the transactions that the current step needs, except those of the trustees in `without`. */
export function partsOfStep(stage: CeremonyStage, without: readonly string[] = []): readonly Transaction[] {
  const ceremony = stageCeremony(stage)
  const { step } = ceremony
  if (step === 'done') return []
  const at = presentAttempt(stage)
  return awaitedPlaces(ceremony)
    .map((place) => allTrustees(stage.draft)[place]!.name)
    .filter((name) => !without.includes(name))
    .map((name) => honestPart(at, step, name))
}

/** Ids of honest transactions that some stage has already verified. */
const verified = new Set<string>()

/**
 * Adds one block in which every trustee does what is due, except those in `without`. Like a node, remembers
 * what was already verified.
 */
export function playStep(stage: CeremonyStage, without: readonly string[] = [], time?: number): void {
  const parts = partsOfStep(stage, without)
  extend(stage.chain, parts, time, (id) => verified.has(id))
  for (const part of parts) verified.add(toHex(transactionId(part)))
}

/** Adds blocks in which every trustee does what is due, until the ceremony reaches a step. */
export function playTo(stage: CeremonyStage, step: CeremonyStep): void {
  for (let blocks = 0; stageCeremony(stage).step !== step; blocks++) {
    assert.ok(blocks < 5, `the ceremony gets to ${step}`)
    playStep(stage)
  }
}

/**
 * Adds empty blocks up to a time. The gaps between them are small enough to count fully towards deadlines.
 */
export function passTime({ chain }: CeremonyStage, until: number): void {
  const most = outageThresholdMs(chain.genesis.parameters)
  while (chain.state.head.time + most < until) extend(chain, [], chain.state.head.time + most)
}

/** Adds a block at the deadline of the current step, after empty blocks that let the time pass. */
export function passDeadline(stage: CeremonyStage, transactions: readonly Transaction[] = []): void {
  const { deadline } = stageCeremony(stage)
  passTime(stage, deadline)
  extend(stage.chain, transactions, deadline)
}

/**
 * Brings the election from `frozen` to `decrypting`: opens it, casts the ballots of voters 0 and 1 for the
 * first answer, and closes it.
 */
export function vote(stage: CeremonyStage): void {
  const { chain, draft } = stage
  extend(chain, [], draft.opensAt)
  const election = beleniosOf(chain, draft.uuid)
  extend(
    chain,
    [0, 1].map((voter) => cast(aBallot(election, voter, [[1, 0]]))),
  )
  closeElection(chain, draft.uuid)
}

/** Adds one block with the partial decryptions of these trustees. */
export function decrypt({ chain, draft }: CeremonyStage, names: readonly string[]): void {
  extend(
    chain,
    names.map((name) => aDecryption(chain, draft.uuid, name)),
  )
}

/**
 * Creates an election with a result. Two of three trustees and a mandatory one decrypted; `trustee 2` was
 * excluded.
 */
export function aTalliedStage(): CeremonyStage {
  const stage = aStage(4, 2, { mandatory: ['court'], hasRoll: true })
  playTo(stage, 'keys')
  playStep(stage, ['trustee 2'])
  passDeadline(stage)
  playTo(stage, 'done')
  vote(stage)
  decrypt(stage, ['trustee 3', 'court', 'trustee 4'])
  return stage
}

/** Returns the current archive of the election. */
export async function archiveOf(stage: CeremonyStage): Promise<Uint8Array> {
  const { chain, draft } = stage
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(
    chain.state,
    draft.uuid,
    async (id) => chain.ballots.get(toHex(id))!,
  ))
    entries.push(entry)
  return writeArchive(archiveTimestamp(stageRecord(stage)), entries)
}

/** Asserts that an election opens, and that its new archive passes the audit. */
export async function assertOpens(stage: CeremonyStage): Promise<void> {
  extend(stage.chain, [], stage.draft.opensAt)
  assert.equal(stageRecord(stage).phase, 'open')
  assertAudited(await archiveOf(stage))
}

function assertAudited(archive: Uint8Array): AuditReport {
  const report = auditArchive(archive)
  assert.deepEqual(
    report.checks.filter(({ ok }) => !ok),
    [],
  )
  return report
}

/** Asserts that an election was tallied with both votes, and that its archive passes the audit. */
export async function assertTallied(stage: CeremonyStage): Promise<void> {
  const { phase, result, reason } = stageRecord(stage)
  assert.equal(phase, 'tallied', reason)
  assert.deepEqual(result, [[2n, 0n]])
  assert.deepEqual(assertAudited(await archiveOf(stage)).result, result)
}

/** How a dealer can make a bad share. Each variant has valid points of the group and some data. */
export type BadShare = 'wrong' | 'undecryptable' | 'of another recipient'
export const BAD_SHARES: readonly BadShare[] = ['wrong', 'undecryptable', 'of another recipient']

/** Creates a member's dealing with a bad share for another member. */
export function badDealing(
  at: CeremonyAttempt,
  name: string,
  victim: string,
  how: BadShare = 'wrong',
): TransactionOf<'ceremonyDealing'> {
  const numberOf = (one: string): number => at.members.findIndex((member) => member.name === one)
  const number = numberOf(victim)
  return once(at, `dealing ${name} ${how} ${victim}`, () => {
    if (how === 'undecryptable')
      return dealingBy(at, name, { shares: { [number]: (right) => right.with(-1, right.at(-1)! ^ 1) } })
    const other = honestDealing(at, name).shares.findIndex((_, i) => i !== number)
    if (how === 'of another recipient') {
      assert.ok(other >= 0, 'there is another recipient')
      return dealingBy(at, name, { shares: { [number]: () => honestDealing(at, name).shares[other]! } })
    }
    const { encryption } = memberCertificates(at)[number]!
    const secret = modOrder(polynomialAt(memberPolynomial(at, name), number + 1) + 1n)
    const wrong = createShare(memberKeys(at, name), encryption, secret, seededRandom('wrong share'))
    return dealingBy(at, name, { shares: { [number]: () => wrong } })
  })
}

/** Creates a member's complaint about the share from a dealer. */
export function complaintOf(
  at: CeremonyAttempt,
  name: string,
  dealing: TransactionOf<'ceremonyDealing'>,
  dealer: string,
): TransactionOf<'ceremonyComplaint'> {
  return once(at, `complaint ${name} ${dealer} ${toHex(dealing.signature)}`, () =>
    complaintBy(at, name, dealing, dealer),
  )
}
