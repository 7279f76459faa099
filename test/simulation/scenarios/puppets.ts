/**
 * Runs the simulator's adversaries in a network of whole nodes. A puppet is a validator whose messages an
 * adversary controls. Its transport forwards no messages of others, and the adversary's messages go only to
 * selected seats.
 */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { decodeBlock, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { neededBallots } from '../../../core/ledger/blocks/execute.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import { decodeTransaction, encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Transport } from '../../../network/types.ts'
import type { RunningNode } from '../../../node/node.ts'
import type { Clock } from '../../../node/system/time/clock.ts'
import { aBallot, cast, signAs } from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import {
  aDisk,
  electionAt,
  heedless,
  type NodeNetwork,
  nameOf,
  type TestNode,
  validatorKey,
} from '../../support/node/node-network.ts'
import { readOwn } from '../../tools/simulate/adversaries/speech.ts'
import { createDice } from '../../tools/simulate/dice.ts'
import type { Hands, Sending, SimulatedAdversary, SimulatedBallot } from '../../tools/simulate/types.ts'
import { withWholeBlock } from '../../tools/simulate/world/whole.ts'

/** Interval between the adversary's actions. */
const TICK_MS = 500
const TWIN_LEAD_MS = 7

export interface PuppetOptions {
  readonly index: number
  readonly adversary: SimulatedAdversary
  readonly seed?: string
  /** The name of a second node with the same key. It has its own disk. */
  readonly twin?: string
  /** The election whose ballots it forges. */
  readonly uuid?: string
}

/** Starts a validator as a puppet. The validator must not run yet, unless the puppet is its twin. */
export async function startPuppet(network: NodeNetwork, options: PuppetOptions): Promise<TestNode> {
  const { index, adversary, twin } = options
  const name = twin ?? nameOf(index)
  let puppet: TestNode | undefined
  const others = new Set([...network.genesis.validators.map((validator) => validator.name), nameOf(index)])
  others.delete(name)
  const hands = handsOf(network, options, name, [...others], () => {
    assert.ok(puppet, 'a puppet speaks once it runs')
    return puppet.node.chain.state()
  })
  const owned = ownedBy(adversary, network, hands, () => puppet?.node)
  const disk = twin === undefined ? network.disks[index]! : aDisk()
  puppet = await network.start(index, {
    ...disk,
    lastSigned: heedless(disk.lastSigned),
    transport: owned,
    ...(twin === undefined ? {} : { clock: aheadOf(network.clock) }),
  })
  const tick = (): void => {
    network.clock.setTimer(TICK_MS, () => {
      if (network.running.get(index) !== puppet && twin === undefined) return
      void Promise.resolve(adversary.tick?.(hands) ?? []).then(hands.send)
      tick()
    })
  }
  tick()
  return puppet
}

/**
 * Returns a clock that is slightly ahead. Two machines never have exactly the same time; if they did, twins
 * would propose the same blocks.
 */
function aheadOf(clock: Clock): Clock {
  return {
    now: () => clock.now() + TWIN_LEAD_MS,
    monotonic: () => clock.monotonic(),
    setTimer: (afterMs, callback) => clock.setTimer(afterMs, callback),
    pause: () => clock.pause(),
  }
}

/** Creates a puppet's transport. The adversary decides what it sends and what the node receives. */
function ownedBy(
  adversary: SimulatedAdversary,
  network: NodeNetwork,
  hands: Hands,
  node: () => RunningNode | undefined,
): Transport {
  const inner = network.hub.transport(hands.self.name)
  return {
    self: inner.self,
    addresses: () => inner.addresses(),
    start: () => inner.start(),
    stop: () => inner.stop(),
    peers: () => inner.peers(),
    dial: (address, signal) => inner.dial(address, signal),
    subscribe: (topic, handler) =>
      inner.subscribe(topic, async (from, payload) => {
        const message = { topic, payload: withWholeBlock(topic, payload, node()) }
        const isOwn = readOwn(message, hands) !== undefined
        if (!isOwn && (adversary.hear?.(from, message, hands) ?? true)) await handler(from, payload)
        return 'ignore'
      }),
    publish: async (topic, payload) => {
      const message = { topic, payload: withWholeBlock(topic, payload, node()) }
      hands.send((await adversary.say?.(message, hands)) ?? [{ ...message, to: hands.others }])
    },
    handle: (protocol, handler) => inner.handle(protocol, handler),
    // A puppet does not learn what others heard from its own index.
    request: (peer, protocol, request, signal) =>
      protocol === 'statement' ? nothing() : inner.request(peer, protocol, request, signal),
    penalise: () => {
      // A faulty node does not penalise its neighbours.
    },
  }
}

async function* nothing(): AsyncGenerator<Uint8Array> {}

function handsOf(
  network: NodeNetwork,
  { index, seed = 'a seed', uuid }: PuppetOptions,
  name: string,
  others: readonly string[],
  state: () => State,
): Hands {
  const { genesis, networkId, clock, hub } = network
  const forgedBlock = async (
    transactions: readonly Uint8Array[],
    timeMs: number,
  ): Promise<Uint8Array | undefined> => {
    const candidates = transactions.flatMap((bytes) => {
      const decoded = decodeTransaction(bytes)
      return decoded.ok ? [decoded.value] : []
    })
    // The inputs below contain no earlier ballots, so ballots that replace others cannot be in this block.
    if (timeMs <= state().head.time || neededBallots(state(), candidates).length > 0) return undefined
    const inputs = { isVerified: () => true, ballots: new Map<string, never>() }
    const { block } = buildBlock(state(), candidates, timeMs, inputs)
    return block.transactions.length === transactions.length ? encodeBlock(block) : undefined
  }
  return {
    self: { name, index, role: 'puppet' },
    n: genesis.validators.length,
    networkId,
    validatorKeys: genesis.validators.map((_, validator) => validatorKey(validator)),
    timing: genesis.parameters,
    others,
    dice: createDice(`${seed}, ${name}`),
    nowMs: () => clock.now(),
    height: () => state().head.height,
    sign: (bytes) => signAs(nameOf(index), bytes),
    otherBlock: async (bytes) => {
      const block = decodeBlock(bytes)
      if (!block.ok || block.value.header.height !== state().head.height + 1) return undefined
      return forgedBlock(block.value.transactions, block.value.header.time + 1)
    },
    forgedBlock,
    forgedBallot: () => aForgedBallot(network, uuid),
    friendsBallot: () => assert.fail('no friend of this puppet votes'),
    get closesAt() {
      const [reader] = network.running.keys()
      const record = uuid === undefined || reader === undefined ? undefined : network.record(reader, uuid)
      return record?.draft.closesAt ?? Number.POSITIVE_INFINITY
    },
    send: (sendings: readonly Sending[]) => {
      for (const { topic, payload, to, afterMs = 0 } of sendings) {
        const leave = (): void => {
          for (const each of to) hub.whisper(name, each, topic, payload)
        }
        if (afterMs > 0) clock.setTimer(afterMs, leave)
        else leave()
      }
    },
  }
}

/** Creates a ballot with one invalid proof. Without an election, returns bytes that are not a ballot. */
function aForgedBallot(network: NodeNetwork, uuid: string | undefined): SimulatedBallot {
  const [reader] = network.running.keys()
  if (uuid === undefined || reader === undefined) {
    return { id: '', credential: '', answers: [], isValid: false, bytes: new Uint8Array(100) }
  }
  const good = aBallot(electionAt(network, reader, uuid), 0, [[0, 1]], 'forged')
  const [answer, ...others] = good.answers
  const [proofs, ...rest] = answer!.individualProofs
  const [proof, ...more] = proofs!
  const individualProofs = [[{ ...proof!, response: proof!.response + 1n }, ...more], ...rest]
  const ballot = { ...good, answers: [{ ...answer!, individualProofs }, ...others] }
  return {
    id: toHex(ballotId(ballot)),
    credential: toHex(ballot.credential),
    answers: [0, 1],
    isValid: false,
    bytes: encodeTransaction(cast(ballot)),
  }
}
