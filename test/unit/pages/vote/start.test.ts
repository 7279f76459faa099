/** What the first screen offers to a voter, whatever servers, links and other drafts claim. */

import { strict as assert } from 'node:assert'
import { TEXTS } from '../../../../apps/locales/compiled/vote.ts'
import { TEXTS as ENROLMENT_TEXTS } from '../../../../apps/locales/compiled/vote-enrolment.ts'
import { codeOf, PageError } from '../../../../apps/pages/parts/errors.ts'
import { writeTime } from '../../../../apps/pages/parts/times.ts'
import type { VoterKey } from '../../../../apps/pages/vote/enrolment/keys.ts'
import {
  findReserveOpening,
  prepareLetter,
  refreshLetters,
} from '../../../../apps/pages/vote/enrolment/letters.ts'
import { queryServers } from '../../../../apps/pages/vote/enrolment/log-in.ts'
import { hasExchange } from '../../../../apps/pages/vote/enrolment/needed.ts'
import { explainLetterError } from '../../../../apps/pages/vote/enrolment/screens/letter.ts'
import { drawEnrolmentStart } from '../../../../apps/pages/vote/enrolment/screens/start.ts'
import type { EnrolmentState } from '../../../../apps/pages/vote/enrolment/state.ts'
import { drawStart } from '../../../../apps/pages/vote/screens/start.ts'
import type { VoterSession } from '../../../../apps/pages/vote/session.ts'
import type { DeskNotice } from '../../../../client/api/enrolment-messages.ts'
import { exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { aVoterOf } from '../../../support/client/chain-voter.ts'
import { draftExchanges } from '../../../support/ledger/exchanges.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { draftBy } from '../../../support/ledger/offices.ts'
import { aState } from '../../../support/pages/enrolment-state.ts'
import { withDocument } from '../../../support/pages/page-parts.ts'

const election = 'election'
const OPEN = { election, opensAt: 0, closesAt: Date.UTC(9000), provider: 'P' }

describe('the start of an election, for a voter with a letter', () => {
  withDocument()

  const shows = (state: EnrolmentState, text: string): boolean =>
    JSON.stringify(drawEnrolmentStart(state)).includes(`"${text}"`)

  function duringExchange(notice?: Partial<DeskNotice>): EnrolmentState {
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
      await queryServers(state)
      assert.equal(shows(state, 'exchange'), true)
    })

  it('offers the exchange while a server delays its answer', () => {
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

  it('shows the way to the exchange if a server has said "enrolled"', () => {
    const state = duringExchange()
    state.keys.keep(lured as unknown as VoterKey)
    assert.equal(shows(state, ENROLMENT_TEXTS.haveLetter), true)
  })

  it('offers to type a code if a server has said "enrolled" for a key that is not on the roll', () => {
    const status = { isOnRoll: false, isStruckOff: false }
    const state = {
      ...aState([], {}),
      election: { uuid: election, phase: 'open', opensAt: 0 },
      status,
    } as EnrolmentState
    state.keys.keep(lured as unknown as VoterKey)
    assert.equal(shows(state, 'other-code'), true)
  })
})

type Exchange = Parameters<typeof findReserveOpening>[0][number]

const LATER = Date.UTC(2040, 0, 5)
const anExchange = (phase: Exchange['phase'], opensAt = 1): Exchange => ({
  uuid: phase,
  phase,
  opensAt,
  closesAt: opensAt + 1,
})

/** Each exchange refuses the code with the error that is its name. */
function aRefusingState(names: readonly string[], exchanges: readonly Exchange[] = []): EnrolmentState {
  const client = {
    exchanges: async () => exchanges,
    prepareExchange: ({ election }: { readonly election: PageError['code'] }) =>
      Promise.reject(new PageError(election, 'refused')),
  }
  const session = {
    voter: async () => client,
    texts: () => TEXTS,
    language: () => 'en',
    time: (at: number) => writeTime('en', at),
  }
  return { session, election: { uuid: 'E' }, letters: { kind: 'open', exchanges: names } } as never
}

describe("the code in a link: a stranger's link to the voters' page", () => {
  withDocument()

  it('does not hide the key on the device behind its own code', () => {
    const offersKey = (typed: string): boolean => {
      const session = {
        election: { uuid: 'E', name: 'N', description: '', phase: 'open', opensAt: 0, closesAt: 1 },
        enrolment: { start: () => undefined, end: () => undefined, voting: () => ({ code: 'own' }) },
        memory: { typed, isFromLink: true },
        ownBallots: { of: () => undefined },
        texts: () => TEXTS,
        language: () => 'en',
        time: (at: number) => writeTime('en', at),
      }
      return JSON.stringify(drawStart(session as unknown as VoterSession)).includes('"own-key"')
    }
    assert.deepEqual(['other', 'own'].map(offersKey), [true, false])
  })

  it("cannot hide the answer of the voter's exchange behind that of another group", async () => {
    for (const [reason, other] of [
      ['no-peer', 'not-open'],
      ['struck-off', 'not-open'],
      ['not-open', 'unknown-credential'],
    ] as const)
      for (const order of [
        [reason, other],
        [other, reason],
      ])
        assert.equal(await prepareLetter(aRefusingState(order), 'code').catch(codeOf), reason)
  })

  it('does not give an exchange to an election that has none', async () => {
    const open = { uuid: 'E', phase: 'open' } as const
    assert.equal(await hasExchange(open, async () => [], true), false)
    assert.equal(await hasExchange(open, async () => [anExchange('tallied') as never], true), true)
  })

  it('leaves the date of the reserve to a voter who has compared the code with the letter', async () => {
    const exchanges = [anExchange('abandoned'), anExchange('open'), anExchange('frozen', LATER)]
    const state = aRefusingState(['not-open', 'unknown-credential'], exchanges)
    const said = await explainLetterError(
      state,
      await prepareLetter(state, 'code').catch((error: unknown) => error),
    )
    assert.equal(said(), `${TEXTS.notExchangeable} ${TEXTS.ifSameLater({ time: writeTime('en', LATER) })}`)
  })

  it('gets no date for a reserve that is not needed, or whose time has come', () => {
    const reserve = anExchange('draft', LATER)
    assert.equal(findReserveOpening([anExchange('tallied'), reserve]), undefined)
    assert.equal(findReserveOpening([anExchange('abandoned'), anExchange('open', LATER), reserve]), undefined)
  })
})

/** Another administrator drafts an ordinary election that opens soon. */
function draftForeign(chain: TestChain, uuid: string): void {
  const { time } = chain.state.head
  const draft = aDraft({ uuid, opensAt: time + 5000, closesAt: time + 6000 })
  extend(chain, [draftBy(chain, draft, 'administrator 2')])
}

/** What the voters' page learns about an election. */
async function seenByPage(chain: TestChain, uuid: string) {
  const voter = await aVoterOf(chain)
  try {
    const election = await voter.election(uuid)
    const state = { election, session: { voter: async () => voter } } as unknown as EnrolmentState
    await refreshLetters(state)
    const marked = (await voter.elections()).filter(({ exchangeFor }) => exchangeFor !== undefined)
    return {
      letters: state.letters,
      marked: marked.map((one) => one.uuid),
      election,
      exchanges: await voter.exchanges(uuid),
    }
  } finally {
    await voter.close()
  }
}

describe('the exchanges of an election: a draft of another administrator', () => {
  it('does not take the place of the exchange for which voters have letters', async () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const { election, exchanges } = draftExchanges(chain)
    draftForeign(chain, exchangeUuid(election.uuid, exchanges.length))
    const seen = await seenByPage(chain, election.uuid)
    const { uuid, opensAt, closesAt } = exchanges[0]!
    assert.deepEqual(seen.letters, { kind: 'early', opensAt, closesAt, exchanges: [uuid] })
    assert.deepEqual(
      seen.marked,
      exchanges.map((one) => one.uuid),
    )
    assert.equal(await hasExchange(seen.election, async () => seen.exchanges), true)
  })

  it('gives no exchange to an election that has none, and stays in the list', async () => {
    const chain = aChain(aGenesis({ administrators: 2 }))
    const { time } = chain.state.head
    const plain = aDraft({ opensAt: time + 1_000_000, closesAt: time + 2_000_000 })
    extend(chain, [aPreparation(chain.networkId, plain, aRoll(3)).draft])
    draftForeign(chain, exchangeUuid(plain.uuid, 0))
    const seen = await seenByPage(chain, plain.uuid)
    assert.deepEqual([seen.letters, seen.marked], [undefined, []])
    assert.equal(await hasExchange(seen.election, async () => seen.exchanges), false)
  })
})
