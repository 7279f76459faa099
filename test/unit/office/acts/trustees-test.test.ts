/** The test of whether the trustees can give voters their check numbers. */
import { strict as assert } from 'node:assert'
import { testTrustees } from '../../../../apps/office/acts/roll/trustees-test.ts'
import { withClient } from '../../../../apps/office/network/connection.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { openReturnShare, proveShare } from '../../../../core/election/return-codes/key.ts'
import { viewOf } from '../../../support/client/certified-peers.ts'
import { withPage } from '../../../support/client/page-server.ts'
import { aWebPeer, type WebPeer } from '../../../support/client/web-peers.ts'
import { memberKeys } from '../../../support/ledger/ceremony-builders.ts'
import { presentAttempt } from '../../../support/ledger/ceremony-stage.ts'
import { aChain, aRoll, recordOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { aDraftWithReturnCodes, keyedElection } from '../../../support/ledger/return-codes.ts'

describe('the test of the trustees, from an office that reaches them all', () => {
  const [chain, draft] = [aChain(), aDraftWithReturnCodes()]
  const { networkId } = chain
  const { uuid } = draft
  const peers: WebPeer[] = []
  const addresses = (): readonly string[] => peers.map(({ address }) => address)
  before(async () => {
    keyedElection(chain, draft, aRoll(1))
    for (const index of [1, 2, 3]) {
      const at = { networkId, uuid, index }
      const { decryption } = memberKeys(presentAttempt({ chain, draft }), `trustee ${index}`)
      const share = unwrap(openReturnShare(recordOf(chain, uuid).returnKey!, at, decryption))
      const envelopes = (): Uint8Array => proveShare(at, share, seededRandom('proof'))
      peers.push(await aWebPeer(networkId, () => viewOf(chain), { envelopes }))
    }
  })
  after(() => Promise.all(peers.map((peer) => peer.stop())))

  async function warningsFor(...pages: readonly string[]): Promise<string> {
    const lines: string[] = []
    const prompter = { signal: () => new AbortController().signal, warn: (line: string) => lines.push(line) }
    await withClient(chain, addresses(), prompter, async (connection) =>
      testTrustees(connection, [await connection.client.election(uuid)], pages, prompter),
    )
    return lines.join('\n')
  }

  it('passes if the page asks all trustees', () =>
    withPage(addresses(), async (page) => assert.equal(await warningsFor(page), '')))

  it('names the trustees that the page does not ask', () =>
    withPage(addresses().slice(0, 1), async (page) =>
      assert.match(await warningsFor(page), /no answer from these trustees: trustee 2, trustee 3\./),
    ))

  it('only warns of a page without nodes', () =>
    withPage([], async (page) => assert.match(await warningsFor(page), /its nodes did not answer/)))

  it('only warns of a page that names a node without a valid address', () =>
    withPage([...addresses(), 'http://['], async (page) =>
      assert.match(await warningsFor(page), /could not read the page/),
    ))

  it("says that the page's nodes were not tested if it has no address", async () => {
    assert.match(await warningsFor(), /^The nodes that the voters’ page asks were not tested/)
  })
})
