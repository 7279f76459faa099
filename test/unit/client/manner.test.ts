/** Every method of `psephos/client` with each kind of id, and with an aborted signal. */
import { strict as assert } from 'node:assert'
import { getEventListeners } from 'node:events'
import { mock } from 'node:test'
import type { Abortable, Voter } from '../../../client/api.ts'
import { PsephosError } from '../../../client/error.ts'
import { LIGHT, takesSignal, VOTER } from '../../../client/library/arguments.ts'
import { createVoterOpener } from '../../../client/library/opener.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { seriesIdIn } from '../../../core/ledger/record/series.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { Transport } from '../../../network/types.ts'
import { aPeer, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { frozenWith } from '../../support/ledger/changes.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { agreeOn, CANCEL, meetingDraft, paperDrafts } from '../../support/ledger/endings.ts'
import { aChain, aDraft, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID, YES } from '../../support/ledger/voters-election.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'

const credential = CREDENTIALS[0]!
const tracker = 'A'.repeat(43)
const desk = 'https://enrol.example.org/'
const COPY = 'Second1Bridge2'
const ORDER = { election: VOTERS_UUID, credential, answers: YES }

/** Opens a voter with one peer in memory. `line` has the protocols of its requests, and can make the peer busy. */
async function aVoter(chain: TestChain, lies: PeerLies = {}, options: Abortable = {}) {
  const hub = createMemoryHub()
  const { address } = await aPeer(hub, 'peer', () => viewOf(chain), lies)
  const line = { requests: [] as string[], isBusy: false, lostRequests: 0, onRequest: () => {} }
  const transport = hub.transport('voter')
  const request = transport.request.bind(transport)
  transport.request = (...all: Parameters<Transport['request']>) => {
    line.requests.push(all[1])
    line.onRequest()
    if (line.isBusy) throw new NetworkError('refused', 'too many requests', undefined, 'busy')
    if (line.lostRequests-- > 0) throw new NetworkError('unreachable', 'closed')
    return request(...all)
  }
  const platform = {
    createTransport: async () => transport,
    openDatabase: () => assert.fail('no store is named'),
    canDial: () => true,
    dials: '',
    sleep: () => new Promise<void>((resolve) => setImmediate(resolve)),
  }
  const genesis = genesisFile(chain.genesis)
  return { line, voter: await createVoterOpener(platform).open({ genesis, peers: [address], ...options }) }
}

async function first<T>(loop: AsyncIterable<T>): Promise<T> {
  for await (const value of loop) return value
  return assert.fail('the loop is empty')
}

function correct(chain: TestChain, uuid: string): void {
  agreeOn(chain, [uuid], CANCEL)
  frozenWith(chain, aDraftWith({ corrects: uuid }, { uuid: COPY }))
}

/** Each kind of id, as a function that puts it on a chain. */
const IDS = {
  election: (chain: TestChain) => frozenWith(chain, aDraft()),
  corrected: (chain: TestChain) => {
    const uuid = frozenWith(chain, aDraftWith({ provisions: { withdrawals: true } }))
    correct(chain, uuid)
    return uuid
  },
  poll: (chain: TestChain) => aTalliedPoll(chain).id,
  papers: (chain: TestChain) => {
    const [uuid = ''] = paperDrafts(chain, { withdrawals: true }).map((draft) => frozenWith(chain, draft))
    correct(chain, uuid)
    return seriesIdIn(uuid)!
  },
  meeting: (chain: TestChain) => seriesIdIn(frozenWith(chain, meetingDraft(chain, 0)))!,
}

type Kind = keyof typeof IDS
const ONE: readonly Kind[] = ['election', 'corrected']
const SERIES: readonly Kind[] = ['papers', 'meeting']
const ALL: readonly Kind[] = [...ONE, 'poll', ...SERIES]

/** The kinds of ids that each method takes, and a call of it. A method without kinds reads no election by id. */
const METHODS: Record<
  string,
  [readonly Kind[], (voter: Voter, id: string, more: Abortable) => Promise<unknown>]
> = {
  election: [[...ONE, ...SERIES], (voter, id, more) => voter.election(id, more)],
  result: [[...ONE, 'poll'], (voter, id, more) => voter.result(id, more)],
  decision: [ALL, (voter, id, more) => voter.decision(id, more)],
  followDecision: [ALL, (voter, id, more) => first(voter.followDecision(id, more))],
  follow: [ONE, (voter, id, more) => first(voter.follow(id, more))],
  poll: [['poll'], (voter, id, more) => voter.poll(id, more)],
  papers: [SERIES, (voter, series, more) => voter.papers({ series, credential, ...more })],
  followMeeting: [
    ['meeting'],
    (voter, series, more) => {
      const stop = new AbortController()
      return voter.followMeeting({
        series,
        credential,
        signal: more.signal ?? stop.signal,
        onChange: () => stop.abort(),
      })
    },
  ],
  exchanges: [ONE, (voter, id, more) => voter.exchanges(id, more)],
  custody: [ONE, (voter, id, more) => voter.custody(id, more)],
  isOnRoll: [ONE, (voter, election, more) => voter.isOnRoll({ election, credential, ...more })],
  lookUp: [ONE, (voter, election, more) => voter.lookUp({ election, credential, ...more })],
  ballotOf: [ONE, (voter, election, more) => voter.ballotOf({ election, credential, ...more })],
  find: [ONE, (voter, election, more) => voter.find({ election, tracker, ...more })],
  prepare: [ONE, (voter, election, more) => voter.prepare({ ...ORDER, election, ...more })],
  cast: [ONE, (voter, election, more) => voter.cast({ ...ORDER, election, ...more })],
  prepareExchange: [ONE, (voter, election, more) => voter.prepareExchange({ election, credential, ...more })],
  prepareLogIn: [[...ONE, 'papers'], (voter, election, more) => voter.prepareLogIn({ election, ...more })],
  returnCodes: [ONE, (voter, election, more) => voter.returnCodes({ election, opening: '', ...more })],
  resume: [[], (voter, election, more) => voter.resume({ election, tracker, ...more })],
  elections: [[], (voter, _, more) => voter.elections(more)],
  currentElections: [[], (voter, _, more) => voter.currentElections(1, more)],
  booklet: [[], (voter, uuid, more) => voter.booklet({ uuid } as never, more)],
  logo: [[], (voter, uuid, more) => voter.logo({ uuid } as never, more)],
  document: [[], (voter, uuid, more) => voter.document({ uuid } as never, 0, more)],
  check: [[], (voter, _, more) => voter.check('', more)],
  readDesk: [[], (voter, _, more) => voter.readDesk(desk, more)],
  takeToken: [[], (voter, _, more) => voter.takeToken({ desk, reference: '', ...more })],
  handIn: [[], (voter, _, more) => voter.handIn({ desks: [desk], entry: '', token: '', ...more })],
  askStanding: [[], (voter, _, more) => voter.askStanding({ desk, entry: '', token: '', ...more })],
  sync: [[], ({ light }, _, more) => light.sync(more)],
  blocks: [[], ({ light }, _, more) => first(light.blocks(more))],
  events: [[], ({ light }, _, more) => first(light.events(more))],
  transactions: [[], ({ light }, _, more) => light.transactions(1, more)],
}

/** Returns the error of a call; undefined if it succeeds. */
function errorOf(call: Promise<unknown>): Promise<PsephosError | undefined> {
  return call.then(
    () => undefined,
    (error) => error,
  )
}

describe('each method of the library', () => {
  it('is in the table, unless it returns at once or closes', () => {
    const others = Object.entries({ ...VOTER, ...LIGHT }).filter(([name]) => !(name in METHODS))
    assert.deepEqual(others.map(([name]) => name).sort(), [
      'close',
      'enrol',
      'head',
      'logInAddress',
      'verify',
    ])
    assert.ok(!others.some(([, shapes]) => takesSignal(shapes)))
  })

  for (const kind of ALL)
    it(`takes the id of the kind "${kind}", or names methods that do`, async () => {
      const chain = aChain()
      const id = IDS[kind](chain)
      await using voter = (await aVoter(chain)).voter
      for (const [name, [kinds, call]] of Object.entries(METHODS)) {
        if (kinds.length === 0) continue
        const error = await errorOf(call(voter, id, {}))
        const what = `${name}: ${error?.message}`
        assert.ok(error === undefined || error instanceof PsephosError, what)
        if (kinds.includes(kind)) {
          assert.doesNotMatch(what, /does not take|there is no election/)
          continue
        }

        assert.equal(error?.code, 'unknown-election', what)
        const named = /does not take. Use one of ([^.]+)/.exec(what)?.[1]?.match(/\w+/g) ?? assert.fail(what)
        for (const other of named) assert.ok(METHODS[other]?.[0].includes(kind), what)
      }
    })

  it('sends nothing if its signal is aborted, and leaves the client open', async () => {
    const { voter, line } = await aVoter(aVotersElection())
    const reason = new Error('no longer needed')
    const signal = AbortSignal.abort(reason)
    for (const [name, [, call]] of Object.entries(METHODS)) {
      const error = await errorOf(call(voter, VOTERS_UUID, { signal }))
      const code = { cast: 'aborted', resume: 'not-final-in-time' }[name]
      if (code !== undefined) assert.deepEqual([error?.code, error?.cause], [code, reason])
      else assert.equal(error, name === 'followMeeting' ? undefined : reason, name)
    }
    assert.deepEqual(line.requests, [])
    await assert.rejects(aVoter(aVotersElection(), {}, { signal }), reason)

    assert.equal((await voter.election(VOTERS_UUID)).status, 'open')
    await voter[Symbol.asyncDispose]()
    await assert.rejects(voter.election(VOTERS_UUID), { code: 'closed' })
  })

  it('goes on after a restart of its peer', async () => {
    const { voter, line } = await aVoter(aVotersElection())
    await voter.election(VOTERS_UUID)
    for (const [name, [, call]] of Object.entries(METHODS)) {
      // These have their own ways to wait, belong to the light client, or ask an enrolment server.
      if (/cast|follow|sync|blocks|transactions|Desk|Token|Standing/.test(name)) continue
      line.lostRequests = 3
      assert.notEqual((await errorOf(call(voter, VOTERS_UUID, {})))?.code, 'no-peer', name)
    }
    await voter.close()
  })

  it('hands in no entry after an abort', async () => {
    await using voter = (await aVoter(aVotersElection())).voter
    const stop = new AbortController()
    const entry = JSON.stringify({ election: VOTERS_UUID, tickets: [] })
    const send = mock.method(globalThis, 'fetch', async () => new Response('{}'))
    const { line, voter: aborted } = await aVoter(aVotersElection())
    try {
      const handing = errorOf(aborted.handIn({ entry, token: 't', desks: [desk], signal: stop.signal }))
      line.onRequest = () => stop.abort()
      assert.equal(await handing, stop.signal.reason)

      // This later call does the same work, so the aborted one is over when it ends.
      await voter.handIn({ entry, token: 't', desks: [desk] })
      assert.equal(send.mock.callCount(), 1)
    } finally {
      send.mock.restore()
      await aborted.close()
    }
  })

  it('stops asking a busy peer when its signal aborts', async () => {
    const { voter, line } = await aVoter(aVotersElection())
    const stop = new AbortController()
    line.isBusy = true
    const reading = errorOf(voter.election(VOTERS_UUID, { signal: stop.signal }))
    while (line.requests.length < 3) await new Promise(setImmediate)
    stop.abort()
    assert.equal(await reading, stop.signal.reason)

    const asked = line.requests.length
    for (let turn = 0; turn < 50; turn++) await new Promise(setImmediate)
    assert.deepEqual([line.requests.length, getEventListeners(stop.signal, 'abort')], [asked, []])
    await voter.close()
  })
})

describe('an id of several elections', () => {
  it("gives a poll's electronic sum, and a series' corrected copy", async () => {
    const chain = aChain()
    const [series, poll] = [IDS.papers(chain), IDS.poll(chain)]
    await using voter = (await aVoter(chain)).voter
    assert.deepEqual(await voter.result(poll), [[6, 3]])

    const { uuid, seriesId, correction } = await voter.election(series)
    assert.deepEqual([uuid, seriesId, correction !== undefined], [COPY, series, true])
    const { corrects = '' } = await voter.election(COPY)
    assert.equal((await voter.election(corrects)).status, 'cancelled')
    await assert.rejects(voter.decision(corrects), {
      code: 'not-tallied',
      message: new RegExp(`copy is ${COPY}`),
    })
  })
})

describe('an aborted cast', () => {
  /** Opens a voter whose peer accepts each ballot, but puts it into a block only if `board.isOpen`. */
  async function aVoterWithBoard() {
    const chain = aVotersElection()
    const board = { isOpen: false }
    const submit: PeerLies['submit'] = (batch) => {
      if (board.isOpen) extend(chain, batch)
      return batch.map(() => ({ code: 'accepted', detail: '' }))
    }
    return { board, ...(await aVoter(chain, { submit })) }
  }

  it('never sends a ballot of which it says that it has not left', async () => {
    const { voter, line } = await aVoterWithBoard()
    const prepared = await voter.prepare(ORDER)
    const stop = new AbortController()
    const casting = prepared.cast(undefined, { signal: stop.signal })
    stop.abort()
    await assert.rejects(casting, { code: 'aborted', message: /has not left/ })
    for (let turn = 0; turn < 50; turn++) await new Promise(setImmediate)
    assert.ok(!line.requests.some((protocol) => /cast|submit/.test(protocol)))
    await voter.close()
  })

  it('names a ballot that may have left, which the voter can resume', async () => {
    const { voter, board } = await aVoterWithBoard()
    const stop = new AbortController()
    const onProgress = ({ step }: { step: string }) => step === 'accepted' && stop.abort()
    const error = await errorOf(voter.cast({ ...ORDER, signal: stop.signal, onProgress }))
    assert.equal(error?.code, 'not-final-in-time')

    board.isOpen = true
    const ballot = { election: VOTERS_UUID, tracker: error.tracker! }
    assert.equal((await voter.resume(ballot))?.tracker, ballot.tracker)
    await voter.close()
  })

  it('returns a receipt that has arrived', async () => {
    const { voter, board } = await aVoterWithBoard()
    board.isOpen = true
    const stop = new AbortController()
    const onProgress = ({ step }: { step: string }) => step === 'final' && stop.abort()
    const { receipt, tracker } = await voter.cast({ ...ORDER, signal: stop.signal, onProgress })
    assert.deepEqual([stop.signal.aborted, voter.verify(receipt).tracker], [true, tracker])
    await voter.close()
  })

  it('remembers an earlier attempt of a prepared ballot, and forgets the signal of its preparation', async () => {
    const { voter, board } = await aVoterWithBoard()
    const preparing = new AbortController()
    const prepared = await voter.prepare({ ...ORDER, signal: preparing.signal })
    preparing.abort()
    const { tracker } = (await errorOf(prepared.cast(0))) ?? {}
    const signal = AbortSignal.abort()
    await assert.rejects(prepared.cast(undefined, { signal }), { code: 'not-final-in-time', tracker })

    board.isOpen = true
    assert.equal((await prepared.cast()).tracker, tracker)
    await voter.close()
  })
})
