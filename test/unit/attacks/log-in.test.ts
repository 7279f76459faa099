/** What the next person at a shared device, or one enrolment desk, tries with a voter's log-in. */
import { strict as assert } from 'node:assert'
import { PERSON_BURST, REFERENCE_MS, REFERENCES_MAX } from '../../../apps/enrolment/limits.ts'
import { References } from '../../../apps/enrolment/log-in/references.ts'
import { chooseDesk } from '../../../apps/pages/vote/enrolment/log-in.ts'
import { type DeskNotice, logInAddress, takeToken } from '../../../client/index.ts'
import { anEnrolmentDesk, type TestDesk } from '../../support/enrolment/enrolment-desk.ts'
import {
  anIdentityProvider,
  type IdentityProvider,
  logInByForm,
} from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry, type OpenEntry } from '../../support/enrolment/log-in-entries.ts'

describe('the token of a log-in', () => {
  it("is not in an address of the browser's history, and its reference is valid once", async () => {
    const provider = await anIdentityProvider({ ada: { email: 'ada@x.example' } })
    const desk = await anEnrolmentDesk({ provider, voters: 'name,email\nAda,ada@x.example\n' })
    try {
      const open = anOpenEntry(desk.terms)
      const door = logInAddress(desk.address, open.nonce, 'http://127.0.0.1:9/back', { isByReference: true })
      const { hash } = await logInByForm(door, 'ada')
      assert.match(hash, new RegExp(`^#log-in-reference=${open.nonce}\\.[0-9a-f]{64}$`))
      const logIn = { desk: desk.address, reference: hash.slice(-64) }
      const body = JSON.stringify(open.with(await takeToken(logIn)))
      assert.equal((await fetch(`${desk.address}entries`, { method: 'POST', body })).status, 200)
      await assert.rejects(takeToken(logIn), { code: 'desk-failed', message: /used before/ })
      assert.equal((await fetch(`${desk.address}token`, { method: 'POST', body: 'null' })).status, 400)
    } finally {
      await desk.stop()
      await provider.stop()
    }
  })

  it('waits for a limited time, and among a limited number', () => {
    let now = 0
    const references = new References(() => now)
    const [first, second, third, fourth] = Array.from({ length: REFERENCES_MAX + 1 }, (_, i) =>
      references.keep(`${i}`),
    )
    assert.deepEqual([references.take(first!), references.take(second!)], [undefined, '1'])
    now = REFERENCE_MS
    assert.equal(references.take(third!), '2')
    now += 1
    assert.equal(references.take(fourth!), undefined)
  })
})

describe("the voters' page, when one desk cheats", () => {
  const [A, B, C] = ['https://a.example/', 'https://b.example/', 'https://c.example/'] as const
  const aDesk = (
    address: string,
    changes: Partial<DeskNotice> = {},
  ): { address: string; notice: DeskNotice } => ({
    address,
    notice: { opensAt: 0, closesAt: Number.MAX_SAFE_INTEGER, desks: [A, B, C], ...changes } as DeskNotice,
  })

  it('sends the entry to all desks of the site, also to a silent one, whatever that desk names', () => {
    const desks = [
      aDesk(A, { desks: ['https://other.example/'] }),
      aDesk(B),
      { address: C, notice: undefined },
    ]
    assert.deepEqual(chooseDesk(desks)?.all, [A, B, C])
  })

  it('logs in at another desk if that one says that it is closed, or if the last log-in went there', () => {
    assert.equal(chooseDesk([aDesk(A, { closesAt: 1 }), aDesk(B)])?.address, B)
    const chosen = [[], [A], [A, B]].map((tried) => chooseDesk([aDesk(A), aDesk(B)], tried)?.address)
    assert.deepEqual(chosen, [A, B, A])
  })

  it('shows the earliest opening that is still to come while no desk is open', () => {
    const inDays = (days: number): Partial<DeskNotice> => ({ opensAt: Date.now() + days * 86_400_000 })
    for (const first of [inDays(10), { closesAt: 1 }])
      assert.equal(chooseDesk([aDesk(A, first), aDesk(B, inDays(1)), aDesk(C, inDays(2))])?.address, B)
  })

  it('gives each open desk the same share of first log-ins', () => {
    const firstOf = (desks: Parameters<typeof chooseDesk>[0]): unknown =>
      [0, 1, 2, 3, 4, 5].map((lot) => chooseDesk(desks, [], lot)?.address)
    assert.deepEqual(firstOf([aDesk(A), aDesk(B), aDesk(C)]), [A, B, C, A, B, C])
    assert.deepEqual(firstOf([{ address: A, notice: undefined }, aDesk(B), aDesk(C)]), [B, C, B, C, B, C])
  })

  it('does not go to a desk because it has refused, unless no other one is open', () => {
    assert.equal(chooseDesk([aDesk(A), aDesk(B), aDesk(C)], [B, A])?.address, C)
    assert.equal(chooseDesk([aDesk(A), aDesk(B), aDesk(C, { closesAt: 1 })], [B, A])?.address, B)
    assert.equal(chooseDesk([aDesk(A), aDesk(C), aDesk(B)], [B, A, C])?.address, B)
  })
})

