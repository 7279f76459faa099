/** What the operator's dashboard concludes from the answers of a node's port. */
import assert from 'node:assert/strict'
import { fetchSnapshot } from '../../../apps/pages/operator/snapshot.ts'
import { judgeNoAnswer } from '../../../apps/pages/operator/verdict.ts'

describe('the dashboard', () => {
  const { fetch } = globalThis
  afterEach(() => {
    globalThis.fetch = fetch
  })

  const TITLES = {
    401: 'The node refuses this page.',
    403: 'The node refuses this page.',
    502: 'The node does not answer.',
    503: 'The node does not answer.',
    504: 'The node does not answer.',
  }
  for (const [status, title] of Object.entries(TITLES))
    it(`says "${title}" after the HTTP status ${status}`, async () => {
      globalThis.fetch = async () => new Response('', { status: Number(status) })
      const error = await fetchSnapshot(undefined).catch((caught: unknown) => caught)
      assert.equal(judgeNoAnswer(error, undefined).title, title)
    })
})
