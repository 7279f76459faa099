/**
 * One whole node whose blocks the run certifies with the validators' keys, in place of agreement. Clients,
 * the API and operators ask this node through the product's own handlers.
 */

import { wrapReader } from '../../../../../client/connection/client.ts'
import { createReader } from '../../../../../client/connection/connect.ts'
import type { TrustRoot } from '../../../../../client/types.ts'
import { fromUtf8 } from '../../../../../core/base/bytes.ts'
import { quorum } from '../../../../../core/base/quorum.ts'
import { unwrap } from '../../../../../core/base/result.ts'
import { genesisFile, networkIdOf } from '../../../../../core/ledger/genesis.ts'
import { RELEASE } from '../../../../../core/ledger/kinds/release.ts'
import type { Release } from '../../../../../core/ledger/protocol-version.ts'
import { genesisAt } from '../../../../../core/ledger/state/amendments.ts'
import {
  electionCeremony,
  elections,
  listElectionBriefs,
  type State,
} from '../../../../../core/ledger/state/state.ts'
import type { Decoded } from '../../../../../core/ledger/transactions/decoded.ts'
import type { ElectionWithCeremony, Genesis } from '../../../../../core/ledger/types.ts'
import { type HttpResponder, withHttpResponder } from '../../../../../network/http/responses.ts'
import { NetworkError } from '../../../../../network/network-error.ts'
import type { Transport } from '../../../../../network/types.ts'
import { createOperatorEndpoints } from '../../../../../node/monitoring/api/endpoints.ts'
import { Instruments } from '../../../../../node/monitoring/metrics/instruments.ts'
import { createGaugeUpdater } from '../../../../../node/monitoring/metrics/readings.ts'
import { SILENT } from '../../../../../node/system/log/logger.ts'
import type { Clock } from '../../../../../node/system/time/clock.ts'
import { ApiError, type ApiReader } from '../../../../../node/web/api/chain-reader.ts'
import { type ApiResponse, createPublicApiHandler } from '../../../../../node/web/api/routes.ts'
import { openChainStore } from '../../../../../storage/chain-store.ts'
import { createMemoryLastSigned } from '../../../../../storage/last-signed.ts'
import { createMemoryWal } from '../../../../../storage/wal.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { aCertificate } from '../../../../support/ledger/forged-blocks.ts'
import { loadStateFrom } from '../../../../support/ledger/whole-state.ts'
import { type StoppableNode, startStoppableNode } from '../../../../support/node/start-node.ts'
import { aChainDatabase } from '../../../../support/storage/memory-chain.ts'
import { createInlineMixer } from '../../../../support/trustees/inline-mixer.ts'
import type { HttpGet } from '../types.ts'
import { VERIFIER } from './verifier.ts'

export interface SimulatedSite {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly node: StoppableNode
  readonly answer: HttpResponder
  readonly ask: HttpGet
  /** The final transactions, by id. */
  readonly final: ReadonlyMap<string, Decoded>
  /** Loads the state from the node's database. */
  load(): Promise<State>
  /** Finalises a block with the candidates that the ledger takes, and returns these. */
  extend(candidates: readonly Decoded[], time: number): Promise<readonly Decoded[]>
}

export async function openSite(
  genesis: Genesis,
  clock: Clock,
  onFailure: (error: unknown) => void,
  release: Release = RELEASE,
): Promise<SimulatedSite> {
  const networkId = networkIdOf(genesisFile(genesis))
  const { transport, answer } = withHttpResponder(transportTo(undefined))
  const ports = {
    // The node's timers only serve agreement and catching up, which do not happen here.
    clock: { ...clock, setTimer: () => ({ cancel: () => undefined }) },
    transport,
    database: aChainDatabase(),
    wal: createMemoryWal(),
    lastSigned: createMemoryLastSigned(),
    random: seededRandom('node'),
    logger: SILENT,
    verifier: VERIFIER,
    mixer: createInlineMixer('node'),
  }
  const node = await startStoppableNode(
    { name: 'node', genesis, networkId, keys: {}, release },
    ports,
    onFailure,
  )
  const final = new Map<string, Decoded>()
  const reading = readingOf({ genesis, networkId }, answer)
  const extend: SimulatedSite['extend'] = async (candidates, time) => {
    const { block, rejected } = await node.chain.buildBlock(candidates, time)
    node.mempool.dropRejected(rejected)
    const { validators } = genesisAt(node.chain.state(), block.header.height)
    const signers = Array.from({ length: quorum(validators.length) }, (_, index) => index)
    for (const one of block.transactions) final.set(one.id, one)
    await node.chain.commit(block, aCertificate(networkId, block, signers))
    return block.transactions
  }
  const load: SimulatedSite['load'] = async () => {
    const store = await openChainStore(ports.database, networkId)
    return unwrap(await loadStateFrom(genesis, networkId, store.stateEntries(), release))
  }
  return {
    genesis,
    networkId,
    node,
    answer,
    final,
    extend,
    load,
    ask: (address) => ask(node, reading, address),
  }
}

/** Returns all elections of a state. */
export function electionsIn(state: State): readonly ElectionWithCeremony[] {
  return elections(state).map((record) => ({ record, ceremony: electionCeremony(state, record.draft.uuid)! }))
}

/** Reads for the API. Unlike `openApiReader`, it keeps no proofs. */
function readingOf(trust: TrustRoot, answer: HttpResponder): ApiReader {
  const client = wrapReader(createReader({ trust, peers: [NODE] }, { transport: transportTo(answer) }))
  return async (question) => {
    const read = await question(client)
    if (!read.ok) throw new ApiError(read.error.code, read.error.detail)
    return { value: read.value, answerTo: () => [] }
  }
}

const INSTRUMENTS = new Instruments()
const readMetrics = createGaugeUpdater(INSTRUMENTS)

async function ask(node: StoppableNode, reading: ApiReader, address: string): ReturnType<HttpGet> {
  if (address.startsWith('/api/')) {
    const { status, file } = (await createPublicApiHandler(reading)(
      address.slice('/api/'.length),
      true,
    )) as ApiResponse
    return { status, body: fromUtf8(file.content) ?? '' }
  }
  if (address !== '/metrics')
    return createOperatorEndpoints(node)
      .find(({ path }) => path === address)!
      .answer({})
  readMetrics({
    report: node.diagnostics(),
    vitals: node.vitals(),
    queues: node.queues(),
    elections: listElectionBriefs(node.chain.state()),
    signedHeight: 0,
  })
  return { status: 200, body: await INSTRUMENTS.registry.metrics() }
}

/** The name under which clients know the node. */
export const NODE = 'node'

/** Returns a transport whose only peer gives these answers. Without answers it has no peer. */
export function transportTo(answer: HttpResponder | undefined): Transport {
  const alone = (): never => {
    throw new NetworkError('unreachable', 'there is no peer')
  }
  return {
    self: 'self',
    addresses: () => [],
    start: async () => undefined,
    stop: async () => undefined,
    peers: () => (answer ? [{ id: NODE, addresses: [NODE] }] : []),
    dial: async () => (answer ? NODE : alone()),
    subscribe: () => undefined,
    publish: async () => undefined,
    handle: () => undefined,
    penalise: () => undefined,
    request: (_, protocol, request, signal = new AbortController().signal) =>
      answer ? answer(protocol, 'client', request, signal) : alone(),
  }
}
