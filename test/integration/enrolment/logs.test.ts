/** What an enrolment server logs, and what it tells people by e-mail. */

import { strict as assert } from 'node:assert'
import { setTimeout as wait } from 'node:timers/promises'
import type { ConfirmationSettings } from '../../../apps/enrolment/serving/mail-settings.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { StorageError } from '../../../storage/errors.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import { anEnrolmentServer, type TestEnrolmentServer } from '../../support/enrolment/enrolment-server.ts'
import { forbiddenIn, type LoggedVoter } from '../../support/enrolment/forbidden-in-logs.ts'
import {
  anIdentityProvider,
  type IdentityProvider,
  logInByForm,
} from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { fetchTokenOf } from '../../support/enrolment/tokens.ts'
import { aMailServer, smtpRejection, type TestMailServer } from '../../support/office/mail-server.ts'

const VOTERS = 'name,email\nAda Nguyen,ada@athens.example\nBo Lund,bo@athens.example\nCy Ortiz,\n'
const NAMES = ['Ada', 'Nguyen', 'Bo Lund', 'Ortiz', 'athens.example', 'sub-of-ada', 'Mozilla', '127.0.0.1']

describe('an enrolment server', () => {
  let provider: IdentityProvider
  let mails: TestMailServer
  before(async () => {
    provider = await anIdentityProvider({ ada: { sub: 'sub-of-ada', email: 'ada@athens.example' } })
  })
  after(() => provider.stop())
  beforeEach(async () => {
    mails = await aMailServer({
      refuses: (address) => (address.startsWith('bo') ? smtpRejection(550, 'no such user') : undefined),
    })
  })
  afterEach(() => mails.stop())

  const confirmation = (): ConfirmationSettings => {
    const { host, port, encryption, user, from, name } = mails.settings
    return { host, port, encryption, user, from, name }
  }
  const entryOf = async (
    desk: TestEnrolmentServer,
    email: string,
  ): Promise<LoggedVoter & { readonly entry: Entry }> => {
    const open = anOpenEntry(desk.terms)
    const claims = { sub: 'sub-of-ada', email, aud: 'desk-1', nonce: open.nonce }
    return { called: [email], nonce: open.nonce, entry: open.with(await provider.token(claims)) }
  }
  const post = async (desk: TestEnrolmentServer, body: unknown): Promise<number> => {
    const answer = await fetch(`${desk.address}entries`, {
      method: 'POST',
      body: JSON.stringify(body),
      headers: { 'user-agent': 'Mozilla/5.0' },
    })
    await answer.text()
    return answer.status
  }
  const until = async (isTrue: () => Promise<boolean> | boolean): Promise<void> => {
    while (!(await isTrue())) await wait(5)
  }

  it('tells people by e-mail, also after a restart, and notes whom it could not tell', async () => {
    const database = createMemoryDatabase()
    const keeping = { ...database, close: async () => {} }
    for (const name of ['get', 'write', 'entries'] as const)
      Object.assign(keeping, { [name]: database[name].bind(database) })
    const open = (): Promise<TestEnrolmentServer> =>
      anEnrolmentServer({
        provider,
        voters: VOTERS,
        settings: { confirmation: confirmation() },
        dependencies: { database: keeping },
      })
    await mails.stop()
    const first = await open()
    for (const email of ['ada@athens.example', 'bo@athens.example'])
      assert.equal(await post(first, (await entryOf(first, email)).entry), 200)
    await until(() => first.log.some((line) => line.includes('e-mails cannot be sent')))
    await first.stop()
    mails = await aMailServer({
      refuses: (address) => (address.startsWith('bo') ? smtpRejection(550, 'no such user') : undefined),
    })
    const second = await open()
    await until(async () => [...(await second.book.notices()).values()].every((one) => one !== 'waiting'))
    assert.deepEqual([...(await second.book.notices()).values()].toSorted(), ['refused', 'sent'])
    assert.deepEqual(
      mails.mails.map(({ to }) => to),
      ['ada@athens.example'],
    )
    assertShows(mails.mails[0]!.source, 'The bridge', 'Ada Nguyen')
    await second.stop()
    assert.deepEqual(forbiddenIn([...first.log, ...second.log], [{ called: NAMES }]), [])
  })

  it('T38 logs counts and troubles, but nobody, whatever goes wrong', async () => {
    const database = createMemoryDatabase()
    const isFull = { now: false }
    const write = database.write.bind(database)
    database.write = async (batch) => {
      if (isFull.now) throw new StorageError('full', `no room for ${batch.length}`)
      return write(batch)
    }
    let now = Date.now()
    const desk = await anEnrolmentServer({
      provider,
      voters: VOTERS,
      settings: { confirmation: confirmation() },
      dependencies: { database, now: () => now },
    })
    const nonce = 'ab'.repeat(32)
    const start = `${desk.address}log-in?${new URLSearchParams({ nonce, return: 'http://127.0.0.1:1/' })}`
    const { hash } = await logInByForm(start, 'ada')
    await logInByForm(start)
    const voters: LoggedVoter[] = [
      { called: [...NAMES, hash.slice(-64), await fetchTokenOf(desk.address, hash)], nonce },
    ]
    for (const email of ['ada@athens.example', 'bo@athens.example', 'eve@athens.example']) {
      const voter = await entryOf(desk, email)
      voters.push(voter)
      await post(desk, voter.entry)
      await post(desk, { ...voter.entry, salt: nonce })
      await post(desk, { ...voter.entry, tickets: 'ada@athens.example' })
    }
    isFull.now = true
    const late = await entryOf(desk, 'ada@athens.example')
    const refused = await post(desk, {
      ...late.entry,
      token: await provider.token({ ...claimsOf(late), auth_time: Math.floor(Date.now() / 1000) + 1 }),
    })
    assert.equal(refused, 503)
    isFull.now = false
    await until(() => mails.mails.length === 1)
    now += 86_400_000
    await post(desk, 'x')
    await desk.stop()
    assert.deepEqual(forbiddenIn(desk.log, [...voters, late]), [])
    const counts = desk.log
      .map((line) => JSON.parse(line))
      .find(({ msg }) => msg === 'entries and refusals of a day')
    assert.deepEqual(
      [counts.entries, counts['token-invalid'], counts['not-on-list'], counts.malformed, counts.busy],
      [2, 3, 1, 3, 1],
    )
    assert.ok(desk.log.some((line) => line.includes('requests fail')))
    // The check itself finds what it looks for.
    assert.deepEqual(forbiddenIn([`{"msg":"entry of ADA@athens.example"}`], voters), [
      'Ada',
      'athens.example',
      'ada@athens.example',
    ])
  })

  const claimsOf = ({ nonce }: LoggedVoter): Readonly<Record<string, unknown>> => ({
    email: 'ada@athens.example',
    aud: 'desk-1',
    nonce,
  })
})
