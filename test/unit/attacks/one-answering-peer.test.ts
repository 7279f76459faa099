import { strict as assert } from 'node:assert'
import { createReader } from '../../../client/connect.ts'
import { type Client, clientOf } from '../../../client/index.ts'
import { equalBytes, unwrap } from '../../../core/base/index.ts'
import { ballotId, readArchive, writeArchive } from '../../../core/election/index.ts'
import { encodeTransaction } from '../../../core/ledger/index.ts'
import { sleep } from '../../../node/index.ts'
import { createManualClock } from '../../support/basics/manual-clock.ts'
import {
  aHub,
  aPeer,
  archiveOf,
  electionAnswer,
  type Lies,
  viewOf,
} from '../../support/client/certified-peers.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
} from '../../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'
import { aClientOf } from '../../support/liars/scene.ts'

/** A closed election. The first voter cast four ballots, and then voted on paper. */
function aClosedElection() {
  const chain = aChain(aGenesis({ validators: 4 }))
  const uuid = anOpenElection(chain)
  const election = beleniosOf(chain, uuid)
  const ballots = [0, 0, 0, 0, 1, 2].map((voter, i) => aBallot(election, voter, [[1, 0]], `${i}`))
  for (const ballot of ballots) extend(chain, [cast(ballot)])
  const open = viewOf(chain)
  extend(
    chain,
    ['registrar 1', 'registrar 3'].map((name) => aStrike(chain, uuid, name, [0])),
  )
  closeElection(chain, uuid)
  const view = viewOf(chain)
  const earlier = { uuid, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const clientWith = async (...all: readonly Lies[]): Promise<Client> => {
    const peers = all.map((lies) => ({ view, lies }))
    return (await aClientOf({ chain, view, earlier }, peers)).client
  }
  return { uuid, election, ballots, open, view, clientWith }
}

describe('one peer, in an election with paper voters', () => {
  let scene: ReturnType<typeof aClosedElection>
  before(() => {
    scene = aClosedElection()
  })

  it('cannot pass off the longer board from before the closing as the export', async () => {
    const { uuid, open, view, clientWith } = scene
    const old = [electionAnswer(open, uuid), await archiveOf(open, uuid)] as const
    const exported = unwrap(await (await clientWith({ archive: () => old }, {})).export(uuid))
    assert.equal(exported.record.phase, 'decrypting')
    assert.deepEqual(exported.archive, await archiveOf(view, uuid))
  })

  it('cannot have the validators blamed for an archive with a repeated or moved file, or another time', async () => {
    const { uuid, view, clientWith } = scene
    const honest = await archiveOf(view, uuid)
    const { timestamp, entries } = unwrap(readArchive(honest))
    const [first, second, ...rest] = entries
    for (const forged of [
      writeArchive(timestamp, [first!, ...entries]),
      writeArchive(timestamp, [second!, first!, ...rest]),
      writeArchive(timestamp + 1, entries),
    ]) {
      const client = await clientWith({ archive: (answer) => [answer, forged] }, {})
      assert.ok(equalBytes(unwrap(await client.export(uuid)).archive, honest))
    }
  })

  it('cannot have the validators blamed, or the check fail, by invented or missing ballots', async () => {
    const { uuid, election, clientWith } = scene
    const invented = (voter: number): NonNullable<Lies['leftOut']> => {
      const transaction = encodeTransaction(cast(aBallot(election, voter, [[0, 1]], 'invented')))
      return (all) => all.map((one) => ({ ...one, transaction }))
    }
    for (const leftOut of [invented(1), invented(0), (all) => all.slice(-1)] satisfies Lies['leftOut'][]) {
      const client = await clientWith({ leftOut }, {})
      const urn = unwrap(await client.urn(unwrap(await client.export(uuid))))
      assert.deepEqual(urn, { ballots: 6, leftOut: 4, struck: 1 })
    }
  })

  it('is not needed to expose a receipt that joins a ballot to a struck-off credential', async () => {
    const { uuid, ballots, clientWith } = scene
    const said = await (await clientWith({})).standing(uuid, ballotId(ballots[4]!), ballots[0]!.credential)
    assert.equal(said.ok || said.error.code, 'bad-proof')
  })
})

describe('a quick peer with an old head', () => {
  it('does not hide a final ballot because the honest peer was late once', async () => {
    const chain = aVotersElection()
    const old = viewOf(chain)
    const { hub, transport } = await aHub()
    const liar = await aPeer(hub, 'liar', () => old)
    const honest = await aPeer(hub, 'honest', () => viewOf(chain))
    const clock = createManualClock(0)
    const request = transport.request.bind(transport)
    transport.request = async function* (peer, protocol, bytes, signal) {
      if (peer === 'honest' && protocol === 'submit') await sleep(clock, 3000)
      yield* request(peer, protocol, bytes, signal)
    }
    const reader = createReader(
      { trust: chain, peers: [liar.address, honest.address] },
      { transport, now: clock.monotonic, setTimer: clock.setTimer, sleep: (ms) => sleep(clock, ms) },
    )
    let isFinal: boolean | undefined
    void clientOf(reader)
      .vote(VOTERS_UUID, CREDENTIALS[0]!, [[1, 0]], 20_000)
      .then((voted) => {
        isFinal = voted.ok
      })
    while (isFinal === undefined) {
      await clock.advance(250)
      if (chain.ballots.size === 0 && honest.submitted.length > 0) extend(chain, honest.submitted.slice(0, 1))
    }
    assert.ok(isFinal)
  })
})
