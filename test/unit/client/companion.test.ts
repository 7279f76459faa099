/** An election's companion, as the library and the pages get it from the record. */
import { strict as assert } from 'node:assert'
import { allTranslations, setTranslations } from '../../../apps/pages/parts/original.ts'
import { openVoter } from '../../../apps/pages/vote/network.ts'
import { Voter } from '../../../client/pages.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aDraftWith, COMPANION, draftBy, RULED_QUESTIONS } from '../../support/ledger/companions.ts'
import { aChain, aDraft, extend } from '../../support/ledger/ledger-builders.ts'

describe('an election with a companion', () => {
  it("gives the library its rules and the voters' page its translations", async () => {
    const chain = aChain()
    const { uuid, description } = aDraft()
    extend(chain, [draftBy(chain, aDraftWith(COMPANION, { questions: RULED_QUESTIONS }))])
    const peer = await aWebPeer(chain.networkId, () => viewOf(chain))
    const options = { genesis: genesisFile(chain.genesis), peers: [peer.address] }
    const [library, page] = [await Voter.open(options), await openVoter(options)]
    try {
      const election = await library.election(uuid)
      assert.deepEqual(election, { ...election, ...COMPANION, description })
      assert.equal((await page.election(uuid)).description, description)
      assert.deepEqual(allTranslations(), COMPANION.translations)
    } finally {
      setTranslations({})
      await Promise.all([library.close(), (page as unknown as Voter).close(), peer.stop()])
    }
  })
})
