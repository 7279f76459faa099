/** Letters of an exchange: when they can be exchanged, and which key the browser keeps. */
import assert from 'node:assert/strict'
import { findUnconfirmed } from '../../../../apps/pages/vote/enrolment/enrolment.ts'
import { openKeys } from '../../../../apps/pages/vote/enrolment/keys.ts'
import {
  exchangeLetter,
  fetchKeyStatus,
  summariseExchanges,
} from '../../../../apps/pages/vote/enrolment/letters.ts'
import type { EnrolmentState } from '../../../../apps/pages/vote/enrolment/state.ts'
import type { PreparedExchange, VoterStatus } from '../../../../client/pages.ts'

type Exchange = Parameters<typeof summariseExchanges>[0][number]

const anExchange = (uuid: string, phase: Exchange['phase'], opensAt = 1): Exchange => ({
  uuid,
  phase,
  opensAt,
  closesAt: opensAt + 1,
})

describe('letters of an exchange on the page', () => {
  it('are of no interest to elections without one', () => {
    assert.equal(summariseExchanges([]), undefined)
  })

  it('can be exchanged while the exchange is open', () => {
    for (const [phase, kind] of [
      ['draft', 'early'],
      ['frozen', 'early'],
      ['open', 'open'],
      ['decrypting', 'over'],
      ['tallied', 'over'],
    ] as const)
      assert.equal(
        summariseExchanges([anExchange('reserve', 'draft', 5), anExchange('first', phase)])?.kind,
        kind,
      )
  })

  it('are valid for the exchange in reserve if the first one was abandoned, and for nothing after that', () => {
    const first = anExchange('first', 'abandoned')
    assert.deepEqual(summariseExchanges([first, anExchange('reserve', 'open', 5)]), {
      kind: 'open',
      opensAt: 5,
      closesAt: 6,
      // The client finds the one in reserve.
      exchanges: ['first'],
    })
    assert.deepEqual(summariseExchanges([first, anExchange('reserve', 'abandoned', 5)]), { kind: 'void' })
  })

  it('are not over for the voters of an abandoned exchange when another group has a result', () => {
    const all = [
      anExchange('one', 'tallied'),
      anExchange('two', 'abandoned'),
      anExchange('reserve', 'open', 5),
    ]
    assert.equal(summariseExchanges(all, 'one')?.kind, 'open')
  })

  it('are tried in all first exchanges, and a link cannot make the page name a later date', () => {
    const all = [anExchange('one vote', 'abandoned'), anExchange('five votes', 'open')]
    const exchangesOf = (named?: string): readonly string[] => {
      const letters = summariseExchanges([...all, anExchange('reserve', 'frozen', 5)], named)
      assert.ok(letters !== undefined && 'exchanges' in letters)
      return [letters.kind, ...letters.exchanges]
    }
    assert.deepEqual(exchangesOf(), ['open', 'one vote', 'five votes'])
    assert.deepEqual(exchangesOf('one vote'), ['open', 'one vote', 'five votes'])
    assert.deepEqual(exchangesOf('five votes'), ['open', 'five votes', 'one vote'])
    assert.deepEqual(exchangesOf('reserve'), ['open', 'one vote', 'five votes'])
  })

  it('have their key stored before it is handed in, and an earlier one counts if the newest has not arrived', async () => {
    const values = new Map<string, string>()
    const storage = {
      getItem: (name: string) => values.get(name) ?? null,
      setItem: (name: string, value: string) => void values.set(name, value),
    } as Storage
    const keys = openKeys(() => storage)
    const session = {
      voter: async () => ({
        ballotOf: async ({ credential }: { readonly credential: string }): Promise<VoterStatus> => ({
          election: 'the election',
          phase: 'frozen',
          status: 'frozen',
          height: 1,
          time: 1,
          isOnRoll: credential === 'second',
          isStruckOff: false,
        }),
      }),
    }
    const state = { keys, session, election: { uuid: 'the election' } } as unknown as EnrolmentState
    const prepared = (credential: string, cast: PreparedExchange['cast']): PreparedExchange => ({
      exchange: 'first',
      election: 'the election',
      closesAt: 1,
      wasExchanged: false,
      credential,
      cast,
    })
    for (const code of ['first', 'second', 'third']) {
      const lost = prepared(code, async () => {
        assert.equal(keys.of('the election')?.code, code)
        throw new Error('the connection is lost')
      })
      await assert.rejects(exchangeLetter(state, lost))
    }
    const key = keys.of('the election')!
    assert.equal(key.letter?.receipt, undefined)
    assert.equal((await fetchKeyStatus(state, key))?.isOnRoll, false)
    await findUnconfirmed(state)
    assert.deepEqual([keys.of('the election')?.code, state.earlierKey?.code], ['third', 'second'])
    await exchangeLetter(
      state,
      prepared('fourth', async () => ({ tracker: 'T', receipt: 'proof', height: 1 })),
    )
    assert.equal(keys.of('the election')?.letter?.receipt, 'proof')
    // After a slow look-up, only the voter's decision names the other exchange.
    const naming = prepared('fifth', async (_, options) => ({
      tracker: 'T',
      receipt: `for ${options?.replaces}`,
      height: 1,
    }))
    await exchangeLetter(state, naming, 'other')
    const { receipt, wasExchanged } = keys.of('the election')!.letter!
    assert.deepEqual([receipt, wasExchanged], ['for other', true])
  })
})
