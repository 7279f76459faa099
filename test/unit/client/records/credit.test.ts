/** The records name the party that did a piece of work, or that still owes it. */

import { strict as assert } from 'node:assert'
import type { RecordedAct } from '../../../../client/records/types.ts'
import { splitProvedDecryption } from '../../../../core/ledger/mixing/mixing-work.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import { missingNames, waitingText } from '../../../../core/ledger/trustee/waiting-text.ts'
import { listElectionsAwaitingTrustees } from '../../../../node/monitoring/health/diagnostics.ts'
import { aHub, aPeer, aSleepClock, viewOf } from '../../../support/client/certified-peers.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { createClient } from '../../../support/client/client.ts'
import {
  aChain,
  aDraft,
  anOpenElection,
  aRoll,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import {
  ALL_TYPES,
  aLongDecryption,
  anAnyBallot,
  aShuffle,
  signer,
} from '../../../support/ledger/mixing-builders.ts'
import { draftBy, sendAs, signRollAs } from '../../../support/ledger/offices.ts'
import { splitRoll } from '../../../support/ledger/plain-transactions.ts'
import * as t from '../../../support/ledger/ticket-builders.ts'
import { aClientOf } from '../../../support/liars/scene.ts'

const FALSE = 'published a shuffle or decryption that does not count'
const SHUFFLED = 'shuffled the ballots'
const DECRYPTED = 'decrypted its part of the shuffled ballots'

async function actsOf(chain: TestChain, uuid: string): Promise<readonly RecordedAct[]> {
  const { hub, transport } = await aHub()
  const peers = [(await aPeer(hub, 'one', () => viewOf(chain))).address]
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  const client = createClient(
    { trust, peers },
    { transport, random: seededRandom('client'), ...aSleepClock() },
  )
  return (await client.records(uuid)).acts
}

describe('the records of a mixnet', () => {
  it('credit a trustee only with its own accepted work, whatever hash its false work names', async () => {
    const chain = aChain()
    const draft = { questions: ALL_TYPES.slice(2), ...thresholdTrustees(3, 2) }
    const uuid = anOpenElection(chain, { voters: 3, draft })
    extend(
      chain,
      [0, 1, 2].map((voter) => cast(anAnyBallot(chain, uuid, voter, [[1, 2, 3]]))),
    )
    closeElection(chain, uuid)
    const decryptFalsely = (name: string, hash: Uint8Array): void => {
      const [part] = splitProvedDecryption(uuid, keyOf(name), new Uint8Array(96 * 3 + 64))
      extend(chain, [signer(chain, uuid, name)({ ...part!, hash })])
    }
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, aShuffle(chain, uuid, name))
    extend(chain, aLongDecryption(chain, uuid, 'trustee 1'))
    const { mixing, decryptions } = recordOf(chain, uuid)
    decryptFalsely('trustee 3', mixing!.shuffles[0]!.hash)
    decryptFalsely('trustee 3', decryptions[0]!.decryption)
    decryptFalsely('trustee 2', mixing!.shuffles[1]!.hash)
    const [coming] = aLongDecryption(chain, uuid, 'trustee 2')
    assert.ok(coming?.kind === 'mixingPart')
    decryptFalsely('trustee 2', coming.hash)
    extend(chain, aLongDecryption(chain, uuid, 'trustee 2'))

    const acts = await actsOf(chain, uuid)
    const closed = acts.findIndex(({ kind }) => kind === 'closed')
    assert.deepEqual(
      acts.slice(closed).flatMap(({ by, text }) => (by === undefined ? [] : [`${by.name} ${text}`])),
      [
        `trustee 1 ${SHUFFLED}`,
        `trustee 2 ${SHUFFLED}`,
        `trustee 1 ${DECRYPTED}`,
        `trustee 3 ${FALSE}`,
        `trustee 3 ${FALSE}`,
        `trustee 2 ${FALSE}`,
        `trustee 2 ${FALSE}`,
        `trustee 2 ${DECRYPTED}`,
      ],
    )
  })

  it('put the verdict on a false shuffle into its block, although a false decryption follows', async () => {
    const chain = aChain()
    const draft = { questions: ALL_TYPES.slice(2), ...thresholdTrustees(3, 2) }
    const uuid = anOpenElection(chain, { voters: 1, draft })
    extend(chain, [cast(anAnyBallot(chain, uuid, 0, [[1, 2, 3]]))])
    closeElection(chain, uuid)
    const sign = signer(chain, uuid, 'trustee 1')
    const [shuffle] = aShuffle(chain, uuid, 'trustee 1')
    assert.ok(shuffle?.kind === 'mixingPart')
    extend(chain, [sign({ ...shuffle, content: new Uint8Array(shuffle.content.length) })])
    const { height } = chain.state.head
    for (const name of ['trustee 2', 'trustee 3']) extend(chain, aShuffle(chain, uuid, name))
    const [decryption] = splitProvedDecryption(uuid, keyOf('trustee 1'), new Uint8Array(96 + 64))
    extend(chain, [sign(decryption!)])
    const acts = await actsOf(chain, uuid)
    assert.equal(
      acts.find(({ text }) => text.startsWith('The shuffle of trustee 1 was false'))?.height,
      height,
    )
  })
})

