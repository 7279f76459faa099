/**
 * The setting for tests of lying peers: one tallied election, and a client's queries about it. Each other
 * file in this folder is a liar, which shows another state under the network's head, changes honest
 * responses, or does not answer.
 */
import { strict as assert } from 'node:assert'
import type { Client } from '../../../client/connection/client.ts'
import { asResult, type ClientError } from '../../../client/error.ts'
import type { BoardMark } from '../../../client/types.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import type { Transport } from '../../../network/types.ts'
import {
  aHub,
  aPeer,
  aSleepClock,
  type PeerLies,
  type PeerView,
  type TestPeer,
  viewOf,
} from '../client/certified-peers.ts'
import { createClient } from '../client/client.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  aTrustee,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  seededRandom,
  type TestChain,
} from '../ledger/ledger-builders.ts'

export const uuid: string = aDraft().uuid
const VOTERS = 3
/** Voters with their choices, in the order in which they vote. */
export type SceneVotes = readonly (readonly [voter: number, answers: readonly (readonly number[])[]])[]
const VOTES: SceneVotes = [
  [0, [[1, 0]]],
  [1, [[0, 1]]],
  [0, [[0, 1]]],
]

/** How a history can differ from the network's own. */
export interface HistoryVariation {
  readonly votes?: SceneVotes
  /** The first voter on the roll. */
  readonly firstVoter?: number
  /** The only trustee, instead of two. */
  readonly trustee?: string
}

/** Creates a history of the network: drafted, opened, voted, closed, tallied. */
export function aHistory({ votes = VOTES, firstVoter = 0, trustee }: HistoryVariation = {}): TestChain {
  const chain = aChain(aGenesis({ validators: 4 }))
  const draft = aDraft(trustee === undefined ? {} : { mandatoryTrustees: [aTrustee(trustee)] })
  const roll = aRoll(firstVoter + VOTERS).slice(firstVoter)
  const { draft: first, keys, chunks, signatures } = aPreparation(chain.networkId, draft, roll)
  extend(chain, [first])
  extend(chain, [...keys, ...chunks, ...signatures])
  extend(chain, [], draft.opensAt)
  for (const [i, [voter, answers]] of votes.entries())
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), firstVoter + voter, answers, `vote ${i}`))])
  closeElection(chain, uuid)
  extend(
    chain,
    draft.mandatoryTrustees.map(({ name }) => aDecryption(chain, uuid, name)),
  )
  return chain
}

/** The network's own history, and the state of its board after the first ballot. */
export interface LiarScene {
  readonly chain: TestChain
  readonly view: PeerView
  readonly earlier: BoardMark
}

/**
 * A kind of lying peer: the state that it shows, how it changes answers, and what else it does with its
 * transport.
 */
export interface Liar {
  readonly view: PeerView
  readonly lies?: PeerLies
  readonly takeOver?: (transport: Transport) => void
}

export function aScene(): LiarScene {
  const chain = aHistory()
  const short = recordOf(aHistory({ votes: VOTES.slice(0, 1) }), uuid)
  const earlier = { uuid, ballotsRoot: short.ballotsRoot, ballots: 1, height: 4 }
  return { chain, view: viewOf(chain), earlier }
}

/** Returns another state under the network's own head. */
export function underHead({ view }: LiarScene, { state, ballots }: TestChain): PeerView {
  return { ...view, state, ballots: new Map(ballots) }
}

/** Creates a client that asks these peers, in this order. */
export async function aClientOf(
  { chain }: LiarScene,
  peers: readonly Liar[],
): Promise<{
  readonly client: Client
  readonly warnings: readonly string[]
  readonly close: () => Promise<void>
}> {
  const { hub, transport } = await aHub()
  const started: TestPeer[] = []
  for (const [i, { view, lies, takeOver }] of peers.entries()) {
    const peer = await aPeer(hub, `peer-${i + 1}`, () => view, lies)
    takeOver?.(peer.transport)
    started.push(peer)
  }
  const warnings: string[] = []
  const client = createClient(
    {
      trust: { genesis: chain.genesis, networkId: chain.networkId },
      peers: started.map(({ address }) => address),
    },
    { transport, random: seededRandom('client'), ...aSleepClock(), onWarning: (text) => warnings.push(text) },
  )
  const close = async (): Promise<void> => {
    await Promise.all([transport, ...started.map((peer) => peer.transport)].map((one) => one.stop()))
  }
  return { client, warnings, close }
}

type Answer =
  { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly error: ClientError }

/** All queries that the client asks, by their descriptions. */
export const QUERIES: Readonly<Record<string, (client: Client, scene: LiarScene) => Promise<Answer>>> = {
  'the election': (client) => asResult(client.election(uuid)),
  'an election that is not there': (client) => asResult(client.election('NoSuchVote1234')),
  'all elections': (client) => asResult(client.elections()),
  'the turnout': (client) => asResult(client.turnout(uuid)),
  'a voter': (client) => asResult(client.voter(uuid, aRoll(1)[0]!.credential)),
  'a voter who has not voted': (client) => asResult(client.voter(uuid, aRoll(3)[2]!.credential)),
  'somebody who is not on the roll': (client) => asResult(client.voter(uuid, aRoll(9)[8]!.credential)),
  'each ballot': async (client, { chain }) => {
    const all = [...chain.ballots.values()].map((ballot) => tracker(ballotId(ballot)))
    const answers: unknown[] = []
    for (const one of all) {
      const answer = await asResult(client.ballot(uuid, one))
      if (!answer.ok) return answer
      answers.push(answer.value)
    }
    return { ok: true, value: answers }
  },
  'a ballot that is not there': (client) => asResult(client.ballot(uuid, 'A'.repeat(43))),
  'the result': (client) => asResult(client.result(uuid)),
  'the growth of the board': (client, { earlier }) => asResult(client.extends(earlier)),
  'the validators': (client) => asResult(client.validators()),
  'what validators decide': (client) => asResult(client.governance()),
  'the archive': (client) => asResult(client.export(uuid)),
}

/** Returns an honest peer's response to each query. */
export async function honestResponses(scene: LiarScene): Promise<ReadonlyMap<string, Answer>> {
  const { client, close } = await aClientOf(scene, [{ view: scene.view }])
  const answers = new Map<string, Answer>()
  for (const [question, ask] of Object.entries(QUERIES)) answers.set(question, await ask(client, scene))
  await close()
  assert.equal([...answers.values()].filter(({ ok }) => !ok).length, 1, 'only one election is not there')
  return answers
}
