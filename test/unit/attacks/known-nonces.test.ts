/**
 * A desk that knows a nonce before the voter has a token for it can get an older token from a helping voter.
 */
import { strict as assert } from 'node:assert'
import { findUnconfirmed } from '../../../apps/pages/vote/enrolment/enrolment.ts'
import { type Key, openKeys } from '../../../apps/pages/vote/enrolment/keys.ts'
import { askDesks, handIn, leave } from '../../../apps/pages/vote/enrolment/log-in.ts'
import { isEnrolled, keyOf, type State } from '../../../apps/pages/vote/enrolment/state.ts'

describe("the voters' page, on its way to a desk", () => {
  const election = 'election'
  let state: State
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
    const store = new Map<string, string>()
    state = {
      keys: openKeys(() => ({ getItem: store.get.bind(store), setItem: store.set.bind(store) }) as never),
      election: { uuid: election },
      addresses: ['cheating', 'honest'],
      visit: { replace: () => {}, voter: async () => client },
      pause: async (ms: number) => void events.push(ms > 1000 ? 'waited' : 'hurried'),
    } as never
    Object.assign(globalThis, { location: { origin: '', assign: (to: string) => events.push(to) } })
  })
  afterEach(() => Reflect.deleteProperty(globalThis, 'location'))

  async function depart(): Promise<void> {
    await askDesks(state)
    await leave(state)
  }

  const older: Key = {
    election,
    code: 'older',
    nonce: 'older',
    entry: '{}',
    hidesWhoVotes: true,
    desks: [],
    receipts: [],
  }

  it('has a new nonce after a desk has sent the voter back', async () => {
    await depart()
    await depart()
    assert.match(events.join(), /^(cheating nonce-1,honest|honest nonce-1,cheating) nonce-2$/)
    assert.equal(keyOf(state)?.unconfirmed, undefined)
  })

  it('shows the nonce to other desks only after the second of its token', async () => {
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
    await askDesks(state)
    state.keys.keep({ ...older, receipts: [{} as never] })
    await leave(state)
    assert.deepEqual([keyOf(state)?.code, events], ['older', []])
  })
})
