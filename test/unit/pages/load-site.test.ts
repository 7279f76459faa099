/** When the voters' page relies on the node that has served it. */
import { strict as assert } from 'node:assert'
import { CLOCKS_AGREE_MS, loadSite, ownNodeOf } from '../../../apps/pages/parts/load-site.ts'
import { OWN_HOST } from '../../../client/site.ts'

const PAGE = 'https://vote.town.example/'
const DATE = 'Wed, 01 Jan 2025 12:00:00 GMT'

async function ownNode(aheadMs: number, headers: Record<string, string>): Promise<string | undefined> {
  const [{ now }, { fetch }] = [Date, globalThis]
  Date.now = () => Date.parse(DATE) + aheadMs
  globalThis.fetch = async () =>
    Response.json({ version: 1, network: 'ab'.repeat(32), hosts: [OWN_HOST] }, { headers })
  try {
    return ownNodeOf(await loadSite(), PAGE).ownNode
  } finally {
    Date.now = now
    globalThis.fetch = fetch
  }
}

describe("a page's own node", () => {
  it("T26 is relied on only if its clock agrees with the device's", async () => {
    for (const sign of [1, -1]) {
      assert.equal(await ownNode(sign * CLOCKS_AGREE_MS, { date: DATE }), PAGE)
      assert.equal(await ownNode(sign * (CLOCKS_AGREE_MS + 1), { date: DATE }), undefined)
    }
    assert.equal(await ownNode(0, {}), undefined)
  })
})
