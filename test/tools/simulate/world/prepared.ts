/**
 * The chain that every run begins on, made once a process for each number of validators: an election whose
 * key a few of the validators' trustees have made, with a published roll, open; finalised with genuine
 * certificates. A run copies its entries.
 *
 * One correct trustee more than there may be adversaries is needed to decrypt: two of `f + 2`, so that two of
 * them are correct.
 */

import { strict as assert } from 'node:assert'
import { maxFaulty, quorum } from '../../../../consensus/quorum.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import type { Election } from '../../../../core/election/types.ts'
import { genesisFile, networkIdOf } from '../../../../core/ledger/genesis.ts'
import { noticeBlocks } from '../../../../core/ledger/governance/measure-rules.ts'
import { electionRecord, governance, type State } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, Genesis, Parameters } from '../../../../core/ledger/types.ts'
import { aMotion, anApproval } from '../../../support/ledger/governance-builders.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  GENESIS_TIME,
} from '../../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { publishedAddresses, trusteeAt } from '../../../support/node/node-network.ts'
import { aChainDatabase, type ChainContent, readChainContent } from '../../../support/storage/memory-chain.ts'
import { VOTERS } from '../plan.ts'
import type { SimulationFacts } from '../types.ts'
import { SimulatedBallotBox } from './ballots.ts'
import { holdExchange } from './exchange.ts'
import { ceremonyActs, openGround } from './ground.ts'

/** Short, so that a run of half a minute has many heights and rounds. */
export const TIMING: Parameters = {
  blockIntervalMs: 100,
  heartbeatMs: 1000,
  roundTimeoutMs: 500,
  roundTimeoutStepMs: 250,
  roundTimeoutCapMs: 2000,
}

const OPENS_AFTER_MS = 60_000
const OPEN_FOR_MS = 4 * 3_600_000

export interface PreparedWorld {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly draft: ElectionDraft
  readonly election: Election
  readonly startHeight: number
  /** Of the block at that height; hexadecimal. */
  readonly startId: string
  readonly startTime: number
  /** The protocol version at the start. */
  readonly version: number
  /** The first height of protocol version 2, where the validators have decided on one. */
  readonly upgradeFrom?: number
  readonly governance: SimulationFacts['governance']
  /** What a database has then. */
  readonly content: ChainContent
  /** Whose trustees hold the election's key. */
  readonly trustees: number
  /** Of the roll. */
  readonly credentials: readonly Uint8Array[]
  readonly ballots: SimulatedBallotBox
}

/** The first protocol versions that know tickets and rests. */
const VERSIONS: Readonly<Partial<Record<Prospect, number>>> = { paper: 3, rests: 4 }

/** Blocks of a run before the first one of protocol version 2: they come within some seconds. */
const BLOCKS_BEFORE_UPGRADE = 10

/**
 * What lies ahead: nothing; another version of the protocol, already decided; other validators; voters on
 * paper, whose roll comes from an exchange; rests; or absent validators.
 */
export type Prospect = 'nothing' | 'upgrade' | 'changes' | 'paper' | 'rests' | 'absences'

/**
 * Validators decide at short notice, and where they change, blocks come often, so that a run sees several
 * sets. With absences, a round lasts several heartbeats, so that a timeout and a skip are far apart.
 */
const PARAMETERS: Readonly<Record<Prospect, Parameters>> = {
  nothing: TIMING,
  upgrade: { ...TIMING, noticeBlocks: 2 },
  changes: { ...TIMING, heartbeatMs: 300, noticeBlocks: 2 },
  paper: TIMING,
  rests: TIMING,
  absences: { ...TIMING, heartbeatMs: 300, roundTimeoutMs: 1500 },
}

const known = new Map<string, Promise<PreparedWorld>>()

/** For n validators. */
export function prepared(n: number, prospect: Prospect): Promise<PreparedWorld> {
  const name = `${n} ${prospect}`
  const found = known.get(name) ?? prepare(n, prospect)
  known.set(name, found)
  return found
}

async function prepare(n: number, prospect: Prospect): Promise<PreparedWorld> {
  const isUpgrading = prospect === 'upgrade'
  const version = VERSIONS[prospect] ?? 1
  const trustees = maxFaulty(n) + 2
  const parties = Array.from({ length: trustees }, (_, index) => trusteeAt(index))
  const genesis: Genesis = {
    ...aGenesis({
      network: `simulated network of ${n}`,
      validators: n,
      trustees: parties,
      protocolVersion: version,
      addresses: prospect === 'absences' ? publishedAddresses(n) : {},
    }),
    parameters: PARAMETERS[prospect],
  }
  const networkId = networkIdOf(genesisFile(genesis))
  const opensAt = GENESIS_TIME + OPENS_AFTER_MS
  const draft = aDraft({
    mandatoryTrustees: [],
    trustees: parties,
    trusteeThreshold: 2,
    opensAt,
    closesAt: opensAt + OPEN_FOR_MS,
  })
  const database = aChainDatabase()
  const roll = aRoll(VOTERS)
  const ground = await openGround(genesis, networkId, database)
  if (prospect === 'paper') await holdExchange(ground, draft, trustees)
  const preparation = aPreparation(networkId, draft, roll)
  await ground.extend([preparation.draft])
  await ground.extend([...preparation.chunks, ...preparation.signatures])
  for (;;) {
    const acts = await ceremonyActs(ground, draft.uuid, networkId, trustees)
    if (acts.length === 0) break
    await ground.extend(acts)
  }
  await ground.extend([], opensAt)
  const upgradeFrom = ground.chain.height() + 2 + BLOCKS_BEFORE_UPGRADE
  if (isUpgrading) await ground.extend(aDecision(networkId, ground.chain.state(), upgradeFrom))
  const state = ground.chain.state()
  const record = electionRecord(state, draft.uuid)
  const election = record === undefined ? undefined : choiceElectionOf(record)
  assert.ok(record?.phase === 'open' && election !== undefined, 'the election is open')
  return {
    genesis,
    networkId,
    draft,
    election,
    startHeight: state.head.height,
    startId: toHex(state.head.id),
    startTime: state.head.time,
    version,
    ...(isUpgrading ? { upgradeFrom } : {}),
    governance: { noticeBlocks: noticeBlocks(genesis), decisions: governance(state).decisions },
    content: await readChainContent(database),
    trustees,
    credentials: roll.map(({ credential }) => credential),
    ballots: new SimulatedBallotBox(election),
  }
}

/** A quorum decides on protocol version 2. */
function aDecision(networkId: Uint8Array, state: State, from: number): readonly Transaction[] {
  const [mover, ...others] = state.genesis.validators.map(({ name }) => name)
  const motion = aMotion({ networkId, state }, mover!, { from })
  const deciding = others.slice(0, quorum(others.length + 1) - 1)
  return [motion, ...deciding.map((name) => anApproval({ networkId }, name, motion))]
}
