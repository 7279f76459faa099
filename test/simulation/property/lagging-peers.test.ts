/**
 * Honest peers lag, jump back and fail at random, even between two requests of one call. No answer of a client
 * may be older than an earlier one. `PSEPHOS_SEED=2` searches elsewhere.
 */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { CastBallot } from '../../../client/api.ts'
import { asResult } from '../../../client/error.ts'
import { followMeeting, type MeetingProceedings } from '../../../client/queries/motions.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import { byDepth, SEED } from '../../support/basics/depth.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import { type LaggingPeers, someLaggingPeers, unlessDown } from '../../support/client/lagging-peers.ts'
import {
  ADA,
  aMeetingWithCodes,
  aVoterOn,
  BEN,
  CY,
  change,
  publicIn,
} from '../../support/client/voters-with-codes.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { memoizeSignatures } from '../../support/consensus/memoized-signatures.ts'
import { aChain, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { runCommand } from '../../support/processes/command-line.ts'
import { createDice } from '../../tools/simulate/dice.ts'

const FIRST_SEED = 1000 * SEED
const SEEDS = Array.from({ length: byDepth(3, 100) }, (_, i) => FIRST_SEED + i)
const PEERS = [0, 1, 2]
/** Maximum number of states by which a peer lags. */
const LAG_MAX = 3

/** A meeting whose first motion is opened, voted on and counted. `views` has its states, the oldest first. */
interface Story {
  readonly chain: TestChain
  readonly meeting: string
  readonly election: string
  readonly casts: readonly CastBallot[]
  readonly views: readonly PeerView[]
}

async function aStory(): Promise<Story> {
  const chain = aChain()
  const meeting = aMeetingWithCodes(chain)
  const election = meeting.word(1)
  const voter = await aVoterOn(chain)
  const casts: CastBallot[] = []
  const vote = (credential: string) => async () =>
    casts.push(await voter.cast({ election, credential, answers: [[1, 0]] }))
  const views = [viewOf(chain)]
  for (const act of [
    () => change(chain, election, { kind: 'open' }),
    ...[ADA, BEN, ADA, CY].map(vote),
    () => meeting.count(election),
    () => meeting.word(2),
  ]) {
    await act()
    views.push(viewOf(chain))
  }
  await voter.close()
  return { chain, meeting: meeting.id, election, casts, views }
}

/** A read gives the height of its answer. */
type Reads = Readonly<Record<string, () => Promise<{ readonly height: number }>>>

/** Returns the reads of the library, on which the voters' page is built. */
function libraryReads({ voter }: LaggingPeers, { meeting, election, casts, views }: Story): Reads {
  const code = { election, credential: ADA }
  const check = async ({ receipt, height }: CastBallot): Promise<{ readonly height: number }> => {
    const standing = await voter.check(receipt)
    assert.ok(standing.isOnBoard && standing.height >= height, 'the answer is older than the receipt')
    return standing
  }
  // A list has no height, so this takes the newest state that agrees with it. It may omit an ended election.
  const heightOf = (listed: Awaited<ReturnType<typeof voter.elections>>): { readonly height: number } => {
    const status = listed.find(({ uuid }) => uuid === election)?.status ?? 'tallied'
    return views.findLast(({ state }) => statusOf(electionRecord(state, election)!) === status)!.state.head
  }
  return {
    election: () => voter.election(election),
    ballotOf: () => voter.ballotOf(code),
    lookUp: async () => (await voter.lookUp(code)).status,
    papers: async () => (await voter.papers({ series: meeting, credential: ADA })).papers[0]!.election,
    find: () => voter.find({ election, tracker: casts[1]!.tracker }),
    'check of a replaced ballot': () => check(casts[0]!),
    'check of the last ballot': () => check(casts[3]!),
    sync: async () => (await voter.light.sync()).head,
    follow: async () => {
      for await (const state of voter.follow(election)) return state
      return assert.fail('no state')
    },
    'list of all': async () => heightOf(await voter.elections()),
    'list of current ones': async () => heightOf(await voter.currentElections()),
  }
}

/** Returns the reads of commands, desk and observers' pages. */
function clientReads({ openClient }: LaggingPeers, { meeting, election }: Story): Reads {
  const client = openClient()
  let before: MeetingProceedings | undefined
  return {
    election: () => client.election(election),
    elections: () => client.elections(),
    currentElections: () => client.currentElections(),
    turnout: () => client.turnout(election),
    voter: () => client.voter(election, publicIn(election, BEN)),
    validators: () => client.validators(),
    governance: () => client.governance(),
    export: () => client.export(election),
    hall: async () => {
      before = await followMeeting(client, meeting, before)
      return before.roster
    },
  }
}

describe('among peers that lag and fail at random', () => {
  let story: Story
  before(async () => {
    memoizeSignatures()
    story = await aStory()
  })

  for (const [name, readsOf] of Object.entries({
    'the library': libraryReads,
    "the commands' client": clientReads,
  }))
    it(`no answer of ${name} is older than an earlier one`, async () => {
      const answered = new Set<string>()
      let [names, refusals]: [readonly string[], number] = [[], 0]
      for (const seed of SEEDS) {
        const dice = createDice(`${seed}`)
        let newest = 0
        const anyView = (): PeerView | undefined =>
          dice.chance(0.3) ? undefined : story.views[Math.max(0, newest - dice.between(0, LAG_MAX))]
        let views = PEERS.map(anyView)
        const viewOfPeer = (i: number) => (): PeerView | undefined => {
          if (dice.chance(0.05)) views[i] = anyView()
          return views[i]
        }
        const reads = readsOf(await someLaggingPeers(story.chain, PEERS.map(viewOfPeer)), story)
        names = Object.keys(reads)

        let seen = 0
        for (let step = 0; step < 5 * story.views.length; step++) {
          newest = Math.floor(step / 5)
          views = PEERS.map(anyView)
          const read = dice.pick(names)
          const answer = await asResult(reads[read]!())
          if (!answer.ok) {
            assert.match(
              answer.error.code,
              /^(?:no-peer|untrusted-answer|not-open)$/,
              `seed ${seed}, ${read}`,
            )
            if (answer.error.detail.includes('are behind')) refusals++
            continue
          }
          const { height } = answer.value
          assert.ok(height >= seen, `seed ${seed}: ${read} answers at height ${height} after ${seen}`)
          if (!read.startsWith('list')) seen = height
          answered.add(read)
        }
      }
      assert.ok(refusals > 0, 'the peers were never all behind')
      assert.deepEqual([...answered].sort(), [...names].sort())
    })

  it('`receipt check` never answers from below its receipt', () =>
    inTemporaryDirectory(async (directory) => {
      const { chain, casts } = story
      const [genesis, file] = [join(directory, 'genesis.json'), join(directory, 'receipt.json')]
      writeFileSync(genesis, genesisFile(chain.genesis))
      let views: (PeerView | undefined)[] = []
      const peers = await Promise.all(
        PEERS.map((i) =>
          aWebPeer(
            chain.networkId,
            unlessDown(() => views[i]),
          ),
        ),
      )
      const network = ['--genesis', genesis, '--peer', ...peers.map(({ address }) => address)]
      try {
        for (const seed of SEEDS) {
          const dice = createDice(`${seed}`)
          const { receipt, height } = dice.pick(casts)
          const old = story.views.filter(({ state }) => state.head.height < height)
          // The last peer has the receipt's block, because a command would pause in real time.
          views = [dice.pick(old), dice.pick([...old, undefined]), dice.pick(story.views.slice(old.length))]
          writeFileSync(file, receipt)
          const answer = JSON.parse(
            (await runCommand(['receipt', 'check', file, '--json', ...network])).stdout,
          )
          assert.ok(answer.isOnBoard && answer.height >= height, `seed ${seed}: ${JSON.stringify(answer)}`)
        }
      } finally {
        await Promise.all(peers.map(({ stop }) => stop()))
      }
    }))
})
