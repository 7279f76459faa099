/** What a client does if a peer shows true blocks, but not all that it needs. */

import { strict as assert } from 'node:assert'
import { setTimeout as wait } from 'node:timers/promises'
import { createReader } from '../../../../client/connection/connect.ts'
import { readBallot, readElection } from '../../../../client/queries/certified-reads.ts'
import { memoryBallotStore } from '../../../../client/voting/ballot-store.ts'
import { resumeBallot, type VotingReader } from '../../../../client/voting/cast.ts'
import { pendingBallots } from '../../../../client/voting/pending-ballots.ts'
import { prepareBallot } from '../../../../client/voting/prepare.ts'
import { verifyReceipt } from '../../../../client/voting/receipt.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { ballotId, tracker } from '../../../../core/election/ballots/tracker.ts'
import { validatorsAt } from '../../../../core/ledger/state/amendments.ts'
import { aHub, aPeer, certify, startPeer, viewOf } from '../../../support/client/certified-peers.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from '../../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  beleniosOf,
  extend,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'
import { CREDENTIALS, publicOf, VOTERS_UUID, YES } from '../../../support/ledger/voters-election.ts'

/** Replaces two validators in turn. `middles` has a block of each new set that does not end the set. */
function aChainOfThreeSets() {
  const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 3 }))
  const names = [1, 2, 3, 4].map((n) => `validator ${n}`)
  const middles = [0, 1].map((seat) => {
    const decided = chain.state.head.height + 1
    const joining = `new key ${seat}`
    const changes = [aChange('validator', { leaving: names[seat]!, joining })]
    const motion = aMotionFor(chain, names[0]!, { kind: 'offices', from: decided + 4, changes })
    extend(chain, [motion, ...names.slice(1, 3).map((name) => anApproval(chain, name, motion))])
    extend(chain, [anAcceptance(chain, joining, decided)])
    for (let i = 0; i < 5; i++) extend(chain, [])
    names[seat] = joining
    const { header } = chain.blocks.at(-1)!
    const validators = validatorsAt(chain.state, header.height)
    return { height: header.height, block: { ...certify(chain, header), validators, nextValidators: [] } }
  })
  return { chain, middles }
}

describe('the way to a head: a peer that chooses the blocks that it shows', () => {
  it('cannot spoil a receipt by leaving out the ends of validator sets', async () => {
    const { chain, middles } = aChainOfThreeSets()
    const uuid = anOpenElection(chain)
    const ballot = aBallot(beleniosOf(chain, uuid), 0)
    extend(chain, [{ kind: 'ballot', ballot }])
    const view = viewOf(chain)
    const { hub, transport } = await aHub()
    const { address } = await aPeer(hub, 'cheat', () => view, {
      light: (all, { from }) => {
        const next = middles.find(({ height }) => height > from)
        return [...(next === undefined ? [] : [next.block]), all.at(-1)!]
      },
    })
    const reader = createReader({ trust: chain, peers: [address], overlap: 'third' }, { transport })
    await readBallot(reader, { uuid, ballotId: ballotId(ballot) })
    const shelf = memoryBallotStore()
    await pendingBallots(shelf, chain.networkId).add({ ballot }, recordOf(chain, uuid).draft.closesAt)
    const voting = { ...reader, shelf } as unknown as VotingReader
    const cast = await resumeBallot(voting, uuid, tracker(ballotId(ballot)))
    const verdict = verifyReceipt(cast!.receipt, chain)
    assert.equal(verdict.ok || verdict.error.code, true)
  })

  it('cannot make the client ask an honest peer for more blocks at once than it answers', async () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const olds = Array.from({ length: 6 }, () => {
      extend(chain, [])
      return viewOf(chain)
    })
    const uuid = anOpenElection(chain)
    extend(chain, [], chain.state.head.time + 60_000)
    const view = viewOf(chain)
    const { hub, transport } = await aHub()
    let turn = 0
    const cheat = await aPeer(hub, 'cheat', () => olds[turn++ % olds.length]!)
    const slow = hub.transport('honest')
    const handle = slow.handle.bind(slow)
    slow.handle = (protocol, answer) =>
      handle(protocol, async function* (...question) {
        if (protocol === 'light') await wait(50)
        yield* answer(...question)
      })
    const peers = [cheat.address, (await startPeer(slow, () => view)).address]
    const { height, time } = chain.state.head
    const reader = createReader({ trust: chain, peers }, { transport, timeOfDay: () => time })
    const reads = await Promise.all(olds.map(() => readElection(reader, uuid)))
    for (const read of reads) assert.equal(read.height, height)
  })
})

describe('the way to a head: a peer that withholds the way to its head', () => {
  it('fails a challenge, but not the preparation of the ballot', async () => {
    const { chain, middles } = aChainOfThreeSets()
    const roll = CREDENTIALS.map((c) => ({ credential: publicOf(c), weight: 1n })).sort((a, b) =>
      toHex(a.credential) < toHex(b.credential) ? -1 : 1,
    )
    const p = aPreparation(chain.networkId, aDraft(), roll)
    extend(chain, [p.draft])
    extend(chain, [...p.keys, ...p.chunks, ...p.signatures])
    extend(chain, [], recordOf(chain, VOTERS_UUID).draft.opensAt)
    const view = viewOf(chain)
    const { hub, transport } = await aHub()
    let isWithholding = false
    const { address } = await aPeer(hub, 'cheat', () => view, {
      light: (all, { from }) => {
        const next = middles.find(({ height }) => height > from)
        return isWithholding && from === 0 ? [] : [...(next === undefined ? [] : [next.block]), all.at(-1)!]
      },
    })
    const reader = createReader(
      { trust: chain, peers: [address], overlap: 'third' },
      { transport, timeOfDay: () => chain.state.head.time },
    )
    const verifiedWay = reader.light.fetchCompleteHeaderProof.bind(reader.light)
    reader.light.fetchCompleteHeaderProof = (head) => {
      isWithholding = true
      return verifiedWay(head)
    }
    const prepared = await prepareBallot(reader, VOTERS_UUID, CREDENTIALS[0]!, YES)
    assert.throws(() => prepared.challenge(), { name: 'PsephosError' })
  })
})
