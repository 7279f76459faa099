/**
 * Further ballots of a voter wait for their minute, and keep no other voter out of the mempool or a block.
 */
import { strict as assert } from 'node:assert'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import type { Decoded } from '../../../../core/ledger/transactions/decoded.ts'
import type { MempoolOptions } from '../../../../node/mempool/mempool.ts'
import { quickBallots } from '../../../support/election/quick-ballots.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  cast,
  GENESIS_TIME,
  secretOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { proposeOn } from '../../../support/node/mempools.ts'
import { aNodeChain, type NodeChain } from '../../../support/node/node-chain.ts'

const MINUTE_MS = 60_000
const BALLOTS_PER_MINUTE = 6
const CROWD: readonly number[] = [0, 1, 2, 3, 4, 5]
const HONEST: number = CROWD.length

interface Voting {
  readonly on: NodeChain
  readonly uuid: string
  /** Returns a new ballot of a voter. */
  ballot(voter: number): Decoded
  /** Offers ballots at once, and returns the codes. */
  offer(ballots: readonly Decoded[]): Promise<readonly string[]>
  /** Adds a block with space for so many ballots, and returns the ids of the candidates. */
  block(ballots: number): Promise<readonly string[]>
}

/**
 * Returns an election that is open for some minutes, in which each voter of the crowd has `final` ballots.
 * Only elections that were drafted before version 5 have a limit for each minute.
 */
async function aVoting(
  minutes: number,
  final: number,
  mempool: MempoolOptions = {},
  protocolVersion = 4,
): Promise<Voting> {
  const on = await aNodeChain({ genesis: aGenesis({ protocolVersion }), mempool })
  const opensAt = (Math.floor(GENESIS_TIME / MINUTE_MS) + 2) * MINUTE_MS
  const questions = [{ question: 'Which?', answers: ['a'], min: 0, max: 1, blank: false }]
  const draft = aDraft({ opensAt, closesAt: opensAt + minutes * MINUTE_MS, questions })
  const preparation = aPreparation(on.networkId, draft, aRoll(HONEST + 1))
  await on.extend([preparation.draft])
  await on.extend([...preparation.keys, ...preparation.chunks, ...preparation.signatures])
  await on.extend([], opensAt)
  const election = choiceElectionOf(electionRecord(on.chain.state(), draft.uuid)!)!
  const makers: ReturnType<typeof quickBallots>[] = []
  const made = new Map<number, number>()
  const ballot = (voter: number): Decoded => {
    const count = made.get(voter) ?? 0
    made.set(voter, count + 1)
    makers[count] ??= quickBallots(election, seededRandom(`ballot ${count}`))
    return encodeWithId(cast(makers[count](secretOf(voter), publicCredential(secretOf(voter)), true)))
  }
  for (let i = 0; i < final; i++) await on.extend(CROWD.map((voter) => ballot(voter).transaction))
  const offer: Voting['offer'] = async (ballots) =>
    (await on.mempool.addMany(ballots, undefined, false)).map(({ code }) => code)
  const block: Voting['block'] = async (ballots) => idsOf((await proposeOn(on, ballots)).candidates)
  return { on, uuid: draft.uuid, ballot, offer, block }
}

/** Three new ballots of each voter of the crowd. */
const threeEach = ({ ballot }: Voting): readonly Decoded[] => [...CROWD, ...CROWD, ...CROWD].map(ballot)
const idsOf = (ballots: Iterable<Decoded>): readonly string[] => [...ballots].map(({ id }) => id)
const placesFor = ({ mempool }: NodeChain, { bytes }: Decoded, most: number): number =>
  mempool.countSharePlaces(mempool.findShare(bytes)!, most)

describe('a ballot beyond the limit of a minute', () => {
  for (const version of [3, 4])
    it(`waits for the next minute, before the voter's later ballots, in protocol version ${version}`, async () => {
      const { on, uuid, ballot, offer, block } = await aVoting(5, 0, { maxEarly: 2 }, version)
      for (let i = 0; i < BALLOTS_PER_MINUTE; i++) await on.extend([ballot(0).transaction])
      const [first, second, third, other] = [ballot(0), ballot(0), ballot(0), ballot(HONEST)]
      for (const one of [first, second, other]) assert.deepEqual(await offer([one]), ['accepted'])
      assert.deepEqual(await offer([third]), ['busy'], 'only a few wait so long')
      assert.deepEqual(await block(99), [other.id])
      // A block with an earlier time refuses it.
      on.mempool.dropRejected(new Map([[first.id, { code: 'too-often', detail: '' }]]))
      await on.clock.advance(MINUTE_MS)
      assert.deepEqual(await offer([third]), ['accepted'])
      for (const { id } of [first, second, third]) assert.deepEqual(await block(99), [id])
      assert.equal(electionRecord(on.chain.state(), uuid)?.ballots, BALLOTS_PER_MINUTE + 4)
    })

  it('is answered with busy, and not held against its peer, if the election closes in this minute', async () => {
    const { on, ballot } = await aVoting(1, BALLOTS_PER_MINUTE)
    const { code, detail } = await on.mempool.add(ballot(0).bytes, 'peer', false)
    assert.equal(code, 'busy')
    assert.match(detail, /too many ballots in the last minute of the election/)
  })
})

describe('waiting ballots whose voter reaches the limit of a minute', () => {
  it('take no place in a block or in the line, and count in their order in the next minute', async () => {
    const voting = await aVoting(5, 5)
    const { on, ballot, offer, block } = voting
    await on.extend([ballot(HONEST).transaction])
    const ballots = threeEach(voting)
    await offer(ballots)
    await block(6)
    const honest = ballot(HONEST)
    assert.equal(placesFor(on, honest, 12), 12)
    await offer([honest])
    assert.deepEqual(await block(6), [honest.id])
    await on.clock.advance(MINUTE_MS)
    assert.deepEqual([...(await block(99)), ...(await block(99))], idsOf(ballots.slice(6)))
  })

  it('leave the mempool if the election closes in this minute', async () => {
    const voting = await aVoting(1, 5)
    await voting.offer(threeEach(voting))
    await voting.block(6)
    assert.equal(voting.on.mempool.size, 0)
  })

  it("leave the mempool, a voter's newest first, if too many wait, also after another node's ballot", async () => {
    const { on, ballot, offer } = await aVoting(5, 5, { maxEarly: 2 })
    const ballots = [0, 0, 0].map(ballot)
    await offer(ballots)
    await on.extend([ballot(0).transaction])
    assert.deepEqual(idsOf(on.mempool.entries()), idsOf(ballots.slice(0, 2)))
  })
})

describe('voters who vote again and again', () => {
  it("do not keep a voter's first ballot out of the line, the mempool or the next block", async () => {
    const voting = await aVoting(1, 1, { maxTransactions: 18 })
    const { on, ballot, offer, block } = voting
    for (const one of threeEach(voting)) await offer([one])
    const [again, honest] = [ballot(5), ballot(HONEST)]
    assert.deepEqual(await offer([again]), ['busy'])
    assert.deepEqual([placesFor(on, again, 12) > 0, placesFor(on, honest, 12) > 0], [false, true])
    assert.deepEqual(await offer([honest]), ['accepted'])
    assert.ok((await block(2)).includes(honest.id))
  })

  it('get their ballots into blocks in the order of arrival', async () => {
    const { ballot, offer, block } = await aVoting(1, 0)
    const ballots = [...CROWD, 5].map(ballot)
    await offer(ballots)
    for (const { id } of ballots) assert.deepEqual(await block(1), [id])
  })
})
