/** How the voters' page chooses an enrolment server, and when it says that a voter is enrolled. */

import { strict as assert } from 'node:assert'
import { findUnconfirmed } from '../../../../apps/pages/vote/enrolment/enrolment.ts'
import type { VoterKey } from '../../../../apps/pages/vote/enrolment/keys.ts'
import {
  chooseServer,
  handIn,
  leaveForLogIn,
  queryServers,
} from '../../../../apps/pages/vote/enrolment/log-in.ts'
import {
  type EnrolmentState,
  findUsableKey,
  isEnrolled,
  keyOf,
} from '../../../../apps/pages/vote/enrolment/state.ts'
import type { HandedIn, LoggedIn } from '../../../../client/api/enrolment.ts'
import type { DeskNotice } from '../../../../client/api/enrolment-messages.ts'
import { handInAt } from '../../../../client/enrolment/requests.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { privateKeyOf, keyOf as registrarKeyOf } from '../../../support/basics/parties.ts'
import {
  anEnrolmentServer,
  SERVER_ELECTION,
  type TestEnrolmentServer,
} from '../../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, type IdentityProvider } from '../../../support/enrolment/identity-provider.ts'
import { anOpenEntry, type OpenEntry } from '../../../support/enrolment/log-in-entries.ts'
import { SERVERS } from '../../../support/enrolment/merged-servers.ts'
import {
  aReceipt,
  aServerKey,
  type ScriptedServer,
  startScriptedServer,
} from '../../../support/enrolment/scripted-server.ts'
import { addressOf, aState } from '../../../support/pages/enrolment-state.ts'
import { memoryKeys } from '../../../support/pages/page-parts.ts'

describe("the choice of a server: the voters' page, when one server cheats", () => {
  const [A, B, C] = ['https://a.example/', 'https://b.example/', 'https://c.example/'] as const
  const aDesk = (
    address: string,
    changes: Partial<DeskNotice> = {},
  ): { address: string; notice: DeskNotice } => ({
    address,
    notice: { opensAt: 0, closesAt: Number.MAX_SAFE_INTEGER, desks: [A, B, C], ...changes } as DeskNotice,
  })

  it('sends the entry to all servers of the site, also to a silent one, whatever that server names', () => {
    const desks = [
      aDesk(A, { desks: ['https://other.example/'] }),
      aDesk(B),
      { address: C, notice: undefined },
    ]
    assert.deepEqual(chooseServer(desks)?.all, [A, B, C])
  })

  it('logs in at another server if that one says that it is closed, or if the last log-in went there', () => {
    assert.equal(chooseServer([aDesk(A, { closesAt: 1 }), aDesk(B)])?.address, B)
    const chosen = [[], [A], [A, B]].map((tried) => chooseServer([aDesk(A), aDesk(B)], tried)?.address)
    assert.deepEqual(chosen, [A, B, A])
  })

  it('shows the earliest opening that is still to come while no server is open', () => {
    const inDays = (days: number): Partial<DeskNotice> => ({ opensAt: Date.now() + days * 86_400_000 })
    for (const first of [inDays(10), { closesAt: 1 }])
      assert.equal(chooseServer([aDesk(A, first), aDesk(B, inDays(1)), aDesk(C, inDays(2))])?.address, B)
  })

  it("goes by a server's own clock, if the device's clock is a day fast or slow", () => {
    for (const time of [Date.now() - 86_400_000, Date.now() + 86_400_000]) {
      const open = aDesk(B, { time, opensAt: time, closesAt: time + 1 })
      assert.equal(chooseServer([aDesk(A, { time, closesAt: time }), open])?.address, B)
    }
  })

  it('gives each open server the same share of first log-ins', () => {
    const firstOf = (desks: Parameters<typeof chooseServer>[0]): unknown =>
      [0, 1, 2, 3, 4, 5].map((lot) => chooseServer(desks, [], lot)?.address)
    assert.deepEqual(firstOf([aDesk(A), aDesk(B), aDesk(C)]), [A, B, C, A, B, C])
    assert.deepEqual(firstOf([{ address: A, notice: undefined }, aDesk(B), aDesk(C)]), [B, C, B, C, B, C])
  })

  it('does not go to a server because it has refused, unless no other one is open', () => {
    assert.equal(chooseServer([aDesk(A), aDesk(B), aDesk(C)], [B, A])?.address, C)
    assert.equal(chooseServer([aDesk(A), aDesk(B), aDesk(C, { closesAt: 1 })], [B, A])?.address, B)
    assert.equal(chooseServer([aDesk(A), aDesk(C), aDesk(B)], [B, A, C])?.address, B)
  })
})

const election = 'election'
const OPEN = { election, opensAt: 0, closesAt: Date.UTC(9000), provider: 'P' }

