/** What the operator's dashboard concludes from the answers of a node's port. */
import assert from 'node:assert/strict'
import { fetchSnapshot, type NodeStatus } from '../../../apps/pages/operator/snapshot.ts'
import { judgeNoAnswer, judgeStatus } from '../../../apps/pages/operator/verdict.ts'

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

  it('says in its title how many failures the network survives, and is not well if that is unknown', () => {
    const titleOf = (...unknowns: readonly string[]): string => {
      const status = { situations: [], checks: [], tasks: [], validators: [] }
      return judgeStatus({ ...status, tolerance: { text: 'So many.', unknowns } } as unknown as NodeStatus)
        .title
    }
    assert.equal(titleOf(), 'All is well. So many.')
    assert.equal(titleOf('It cannot see a trustee.'), 'Working. So many.')
  })

  it('calls a stall a failure only if a check fails, and a missing quorum at once', () => {
    const stateOf = (code: string, ok: boolean): string => {
      const situations = [{ code, isWaiting: true, text: 'nothing was finalised' }]
      const checks = [{ name: 'progress', ok, advice: 'call the others' }]
      return judgeStatus({ situations, checks, tasks: [], validators: [] } as unknown as NodeStatus).state
    }
    assert.equal(stateOf('stalled', true), 'warn')
    assert.equal(stateOf('stalled', false), 'fail')
    assert.equal(stateOf('no-quorum', true), 'fail')
  })
})
