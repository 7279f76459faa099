/** An enrolment server with a real identity provider, as voters' devices use it. */
import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import { SignJWT } from 'jose'
import type { DeskNotice, DeskRefusal, Entry, EntryReceipt } from '../../../client/api/enrolment-messages.ts'
import { receiptError } from '../../../client/enrolment/receipts.ts'
import { readDesk } from '../../../client/enrolment/requests.ts'
import { createCredential } from '../../../core/election/voters/credentials.ts'
import { systemRandom } from '../../../node/system/random.ts'
import {
  anEnrolmentServer,
  SERVER_ELECTION,
  type TestEnrolmentServer,
} from '../../support/enrolment/enrolment-server.ts'
import {
  anIdentityProvider,
  type IdentityProvider,
  logInByForm,
} from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { fetchTokenOf } from '../../support/enrolment/tokens.ts'

const VOTERS = `name,email,number
Ada Nguyen,ada@athens.example,1
Bo Lund,bo@athens.example,2
Cy Ortiz,shared@athens.example,3
Di Ortiz,shared@athens.example,4
`
const BACK = 'http://127.0.0.1:4711/done?election=1'

describe('an enrolment server', () => {
  let provider: IdentityProvider
  let desk: TestEnrolmentServer
  /** The second at which the test's server had started. Enrolment began at least a minute before. */
  let now: number
  before(async () => {
    provider = await anIdentityProvider({
      ada: { email: 'Ada@Athens.example', name: 'Ada' },
      eve: { email: 'ada@athens.example', email_verified: false },
    })
  })
  after(() => provider.stop())
  beforeEach(async () => {
    desk = await anEnrolmentServer({ provider, voters: VOTERS, pages: ['https://vote.athens.example/'] })
    now = Math.floor(Date.now() / 1000)
  })
  afterEach(() => desk.stop())

  const post = async (
    path: string,
    body: unknown,
  ): Promise<{ readonly status: number; readonly json: unknown; readonly headers: Headers }> => {
    const text = typeof body === 'string' ? body : JSON.stringify(body)
    const answer = await fetch(desk.address + path, { method: 'POST', body: text })
    return { status: answer.status, json: await answer.json(), headers: answer.headers }
  }
  const enter = async (entry: unknown): Promise<string> => {
    const { status, json } = await post('entries', entry)
    return status === 200 ? 'receipt' : `${status} ${(json as DeskRefusal).code}`
  }
  /** An entry of a person, with what the provider would sign after a log-in. */
  const entryOf = async (
    email: string,
    claims: Readonly<Record<string, unknown>> = {},
    credential?: string,
  ): Promise<Entry> => {
    const open = anOpenEntry(desk.terms, credential)
    return open.with(await provider.token({ sub: email, email, aud: 'desk-1', nonce: open.nonce, ...claims }))
  }
  /** The time of a log-in that is made after the entries of a test have arrived. */
  const soon = (): number => Math.floor(Date.now() / 1000) + 30

  it('enrols a person after a log-in at the provider, and signs a receipt', async () => {
    const open = anOpenEntry(desk.terms)
    const start = new URL(`log-in?${new URLSearchParams({ nonce: open.nonce, return: BACK })}`, desk.address)
    const back = await logInByForm(start.href, 'ada')
    assert.equal(back.href.split('#')[0], BACK)
    const entry = open.with(await fetchTokenOf(desk.address, back.hash))
    const { json, headers } = await post('entries', entry)
    const notice = (await (await fetch(`${desk.address}enrolment.json`)).json()) as DeskNotice
    assert.equal(notice.provider, 'The town account')
    assert.deepEqual(notice.desks, [desk.address])
    assert.ok((await readDesk(desk.address, notice.network)).time! >= (json as EntryReceipt).time)
    const facts = {
      network: notice.network,
      election: SERVER_ELECTION,
      tickets: entry.tickets,
      registrars: [notice.key.registrar],
    }
    assert.equal(receiptError(json as EntryReceipt, facts), undefined)
    assert.equal(headers.get('access-control-allow-origin'), '*')
    assert.equal(headers.get('set-cookie'), null)
    assert.equal(desk.book.enrolled, 1)
    assert.deepEqual((await post('standing', entry)).json, { enrolled: true, isOwn: true })
    const another = await entryOf('ada@athens.example')
    assert.deepEqual((await post('standing', another)).json, { enrolled: true, isOwn: false })
  })

  it('does not take a person for another one whose e-mail address they have only typed', async () => {
    const open = anOpenEntry(desk.terms)
    const start = new URL(`log-in?${new URLSearchParams({ nonce: open.nonce, return: BACK })}`, desk.address)
    const { hash } = await logInByForm(start.href, 'eve')
    assert.equal(await enter(open.with(await fetchTokenOf(desk.address, hash))), '403 not-on-list')
  })

  it('says on the way back that the person did not log in', async () => {
    const query = new URLSearchParams({ nonce: 'a'.repeat(64), return: 'https://vote.athens.example/' })
    const back = await logInByForm(`${desk.address}log-in?${query}`)
    assert.equal(back.href, 'https://vote.athens.example/#log-in-refused=not-logged-in')
  })

  it('returns only to pages of its settings, and to programs on the own machine', async () => {
    for (const to of [
      'https://evil.example/',
      'http://vote.athens.example/',
      'https://vote.athens.example/other',
      'http://127.0.0.1.evil.example:80/',
      'https://x@vote.athens.example/',
      'javascript:1',
      '',
    ]) {
      const query = new URLSearchParams({ nonce: 'a'.repeat(64), return: to })
      const answer = await fetch(`${desk.address}log-in?${query}`, { redirect: 'manual' })
      assert.equal(answer.status, 400, to)
    }
  })

  it('tells a person whose answer belongs to no log-in what to do', async () => {
    const headers = { accept: 'text/html,*/*' }
    const answer = await fetch(`${desk.address}logged-in?code=1&state=AAAA`, { redirect: 'manual', headers })
    assert.equal(answer.status, 401)
    assert.match(await answer.text(), /^This log-in cannot go on: .*too long\. Go back/)
  })

  it('refuses a token for another nonce, service, provider or time, each by name', async () => {
    const elsewhere = /for another service/
    const wrong: readonly (readonly [claims: Readonly<Record<string, unknown>>, why: RegExp])[] = [
      [{ nonce: anOpenEntry(desk.terms).nonce }, /not made for these tickets/],
      [{ aud: 'another service' }, elsewhere],
      [{ aud: ['desk-1', 'x'], azp: 'x' }, elsewhere],
      [{ iss: 'https://x.example' }, /from another provider/],
      [{ auth_time: now - 3600 }, /had logged in long before/],
      [{ auth_time: undefined }, /does not say when/],
      [{ auth_time: now + 600, iat: now + 600 }, /logged in before .* or after/],
    ]
    const settings = { opensAt: (now - 172_800) * 1000, closesAt: (now + 300) * 1000 }
    const old = await anEnrolmentServer({ provider, voters: VOTERS, settings })
    const refusalAt = async (address: string, claims: Readonly<Record<string, unknown>>): Promise<string> => {
      const body = JSON.stringify(await entryOf('ada@athens.example', claims))
      const answer = await fetch(`${address}entries`, { method: 'POST', body })
      return ((await answer.json()) as DeskRefusal).message
    }
    for (const [claims, why] of wrong) assert.match(await refusalAt(old.address, claims), why)
    const yesterday = { auth_time: now - 90_000, iat: now - 90_000 }
    assert.match(await refusalAt(old.address, yesterday), /the log-in is too old/)
    assert.match(await refusalAt(desk.address, yesterday), /logged in before enrolment began/)
    assert.deepEqual([old.book.enrolled, desk.book.enrolled], [0, 0])
    await old.stop()
  })

  it('refuses a token that somebody else has signed, or that everybody could', async () => {
    const open = anOpenEntry(desk.terms)
    const claims = {
      iss: provider.issuer,
      aud: 'desk-1',
      sub: 'a',
      email: 'ada@athens.example',
      nonce: open.nonce,
    }
    const forged = new SignJWT({ ...claims, auth_time: now, iat: now }).setProtectedHeader({
      alg: 'RS256',
      kid: 'of-the-test',
    })
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
    assert.equal(await enter(open.with(await forged.sign(privateKey))), '401 token-invalid')
    const secret = new SignJWT({ ...claims, auth_time: now, iat: now }).setProtectedHeader({ alg: 'HS256' })
    assert.equal(await enter(open.with(await secret.sign(systemRandom(32)))), '401 token-invalid')
    const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url')
    const unsigned = `${part({ alg: 'none' })}.${part({ ...claims, auth_time: now, iat: now })}.`
    assert.equal(await enter(open.with(unsigned)), '401 token-invalid')
  })

  it('takes a log-in at another server of the election', async () => {
    const other = await anEnrolmentServer({ provider, voters: VOTERS, others: [1] })
    const open = anOpenEntry(other.terms)
    const token = await provider.token({ email: 'bo@athens.example', aud: 'desk-2', nonce: open.nonce })
    const body = JSON.stringify(open.with(token))
    const answer = await fetch(`${other.address}entries`, { method: 'POST', body })
    await other.stop()
    assert.equal(answer.status, 200)
  })

  it('refuses people who are not on the list, or on it twice', async () => {
    assert.equal(await enter(await entryOf('eve@athens.example')), '403 not-on-list')
    assert.equal(await enter(await entryOf('shared@athens.example')), '409 several-on-list')
    const unverified = { email_verified: false }
    assert.equal(await enter(await entryOf('ada@athens.example', unverified)), '403 not-on-list')
  })

  it('refuses tickets of others and for others', async () => {
    const entry = await entryOf('ada@athens.example')
    const [ticket] = entry.tickets
    const proof = '0'.repeat(128)
    assert.equal(await enter({ ...entry, tickets: [{ ...ticket, proof }] }), '400 ticket-invalid')
    assert.equal(
      await enter({ ...entry, tickets: [{ ...ticket, election: 'AnotherE1ection' }] }),
      '409 other-election',
    )
    assert.equal(await enter({ ...entry, network: '00'.repeat(32) }), '409 other-election')
    const credential = createCredential(systemRandom)
    assert.equal(await enter(await entryOf('ada@athens.example', {}, credential)), 'receipt')
    assert.equal(await enter(await entryOf('bo@athens.example', {}, credential)), '400 ticket-invalid')
  })

  it('keeps the entry of the latest log-in, and takes it again', async () => {
    const [older, newer] = [now - 20, soon()]
    const first = await entryOf('ada@athens.example', { auth_time: older })
    const second = await entryOf('ada@athens.example', { auth_time: newer })
    assert.deepEqual([await enter(first), await enter(second)], ['receipt', 'receipt'])
    assert.deepEqual([await enter(first), await enter(second)], ['409 newer-entry', 'receipt'])
    assert.equal(desk.book.enrolled, 1)
  })

  it('lets neither of two entries from one log-in stand if the provider is ahead, until the person logs in again', async () => {
    const at = { auth_time: soon() }
    const both = [await entryOf('ada@athens.example', at), await entryOf('ada@athens.example', at)]
    const results = await Promise.all(both.map(enter))
    assert.deepEqual(results.sort(), ['409 log-in-used', 'receipt'])
    assert.equal(desk.book.enrolled, 0)
    assert.deepEqual(await Promise.all(both.map(enter)), ['409 log-in-used', '409 log-in-used'])
    assert.equal(await enter(await entryOf('ada@athens.example', { auth_time: at.auth_time + 1 })), 'receipt')
    assert.equal(desk.book.enrolled, 1)
  })

  it('refuses what is no entry', async () => {
    for (const body of ['', 'null', '{"tickets":[]}', '[', `{"token":"${'x'.repeat(300_000)}"}`])
      assert.equal(await enter(body), '400 malformed', body.slice(0, 20))
    assert.equal((await fetch(`${desk.address}unknown`)).status, 404)
  })

  it('is open from the beginning of enrolment to a moment after its end', async () => {
    const at = async (time: number): Promise<string> => {
      await desk.stop()
      const { settings } = { settings: { opensAt: time - 1000, closesAt: time } }
      desk = await anEnrolmentServer({ provider, voters: VOTERS, settings })
      return enter(await entryOf('ada@athens.example', { auth_time: Math.floor(time / 1000) - 1, iat: now }))
    }
    const time = Math.floor(Date.now() / 1000) * 1000
    assert.equal(await at(time - 60_000), 'receipt')
    assert.equal(await at(time - 3_600_000), '403 not-open')
    assert.equal(await at(time + 3_600_000), '403 not-open')
  })

  it('enrols while the network is unreachable, but not once the election is cancelled', async () => {
    const questions = new EventEmitter()
    let isCancelled = false
    const ask = async (): Promise<boolean> => {
      questions.emit('asked')
      return isCancelled || Promise.reject(new Error('no peer answers'))
    }
    await desk.stop()
    desk = await anEnrolmentServer({
      provider,
      voters: VOTERS,
      dependencies: { cancellation: { ask, pauseMs: 1 } },
    })
    await once(questions, 'asked')
    assert.equal(await enter(await entryOf('ada@athens.example')), 'receipt')
    isCancelled = true
    await once(questions, 'asked')
    assert.equal(await enter(await entryOf('bo@athens.example')), '403 not-open')
    assert.match(desk.log.join(), /the election is cancelled/)
  })

  it('limits the entries of a person, not those of an address', async () => {
    const results: string[] = []
    for (let i = 0; i < 11; i++)
      results.push(await enter(await entryOf('ada@athens.example', { auth_time: soon() + i })))
    assert.deepEqual([results[9], results[10]], ['receipt', '503 busy'])
    assert.equal(await enter(await entryOf('bo@athens.example')), 'receipt')
  })

  it('says that the provider went down while the person logged in', async () => {
    const query = new URLSearchParams({ nonce: 'a'.repeat(64), return: BACK })
    const place = async (address: string): Promise<URL> =>
      new URL((await fetch(address, { redirect: 'manual' })).headers.get('location') ?? '')
    const form = await place(`${desk.address}log-in?${query}`)
    const answer = {
      code: 'of-the-provider',
      state: form.searchParams.get('state') ?? '',
      iss: provider.issuer,
    }
    await provider.stop()
    const back = await place(`${desk.address}logged-in?${new URLSearchParams(answer)}`)
    await provider.restart()
    assert.equal(back.href, `${BACK}#log-in-refused=provider-down`)
  })

  it('says that the provider is down, and works again when it answers', async () => {
    const start = `${desk.address}log-in?${new URLSearchParams({ nonce: 'a'.repeat(64), return: BACK })}`
    await provider.stop()
    const late = await anEnrolmentServer({ provider, voters: VOTERS })
    const place = async (from: string): Promise<string | null> =>
      (await fetch(from, { redirect: 'manual' })).headers.get('location')
    assert.equal(
      await place(start.replace(desk.address, late.address)),
      `${BACK}#log-in-refused=provider-down`,
    )
    const open = anOpenEntry(late.terms)
    const token = await provider.token({ email: 'ada@athens.example', aud: 'desk-1', nonce: open.nonce })
    const body = JSON.stringify(open.with(token))
    const answer = await fetch(`${late.address}entries`, { method: 'POST', body })
    assert.equal(((await answer.json()) as DeskRefusal).code, 'provider-down')
    await provider.restart()
    await late.stop()
    assert.match((await place(start)) ?? '', new RegExp(`^${provider.issuer}/auth`))
  })
})