describe("the order of servers: the voters' page, if both servers of one registrar in a poll claim its election", () => {
  before(() => Object.assign(globalThis, { location: { origin: '', assign: () => {} } }))
  after(() => Reflect.deleteProperty(globalThis, 'location'))

  const SITE = ['a', 'c1', 'b', 'c2']

  /**
   * Returns the servers of a voter's log-ins. `refusals` has the codes of the servers that do not store the
   * entry.
   */
  async function wayOf(refusals: (way: readonly string[]) => Record<string, string>): Promise<string[]> {
    const way: string[] = []
    const handed = (codes: Record<string, string>): HandedIn => {
      const stored = SITE.filter((name) => !(name in codes))
      return {
        receipts: stored.map((name) => ({ desk: addressOf(name), receipt: { key: { registrar: name[0] } } })),
        refusals: Object.entries(codes).map(([name, code]) => ({ desk: addressOf(name), code, message: '' })),
        needed: 2,
        hasMajority: new Set(stored.map((name) => name[0])).size >= 2,
      } as never
    }
    const state = aState(SITE, {
      readDesk: async () => OPEN,
      prepareLogIn: async () => ({
        credential: `${way.length}`,
        nonce: `${way.length}`,
        entry: '{}',
        hidesWhoVotes: true,
      }),
      logInAddress: () => '',
      handIn: async () => handed(refusals(way)),
    })
    while (way.length < 8 && !isEnrolled(keyOf(state))) {
      await queryServers(state)
      await leaveForLogIn(state)
      way.push(SITE.find((name) => addressOf(name) === keyOf(state)?.desk)!)
      await handIn(state, { token: 'token' })
    }
    return way
  }

  it('enrols at the second honest server, although the two take turns refusing', async () => {
    for (let voter = 0; voter < 40; voter++) {
      const way = await wayOf((soFar) => {
        if (soFar.at(-1)!.startsWith('c')) return {}
        return soFar.length % 2 === 0 ? { c1: 'busy', c2: 'unreachable' } : { c1: 'unreachable', c2: 'busy' }
      })
      assert.match(way.join(' '), /^(c1|c2|a b|b a)$/)
    }
  })

  it('tries each server once before it tries one again', async () => {
    const way = await wayOf(() => ({ a: 'busy', b: 'busy' }))
    assert.deepEqual([way.slice(0, 4).sort(), way.slice(4)], [SITE.toSorted(), way.slice(0, 4)])
  })
})

// A server that knows a nonce before the voter has a token for it can get an older token from a helping
// voter.
describe("the nonce of a log-in: the voters' page, on its way to a server", () => {
  const election = 'election'
  let state: EnrolmentState
  let events: string[]
  let onRoll: string
  beforeEach(() => {
    events = []
    let made = 0
    const client = {
      readDesk: async () => ({ election, opensAt: 0, closesAt: Number.MAX_SAFE_INTEGER }),
      prepareLogIn: async () => {
        made++
        return { credential: `key-${made}`, nonce: `nonce-${made}`, entry: '{}', hidesWhoVotes: true }
      },
      logInAddress: (desk: string, nonce: string) => `${desk} ${nonce}`,
      handIn: async () => {
        events.push('sent')
        throw new Error('no answer')
      },
      ballotOf: async ({ credential }: { credential: string }) => ({ isOnRoll: credential === onRoll }),
    }
    state = {
      keys: memoryKeys(),
      election: { uuid: election },
      addresses: ['cheating', 'honest'],
      session: { replace: () => {}, voter: async () => client },
      pause: async (ms: number) => void events.push(ms > 1000 ? 'waited' : 'hurried'),
    } as never
    Object.assign(globalThis, { location: { origin: '', assign: (to: string) => events.push(to) } })
  })
  afterEach(() => Reflect.deleteProperty(globalThis, 'location'))

  async function depart(): Promise<void> {
    await queryServers(state)
    await leaveForLogIn(state)
  }

  const older: VoterKey = {
    election,
    code: 'older',
    nonce: 'older',
    entry: '{}',
    hidesWhoVotes: true,
    desks: [],
    receipts: [],
  }

  it('has a new nonce after a server has sent the voter back', async () => {
    await depart()
    await depart()
    assert.match(events.join(), /^(cheating nonce-1,honest|honest nonce-1,cheating) nonce-2$/)
    assert.equal(keyOf(state)?.unconfirmed, undefined)
  })

  it('shows the nonce to other servers only after the second of its token', async () => {
    await depart()
    await handIn(state, { token: 'token' })
    assert.deepEqual(events.slice(1), ['waited', 'sent'])
  })

  for (const code of ['older', 'key-1', 'key-2'])
    it(`finds a key on the roll that may have been sent without an answer (${code})`, async () => {
      state.keys.keep(older)
      for (const token of ['first', 'second']) {
        await depart()
        await handIn(state, { token })
      }
      onRoll = code
      await findUnconfirmed(state)
      const found = state.earlierKey ?? keyOf(state)
      assert.deepEqual([found?.code, isEnrolled(found), keyOf(state)?.code], [code, true, 'key-2'])
    })

  it('leaves a key alone that another tab has enrolled', async () => {
    await queryServers(state)
    state.keys.keep({ ...older, receipts: [{} as never] })
    await leaveForLogIn(state)
    assert.deepEqual([keyOf(state)?.code, events], ['older', []])
  })
})