describe('a desk that gets log-ins of a voter for tickets of its own', () => {
  const START = 2_000_000_000
  let provider: IdentityProvider
  let honest: TestDesk
  let seconds: number
  beforeEach(async () => {
    seconds = START
    provider = await anIdentityProvider({})
    const dependencies = { now: () => 1000 * seconds }
    honest = await anEnrolmentDesk({
      provider,
      voters: 'name,email\nAda,ada@x.example\n',
      others: [1, 2],
      dependencies,
    })
  })
  afterEach(() => Promise.all([honest.stop(), provider.stop()]))

  /** Hands an entry of Ada in at the honest desk. Both times are seconds after the start. */
  async function handIn(
    entry: OpenEntry,
    loggedIn: number,
    arrives: number,
    aud = 'desk-2',
  ): Promise<string> {
    const times = { auth_time: START + loggedIn, iat: START + loggedIn }
    const token = await provider.token({ email: 'ada@x.example', aud, nonce: entry.nonce, ...times })
    seconds = START + arrives
    const answer = await fetch(`${honest.address}entries`, {
      method: 'POST',
      body: JSON.stringify(entry.with(token)),
    })
    return answer.ok ? 'receipt' : ((await answer.json()) as { readonly code: string }).code
  }

  it("cannot replace or cancel the voter's entry at another desk with them", async () => {
    const [own, taken, newDevice] = [1, 2, 3].map(() => anOpenEntry(honest.terms))
    assert.equal(await handIn(own!, 10, 30), 'receipt')
    for (const loggedIn of [10, 20, 30]) assert.equal(await handIn(taken!, loggedIn, 40), 'log-in-used')
    assert.equal(honest.book.standing(0), own!.nonce)
    // The voter comes to that desk again, with the same key.
    assert.equal(await handIn(own!, 50, 70), 'receipt')
    assert.equal(await handIn(taken!, 60, 80), 'log-in-used')
    assert.equal(await handIn(newDevice!, 71, 90), 'receipt')
  })

  it('is found out if it hands them in first, and cannot use up what the voter may hand in', async () => {
    const [own, taken] = [1, 2].map(() => anOpenEntry(honest.terms))
    assert.equal(await handIn(taken!, 10, 11), 'receipt')
    for (let i = 0; i < PERSON_BURST; i++) await handIn(anOpenEntry(honest.terms), 10, 11)
    assert.equal(await handIn(own!, 20, 21), 'log-in-used')
    assert.equal(await handIn(own!, 30, 31, 'desk-3'), 'receipt')
    assert.equal(honest.book.standing(0), own!.nonce)
  })
})
