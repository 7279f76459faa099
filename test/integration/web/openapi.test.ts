/**
 * The responses of a node against docs/reference/openapi.json. `api.test.ts` also checks all of its
 * responses.
 */

import { strict as assert } from 'node:assert'
import { hash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { type IncomingMessage, type RequestOptions, request } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { unwrap } from '../../../core/base/result.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { encodeUuid } from '../../../network/messages/queries.ts'
import { buildProtocolUrlPath } from '../../../network/protocol-ids.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import { createOperatorEndpoints, createServingEndpoint } from '../../../node/monitoring/api/endpoints.ts'
import { startOperatorHttpServer } from '../../../node/monitoring/api/server.ts'
import { createMetrics } from '../../../node/monitoring/metrics/metrics.ts'
import { parseListenAddress } from '../../../node/system/listen-address.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { createAcmeChallengeHandler } from '../../../node/web/acme/challenges.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { startWebServer } from '../../../node/web-host/supervisor.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aDeclaredMayor } from '../../support/client/declared.ts'
import { decrypt, type EndingScene, MOTION } from '../../support/client/ending-scenes.ts'
import { naming } from '../../support/doors/outcomes.ts'
import { aVote, frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith, aRuledElection } from '../../support/ledger/companions.ts'
import { aChain, closeElection, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../support/ledger/plain-transactions.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'
import { aNodeNetwork } from '../../support/node/node-network.ts'
import { assertDocumented, OPEN_API, routesOf } from '../../support/node/openapi.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { openSite, type SimulatedSite } from '../../tools/simulate/elections/world/site.ts'

type Call = readonly [path: string, status: number, options?: RequestOptions & { body?: Uint8Array }]

/** Sends requests, checks each response, and returns the routes that answered with 200. */
async function call(server: string, calls: readonly Call[]): Promise<readonly string[]> {
  const routes: string[] = []
  for (const [path, status, { body, ...options } = {}] of calls) {
    const sent = request(new URL(path, server), { ...options, agent: false }).end(body)
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    const received = { status, type: response.headers['content-type'], text: await text(response) }
    assert.equal(response.statusCode, status, `${path}: ${received.text}`)
    const route = assertDocumented(path, received)
    if (status === 200) routes.push(route)
  }
  return routes
}

async function withNode<T>(
  { genesis, blocks }: TestChain,
  use: (site: SimulatedSite, fill: () => Promise<void>) => Promise<T>,
): Promise<T> {
  const site = await openSite(genesis, systemClock, assert.ifError)
  const fill = async (): Promise<void> => {
    for (const { header, transactions } of blocks)
      await site.extend(
        transactions.map((one) => encodeWithId(unwrap(decodeTransaction(one)))),
        header.time,
      )
  }
  return use(site, fill).finally(() => site.node.stop())
}

/** Counts an election under these rules, in which each voter gives one of these answers. */
function aCount(rules: ElectionRules, answers: readonly ('Yes' | 'No')[], paper = false): EndingScene {
  const [chain, draft] = [aChain(), aDraftWith({ rules, provisions: { paper } })]
  const uuid = frozenWith(chain, draft)
  extend(chain, [], draft.opensAt)
  extend(
    chain,
    answers.map((answer, voter) => aVote(chain, uuid, voter, answer)),
  )
  closeElection(chain, uuid)
  decrypt({ chain, uuid })
  return { chain, uuid }
}

const SEAT: ElectionRules = { questions: [{ kind: 'seats', seats: 1 }] }
const BUDGET: ElectionRules = {
  questions: [{ kind: 'budget', amount: 9.5, currency: 'EUR', costs: [5.25, 6], tooCostly: 'skip' }],
}
const VERDICTS: readonly (readonly [status: string, title: string, scene: () => EndingScene])[] = [
  ['carried', 'a motion', () => aCount({ questions: [MOTION] }, ['Yes'])],
  ['failed', 'a motion', () => aCount({ questions: [MOTION] }, ['No'])],
  ['elected', 'a declared lot', aDeclaredMayor],
  ['elected', 'lists and a ranking with paper', () => aRuledElection(true)],
  ['funded', 'a budget', () => aCount(BUDGET, ['Yes', 'Yes', 'No'])],
  ['tied', 'a seat', () => aCount(SEAT, ['Yes', 'No'])],
  ['nobody', 'a seat', () => aCount(SEAT, [])],
  ['no-quorum', 'a seat', () => aCount({ ...SEAT, quorum: { counts: 'people', needs: 3 } }, ['Yes'])],
  ['withheld', 'missing paper totals', () => aCount(SEAT, ['Yes'], true)],
  ['none', 'a question without a rule', () => aCount({ questions: [{ kind: 'none' }] }, ['Yes'])],
]

describe('the OpenAPI document', () => {
  it('describes every route at the address of the pages, with its errors', () =>
    inTemporaryDirectory(async (directory) => {
      const chain = aChain()
      const { id, uuids } = aTalliedPoll(chain, {
        draft: aDraftWith({ rules: { questions: [MOTION] } }),
        unprepared: ['Marathon'],
        onPaper: ['Athens'],
      })
      const [pages, translated] = [join(directory, 'pages'), '{"de":{"Yes":"Ja"}}']
      const translation = `/translations/${hash('sha256', translated)}.json`
      for (const folder of ['pages', 'translations']) await mkdir(join(directory, folder))
      await writeFile(join(pages, 'index.html'), '<title>Vote</title>')
      await writeFile(join(directory, translation), translated)
      await withNode(chain, async ({ networkId, genesis, answer }, fill) => {
        const settings = { listen: '127.0.0.1:0', office: { name: 'Town hall' } }
        const options = { directory, pages, settings, genesis: genesisFile(genesis) }
        const web = await startWebServer({ ...options, answer, logger: SILENT })
        try {
          await call(web.url, [['/api/elections.json', 503]])
          await fill()
          const api = [...routesOf('Results', 'Chain')].map((path) =>
            path
              .replace('{uuid}', uuids[0]!)
              .replace('{id}', id)
              .replace('{height}', '1')
              .replace('{tracker}', 'A'.repeat(43)),
          )
          const files = ['/', '/index.html', '/site.json', '/genesis.json', '/checkpoint.json', translation]
          const question = `/${buildProtocolUrlPath(networkId, 'election')}`
          const answered = await call(web.url, [
            ...[...api, ...files].flatMap((path): Call[] => [
              [path, 200],
              [path, path.endsWith('.gz') ? 200 : 304, { headers: { 'if-none-match': '*' } }],
              [path, 405, { method: 'POST' }],
            ]),
            [`/api/elections/${uuids[2]}.json`, 200],
            [`/api/elections/${uuids[2]}/result.csv`, 404],
            ['/api/elections/11111111111111.json', 404],
            ['/api/blocks/0.json', 400],
            ['/api/validators/9999.json', 404],
            ['/api/events?after=17', 400],
            ['/api/events?organizer=a', 400],
            ['/api/events', 405, { method: 'POST' }],
            ['/missing.js', 404],
            [question, 200, { method: 'POST', body: encodeUuid(uuids[0]!) }],
            [question, 405],
            [
              question,
              413,
              { method: 'POST', body: new Uint8Array(PROTOCOL_LIMITS.election.requestBytes + 1) },
            ],
            [`${question}0`, 404, { method: 'POST' }],
          ])
          assert.deepEqual(new Set(answered), routesOf('Results', 'Chain', 'Pages', 'Clients'))
        } finally {
          await web.stop()
        }
      })
    }))

  it("describes every route of a validator's operator, with its errors", async () => {
    const network = aNodeNetwork(2)
    const { node } = await network.start(0)
    const metrics = createMetrics()
    const history = metrics.startHistory(node, network.clock)
    const endpoints = [
      ...createOperatorEndpoints(node),
      metrics.createEndpoint(node, { ...network.disks[0]!, keyHolder: network.disks[0]!.lastSigned }),
      createServingEndpoint({ isProvenBehind: node.isProvenBehind, arePagesDown: () => false }),
      history.endpoint,
    ]
    const address = parseListenAddress('127.0.0.1:0')!
    const open = await startOperatorHttpServer({ address }, endpoints)
    const guarded = await startOperatorHttpServer({ address, token: 'a token' }, endpoints)
    const all = (status: number, options: RequestOptions = {}): Call[] =>
      endpoints.map(({ path }) => [path, status, options])
    try {
      await call(open.url, [
        ['/readyz?verbose', 503],
        ['/readyz?exclude=nothing', 400],
        ['/status', 200],
        ['/consensus', 200],
      ])
      await network.start(1)
      await network.runUntil(() => network.height(0) > 3, 60_000, 'blocks')
      assert.deepEqual(new Set(await call(open.url, all(200))), routesOf('Health'))
      await call(open.url, all(403, { headers: { host: 'town.example' } }))
      await call(
        guarded.url,
        endpoints.map(({ path, isProbe }): Call => [path, isProbe ? 200 : 401]),
      )
    } finally {
      await Promise.all([open.stop(), guarded.stop(), network.stopAll()])
    }
  })

  it('describes the responses to a certificate authority', async () => {
    const server = await startHttpListener(
      '127.0.0.1:0',
      undefined,
      createAcmeChallengeHandler('https://town.example/', new Map([['open', 'answer']])),
    )
    await call(`http://127.0.0.1:${server.port}`, [
      ['/.well-known/acme-challenge/open', 200],
      ['/.well-known/acme-challenge/other', 404],
    ]).finally(() => server.close())
  })

  for (const [status, title, scene] of VERDICTS)
    it(`describes the verdict "${status}" on ${title}`, () => {
      const { chain, uuid } = scene()
      return withNode(chain, async ({ ask }, fill) => {
        await fill()
        for (const ending of ['.json', '/companion.json', '/status.json', '/result.json']) {
          const path = `/api/elections/${uuid}${ending}`
          const { body } = await ask(path)
          assertDocumented(path, { status: 200, type: 'application/json', text: body })
          if (ending === '/result.json')
            assert.equal(JSON.parse(body).decision.questions.at(-1).status, status)
        }
      })
    })

  it('has no verdict that these tests leave out', () => {
    const documented = OPEN_API.components.schemas.QuestionDecision?.properties?.status?.enum
    assert.deepEqual(new Set(VERDICTS.map(([status]) => status)), new Set(documented))
  })

  it('gives each route an id of its own, and leaves every choice of texts open', () => {
    const ids = Object.values(OPEN_API.paths).map(({ get, post }) => (get ?? post)!.operationId)
    assert.equal(new Set(ids).size, ids.length)
    const published = readFileSync(join(ROOT, 'docs/reference/openapi.json'), 'utf8')
    assert.doesNotMatch(published, /"enum": \[\s*"[^"]*",/)
  })

  it('convicts an unknown field, value, status or route, and a missing field', () => {
    const check = (error: object, status = 404, path = '/api/elections.json'): string =>
      assertDocumented(path, { status, type: 'application/json', text: JSON.stringify({ error }) })
    const error = { code: 'not-tallied', message: '' }
    check(error)
    assert.throws(() => check({ ...error, more: 1 }), naming('additionalProperty'))
    assert.throws(() => check({ ...error, code: 'new' }), naming('allowedValues'))
    assert.throws(() => check({ message: '' }), naming('missingProperty'))
    assert.throws(() => check(error, 418), /no status/)
    assert.throws(() => check(error, 404, '/api/voters.json'), /not documented/)
  })
})
