/** Chains for the page "Who keeps this record". */
import type { Client } from '../../../client/connection/client.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import { keyOf } from '../basics/parties.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  aTrustee,
  beleniosOf,
  cast,
  extend,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import {
  aCertifiedBlock,
  aHub,
  aPeer,
  aSleepClock,
  type PeerLies,
  type PeerView,
  viewOf,
} from './certified-peers.ts'
import { createClient } from './client.ts'

/** Adds empty blocks, one second apart unless `stepMs` is given. */
export function addEmptyBlocks(chain: TestChain, count: number, stepMs = 1000): void {
  for (let i = 0; i < count; i++) extend(chain, [], chain.state.head.time + stepMs)
}

/** Opens an election, and casts two ballots in one block. */
export function addBallots(chain: TestChain): void {
  const election = beleniosOf(chain, anOpenElection(chain))
  extend(chain, [cast(aBallot(election, 0)), cast(aBallot(election, 1))])
}

/** Creates a chain of four validators, in which `joining` has replaced the fourth from block 5 on. */
export function aChainWithNewcomer(joining: string): TestChain {
  const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2 }))
  const changes = [aChange('validator', { leaving: 'validator 4', joining })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: 5 })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion), anApproval(chain, 'validator 3', motion)])
  extend(chain, [anAcceptance(chain, joining, 1)])
  addEmptyBlocks(chain, 3)
  return chain
}

/** Creates a chain whose validators have these names. */
export function aChainKeptBy(names: readonly string[]): TestChain {
  const validators = names.map((name) => ({ name, publicKey: keyOf(name), addresses: [] }))
  // The builders' elections need these two as trustees.
  return aChain({ ...aGenesis({ trustees: ['validator 1', 'validator 2'].map(aTrustee) }), validators })
}

/** Returns a view in which each block is signed by its proposer and the next validators, up to a quorum. */
export function viewWithTurns(chain: TestChain): PeerView {
  const view = viewOf(chain)
  const certified = view.blocks.map((block) => {
    const { length } = genesisAt(chain.state, block.header.height).validators
    const signers = Array.from({ length: quorum(length) }, (_, i) => (block.header.height + i) % length)
    return aCertifiedBlock(
      chain,
      block,
      signers.sort((a, b) => a - b),
    )
  })
  return {
    ...view,
    certified,
    head: { ...view.head, certificate: certified.at(-1)?.certificate ?? view.head.certificate },
  }
}

/** Creates a client with one peer in memory for each view. */
export async function aReadingClient(
  { genesis, networkId }: TestChain,
  views: readonly (() => PeerView)[],
  lies?: PeerLies,
  wallClock?: () => number,
): Promise<Client> {
  const { hub, transport } = await aHub()
  const peers = await Promise.all(views.map((view, i) => aPeer(hub, `peer-${i + 1}`, view, lies)))
  return createClient(
    { trust: { genesis, networkId }, peers: peers.map(({ address }) => address) },
    { transport, ...aSleepClock(), ...(wallClock && { wallClock }) },
  )
}
