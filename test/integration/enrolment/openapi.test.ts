/** The answers of an enrolment server against docs/reference/openapi.json. */
import { strict as assert } from 'node:assert'
import { PERSON_BURST } from '../../../apps/enrolment/limits.ts'
import { TRIAL_STATE } from '../../../apps/enrolment/log-in/log-in-state.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { anEnrolmentServer, type TestEnrolmentServer } from '../../support/enrolment/enrolment-server.ts'
import {
  anIdentityProvider,
  type IdentityProvider,
  logInByForm,
} from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { assertDocumented, assertDocumentedRequest, OPEN_API, routesOf } from '../../support/node/openapi.ts'

const ADA = 'ada@x.example'
const BACK = 'https://vote.x.example/'

describe('the OpenAPI document of an enrolment server', () => {
  let provider: IdentityProvider
  let desk: TestEnrolmentServer
  beforeEach(async () => {
    provider = await anIdentityProvider({ ada: { email: ADA } })
    desk = await anEnrolmentServer({ provider, voters: `name,email\nAda,${ADA}\n`, pages: [BACK] })
  })
  afterEach(() => Promise.all([desk.stop(), provider.stop()]))

  /** Sends a request, and checks its answer against the document. An accepted body is checked too. */
  async function call(
    path: string,
    status: number,
    body?: object,
    accept = '*/*',
  ): Promise<Readonly<Record<'route' | 'text' | 'location', string>>> {
    const answer = await fetch(new URL(path, desk.address), {
      redirect: 'manual',
      headers: { accept },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    })
    const text = await answer.text()
    assert.equal(answer.status, status, `${path}: ${text}`)
    const route = assertDocumented(path, { status, type: answer.headers.get('content-type'), text })
    const { headers = {} } = OPEN_API.paths[route]![body ? 'post' : 'get']!.responses[status]!
    for (const name of Object.keys(headers)) assert.ok(answer.headers.has(name), `${path} lacks ${name}`)
    if (body && status === 200) assertDocumentedRequest(route, body)
    return { route, text, location: answer.headers.get('location') ?? '' }
  }

  async function entryOf(email: string): Promise<Entry> {
    const open = anOpenEntry(desk.terms)
    return open.with(await provider.token({ sub: email, email, aud: 'desk-1', nonce: open.nonce }))
  }

  it('describes every route of an enrolment', async () => {
    const open = anOpenEntry(desk.terms)
    const notice = await call('/enrolment.json', 200)
    const start = await call(`/log-in?nonce=${open.nonce}&return=${BACK}&by=reference`, 303)
    const { search } = await logInByForm(start.location, 'ada', '/logged-in')
    const back = await call(`/logged-in${search}`, 303)
    const reference = back.location.replace(`${BACK}#log-in-reference=${open.nonce}.`, '')
    const token = await call('/token', 200, { reference })
    const entry = open.with(JSON.parse(token.text).token)
    const stored = await call('/entries', 200, entry)
    const standing = await call('/standing', 200, entry)
    const routes = [notice, start, back, token, stored, standing].map(({ route }) => route)
    assert.deepEqual(new Set(routes), routesOf('Enrolment'))
  })

  it('describes a log-in that cannot begin, and a trial log-in', async () => {
    const { location } = await call(`/log-in?nonce=short&return=${BACK}`, 303)
    assert.equal(location, `${BACK}#log-in-refused=malformed`)
    await call(`/logged-in?state=${TRIAL_STATE}1`, 200)
  })

  for (const accept of ['application/json', 'text/html'])
    it(`describes the refusals for a client that accepts ${accept}`, async () => {
      await call('/log-in', 400, undefined, accept)
      await call('/logged-in?state=unknown', 401, undefined, accept)
      await call('/token', 400, {}, accept)
      await call('/token', 401, { reference: 'unknown' }, accept)
      const [own, other] = [await entryOf(ADA), await entryOf('eve@x.example')]
      for (const path of ['/entries', '/standing']) {
        await call(path, 400, {}, accept)
        await call(path, 401, { ...own, token: other.token }, accept)
        await call(path, 403, other, accept)
        await call(path, 409, { ...own, network: '0'.repeat(64) }, accept)
      }
    })

  it("describes the refusal of an entry beyond a person's limit", async () => {
    for (let i = 0; i < PERSON_BURST; i++) {
      const body = JSON.stringify(await entryOf(ADA))
      await (await fetch(`${desk.address}entries`, { method: 'POST', body })).text()
    }
    await call('/entries', 503, await entryOf(ADA))
  })
})
