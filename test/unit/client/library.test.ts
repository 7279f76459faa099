/** The voter's client of `psephos/client`, with peers in memory. */
import { strict as assert } from 'node:assert'
import type { CastProgress, Voter } from '../../../client/api.ts'
import { openVoter } from '../../../client/voter.ts'
import { createCredential } from '../../../core/election/voters/credentials.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { aPeer, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import {
  aChain,
  aPaperCount,
  closeElection,
  extend,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../../support/ledger/mixing-builders.ts'
import { aTalliedPoll, COMMUNES } from '../../support/ledger/polls.ts'
import {
  aVotersElection,
  aVotersElectionOfAllTypes,
  CREDENTIALS,
  VOTERS_UUID,
} from '../../support/ledger/voters-election.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'

const election = VOTERS_UUID

/** Opens a voter's client whose peers answer from the chain, and put each submitted ballot into a block. */
async function aVoter(chain: TestChain, lies: readonly PeerLies[] = [{}, {}]): Promise<Voter> {
  const hub = createMemoryHub()
  const included = new Set<string>()
  const submit: PeerLies['submit'] = (batch) => {
    const fresh = batch.filter((one) => !included.has(JSON.stringify(one, withBigints)))
    for (const one of fresh) included.add(JSON.stringify(one, withBigints))
    extend(chain, fresh)
    return batch.map(() => ({ code: 'accepted', detail: '' }))
  }
  const peers = await Promise.all(
    lies.map((lie, i) => aPeer(hub, `peer-${i + 1}`, () => viewOf(chain), { submit, ...lie })),
  )
  return openVoter(
    { genesis: genesisFile(chain.genesis), peers: peers.map(({ address }) => address) },
    {
      createTransport: async () => hub.transport('voter'),
      openDatabase: () => assert.fail('no store was named'),
      canDial: () => true,
      dials: 'addresses in memory',
    },
  )
}

const withBigints = (_: string, value: unknown): unknown =>
  typeof value === 'bigint' ? String(value) : value

