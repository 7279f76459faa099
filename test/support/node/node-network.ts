/**
 * Whole nodes in one process: the daemon's code with a manual clock, a network in memory, and disks in memory
 * that keep their content when a node stops. Time passes only in `run` and `runUntil`.
 */

import { strict as assert } from 'node:assert'
import { MAX_HEIGHT, MAX_ROUND } from '../../../consensus/limits.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { Election, RollEntry } from '../../../core/election/types.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { electionRecord, stateRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft, ElectionRecord, Genesis, Party } from '../../../core/ledger/types.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import type { Transport } from '../../../network/types.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { type Logger, SILENT } from '../../../node/system/log/logger.ts'
import { createMemoryLastSigned } from '../../../storage/last-signed.ts'
import type { ChainDatabase, LastSigned, WriteAheadLog } from '../../../storage/types.ts'
import { createMemoryWal } from '../../../storage/wal.ts'
import { createManualClock, type ManualClock } from '../basics/manual-clock.ts'
import { memoizeSignatures } from '../consensus/memoized-signatures.ts'
import {
  aBallot,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  cast,
  GENESIS_TIME,
  keyOf,
  privateKeyOf,
  seededRandom,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { named } from '../ledger/replacements.ts'
import { choiceElectionOf } from '../ledger/whole-state.ts'
import { createMemoryHub, type MemoryHub } from '../network/memory-hub.ts'
import type { GossipInFlight } from '../network/memory-transport.ts'
import { aChainDatabase } from '../storage/memory-chain.ts'
import { createInlineMixer } from '../trustees/inline-mixer.ts'
import { createInlineSealer } from '../trustees/inline-sealer.ts'
import { createInlineVerifier } from './inline-verifier.ts'
import { type StoppableNode, startStoppableNode, type TestOptions, type TestPorts } from './start-node.ts'

/** The data that a node keeps when it stops. */
export interface NodeDisk {
  readonly database: ChainDatabase
  readonly wal: WriteAheadLog
  readonly lastSigned: LastSigned
}

/** Creates an empty disk. `close` does nothing, so the next run of the node finds all data. */
export function aDisk(): NodeDisk {
  const wal = createMemoryWal()
  const lastSigned = createMemoryLastSigned()
  const close = async (): Promise<void> => {}
  return {
    database: { ...aChainDatabase(), close },
    wal: {
      height: () => wal.height(),
      records: () => wal.records(),
      append: (record) => wal.append(record),
      sync: () => wal.sync(),
      reset: (height) => wal.reset(height),
      dropHistory: () => wal.dropHistory(),
      close,
    },
    lastSigned: {
      sign: (...request) => lastSigned.sign(...request),
      lastSlot: () => lastSigned.lastSlot(),
      mayHaveSigned: (slot, bytes) => lastSigned.mayHaveSigned(slot, bytes),
      close,
    },
  }
}

/**
 * Returns a last-signed record that claims to be above every slot, so that its node does not notice that its
 * key is used elsewhere. It still prevents double signing. Puppets need it, because their adversary signs
 * without the record; other tests use it to show what would happen without the check.
 */
export function heedless(record: LastSigned): LastSigned {
  return {
    sign: (...request) => record.sign(...request),
    lastSlot: () => ({ height: MAX_HEIGHT, round: MAX_ROUND, step: 3 }),
    mayHaveSigned: () => true,
    close: () => record.close(),
  }
}

/** Returns the name of a validator's transport and key. */
export function nameOf(index: number): string {
  return `validator ${index + 1}`
}

/** Returns a well-formed peer id for a node's name. */
export function peerIdOf(name: string): string {
  return derivePeerName(sha256(name))
}

/** Returns addresses for a genesis of `n` validators, which name their peer ids. Nothing listens there. */
export function publishedAddresses(n: number): Readonly<Record<string, readonly string[]>> {
  const names = Array.from({ length: n }, (_, index) => nameOf(index))
  return Object.fromEntries(names.map((name) => [name, [`/ip4/192.0.2.1/tcp/7000/p2p/${peerIdOf(name)}`]]))
}

/** Returns the seed of the trustee in a validator's daemon. */
export function trusteeSeedAt(index: number): Uint8Array {
  return sha256(`trustee seed of ${nameOf(index)}`)
}

/** Returns the trustee in a validator's daemon, for a draft. */
export function trusteeAt(index: number): Party {
  return { name: nameOf(index), publicKey: deriveTrusteePublicKey(trusteeSeedAt(index)) }
}

export interface TestNode {
  readonly node: StoppableNode
  readonly transport: Transport
  /** The errors that stopped the node. A test of honest nodes expects none. */
  readonly failures: readonly unknown[]
}

export interface NodeNetwork {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly clock: ManualClock
  readonly hub: MemoryHub
  readonly disks: readonly NodeDisk[]
  /** The running nodes, by index. */
  readonly running: Map<number, TestNode>
  /** Starts validator `index` with its disk. Some ports or options can be replaced. */
  start(index: number, ports?: Partial<TestPorts>, options?: Partial<TestOptions>): Promise<TestNode>
  stop(index: number): Promise<void>
  stopAll(): Promise<void>
  run(ms: number): Promise<void>
  /** Lets time pass until the condition holds. Fails after `limitMs`. */
  runUntil(condition: () => boolean, limitMs: number, what: string): Promise<void>
  /** Submits a transaction to a running node, as its own client would. */
  submit(index: number, transaction: Transaction): Promise<string>
  height(index: number): number
  root(index: number): string
  record(index: number, uuid: string): ElectionRecord | undefined
}

/** Returns how many milliseconds a gossip message takes at a certain time; undefined if it never arrives. */
export type GossipDelay = (passing: GossipInFlight, nowMs: number) => number | undefined

/** Creates a network of `n` validators, none of which runs yet. By default, gossip takes no time. */
export function aNodeNetwork(
  n: number,
  logger: Logger = SILENT,
  travel?: GossipDelay,
  founding: {
    readonly noticeBlocks?: number
    readonly protocolVersion?: number
    readonly heartbeatMs?: number
    readonly administrators?: number
    readonly addresses?: Readonly<Record<string, readonly string[]>>
  } = {},
  common: Partial<TestOptions> = {},
): NodeNetwork {
  memoizeSignatures()
  const trustees = Array.from({ length: n }, (_, index) => trusteeAt(index))
  const genesis = aGenesis({
    validators: n,
    trustees,
    ...founding,
  })
  const networkId = networkIdOf(genesisFile(genesis))
  const clock = createManualClock(GENESIS_TIME + 1000)
  const hub = createMemoryHub(
    { now: () => clock.now() },
    travel &&
      ((passing, arrive) => {
        const afterMs = travel(passing, clock.now())
        if (afterMs !== undefined) clock.setTimer(afterMs, arrive)
      }),
  )
  const disks = Array.from({ length: n }, aDisk)
  const running = new Map<number, TestNode>()
  const runner = (index: number): TestNode => {
    const found = running.get(index)
    assert.ok(found, `validator ${index} runs`)
    return found
  }
  let starts = 0
  return {
    genesis,
    networkId,
    clock,
    hub,
    disks,
    running,
    start: async (index, ports = {}, options = {}) => {
      const name = nameOf(index)
      const transport = ports.transport ?? hub.transport(name)
      const failures: unknown[] = []
      const node = await startStoppableNode(
        {
          name,
          genesis,
          networkId,
          keys: { validator: privateKeyOf(name), trusteeSeed: trusteeSeedAt(index) },
          ...common,
          ...options,
        },
        {
          clock,
          transport,
          verifier: createInlineVerifier({ clock }),
          mixer: createInlineMixer(`${name}, start ${starts}`),
          sealer: createInlineSealer(`${name}, start ${starts}`),
          random: seededRandom(`${name}, start ${starts++}`),
          logger,
          ...disks[index]!,
          ...ports,
        },
        (error) => failures.push(error),
      )
      const started = { node, transport, failures }
      running.set(index, started)
      return started
    },
    stop: async (index) => {
      const { node } = runner(index)
      running.delete(index)
      await node.stop()
    },
    stopAll: async () => {
      for (const { node } of running.values()) await node.stop()
      running.clear()
    },
    run: (ms) => clock.advance(ms),
    runUntil: async (condition, limitMs, what) => {
      const until = clock.now() + limitMs
      for (await clock.settle(); !condition();) {
        const next = clock.nextTimer()
        assert.ok(next !== undefined && next <= until, `in time: ${what}`)
        await clock.advance(next - clock.now())
      }
    },
    submit: async (index, transaction) => {
      const { mempool, chain } = runner(index).node
      return (await mempool.add(encodeTransaction(named(chain.state(), transaction)), undefined, true)).code
    },
    height: (index) => runner(index).node.chain.height(),
    root: (index) => toHex(stateRoot(runner(index).node.chain.state())),
    record: (index, uuid) => electionRecord(runner(index).node.chain.state(), uuid),
  }
}

/** Creates a network of `n` validators that all run and have their first block. */
export async function aRunningNetwork(n: number, logger?: Logger): Promise<NodeNetwork> {
  const network = aNodeNetwork(n, logger)
  for (let index = 0; index < n; index++) await network.start(index)
  const hasBegun = (): boolean => [...network.running.keys()].every((index) => network.height(index) > 0)
  await network.runUntil(hasBegun, 10_000, 'the first block')
  return network
}

/** Returns the lowest height of the running nodes. */
export function minHeight(network: NodeNetwork): number {
  return Math.min(...[...network.running.keys()].map((index) => network.height(index)))
}

/** A running election in a network of nodes. */
export interface NodeElection {
  readonly uuid: string
  readonly draft: ElectionDraft
}

/**
 * Drafts an election through a node and brings it to `open` for `openMs`. The first `trusteeCount` validators
 * are trustees (default: all); a quorum of them can decrypt. `voters` is the number of voters, or a function
 * that returns the roll.
 */
export async function anOpenElection(
  network: NodeNetwork,
  voters: number | ((uuid: string) => readonly RollEntry[]),
  trusteeCount: number = network.genesis.trustees.length,
  openMs = 30_000,
): Promise<NodeElection> {
  const through = 0
  const now = network.clock.now()
  const draft = aDraft({
    mandatoryTrustees: [],
    trustees: network.genesis.trustees.slice(0, trusteeCount),
    trusteeThreshold: quorum(trusteeCount),
    opensAt: now + 12_000,
    closesAt: now + 12_000 + openMs,
  })
  const { uuid } = draft
  const record = (): ElectionRecord | undefined => network.record(through, uuid)
  const roll = typeof voters === 'number' ? aRoll(voters) : voters(uuid)
  const preparation = aPreparation(network.networkId, draft, roll)
  assert.equal(await network.submit(through, preparation.draft), 'accepted')
  await network.runUntil(() => record() !== undefined, 20_000, 'the draft')
  for (const chunk of preparation.chunks) assert.equal(await network.submit(through, chunk), 'accepted')
  await network.runUntil(() => record()?.rolls.length === 1, 20_000, 'the roll')
  for (const signature of preparation.signatures) {
    assert.equal(await network.submit(through, signature), 'accepted')
  }
  await network.runUntil(() => record()?.phase === 'frozen', 20_000, 'the trustees and registrars')
  await network.runUntil(() => record()?.phase === 'open', 60_000, 'the opening')
  return { uuid, draft }
}

/** Returns the Belenios election from a node's state. */
export function electionAt(network: NodeNetwork, index: number, uuid: string): Election {
  const record = network.record(index, uuid)
  const election = record === undefined ? undefined : choiceElectionOf(record)
  assert.ok(election, 'the election is frozen')
  return election
}

/** Casts a voter's ballot through a node. Returns its id in hexadecimal. */
export async function castThrough(
  network: NodeNetwork,
  index: number,
  uuid: string,
  voter: number,
  answers: readonly (readonly number[])[],
  seed?: string,
): Promise<string> {
  const ballot = aBallot(electionAt(network, index, uuid), voter, answers, seed)
  assert.equal(await network.submit(index, cast(ballot)), 'accepted')
  return toHex(ballotId(ballot))
}

/** Returns the public key of a validator. */
export function validatorKey(index: number): Uint8Array {
  return keyOf(nameOf(index))
}

/** Returns a running node's present state in the form that the builders of transactions take. */
export function chainViewIn(network: NodeNetwork, index = 0): Pick<TestChain, 'networkId' | 'state'> {
  return { networkId: network.networkId, state: network.running.get(index)!.node.chain.state() }
}
