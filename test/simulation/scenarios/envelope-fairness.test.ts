/** An administrator who floods a trustee with the ballots of its own election with return codes. */

import assert from 'node:assert/strict'
import { setImmediate as settle } from 'node:timers/promises'
import { toHex } from '../../../core/base/bytes.ts'
import { beleniosElection } from '../../../core/ledger/state/state.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { CommittedBlock } from '../../../node/chain/chain.ts'
import { LocalEnvelopeHolder } from '../../../node/keys/trustee/envelopes.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { EnvelopeHandler } from '../../../node/trustee/envelopes.ts'
import { MAX_LATEST_BALLOTS, MAX_OLDER_REQUESTS } from '../../../node/trustee/limits.ts'
import { RPC_QUEUES } from '../../../node/web-link/limits.ts'
import { credentialOf } from '../../support/ledger/changes.ts'
import { aBallot, cast, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { aNodeNetwork, electionAt, minHeight, type NodeNetwork } from '../../support/node/node-network.ts'
import { anElectionWithReturnCodes } from '../../support/node/return-codes.ts'
import { seedOf } from '../../support/trustees/material.ts'

const [FLOODED, OTHER] = ['FLooDEDaaaaaaa', 'oTHERbbbbbbbbb']
const BALLOTS = 48

describe('an administrator who floods a trustee with ballots', () => {
  let network: NodeNetwork
  let votes: readonly Transaction[]
  const state = () => network.running.get(0)!.node.chain.state()
  before(async () => {
    network = aNodeNetwork(2, undefined, undefined, { administrators: 2 })
    for (const index of [0, 1]) await network.start(index)
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    await anElectionWithReturnCodes(network, { draft: { uuid: OTHER } })
    const flooded = { draft: { uuid: FLOODED }, voters: BALLOTS, administrator: 'administrator 2' }
    await anElectionWithReturnCodes(network, flooded)
    const aVote = (uuid: string, voter: number): Transaction =>
      cast(aBallot(electionAt(network, 0, uuid), voter, [[1, 0]]))
    votes = [aVote(OTHER, 0), ...Array.from({ length: BALLOTS }, (_, voter) => aVote(FLOODED, voter))]
    for (const vote of votes) assert.equal(await network.submit(0, vote), 'accepted')
    const counted = (): number => network.record(0, OTHER)!.ballots + network.record(0, FLOODED)!.ballots
    await network.runUntil(() => counted() === votes.length, 30_000, 'the ballots')
  })
  after(() => network.stopAll())

  /** Starts a trustee that has seen all ballots. The test ends its jobs. */
  function aTrustee() {
    const jobs: { readonly election: string; end(): void }[] = []
    const holder = new LocalEnvelopeHolder(
      { networkId: network.networkId, trustees: () => [{ seed: seedOf(network.genesis.trustees[0]!.name) }] },
      {
        chain: { state, loadStateWithElection: async () => ({ state, head: () => undefined }) },
        ballots: { loadBallot: async () => (votes[0] as TransactionOf<'ballot'>).ballot },
        sealer: {
          seal: ({ election }) =>
            new Promise((resolve) => jobs.push({ election, end: () => resolve(Uint8Array.of(1)) })),
          stop: async () => undefined,
        },
        random: seededRandom('trustee'),
        logger: SILENT,
      },
    )
    const answers = new EnvelopeHandler(holder)
    const commit = (transactions: readonly { transaction: Transaction; id: string }[]): void =>
      answers.afterCommit({ block: { transactions }, state: state() } as unknown as CommittedBlock)
    commit(votes.map((transaction) => ({ transaction, id: toHex(transactionId(transaction)) })))
    const ask = (uuid: string, voter: number): Promise<Uint8Array> =>
      answers.answerRequest(
        { uuid, credential: credentialOf(voter) },
        `host ${voter}`,
        new AbortController().signal,
      )
    const endAll = async (): Promise<void> => {
      await settle()
      for (const job of jobs) {
        job.end()
        await settle()
      }
    }
    return { holder, jobs, commit, ask, endAll }
  }

  it("leaves places of the ports, and turns at the thread, to another administrator's voters", async () => {
    const { jobs, ask, endAll } = aTrustee()
    const { atOnce } = RPC_QUEUES.envelopes
    let waiting = atOnce
    for (let i = 0; i < atOnce; i++) ask(FLOODED, i % BALLOTS).catch(() => waiting--)
    await settle()
    const places = waiting + MAX_OLDER_REQUESTS
    await Promise.all([ask(OTHER, 0), endAll()])
    const turn = jobs.findIndex(({ election }) => election === beleniosElection(state(), OTHER)!.json)
    assert.ok(turn < BALLOTS, "it goes before the flood's last ballots")
    assert.ok(places < atOnce)
  })

  it('gets envelopes from the key holder itself only for the ballot that counts', async () => {
    const { holder, jobs, endAll } = aTrustee()
    const seal = (uuid: string, voter: number, vote: number) =>
      holder.sealEnvelopes({ uuid, credential: credentialOf(voter), host: '' }, transactionId(votes[vote]!))
    const answers = Promise.all([
      seal(OTHER, 0, 0),
      seal(OTHER, 0, 1),
      seal(OTHER, 1, 0),
      seal('unknown', 0, 0),
    ])
    await endAll()
    const codes = (await answers).map((answer) => (answer.ok ? 'sealed' : answer.error.code))
    assert.deepEqual([codes, jobs.length], [['sealed', 'refused', 'refused', 'refused'], 1])
  })

  it('pushes only its own ballots out of the latest ones', async () => {
    const { jobs, commit, ask, endAll } = aTrustee()
    commit(Array.from({ length: MAX_LATEST_BALLOTS }, (_, i) => ({ transaction: votes[1]!, id: `${i}` })))
    for (const uuid of [OTHER, OTHER]) await Promise.all([ask(uuid, 0), endAll()])
    assert.equal(jobs.length, 1, 'a latest ballot is sealed once')
    for (const uuid of [FLOODED, FLOODED]) await Promise.all([ask(uuid, 0), endAll()])
    assert.equal(jobs.length, 3)
  })
})
