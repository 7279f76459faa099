/** Whole observers in memory whose chains have gaps, and the peers from which they fill them. */
import { strict as assert } from 'node:assert'
import { encodeCertificate } from '../../../consensus/certificate.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodeHeaderOf, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { decodeWholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { planSnapshot } from '../../../core/ledger/snapshot/plan.ts'
import { validatorsAt } from '../../../core/ledger/state/amendments.ts'
import type { State } from '../../../core/ledger/state/state.ts'
import type { CertifiedBlock } from '../../../network/messages/blocks.ts'
import type { Protocol, RequestHandler, Transport } from '../../../network/types.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import { HISTORY_RANGES } from '../../../node/chain/history.ts'
import { installFetchedState } from '../../../node/chain/install-state.ts'
import { checkStoredChain, loadCheckedState } from '../../../node/offline/check-chain.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { loadHistoryDigestOffset, ZERO_DIGEST_OFFSET } from '../../../storage/history-check.ts'
import type { ChainDatabase, DatabaseMaintenance } from '../../../storage/types.ts'
import { createManualClock } from '../basics/manual-clock.ts'
import { aCertificate } from '../ledger/certificates.ts'
import { seededRandom, type TestChain } from '../ledger/ledger-builders.ts'
import { completePlan, loadImage } from '../ledger/snapshots.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { createInlineVerifier } from './inline-verifier.ts'
import { aDisk, peerIdOf } from './node-network.ts'
import { startStoppableNode } from './start-node.ts'

type Network = Pick<TestChain, 'genesis' | 'networkId'>

/** Replaces a peer's handler of a protocol. It gets the honest one. */
export type Tampering = Partial<Record<Protocol, (honest: RequestHandler) => RequestHandler>>

export function tamperWith(transport: Transport, tampering: Tampering): Transport {
  const handle = transport.handle.bind(transport)
  transport.handle = (protocol, honest) =>
    handle(protocol, (...request) => (tampering[protocol]?.(honest) ?? honest)(...request))
  return transport
}

export function certifiedAt(chain: TestChain, height: number): CertifiedBlock {
  const block = chain.blocks[height - 1]!
  return { block: encodeBlock(block), certificate: encodeCertificate(certificateAt(chain, height)) }
}

function certificateAt({ networkId, blocks, state }: TestChain, height: number) {
  return aCertificate(networkId, blocks[height - 1]!, [...validatorsAt(state, height).keys()])
}

/** Executes and stores the chain's next blocks up to a height. */
export async function executeUpTo(database: ChainDatabase, made: TestChain, height: number): Promise<void> {
  const store = await openChainStore(database, made.networkId)
  const clock = createManualClock(made.genesis.time)
  const verifier = createInlineVerifier({ clock })
  const chain = await Chain.open(made, { store, verifier, ballots: createBallotArchive(store), clock })
  for (const block of made.blocks.slice(store.height(), height)) {
    const whole = unwrap(decodeWholeBlock(encodeBlock(block)))
    await chain.commit(unwrap(await chain.executeBlock(whole)), certificateAt(made, block.header.height))
  }
}

/** Installs the state after a block, as a state sync does. */
export async function installOn(database: ChainDatabase, state: State, head: CertifiedBlock): Promise<void> {
  const store = await openChainStore(database, state.networkId)
  const { image } = completePlan(planSnapshot(unwrap(decodeHeaderOf(head.block))), state)
  await installFetchedState(store, await loadCheckedState(store, trustOf(state)), {
    state: unwrap(await loadImage(state, image)),
    image: image.values().map(([key, value]) => ({ key, value })),
    head,
  })
}

function trustOf({ genesis, networkId }: Network) {
  return { genesis, networkId, genesisFile: genesisFile(genesis) }
}

/** Checks a database as `db check` does, and compares its history with the digest. */
export async function assertSound(database: ChainDatabase, network: Network): Promise<void> {
  const store = await openChainStore(database, network.networkId)
  assert.deepEqual((await checkStoredChain(store, trustOf(network))).faults, [])

  const scan: DatabaseMaintenance['scan'] = async (range, visit) => {
    for await (const [key, value] of database.entries(range)) visit(key, value)
  }
  const scannable = { ...database, scan } as ChainDatabase & DatabaseMaintenance
  assert.equal(await loadHistoryDigestOffset(scannable, store.height(), HISTORY_RANGES), ZERO_DIGEST_OFFSET)
}

/** Creates a hub for observers of a made chain. Each runs under the peer id of its name. */
export async function anObserverHub({ genesis, networkId, state }: TestChain) {
  const clock = createManualClock(state.head.time)
  const hub = createMemoryHub({ now: () => clock.now() })
  const stranger = hub.transport('stranger')
  await stranger.start()

  const start = async (name: string, database: ChainDatabase, tampering: Tampering = {}, logger = SILENT) => {
    const failures: unknown[] = []
    const transport = hub.transport(peerIdOf(name))
    const penalised = new Set<string>()
    const penalise = transport.penalise.bind(transport)
    transport.penalise = (peer, ...penalty) => {
      penalised.add(peer)
      penalise(peer, ...penalty)
    }
    const node = await startStoppableNode(
      { name, genesis, networkId, keys: {} },
      {
        ...aDisk(),
        database,
        clock,
        transport: tamperWith(transport, tampering),
        verifier: createInlineVerifier({ clock }),
        random: seededRandom(name),
        logger,
        scrubsBlocks: true,
        onDamage: (damage) => failures.push(damage),
        onDamagedBlocks: (heights) => failures.push(heights),
      },
      (error) => failures.push(error),
    )
    const history = () => node.diagnostics().history!
    return {
      node,
      /** The errors that have stopped the node, and all damage that it has reported. */
      failures,
      history,
      hasPenalised: (peer: string) => penalised.has(peerIdOf(peer)),
      isComplete: () => history().missingBlocks + history().missingElections === 0,
      ask: async (protocol: Protocol, request: Uint8Array) => {
        let isSettled = false
        const answer = Array.fromAsync(stranger.request(peerIdOf(name), protocol, request))
        void answer.catch(() => undefined).finally(() => (isSettled = true))
        await runUntil(() => isSettled)
        return answer
      },
    }
  }

  const runUntil = async (condition: () => boolean, limitMs = 300_000): Promise<void> => {
    const until = clock.now() + limitMs
    for (await clock.settle(); !condition();) {
      const next = clock.nextTimer()
      assert.ok(next !== undefined && next <= until, 'the condition holds in time')
      await clock.advance(next - clock.now())
    }
  }
  return { clock, hub, start, runUntil }
}
