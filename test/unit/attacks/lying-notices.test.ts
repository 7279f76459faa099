/** One registrar's desks lie to the voters' page about what they are for, and until when. */
import { strict as assert } from 'node:assert'
import { TEXTS } from '../../../apps/locales/compiled/vote-enrolment.ts'
import { type Key, openKeys } from '../../../apps/pages/vote/enrolment/keys.ts'
import { askDesks, handIn, leave } from '../../../apps/pages/vote/enrolment/log-in.ts'
import { startOf } from '../../../apps/pages/vote/enrolment/screens/start.ts'
import { isEnrolled, keyOf, type State } from '../../../apps/pages/vote/enrolment/state.ts'
import { type DeskNotice, doubtsIn, type HandedIn } from '../../../client/index.ts'

const election = 'election'
const OPEN = { election, opensAt: 0, closesAt: Date.UTC(9000), provider: 'P' }
const addressOf = (name: string): string => `https://${name}.example/`

function aState(names: readonly string[], client: object): State {
  const store = new Map<string, string>()
  const words = new Proxy({}, { get: (_, name) => () => name })
  return {
    keys: openKeys(() => ({ getItem: store.get.bind(store), setItem: store.set.bind(store) }) as never),
    election: { uuid: election, phase: 'draft', opensAt: 0 },
    addresses: names.map(addressOf),
    desks: { kind: 'asking' },
    pause: async () => {},
    texts: () => TEXTS,
    visit: {
      replace: () => {},
      voter: async () => client,
      texts: () => words,
      common: () => ({ errors: words }),
      language: () => 'en',
      memory: {},
    },
  } as never
}

describe('the start of an election, for a voter with a letter', () => {
  const hasNavigator = 'navigator' in globalThis
  before(() => {
    if (!hasNavigator) Object.assign(globalThis, { navigator: { languages: ['en'] } })
    const createElement = (): object => {
      const content: unknown[] = []
      const add = (...parts: unknown[]): unknown => content.push(...parts)
      return { content, setAttribute: add, append: add, addEventListener: () => {} }
    }
    Object.assign(globalThis, { document: { createElement } })
  })
  after(() => {
    Reflect.deleteProperty(globalThis, 'document')
    if (!hasNavigator) Reflect.deleteProperty(globalThis, 'navigator')
  })

  const shows = (state: State, text: string): boolean => JSON.stringify(startOf(state)).includes(`"${text}"`)

  function duringExchange(notice?: Partial<DeskNotice>): State {
    const state = aState(['c'], {
      readDesk: async () => ({ ...OPEN, ...notice }),
      prepareLogIn: () => Promise.reject(new Error('the roll of the exchange is complete')),
    })
    state.letters = { kind: 'open', opensAt: 0, closesAt: 1, exchanges: [] }
    return state
  }

  const NOTICES = {
    'is open': {},
    'opens later': { opensAt: Date.UTC(8000) },
    'opens at a time that no calendar has': { opensAt: 1e300 },
    'closes at a time that no calendar has': { closesAt: 1e300 },
    'has closed': { closesAt: 1 },
  }
  for (const [claim, notice] of Object.entries(NOTICES))
    it(`offers the exchange if a desk says that it ${claim}`, async () => {
      const state = duringExchange(notice)
      await askDesks(state)
      assert.equal(shows(state, 'exchange'), true)
    })

  it('offers the exchange while a desk delays its answer', () => {
    assert.equal(shows(duringExchange(), 'exchange'), true)
  })

  const lured = {
    election,
    code: 'c',
    nonce: 'n',
    entry: '{}',
    hidesWhoVotes: true,
    desks: [],
    receipts: [{}],
  }

  it('shows the way to the exchange if a desk has said "enrolled"', () => {
    const state = duringExchange()
    state.keys.keep(lured as unknown as Key)
    assert.equal(shows(state, TEXTS.haveLetter), true)
  })

  it('offers to type a code if a desk has said "enrolled" for a key that is not on the roll', () => {
    const status = { isOnRoll: false, isStruckOff: false }
    const state = {
      ...aState([], {}),
      election: { uuid: election, phase: 'open', opensAt: 0 },
      status,
    } as State
    state.keys.keep(lured as unknown as Key)
    assert.equal(shows(state, 'other-code'), true)
  })
})

describe("the voters' page, if both desks of one registrar in a poll claim its election", () => {
  before(() => Object.assign(globalThis, { location: { origin: '', assign: () => {} } }))
  after(() => Reflect.deleteProperty(globalThis, 'location'))

  const SITE = ['a', 'c1', 'b', 'c2']

  /**
   * Returns the desks of a voter's log-ins. `refusals` has the codes of the desks that do not store the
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
      doubtsIn,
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
      await askDesks(state)
      await leave(state)
      way.push(SITE.find((name) => addressOf(name) === keyOf(state)?.desk)!)
      await handIn(state, { token: 'token' })
    }
    return way
  }

  it('enrols at the second honest desk, although the two take turns refusing', async () => {
    for (let voter = 0; voter < 40; voter++) {
      const way = await wayOf((soFar) => {
        if (soFar.at(-1)!.startsWith('c')) return {}
        return soFar.length % 2 === 0 ? { c1: 'busy', c2: 'unreachable' } : { c1: 'unreachable', c2: 'busy' }
      })
      assert.match(way.join(' '), /^(c1|c2|a b|b a)$/)
    }
  })

  it('tries each desk once before it tries one again', async () => {
    const way = await wayOf(() => ({ a: 'busy', b: 'busy' }))
    assert.deepEqual([way.slice(0, 4).sort(), way.slice(4)], [SITE.toSorted(), way.slice(0, 4)])
  })
})
