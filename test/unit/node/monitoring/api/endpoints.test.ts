import { strict as assert } from 'node:assert'
import {
  createOperatorEndpoints,
  createServingEndpoint,
} from '../../../../../node/monitoring/api/endpoints.ts'
import { aRunningNetwork, type NodeNetwork } from '../../../../support/node/node-network.ts'

/** What the first node answers at a path. */
async function ask(
  network: NodeNetwork,
  path: string,
  query: object = {},
): Promise<{ readonly status: number; readonly body: string; readonly json: Record<string, unknown> }> {
  const { node } = network.running.get(0)!
  const endpoints = createOperatorEndpoints({
    diagnostics: () => node.diagnostics(),
    vitals: () => node.vitals(),
  })
  const answer = await endpoints.find((one) => one.path === path)!.answer({ ...query })
  return { status: answer.status, body: answer.body, json: JSON.parse(answer.body) }
}

describe('what a daemon serves over HTTP', () => {
  it('tells with /readyz whether it can be relied on, and with ?verbose why', async () => {
    const network = await aRunningNetwork(4)
    await network.run(3000)
    const short = await ask(network, '/readyz')
    assert.deepEqual([short.status, short.json], [200, { ready: true, failing: [] }])
    await network.stop(2)
    await network.stop(3)
    await network.run(12_000)
    const { status, json, body } = await ask(network, '/readyz', { verbose: '' })
    assert.match(body, /^ {2}\{"name":"validators",.*\},$/m, 'a line each, for people')
    assert.equal(status, 503)
    assert.deepEqual(json.failing, ['progress', 'validators'])
    const checks = json.checks as readonly { readonly name: string; readonly advice?: string }[]
    assert.match(checks.find(({ name }) => name === 'validators')?.advice ?? '', /call their operators/)

    assert.deepEqual((await ask(network, '/readyz', { exclude: 'progress' })).json.failing, ['validators'])
    assert.equal((await ask(network, '/readyz', { exclude: ['progress', 'validators'] })).status, 200)
    assert.equal((await ask(network, '/readyz', { exclude: ['progress', 'validator'] })).status, 400)
    await network.stopAll()
  })

  it('tells with /servez whether its pages are up and it is not behind', async () => {
    const statusIf = async (isBehind: boolean, areDown: boolean): Promise<number> =>
      (
        await createServingEndpoint({ isProvenBehind: () => isBehind, arePagesDown: () => areDown }).answer(
          {},
        )
      ).status
    assert.deepEqual(
      [await statusIf(false, false), await statusIf(true, false), await statusIf(false, true)],
      [200, 503, 503],
    )
  })

  it('tells with /consensus by name who said what, and whom it waits for', async () => {
    const network = await aRunningNetwork(4)
    await network.stop(2)
    await network.stop(3)
    await network.run(12_000)
    const { json } = await ask(network, '/consensus')
    assert.match(`${json.waiting}`, /validator 3 and validator 4 are stopped or unreachable/)
    const rounds = json.rounds as readonly {
      readonly round: number
      readonly askedForIt: readonly string[]
    }[]
    assert.deepEqual(rounds.find(({ round }) => round === 1)?.askedForIt, ['validator 1', 'validator 2'])
    assert.deepEqual(json.missingTrustees, [])
    await network.stopAll()
  })
})
