/** A trustee labels false work with the hash of accepted work, so that the records credit it. */
import { strict as assert } from 'node:assert'
import type { Act } from '../../../client/records/types.ts'
import { unwrap } from '../../../core/base/index.ts'
import { splitProvedDecryption } from '../../../core/ledger/index.ts'
import { aHub, aPeer, aSleepClock, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  anOpenElection,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  seededRandom,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import {
  ALL_TYPES,
  aLongDecryption,
  anAnyBallot,
  aShuffle,
  signer,
} from '../../support/ledger/mixing-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

const FALSE = 'published a shuffle or decryption that does not count'
const SHUFFLED = 'shuffled the ballots'
const DECRYPTED = 'decrypted its part of the shuffled ballots'

async function actsOf(chain: TestChain, uuid: string): Promise<readonly Act[]> {
  const { hub, transport } = await aHub()
  const peers = [(await aPeer(hub, 'one', () => viewOf(chain))).address]
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  const client = createClient(
    { trust, peers },
    { transport, random: seededRandom('client'), ...aSleepClock() },
  )
  return unwrap(await client.records(uuid)).acts
}

describe('the records of a mixnet', () => {
  it('credit a trustee only with its own accepted work, whatever hash its false work names', async () => {
    const chain = aNewestChain()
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
    const chain = aNewestChain()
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
