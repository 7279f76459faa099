/**
 * A network that began alone and now has four validators, and other chains that only its founder has signed.
 */
import { setTimeout } from 'node:timers/promises'
import type { Client } from '../../../client/connection/client.ts'
import { decodeSentLightBlock } from '../../../client/light/light-block.ts'
import type { LightStore } from '../../../client/light/trusted-store.ts'
import type { Checkpoint, TrustRoot } from '../../../client/types.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { unwrap } from '../../../core/base/result.ts'
import { setEnds, validatorsAt } from '../../../core/ledger/state/amendments.ts'
import { aHub, aPeer, aSleepClock, certify, type PeerLies, viewOf } from '../client/certified-peers.ts'
import { createClient } from '../client/client.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../ledger/governance-builders.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  extend,
  type TestChain,
  thresholdTrustees,
} from '../ledger/ledger-builders.ts'
import { CREDENTIALS, publicOf } from '../ledger/voters-election.ts'

/** The id of the election on all these chains. Only its name differs. */
export const UUID: string = aDraft().uuid

const alone = (): TestChain => aChain(aGenesis({ validators: 1, noticeBlocks: 2 }))

/** Opens an election of this name, and extends the chain to a height. */
function open(chain: TestChain, name: string, height: number): TestChain {
  const draft = aDraft({ name, closesAt: Date.now() + 86_400_000, ...thresholdTrustees(0, 0, [name]) })
  const roll = CREDENTIALS.map((code) => ({ credential: publicOf(code), weight: 1n }))
  const all = aPreparation(chain.networkId, draft, roll)
  extend(chain, [all.draft])
  extend(chain, [...all.keys, ...all.chunks, ...all.signatures])
  extend(chain, [], Date.now() - 10_000)
  while (chain.state.head.height < height) extend(chain, [])
  return chain
}

/**
 * Gives the `n`th seat to a new validator. Extends the chain to the last block before that validator votes.
 */
export function seat(chain: TestChain, n: number, noun = 'validator'): void {
  const at = chain.state.head.height + 1
  const changes = [aChange('validator', { joining: `${noun} ${n}` })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: at + 5 })
  const approving = Array.from({ length: quorum(n - 1) - 1 }, (_, i) => `${noun} ${i + 2}`)
  extend(chain, [motion, ...approving.map((name) => anApproval(chain, name, motion))])
  extend(chain, [anAcceptance(chain, `${noun} ${n}`, at)])
  while (chain.state.head.height < at + 4) extend(chain, [])
}

function grown(noun: string): TestChain {
  const chain = alone()
  for (const n of [2, 3, 4]) {
    seat(chain, n, noun)
    extend(chain, [])
  }
  return chain
}

/** Returns the network's chain. Its validators change after the heights 5, 11 and 17. */
export const aTrueChain = (): TestChain => open(grown('validator'), 'True', 30)

/** Returns a chain in which the founder has seated three keys of its own making. */
export const aPuppetChain = (): TestChain => open(grown('puppet'), 'FALSE', 40)

/** Returns a chain in which the founder has stayed alone. */
export const aFalseChain = (height: number): TestChain => open(alone(), 'FALSE', height)

/** Returns the checkpoint that a node with this chain writes, without addresses. */
export function checkpointOf(chain: TestChain): Checkpoint {
  const { state, blocks } = chain
  const changes = setEnds(state, 1, state.head.height, 256).map((height) => {
    const keys = { validators: validatorsAt(state, height), nextValidators: validatorsAt(state, height + 1) }
    return unwrap(decodeSentLightBlock({ ...certify(chain, blocks[height - 1]!.header), ...keys }))
  })
  return { changes, addresses: [] }
}

export interface ClientSession {
  readonly store?: LightStore
  /** The chain whose peers answer after all others. */
  readonly slow?: TestChain
  readonly lies?: PeerLies
  readonly onSleep?: () => void
  readonly onWarning?: (warning: string) => void
}

/** Creates a client with one peer for each of these chains. Each peer adds ballots to its chain. */
export async function aClientOf(
  trust: TrustRoot,
  chains: readonly TestChain[],
  visit: ClientSession = {},
): Promise<Client> {
  const { hub, transport } = await aHub()
  const request = transport.request.bind(transport)
  transport.request = async function* (peer, ...rest) {
    if (chains[Number(peer.at(-1))] === visit.slow) await setTimeout(5)
    yield* request(peer, ...rest)
  }
  const peers: string[] = []
  for (const [i, chain] of chains.entries()) {
    const submit: PeerLies['submit'] = (all) => {
      extend(chain, all)
      return all.map(() => ({ code: 'accepted', detail: '' }))
    }
    peers.push((await aPeer(hub, `peer ${i}`, () => viewOf(chain), { submit, ...visit.lies })).address)
  }
  const { store, onWarning, onSleep } = visit
  return createClient({ trust, peers }, { transport, store, onWarning, ...aSleepClock(onSleep) })
}
