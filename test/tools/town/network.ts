/** Runs the real ledger for the town, and serves it to the real client. */
import type { NetworkConnection } from '../../../apps/office/network/connection.ts'
import { unwrap } from '../../../core/base/result.ts'
import { executeBlock } from '../../../core/ledger/blocks/execute.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { genesisState } from '../../../core/ledger/kinds/release.ts'
import { findBallotsToStrike } from '../../../core/ledger/paper/paper.ts'
import { evictEndedElectionLists } from '../../../core/ledger/state/eviction.ts'
import { requireElectionLists } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { Block, ElectionRecord, ExecutionInputs } from '../../../core/ledger/types.ts'
import type { SubmitOutcome } from '../../../network/messages/transactions.ts'
import { memoizeByKey } from '../../support/basics/memoized-arithmetic.ts'
import { aHub, aPeer, type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import { RecordedChain } from '../../support/client/listeners.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'

export const MINUTE_MS = 60_000
export const TRUSTEE = 'trustee 1'
const BLOCK_MS = 100

export class TownNetwork {
  readonly chain: ledger.TestChain
  readonly recorded: RecordedChain
  /** The registrars' transactions, also refused ones. A cheat can send them again. */
  readonly overheard: Transaction[] = []
  #view: PeerView | undefined

  constructor(protocolVersion: number) {
    const genesis = ledger.aGenesis({
      protocolVersion,
      trustees: [ledger.aTrustee(TRUSTEE)],
      noticeBlocks: 2,
      heartbeatMs: 10 * MINUTE_MS,
    })
    this.chain = ledger.aChain(genesis)
    this.recorded = new RecordedChain(this.chain)
    // A client needs a certified block.
    this.block([])
  }

  get time(): number {
    return this.chain.state.head.time
  }

  record(uuid: string): ElectionRecord {
    return ledger.recordOf(this.chain, uuid)
  }

  /** Counts the online ballots that count now: those of these voters, or all. */
  countBallots(uuid: string, credentials?: readonly Uint8Array[]): number {
    if (credentials === undefined) return this.record(uuid).voted
    return findBallotsToStrike(requireElectionLists(this.chain.state, uuid)!, { credentials }).length
  }

  /** Adds a block with those transactions that the ledger takes. Proofs count as verified by a mempool. */
  block(transactions: readonly Transaction[], time = this.time + BLOCK_MS): readonly string[] {
    const inputs = ledger.inputsOf(this.chain, transactions, () => true)
    const { block, execution, rejected } = buildBlock(this.chain.state, transactions, time, inputs)
    this.#executeEvicted(block, inputs)
    ledger.commit(this.chain, block, execution, transactions)
    return rejected.map(({ rejection }) => rejection.detail)
  }

  /** Fails unless the block has the same state root on a node, which lacks the lists of ended elections. */
  #executeEvicted(block: Block, inputs: ExecutionInputs): void {
    const { genesis, networkId, state } = this.chain
    const node = evictEndedElectionLists(genesisState(genesis, networkId), state)
    if (node.evicted.length > 0) unwrap(executeBlock(node.state, block, inputs))
  }

  /** Says what a mempool would answer. */
  check(transaction: Transaction): SubmitOutcome {
    const checked = checkTransaction(this.chain.state, transaction, this.time + BLOCK_MS)
    return checked.ok ? { code: 'accepted', detail: '' } : checked.error
  }

  submit(transaction: Transaction): SubmitOutcome {
    const outcome = this.check(transaction)
    const [detail] = outcome.code === 'accepted' ? this.block([transaction]) : []
    return detail === undefined ? outcome : { code: 'wrong-phase', detail }
  }

  runUntil(time: number): void {
    while (this.time < time) this.block([], Math.min(time, this.time + 10 * MINUTE_MS))
  }

  /** Lets the network stand still. Its nodes then load their state from their disks. */
  outage(durationMs: number): void {
    ledger.restart(this.chain)
    this.block([], this.time + durationMs)
  }

  async connect(): Promise<NetworkConnection> {
    const { hub, transport } = await aHub()
    const view = (): PeerView => {
      if (this.#view?.state !== this.chain.state) this.#view = viewOf(this.chain)
      return this.#view
    }
    const submit = (all: readonly Transaction[]): readonly SubmitOutcome[] => {
      this.overheard.push(...all)
      return all.map((one) => this.submit(one))
    }
    const peer = await aPeer(hub, 'node', view, { submit })
    const trust = { genesis: this.chain.genesis, networkId: this.chain.networkId }
    const client = createClient({ trust, peers: [peer.address] }, { transport })
    // Reads take most of a seed's time. A transaction is final at once here, so nothing has to be awaited.
    const keyOf = (uuid = ''): string => `${uuid} ${this.time}`
    const election = memoizeByKey((uuid: string) => client.election(uuid), keyOf)
    const remembering = {
      election,
      waitFor: election,
      acts: memoizeByKey((uuid: string) => client.acts(uuid), keyOf),
      governance: memoizeByKey(() => client.governance(), keyOf),
      genesis: memoizeByKey(() => client.genesis(), keyOf),
      transaction: memoizeByKey((id: Uint8Array) => client.transaction(id)),
    }
    return { trust, transport, client: { ...client, ...remembering } }
  }
}
