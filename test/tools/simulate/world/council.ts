/**
 * The people behind the correct validators. They have agreed on who joins and who leaves, and say so on the
 * chain, each through the own node: one moves, the others approve what they see. What got lost they say
 * again. Nothing else is in their power: who joins has to accept, which its node does by itself.
 */

import { noticeBlocks } from '../../../../core/ledger/governance/measure-rules.ts'
import { genesisAt } from '../../../../core/ledger/state/amendments.ts'
import { governance, type State } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Genesis } from '../../../../core/ledger/types.ts'
import { aChange, aMotionFor, anApproval } from '../../../support/ledger/governance-builders.ts'
import { afterChange, isBearable, type Wish } from '../changes.ts'
import type { SimulatedMachine } from './machine.ts'

/** How often people look, and how long they wait for a motion before they make another one. */
export const COUNCIL_EVERY_MS = 200
const PATIENCE_MS = 1000
/** Blocks more each time that approvals came too late. */
const MORE_BLOCKS = 3

/** A validator's operator at the node: nothing unless it runs and has a seat. */
interface Operator {
  readonly name: string
  readonly state: State
  readonly genesis: Genesis
  say(transaction: Transaction): void
}

export class SimulatedCouncil {
  readonly #networkId: Uint8Array
  readonly #adversaries: ReadonlySet<string>
  readonly #wishes: Wish[] = []
  /** What was moved last: as which decision, and when. */
  #moved: { readonly decisions: number; readonly atMs: number; readonly times: number } | undefined

  constructor(networkId: Uint8Array, adversaries: ReadonlySet<string>) {
    this.#networkId = networkId
    this.#adversaries = adversaries
  }

  /** Takes a change to the others that wait. */
  agree(wish: Wish): void {
    this.#wishes.push(wish)
  }

  /** Faults have ended: who has no seat now gets none. */
  adjourn(): void {
    this.#wishes.length = 0
  }

  /** `machines`: the correct ones. */
  look(machines: readonly SimulatedMachine[], nowMs: number): void {
    const operators = machines.flatMap(operatorOf)
    const decisions = Math.max(0, ...operators.map(({ state }) => governance(state).decisions))
    if (this.#moved !== undefined && this.#moved.decisions < decisions) {
      this.#wishes.shift()
      this.#moved = undefined
    }
    // Who is behind would speak of what is over.
    const informed = operators.filter(({ state }) => governance(state).decisions === decisions)
    for (const operator of informed) this.#approve(operator)
    // If one is not heard, another one tries.
    const mover = informed[(this.#moved?.times ?? 0) % informed.length]
    if (mover !== undefined && nowMs - (this.#moved?.atMs ?? 0) >= PATIENCE_MS) this.#move(mover, nowMs)
  }

  #approve({ name, state, genesis, say }: Operator): void {
    const [open] = governance(state).motions
    const place = genesis.validators.findIndex((validator) => validator.name === name)
    if (open !== undefined && !open.approvals.includes(place))
      say(anApproval({ networkId: this.#networkId }, name, open.id))
  }

  #move({ name, state, genesis, say }: Operator, nowMs: number): void {
    const [wish] = this.#wishes
    const next = state.head.height + 1
    const isUnderway = state.inside.amendments.some(({ measure }) => measure.from > next)
    if (wish === undefined || isUnderway || governance(state).motions.length > 0) return
    const { blocks, leaving, joining } = wish
    const change = { ...(leaving && { leaving }), ...(joining && { joining }) }
    const members = afterChange(
      genesis.validators.map((validator) => validator.name),
      change,
    )
    if (members === undefined || !isBearable(members, this.#adversaries)) {
      this.#wishes.shift()
      return
    }
    const times = (this.#moved?.times ?? 0) + 1
    const from = next + noticeBlocks(genesis) + blocks + times * MORE_BLOCKS
    const measure = { kind: 'offices', changes: [aChange('validator', change)], from } as const
    say(aMotionFor({ networkId: this.#networkId, state }, name, measure))
    this.#moved = { decisions: governance(state).decisions, atMs: nowMs, times }
  }
}

/**
 * Whether a node runs that has no seat, and none waits for it. One that was moved for and does not accept
 * gets none.
 */
export function isFree({ seat, node }: SimulatedMachine): boolean {
  const state = node?.chain.state()
  if (state === undefined) return false
  const isNamed = ({ name }: { readonly name: string }): boolean => name === seat.name
  return (
    !genesisAt(state, state.head.height + 1).validators.some(isNamed) &&
    !state.inside.amendments.some(
      ({ measure }) =>
        measure.from > state.head.height + 1 &&
        measure.kind === 'offices' &&
        measure.changes.some(({ joining }) => joining !== undefined && isNamed(joining)),
    )
  )
}

function operatorOf({ seat, node }: SimulatedMachine): readonly Operator[] {
  if (node === undefined) return []
  const state = node.chain.state()
  const genesis = genesisAt(state, state.head.height + 1)
  if (!genesis.validators.some(({ name }) => name === seat.name)) return []
  const say = (transaction: Transaction): void =>
    void node.mempool.add(encodeTransaction(transaction), undefined, true)
  return [{ name: seat.name, state, genesis, say }]
}
