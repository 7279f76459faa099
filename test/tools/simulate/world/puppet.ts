/**
 * The strings of a puppet: between a whole node and the network stands an adversary, who decides what leaves
 * and what is heard. The puppet passes on nothing of others, and never hears a statement of its own index
 * from others, so that it says whatever a correct node in its place would say.
 */

import { decodeMessage } from '../../../../consensus/message.ts'
import { assert } from '../../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import type { Ballot } from '../../../../core/election/types.ts'
import { decodeBlock, encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { neededBallots } from '../../../../core/ledger/blocks/execute.ts'
import { validatorKeysOf, validatorsAt } from '../../../../core/ledger/state/amendments.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { decodeEnvelope } from '../../../../network/messages/blocks.ts'
import type { Topic } from '../../../../network/types.ts'
import type { RunningNode } from '../../../../node/node.ts'
import type { Clock } from '../../../../node/system/time/clock.ts'
import { buildBlock } from '../../../support/ledger/plain-transactions.ts'
import { validatorKey } from '../../../support/node/node-network.ts'
import { ACTIVE_VOTERS, seatName, VOTERS } from '../plan.ts'
import type { CreateAdversary, Dice, Hands, Seat, Sending, SimulatedAdversary } from '../types.ts'
import type { SimulatedBallotBox } from './ballots.ts'
import { signerOf } from './keys.ts'
import type { MachineSurroundings, Wrap } from './machine.ts'
import { withWholeBlock } from './whole.ts'

/** How often an adversary may act of its own accord. */
const TICK_MS = 500

/** Puts an adversary around a puppet; a new one for each of its lives. */
export function strings(
  seat: Seat,
  seats: readonly Seat[],
  create: CreateAdversary,
  around: MachineSurroundings,
): Wrap {
  const { index, name } = seat
  assert(index !== undefined, 'adversaries are validators')
  return (transport, clock, node) => {
    const adversary = create()
    const placeAt = placesOf(index, around.prepared, node)
    const send = (sendings: readonly Sending[]): void => dispatch(name, sendings, clock, around)
    const hands = handsOf(seat, seats, clock, node, around, placeAt, send)
    if (adversary.tick !== undefined) tick(adversary, hands, clock, node)
    return {
      ...transport,
      self: transport.self,
      publish: async (topic, payload) => {
        if (adversary.say === undefined) return transport.publish(topic, payload)
        const said = { topic, payload: withWholeBlock(topic, payload, node()) }
        send(await adversary.say(said, hands))
      },
      subscribe: (topic, handler) =>
        transport.subscribe(topic, async (from, payload) => {
          if (isOwn(topic, payload, placeAt)) return 'ignore'
          const heard = { topic, payload: withWholeBlock(topic, payload, node()) }
          if (adversary.hear?.(from, heard, hands) === false) return 'ignore'
          await handler(from, payload)
          return 'ignore'
        }),
    }
  }
}

function tick(
  adversary: SimulatedAdversary,
  hands: Hands,
  clock: Clock,
  node: () => RunningNode | undefined,
): void {
  clock.setTimer(TICK_MS, async () => {
    tick(adversary, hands, clock, node)
    if (node() !== undefined) hands.send((await adversary.tick?.(hands)) ?? [])
  })
}

function dispatch(
  self: string,
  sendings: readonly Sending[],
  clock: Clock,
  { hub }: MachineSurroundings,
): void {
  for (const { topic, payload, to, afterMs } of sendings) {
    const leave = (): void => {
      for (const other of to) if (other !== self) hub.whisper(self, other, topic, payload)
    }
    if (afterMs === undefined || afterMs <= 0) leave()
    else clock.setTimer(afterMs, leave)
  }
}

/** The place of a validator at a height, as its own node knows it; undefined where it has no seat. */
type PlaceAt = (height: number) => number | undefined

function placesOf(
  index: number,
  { genesis }: MachineSurroundings['prepared'],
  node: () => RunningNode | undefined,
): PlaceAt {
  const key = validatorKey(index)
  return (height) => {
    const state = node()?.chain.state()
    const keys = state === undefined ? validatorKeysOf(genesis) : validatorsAt(state, height)
    const place = keys.findIndex((other) => equalBytes(other, key))
    return place < 0 ? undefined : place
  }
}

/** Whether a consensus message is a statement under the puppet's own place. */
function isOwn(topic: Topic, payload: Uint8Array, placeAt: PlaceAt): boolean {
  if (topic !== 'consensus') return false
  const envelope = decodeEnvelope(payload)
  const message = envelope.ok ? decodeMessage(envelope.value.message) : envelope
  if (!message.ok) return false
  const { validator, statement } = message.value.signed
  return placeAt(statement.height) === validator
}

function handsOf(
  seat: Seat,
  seats: readonly Seat[],
  clock: Clock,
  node: () => RunningNode | undefined,
  { prepared, dice, tell }: MachineSurroundings,
  placeAt: PlaceAt,
  send: Hands['send'],
): Hands {
  const { genesis, networkId, ballots, startHeight } = prepared
  const own: Dice = dice.fork(`adversary ${seat.name}`)
  const height = (): number => node()?.chain.height() ?? startHeight
  const keys = (): readonly Uint8Array[] => {
    const state = node()?.chain.state()
    return state === undefined ? validatorKeysOf(genesis) : validatorsAt(state, height() + 1)
  }
  let lastPlace = seat.index!
  return {
    get self() {
      lastPlace = placeAt(height() + 1) ?? lastPlace % keys().length
      return { ...seat, index: lastPlace }
    },
    get n() {
      return keys().length
    },
    networkId,
    get validatorKeys() {
      return keys()
    },
    timing: genesis.parameters,
    others: seats.filter(({ name }) => name !== seat.name).map(({ name }) => name),
    dice: own,
    nowMs: () => clock.now(),
    height,
    sign: signerOf(seatName(seat.index!)),
    otherBlock: async (block) => {
      const decoded = decodeBlock(block)
      const chain = node()?.chain
      if (!decoded.ok || chain === undefined) return undefined
      const { header } = decoded.value
      if (header.height !== chain.height() + 1) return undefined
      const transactions = decodeAll(decoded.value.transactions)
      return transactions && forge(chain, ballots, transactions, header.time + 1)
    },
    forgedBlock: async (encoded, timeMs) => {
      const chain = node()?.chain
      const transactions = decodeAll(encoded)
      return chain && transactions && forge(chain, ballots, transactions, timeMs)
    },
    forgedBallot: () => ballots.forged(own, VOTERS),
    friendsBallot: () => {
      // The last voters of the roll never vote otherwise.
      const ballot = ballots.valid(VOTERS - 1 - (seat.index! % (VOTERS - ACTIVE_VOTERS)), 0)
      tell({ type: 'cast', seat: seat.name, ballot, outcome: 'kept' })
      return ballot
    },
    closesAt: prepared.draft.closesAt,
    send,
  }
}

function decodeAll(encoded: readonly Uint8Array[]): readonly Transaction[] | undefined {
  const transactions = encoded.flatMap((bytes) => {
    const decoded = decodeTransaction(bytes)
    return decoded.ok ? [decoded.value] : []
  })
  return transactions.length === encoded.length ? transactions : undefined
}

/**
 * A block on the head whose proofs nobody looks at; undefined where the ledger's cheap rules refuse any of
 * it.
 */
function forge(
  chain: RunningNode['chain'],
  ballots: SimulatedBallotBox,
  transactions: readonly Transaction[],
  time: number,
): Uint8Array | undefined {
  const state = chain.state()
  if (time <= state.head.time) return undefined
  const replaced = new Map<string, Ballot>()
  for (const id of neededBallots(state, transactions)) {
    const ballot = ballots.find(toHex(id))
    if (ballot === undefined) return undefined
    replaced.set(toHex(id), ballot)
  }
  const built = buildBlock(state, transactions, time, { isVerified: () => true, ballots: replaced })
  return built.rejected.length === 0 ? encodeBlock(built.block) : undefined
}
