/** A trustee holds up the count by ignoring a batch of tickets. */
import { strict as assert } from 'node:assert'
import { missingNames, waitingText } from '../../../client/index.ts'
import { unwrap } from '../../../core/base/index.ts'
import { electionCeremony } from '../../../core/ledger/index.ts'
import { waitingElectionsOf } from '../../../node/diagnostics.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import * as t from '../../support/ledger/ticket-builders.ts'
import { aClientOf } from '../../support/liars/scene.ts'

const MALLORY = { name: 'Mallory', publicKey: b.keyOf('Mallory') }

function aSortingChain(): b.TestChain {
  const draft = { ...b.thresholdTrustees(3, 2), mandatoryTrustees: [MALLORY] }
  const chain = t.aTicketChain(4)
  t.freezeElection(chain, t.holdExchange(chain, { voters: 3, draft }), draft)
  t.openElection(chain)
  t.nameTickets(chain, [0])
  b.closeElection(chain, t.ELECTION)
  b.extend(chain, [])
  return chain
}

describe('a trustee that ignores a batch of tickets', () => {
  it('is named by nodes, and those that have done their part or cannot act yet are not', () => {
    const chain = aSortingChain()
    const awaitedAfter = (
      work: typeof t.aTicketShuffle | typeof t.aTicketDecryption,
      name: string,
    ): unknown => {
      b.extend(chain, [work(chain, name)])
      return waitingElectionsOf(chain.state)[0]?.missing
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
    b.extend(chain, [t.aTicketShuffle(chain, 'trustee 2')])
    const view = viewOf(chain)
    const earlier = { uuid: t.ELECTION, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
    const peer = { view, lies: {} }
    const { client } = await aClientOf({ chain, view, earlier }, [peer, peer])
    const read = unwrap(await client.election(t.ELECTION))
    assert.match(waitingText(read) ?? '', /needs Mallory \(mandatory\), and 1 of: trustee 1, trustee 3$/)

    const whole = electionCeremony(chain.state, t.ELECTION)!
    const ceremony = { ...whole, members: whole.members.slice(1) }
    assert.deepEqual(missingNames({ ...read, ceremony }), ['Mallory', 'trustee 1', 'trustee 3'])
    const alone = { record: read.record, ceremony }
    assert.deepEqual(missingNames(alone), ['Mallory'])
    assert.match(waitingText(alone) ?? '', /, and 1 of the trustees that are not mandatory$/)
  })
})