const MALLORY = { name: 'Mallory', publicKey: keyOf('Mallory') }

function aSortingChain(): TestChain {
  const draft = { ...thresholdTrustees(3, 2), mandatoryTrustees: [MALLORY] }
  const chain = t.aTicketChain()
  t.freezeElection(chain, t.holdExchange(chain, { voters: 3, draft }), draft)
  t.openElection(chain)
  t.nameTickets(chain, [0])
  closeElection(chain, t.ELECTION)
  extend(chain, [])
  return chain
}

describe('awaited trustees: a trustee that ignores a batch of tickets', () => {
  it('is named by nodes, and those that have done their part or cannot act yet are not', () => {
    const chain = aSortingChain()
    const awaitedAfter = (
      work: typeof t.aTicketShuffle | typeof t.aTicketDecryption,
      name: string,
    ): unknown => {
      extend(chain, [work(chain, name)])
      return listElectionsAwaitingTrustees(chain.state)[0]?.missing
    }
    assert.deepEqual(awaitedAfter(t.aTicketShuffle, 'trustee 2'), ['Mallory', 'trustee 1', 'trustee 3'])
    assert.deepEqual(awaitedAfter(t.aTicketShuffle, 'trustee 3'), ['Mallory'])
    assert.deepEqual(awaitedAfter(t.aTicketShuffle, 'Mallory'), [
      'Mallory',
      'trustee 1',
      'trustee 2',
      'trustee 3',
    ])
    assert.deepEqual(awaitedAfter(t.aTicketDecryption, 'Mallory'), ['trustee 1', 'trustee 2', 'trustee 3'])
    assert.deepEqual(awaitedAfter(t.aTicketDecryption, 'trustee 1'), ['trustee 2', 'trustee 3'])
  })

  it('is named by clients, by the ceremony of the exchange and never by that of the election', async () => {
    const chain = aSortingChain()
    extend(chain, [t.aTicketShuffle(chain, 'trustee 2')])
    const view = viewOf(chain)
    const earlier = { uuid: t.ELECTION, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
    const peer = { view, lies: {} }
    const { client } = await aClientOf({ chain, view, earlier }, [peer, peer])
    const read = await client.election(t.ELECTION)
    assert.match(waitingText(read) ?? '', /needs Mallory \(mandatory\), and 1 of: trustee 1, trustee 3$/)

    const whole = electionCeremony(chain.state, t.ELECTION)!
    const ceremony = { ...whole, members: whole.members.slice(1) }
    assert.deepEqual(missingNames({ ...read, ceremony }), ['Mallory', 'trustee 1', 'trustee 3'])
    const alone = { record: read.record, ceremony }
    assert.deepEqual(missingNames(alone), ['Mallory'])
    assert.match(waitingText(alone) ?? '', /, and 1 of the trustees that are not mandatory$/)
  })
})

const HONEST = ['registrar 1', 'registrar 2']
const CHEAT = 'registrar 3'

describe('the records of a roll: a registrar that sends a stray chunk before the right roll', () => {
  it('does not make the records of the election unreadable', async () => {
    const draft = aDraft({ registrars: [...HONEST, CHEAT].map((name) => keyOf(name)), registrarThreshold: 2 })
    const { uuid } = draft
    const chunkOf = (voters: number) => splitRoll(uuid, keyOf(CHEAT), aRoll(voters), false)[0]!
    const chain = aChain()
    extend(chain, [draftBy(chain, draft)])
    const right = chunkOf(4)
    const stray = { ...right, index: 1, count: 2, entries: right.entries.slice(0, 1) }
    for (const chunk of [stray, chunkOf(1), right]) sendAs(chain, CHEAT, chunk)
    signRollAs(chain, uuid, right.rollHash, ...HONEST)
    assert.equal(recordOf(chain, uuid).roll?.voters, 4)
    await withChainCommands(chain, async ({ run }) => {
      const { exitCode, stderr } = await run('records', uuid)
      assert.equal(exitCode, 0, stderr)
    })
  })
})