describe('a voter of the library', () => {
  it('votes in all kinds of questions, and reads the rankings when they are tallied', async () => {
    const chain = aVotersElectionOfAllTypes()
    const voter = await aVoter(chain)
    const { questions } = await voter.election(election)
    assert.deepEqual(
      questions.map(({ kind }) => kind),
      [undefined, 'lists', 'numbers'],
    )
    const answers = [
      [0, 1, 0],
      [1, 0, 1, 0, 0],
      [2, 1, 0],
    ]
    await voter.cast({ election, credential: CREDENTIALS[0]!, answers })
    closeElection(chain, election)
    const trustees = ['validator 1', 'validator 2']
    for (const trustee of trustees) extend(chain, aShuffle(chain, election, trustee))
    for (const trustee of trustees) extend(chain, aLongDecryption(chain, election, trustee))
    const { phase, result, numbers } = await voter.election(election)
    assert.equal(phase, 'tallied')
    assert.deepEqual(result, [[0, 1, 0], [1, 0, 1, 0, 0], []])
    assert.deepEqual(numbers, [[], [], [[2, 1, 0]]])
    await voter.close()
  })

  it('learns how far the ballot has come, and nothing after it is final', async () => {
    let answerLate = (): void => {}
    const late = new Promise<void>((resolve) => {
      answerLate = resolve
    })
    const slow: PeerLies = {
      submit: async (batch) => {
        await late
        return batch.map(() => ({ code: 'accepted', detail: '' }))
      },
    }
    const full: PeerLies = { submit: (batch) => batch.map(() => ({ code: 'busy', detail: 'no room' })) }
    const voter = await aVoter(aVotersElection(), [{}, full, slow])
    const steps: CastProgress[] = []
    const cast = await voter.cast({
      election,
      credential: CREDENTIALS[0]!,
      answers: [[1, 0]],
      onProgress: (progress) => steps.push(progress),
    })
    answerLate()
    // The late answer arrives before this one.
    await voter.election(election)
    await voter.close()
    assert.deepEqual(steps, [
      { step: 'sent', attempt: 1, tracker: cast.tracker },
      { step: 'accepted', peer: 'peer-1', peers: 1 },
      { step: 'refused', peer: 'peer-2', code: 'busy', detail: 'no room' },
      { step: 'final', height: cast.height },
    ])
  })

  it('finds the ballot that counts by the credential alone, and any ballot by its tracker alone', async () => {
    const chain = aVotersElection()
    const voter = await aVoter(chain)
    await voter.election(election)
    const credential = CREDENTIALS[0]!
    const at = () => ({
      election,
      phase: 'open',
      status: 'open',
      height: chain.state.head.height,
      time: chain.state.head.time,
    })
    const onRoll = { isOnRoll: true, isStruckOff: false }
    assert.deepEqual(await voter.ballotOf({ election, credential }), { ...at(), ...onRoll })
    const first = await voter.cast({ election, credential, answers: [[1, 0]] })
    const second = await voter.cast({ election, credential, answers: [[0, 1]] })
    assert.deepEqual(await voter.ballotOf({ election, credential }), {
      ...at(),
      ...onRoll,
      tracker: second.tracker,
    })
    const find = (tracker: string) => voter.find({ election, tracker })
    const onBoard = { ...at(), isOnBoard: true, isStruckOff: false }
    assert.deepEqual(await find(second.tracker), { ...onBoard, tracker: second.tracker, counts: true })
    const copied = ` ${first.tracker.slice(0, 20)}\r\n> ${first.tracker.slice(20)} `
    const replaced = { tracker: first.tracker, counts: false, replacedBy: second.tracker }
    assert.deepEqual(await find(copied), { ...onBoard, ...replaced })
    assert.equal((await find('A'.repeat(43))).isOnBoard, false)
    await assert.rejects(find('my ballot'), { code: 'refused', message: /is not a tracker/ })
    const stranger = createCredential(seededRandom('a stranger'))
    assert.equal((await voter.ballotOf({ election, credential: stranger })).isOnRoll, false)
    await voter.close()
  })

  it('reads a poll with the results of its electorates, their sum and the paper ballots', async () => {
    const chain = aChain()
    const { id, uuids } = aTalliedPoll(chain, { onPaper: ['Athens'] })
    const voter = await aVoter(chain)
    const before = await voter.poll(id)
    const votes = before.electorates.map((one) => [one.name, one.election.result, one.election.struckOff])
    assert.deepEqual(votes, [
      ['Athens', [[1, 1]], 1],
      ['Piraeus', [[2, 1]], 0],
      ['Marathon', [[3, 1]], 0],
    ])
    const { name, result, paper, isComplete } = before
    assert.deepEqual(
      { name, result, paper, isComplete },
      {
        name: COMMUNES.poll,
        result: [[6, 3]],
        paper: undefined,
        isComplete: false,
      },
    )
    const totals = { ballots: 1, counts: [[0n, 1n]] }
    extend(chain, [aPaperCount(chain, uuids[0]!, 'registrar 1', totals)])
    assert.equal((await voter.election(uuids[0]!)).paper, undefined, 'the other registrar has not agreed')
    extend(chain, [aPaperCount(chain, uuids[0]!, 'registrar 2', totals)])
    const counted = { ballots: 1, votes: [[0, 1]] }
    assert.deepEqual((await voter.election(uuids[0]!)).paper, counted)
    const after = await voter.poll(id)
    assert.deepEqual([after.paper, after.isComplete], [counted, true])
    assert.deepEqual(
      (await voter.elections()).map(({ poll }) => poll),
      uuids.map(() => id),
    )
    await voter.close()
  })

  it('does not vote in an election that closed after it was read', async () => {
    const chain = aVotersElection()
    const voter = await aVoter(chain)
    await voter.election(election)
    closeElection(chain, election)
    await assert.rejects(voter.cast({ election, credential: CREDENTIALS[0]!, answers: [[1, 0]] }), {
      code: 'not-open',
      message: /closed at 2025-01-01T00:00:20.000Z/,
    })
    await voter.close()
  })
})