const WEIGHTED = 'name,email,weight\nAda,ada@x.example,1\nEve,eve@x.example,1\nMax,max@x.example,5\n'
const KEYS = SERVERS.map((name) => toHex(registrarKeyOf(name)))

describe("the receipts of an entry: the voters' page, with two honest servers and a cheating one", () => {
  const place = { network: 'ab'.repeat(32), election: SERVER_ELECTION }
  let provider: IdentityProvider
  let honest: TestEnrolmentServer[]
  let cheat: ScriptedServer
  let site: string[]
  let state: EnrolmentState
  let seconds: number
  let isRefusing: boolean
  beforeEach(async () => {
    seconds = 2_000_000_000
    isRefusing = false
    provider = await anIdentityProvider({})
    honest = []
    for (const [i, name] of SERVERS.slice(0, 2).entries())
      honest.push(
        await anEnrolmentServer({
          provider,
          voters: WEIGHTED,
          network: place.network,
          registrarKey: privateKeyOf(name),
          others: [1, 2],
          dependencies: { now: () => 1000 * seconds },
          settings: {
            provider: {
              issuer: provider.issuer,
              name: 'P',
              clientId: `desk-${i + 1}`,
              scopes: [],
              acr: [],
            } as never,
          },
        }),
      )
    cheat = await startScriptedServer((_, entry) =>
      isRefusing
        ? [409, { code: 'log-in-used', message: '' }]
        : [200, { ...aReceipt(place, entry!), key: aServerKey(place, 'Sparta') }],
    )
    site = [...honest.map(({ address }) => address), `${cheat.address}/`]
    const keys = memoryKeys()
    const client = {
      handIn: ({ desks, ...entry }: LoggedIn & { desks: string[] }) =>
        handInAt(desks, entry, { ...place, registrars: KEYS }),
    }
    state = {
      keys,
      pause: async () => {},
      election: { uuid: place.election },
      session: { replace: () => {}, voter: async () => client },
    } as never
  })
  afterEach(async () => {
    cheat.close()
    await Promise.all([...honest.map((desk) => desk.stop()), provider.stop()])
  })

  function logIn({ nonce }: OpenEntry, desk: number): Promise<string> {
    seconds += 5
    return provider.token({
      email: 'ada@x.example',
      nonce,
      aud: `desk-${desk + 1}`,
      auth_time: seconds,
      iat: seconds,
    })
  }

  /** Returns what the page says after a log-in at the server with this number. */
  async function enrol(desk: number, open = anOpenEntry(place), token?: string): Promise<string | undefined> {
    const { keys } = state
    const { election } = place
    const own = {
      code: open.nonce,
      nonce: open.nonce,
      entry: JSON.stringify(open.with('')),
      hidesWhoVotes: false,
      isSpent: false,
    }
    keys.keep({ ...keys.of(election), ...own, election, receipts: [], desk: site[desk], desks: site })
    await handIn(state, { token: token ?? (await logIn(open, desk)) })
    if (isEnrolled(keys.of(election))) return 'enrolled'
    return state.arrival?.kind === 'refused' ? state.arrival.code : undefined
  }

  it('does not say "enrolled" for the receipt of the server that gave it a worthless token, and needs a new key', async () => {
    assert.equal(await enrol(2, anOpenEntry(place), 'a.b.c'), 'token-invalid')
    assert.equal(findUsableKey(state), undefined)
    assert.equal(await enrol(0), 'enrolled')
  })

  it('counts a registrar once, however many addresses its server has', async () => {
    site.push(`${cheat.address}/second/`, `${cheat.address}/third/`)
    assert.equal(await enrol(2, anOpenEntry(place), 'a.b.c'), 'token-invalid')
  })

  it('enrols with two servers of three, but keeps the key as unconfirmed with one of two', async () => {
    cheat.close()
    assert.equal(await enrol(0), 'enrolled')
    site.splice(1, 1)
    const open = anOpenEntry(place)
    assert.equal(await enrol(0, open), 'unconfirmed')
    assert.equal(state.keys.of(place.election)?.unconfirmed?.[0]?.code, open.nonce)
  })

  it('stores that a key is sent before any server sees it, and sends it again only with the same token', async () => {
    const open = anOpenEntry(place)
    const sent: [string, boolean | undefined][] = []
    const client = {
      handIn: async ({ token }: LoggedIn) => {
        sent.push([token, state.keys.of(place.election)?.isSpent])
        throw new Error('no network')
      },
    }
    state = { ...state, session: { replace: () => {}, voter: async () => client } as never }
    const otherTab = { ...state }
    await enrol(2, open, 'first')
    await handIn(otherTab, { token: 'second' })
    await handIn(state, { token: 'third' })
    await handIn(state, { token: 'first' })
    assert.deepEqual(sent, [
      ['first', true],
      ['first', true],
    ])
  })

  it('keeps an entry against an earlier log-in that the cheating server got through the honest server itself', async () => {
    const [own, taken] = [anOpenEntry(place), anOpenEntry(place)]
    const token = await logIn(own, 2)
    const body = JSON.stringify(taken.with(await logIn(taken, 0)))
    assert.equal(await enrol(2, own, token), 'enrolled')
    assert.equal((await fetch(`${site[0]}entries`, { method: 'POST', body })).status, 409)
  })

  it('is not locked out of an honest server by an earlier entry that the cheating server sends there again and again', async () => {
    const first = anOpenEntry(place)
    const token = await logIn(first, 0)
    assert.deepEqual([await enrol(0, first, token), await enrol(0)], ['enrolled', 'enrolled'])
    const body = JSON.stringify(first.with(token))
    for (let i = 0; i < 11; i++)
      for (const desk of site.slice(0, 2))
        await (await fetch(`${desk}entries`, { method: 'POST', body })).text()
    assert.equal(await enrol(0), 'enrolled')
  })

  it('is not kept out by a server that always refuses', async () => {
    isRefusing = true
    assert.deepEqual([await enrol(0), await enrol(1)], ['unconfirmed', 'enrolled'])
  })

  it('keeps a key that the cheating server can bring back, because an honest server has missed the next one', async () => {
    const first = anOpenEntry(place)
    isRefusing = true
    assert.equal(await enrol(0, first), 'unconfirmed')
    isRefusing = false
    site[0] = site[0]!.concat('away/')
    assert.equal(await enrol(1), 'enrolled')
    const ballotOf = async ({ credential }: { credential: string }) => ({
      isOnRoll: credential === first.nonce,
    })
    const later: EnrolmentState = { ...state, session: { voter: async () => ({ ballotOf }) } as never }
    const latest = state.keys.of(place.election)
    await findUnconfirmed(later)
    assert.equal(later.earlierKey?.code, first.nonce)
    assert.deepEqual(state.keys.of(place.election), latest, 'the earlier key can belong to another person')
  })

  it('needs one more log-in if the cheating server refuses an entry that came through it', async () => {
    isRefusing = true
    assert.deepEqual([await enrol(2), await enrol(0)], ['unconfirmed', 'enrolled'])
  })

  it('does not say "enrolled" if the honest server of the log-in holds the entry of the cheating one', async () => {
    const [own, taken] = [anOpenEntry(place), anOpenEntry(place)]
    const body = JSON.stringify(taken.with(await logIn(taken, 2)))
    const token = await logIn(own, 0)
    await fetch(`${site[0]}entries`, { method: 'POST', body })
    assert.deepEqual([await enrol(0, own, token), await enrol(1)], ['unconfirmed', 'enrolled'])
  })

  it('asks for another log-in if the cheating server has put its own entry into one honest server', async () => {
    const [own, taken] = [anOpenEntry(place), anOpenEntry(place)]
    const token = await logIn(own, 2)
    await fetch(`${site[1]}entries`, {
      method: 'POST',
      body: JSON.stringify(taken.with(await logIn(taken, 2))),
    })
    assert.equal(await enrol(2, own, token), 'unconfirmed')
    assert.equal(await enrol(0), 'enrolled')
  })
})

describe('a device whose entry a server has refused', () => {
  it('makes the next key of the page for the groups of the last one', async () => {
    const asked: unknown[] = []
    const client = {
      readDesk: async () => ({ election: 'E', opensAt: 0, closesAt: Number.MAX_SAFE_INTEGER }),
      prepareLogIn: async (voter: unknown) => asked.push(voter),
    }
    const keys = { of: () => ({ entry: 'last' }) }
    const session = { voter: async () => client }
    await queryServers({ keys, session, election: { uuid: 'E' }, addresses: ['desk'] } as never)
    assert.deepEqual(asked, [{ election: 'E', earlierEntry: 'last' }])
  })
})
