import { strict as assert } from 'node:assert'
import type { NetworkEvent } from '../../../client/api/events.ts'
import { streamEvents } from '../../../client/records/follow-events.ts'
import { readRecords } from '../../../client/records/read.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { MAX_LIVE_ELECTIONS } from '../../../core/ledger/limits.ts'
import { RANGE_RECORDS, type RecordRangeProof } from '../../../core/ledger/proofs/record-range.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { flipped, type PeerLies } from '../../support/client/certified-peers.ts'
import { RecordedChain, withoutMotions } from '../../support/client/listeners.ts'
import { agreed, atSecond, frozenPoll, frozenWith, RANGE } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import * as ends from '../../support/ledger/endings.ts'
import { aChange, changeOffices, upgradeTo } from '../../support/ledger/governance-builders.ts'
import * as ledger from '../../support/ledger/ledger-builders.ts'
import { fill, numberedDrafts } from '../../support/ledger/many-drafts.ts'
import { aTalliedMix } from '../../support/ledger/mixing-builders.ts'
import { RECONCILING } from '../../support/ledger/reconciled.ts'
import { aClosedCount, aFinding, workInTurn } from '../../support/ledger/review-builders.ts'
import { accepting, DISCLOSED, openWithRoll } from '../../support/ledger/secrecy.ts'

const { extend, runUntil } = ledger
const uuidOf = (seed: string): string => createUuid(ledger.seededRandom(seed))
const typesOf = (events: readonly NetworkEvent[]): string => events.map(({ type }) => type).join(' ')

function aRecording(genesis: Parameters<typeof ledger.aGenesis>[0] = {}): RecordedChain {
  return new RecordedChain(ledger.aChain(ledger.aGenesis({ noticeBlocks: 2, ...genesis })))
}

/** Returns the events of a listener that reads every block and is cut off after each event, and checks them. */
async function hearAll(recorded: RecordedChain): Promise<readonly NetworkEvent[]> {
  const heard = await recorded.replay(
    () => 1,
    () => true,
  )
  assert.deepEqual(
    await recorded.replay(
      () => 1,
      () => false,
    ),
    heard,
  )
  recorded.assertWitnessed(heard)
  return heard
}

/** Holds an election that is reopened once, while a registrar is replaced. */
function aDeclaredElection(): { readonly recorded: RecordedChain; readonly uuid: string } {
  const recorded = aRecording()
  const { chain } = recorded
  const uuid = frozenWith(chain, aDraftWith({ provisions: { closing: RANGE, release: true } }))
  runUntil(chain, atSecond(10))
  ends.castVotes(chain, uuid, 0, 1)
  changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
  ends.castVotes(chain, uuid, 2)
  // Only an outage allows a reopening.
  extend(chain, [], atSecond(120))
  extend(chain, agreed(chain, uuid, { kind: 'move', from: atSecond(20), to: atSecond(130) }))
  runUntil(chain, atSecond(130))
  ends.agreeOn(chain, uuid, ends.RELEASE)
  extend(chain, [])
  for (const name of ['validator 1', 'validator 2']) ends.decryptBy(chain, uuid, [name])
  ends.agreeOn(chain, uuid, ends.declaring())
  return { recorded, uuid }
}

describe('the events of a network', () => {
  it("are the same live, after cuts and later, and lie in the blocks of the election's acts", async () => {
    const { recorded, uuid } = aDeclaredElection()
    const heard = await hearAll(recorded)

    assert.equal(typesOf(heard), 'drafted opened left joined closed changed opened closed counted declared')
    assert.deepEqual(withoutMotions(await (await recorded.listen())()), heard)
    const { acts, blocks } = await readRecords(await recorded.connect({}), uuid)
    const timeOf = (kind: string) =>
      blocks.find(({ height }) => height === acts.find((act) => act.kind === kind)?.height)?.time
    assert.deepEqual(heard.at(-2), {
      ...{ type: 'counted', voted: 3, subject: uuid, name: 'The bridge', time: timeOf('tallied') },
      organiser: toHex(ledger.keyOf('administrator 1')),
      cursor: `${toHex(recorded.chain.networkId).slice(0, 16)}-${timeOf('tallied')}-1-9000000`,
    })
    assert.deepEqual([heard[0]!.time, heard.at(-1)!.time], ['draft', 'declared'].map(timeOf))
  })

  it('reach a loop with a turnout at its start and at each change, and end with its signal', async () => {
    const recorded = aRecording()
    const uuid = ledger.anOpenElection(recorded.chain)
    const stop = new AbortController()
    const heard: string[] = []
    const loop = async (): Promise<void> => {
      for await (const event of streamEvents(await recorded.connect({}), {
        after: 'now',
        signal: stop.signal,
      })) {
        heard.push(event.type === 'turnout' ? `${event.voted} of ${event.voters}` : event.type)
        if (heard.length === 1) ends.castVotes(recorded.chain, uuid, 0, 1)
        else if (heard.length === 2) ledger.closeElection(recorded.chain, uuid)
        else stop.abort()
      }
    }
    await assert.rejects(loop(), { name: 'AbortError' })
    assert.deepEqual(heard, ['0 of 3', '2 of 3', 'closed'])
  })

  it('have a turnout although a block comes between two ranges, but none before its opening', async () => {
    const recorded = aRecording()
    const { chain } = recorded
    fill(chain, numberedDrafts(0, RANGE_RECORDS, { opensAt: atSecond(500), closesAt: atSecond(600) }))
    frozenWith(chain, aDraftWith({ provisions: {} }))
    const listenWhile = async (second: number): Promise<readonly NetworkEvent[]> => {
      const records = (proof: RecordRangeProof): RecordRangeProof => {
        if (proof.end === RANGE_RECORDS) extend(chain, [], atSecond(second))
        return proof
      }
      return (await recorded.listen({ after: 'now' }, [{ records }]))()
    }

    assert.deepEqual(await listenWhile(10), [])
    assert.deepEqual(
      (await listenWhile(11)).map(({ type, time }) => [type, time]),
      [['turnout', atSecond(11)]],
    )
  })

  it('have each upgrade, and the elections of an old protocol version', async () => {
    const recorded = aRecording({ protocolVersion: 3 })
    const { chain } = recorded
    const uuid = ledger.anOpenElection(chain)
    for (const version of [4, 5]) upgradeTo(chain, version)
    ledger.closeElection(chain, uuid)
    ends.decryptBy(chain, uuid)

    const heard = await recorded.replay(
      () => 1,
      () => true,
    )
    assert.equal(typesOf(heard), 'drafted opened upgraded upgraded closed counted')
    assert.deepEqual(withoutMotions(await (await recorded.listen())()), heard)
    const upgrades = chain.blocks.filter(
      ({ header }, i) => header.version !== chain.blocks[i - 1]?.header.version,
    )
    assert.deepEqual(
      heard.flatMap((event) => (event.type === 'upgraded' ? [[event.version, event.time]] : [])),
      upgrades.slice(1).map(({ header }) => [header.version, header.time]),
    )
  })

  it('have each failure once, although an outage delays one behind later events', async () => {
    const recorded = aRecording()
    const { chain } = recorded
    extend(chain, [draftBy(chain, ledger.aDraft({ uuid: uuidOf('without keys') }))])
    const uuid = frozenWith(chain, aDraftWith({ provisions: { leastBallots: 3, releaseMs: 60_000 } }))
    runUntil(chain, atSecond(10))
    ends.castVotes(chain, uuid, 0)
    runUntil(chain, atSecond(20))
    extend(chain, [], atSecond(75))
    runUntil(chain, atSecond(81))
    changeOffices(chain, aChange('registrar', { joining: 'registrar 4' }))
    for (let second = 84; second < 140; second += 4) extend(chain, [], atSecond(second))

    assert.equal(typesOf(await hearAll(recorded)), 'drafted drafted failed opened closed joined failed')
    assert.equal(
      typesOf(await (await recorded.listen())()),
      'drafted drafted failed opened closed failed decided joined',
    )
  })

  it('have the failure of a large count of protocol version 4, although later events came first', async () => {
    const count = aClosedCount(4)
    const recorded = new RecordedChain(count.chain)
    fill(count.chain, numberedDrafts(0, 1, { opensAt: atSecond(500), closesAt: atSecond(600) }))
    const read = await recorded.listen()
    const { cursor } = (await read()).at(-1)!

    extend(
      count.chain,
      [1, 2, 3].map((number) => aFinding(count, number)),
    )
    for (const listener of [read, await recorded.listen({ after: cursor })])
      assert.deepEqual([await listener(), await listener()].map(typesOf), ['failed', ''])
  })

  for (const { name, play } of DISCLOSED.slice(0, 2))
    it(`have both counts if ${name}`, async () => {
      const recorded = aRecording()
      play(recorded.chain)
      const heard = await hearAll(recorded)
      assert.deepEqual(
        heard.flatMap((event) => (event.type === 'counted' ? event.voted : [])),
        [0, 2],
      )
      assert.deepEqual(withoutMotions(await (await recorded.listen())()), heard)
    })

  it('go on after sealed paper ballots are opened, although the count does not begin again', async () => {
    const recorded = aRecording()
    const { chain } = recorded
    const { uuid } = ledger.aDraft()
    openWithRoll(chain, RECONCILING, { weights: [1n, 1n] })
    ends.strikeOff(chain, uuid, 1)
    ledger.closeElection(chain, uuid)
    const totals = { ballots: 0, counts: [[0n, 0n]], sealed: { ballots: 1, weight: 1n } }
    ends.agreeOn(chain, uuid, { kind: 'totals', totals })
    ends.releaseAndCount(chain, uuid)
    extend(chain, accepting(chain, uuid))

    assert.equal(typesOf(await (await recorded.listen())()), 'drafted opened closed counted')
  })

  it('close a meeting whose roster is cancelled', async () => {
    const recorded = aRecording()
    const uuid = frozenWith(recorded.chain, ends.meetingDraft(recorded.chain, 0))
    ends.agreeOn(recorded.chain, uuid, ends.CANCEL)
    assert.equal(typesOf(await (await recorded.listen())()), 'drafted closed')
  })

  it("are filtered by organiser, and by a poll with its copies but without a stranger's election", async () => {
    const recorded = aRecording({ administrators: 2 })
    const { chain } = recorded
    const drafts = ends.electorateDrafts(chain, {})
    const [first, second] = frozenPoll(chain, drafts)
    const poll = pollIdIn(first!)!
    const [stranger] = numberedDrafts(0, 1, {}, 'administrator 2')
    fill(chain, [{ ...stranger!, draft: ledger.aDraft({ uuid: `${poll}zz` }) } as never])
    ends.agreeOn(chain, second!, ends.CANCEL)
    extend(chain, [
      draftBy(
        chain,
        aDraftWith({ provisions: {}, corrects: second! }, { name: drafts[1]!.name, uuid: uuidOf('copy') }),
      ),
    ])
    runUntil(chain, atSecond(11))
    const hear = async (options: object): Promise<string[]> => {
      const names = { [first!]: 'first', [second!]: 'second', [uuidOf('copy')]: 'copy' }
      const events = await recorded.replay(
        () => 2,
        () => true,
        options,
      )
      return events.map(({ subject, type }) => `${names[subject] ?? 'stranger'} ${type}`)
    }

    const ofSecond = ['second drafted', 'second cancelled', 'copy drafted', 'copy failed']
    assert.deepEqual(await hear({ election: second }), ofSecond)
    const ofPoll = ['first drafted', 'first opened', 'stranger drafted', ...ofSecond]
    assert.deepEqual((await hear({ election: poll })).sort(), ofPoll.sort())
    const organiser = toHex(ledger.keyOf('administrator 2'))
    assert.deepEqual(await hear({ organiser }), ['stranger drafted', 'stranger failed'])
  })

  it('have the cancellation of an electorate that came before the last draft of its poll', async () => {
    const recorded = aRecording({ administrators: 2, protocolVersion: 5 })
    const { chain } = recorded
    const [first, second] = ends.electorateDrafts(chain, {})
    const election = pollIdIn(first!.uuid)!
    extend(chain, [draftBy(chain, first!)])
    const [stranger] = numberedDrafts(0, 1, {}, 'administrator 2')
    const draft = ledger.aDraft({ uuid: `${election}zz`, name: first!.name })
    fill(chain, [{ ...stranger!, draft } as never])
    ends.agreeOn(chain, first!.uuid, ends.CANCEL)
    extend(chain, [draftBy(chain, second!)])
    runUntil(chain, atSecond(11))

    const live = await recorded.replay(
      () => 1,
      () => false,
      { election },
    )
    assert.equal(typesOf(live), 'drafted drafted cancelled drafted failed')
    assert.deepEqual(await (await recorded.listen({ election }))(), live)
  })

  it('match one value of each filter', async () => {
    const recorded = aRecording({ administrators: 2 })
    const times = { opensAt: atSecond(500), closesAt: atSecond(600) }
    fill(recorded.chain, [...numberedDrafts(0, 3, times), ...numberedDrafts(3, 1, times, 'administrator 2')])
    const hear = async (options: object) =>
      (await (await recorded.listen(options))()).map(({ subject }) => subject)
    const all = await hear({})
    const organiser = [1, 2].map((n) => toHex(ledger.keyOf(`administrator ${n}`)))

    assert.deepEqual(await hear({ election: all.slice(1), organiser }), all.slice(1))
    assert.deepEqual(await hear({ election: all.slice(1), organiser: organiser[0] }), all.slice(1, 3))
  })

  it('wait with a warning while the peers are behind the cursor', async () => {
    const recorded = aRecording()
    const { chain } = recorded
    const uuid = ledger.anOpenElection(chain)
    const restored = chain.blocks.length
    ends.castVotes(chain, uuid, 0, 1)
    fill(chain, numberedDrafts(0, 1, { opensAt: atSecond(500), closesAt: atSecond(600) }))
    const after = (await (await recorded.listen())()).at(-1)!.cursor

    recorded.shown = restored
    const warnings: string[] = []
    const onWarning = (line: string): void => {
      warnings.push(line)
      recorded.shown = undefined
    }
    const reader = { ...(await recorded.connect({})), onWarning }
    const events = streamEvents(reader, { after })
    assert.partialDeepStrictEqual((await events.next()).value, { type: 'turnout', voted: 2, cursor: after })
    await events.return(undefined)
    assert.match(warnings.join(), /older than the cursor/)
  })

  it("do not take another poll's copy for an electorate, although its uuid looks so", async () => {
    const recorded = aRecording()
    const { chain } = recorded
    const [first] = frozenPoll(chain, ends.electorateDrafts(chain, {}))
    const poll = pollIdIn(ends.electorateDrafts(chain, {}, [{}, {}, {}])[0]!.uuid)!
    ends.agreeOn(chain, first!, ends.CANCEL)
    frozenWith(chain, aDraftWith({ provisions: {}, corrects: first! }, { uuid: `${poll}zz` }))
    runUntil(chain, atSecond(11))
    assert.equal(typesOf(await (await recorded.listen({ election: poll }))()), '')
  })

  it('refuse a cursor of another network, a text that is no cursor, and peers without their protocol', async () => {
    const recorded = aRecording()
    extend(recorded.chain, [])
    await assert.rejects(recorded.listen({ after: '0123456789abcdef-1-1-1' }), { code: 'wrong-network' })
    const longest = `${toHex(recorded.chain.networkId).slice(0, 16)}-1-1-1${'-1048576'.repeat(MAX_LIVE_ELECTIONS)}`
    await recorded.listen({ after: longest })
    for (const options of [
      { after: '17' },
      { after: `${longest}-1` },
      { election: 'the bridge' },
      { election: [] },
      { organiser: 'Ada' },
    ])
      await assert.rejects(recorded.listen(options), RangeError)

    const refusing: PeerLies = { records: () => assert.fail('the peer refuses') }
    await assert.rejects(streamEvents(await recorded.connect(refusing), {}).next(), { code: 'no-peer' })
    assert.deepEqual(await (await recorded.listen({}, [refusing, {}]))(), [])
  })
})

describe('a peer that lies to a listener', () => {
  type Updates = RecordRangeProof['updates']
  const changing = (change: (updates: Updates) => Updates) => (proof: RecordRangeProof) => ({
    ...proof,
    updates: change(proof.updates),
  })
  /** Each lie gets the records that the listener knows from before. */
  const LIES: Readonly<Record<string, (old: Updates) => (proof: RecordRangeProof) => RecordRangeProof>> = {
    'drops a change': () => changing((updates) => updates.slice(1)),
    'drops a new election': () => changing((updates) => updates.slice(0, -1)),
    'ends the list early': () => (proof) => ({
      ...proof,
      updates: proof.updates.slice(0, 1),
      end: 1,
      last: proof.first,
    }),
    'repeats a change': () => changing((updates) => [updates[0]!, ...updates]),
    'repeats an old record': (old) => changing((updates) => updates.with(0, old[0]!)),
    'reorders elections': () =>
      changing((updates) => updates.map((one) => ({ ...one, index: 2 - one.index }))),
    'invents a turnout': () =>
      changing((all) => all.with(0, { ...all[0]!, bytes: flipped(all[0]!.bytes, 72) })),
    'invents an election': () => (proof) => ({
      ...proof,
      updates: [...proof.updates, { ...proof.updates[2]!, index: 3 }],
      end: 4,
    }),
  }

  for (const [name, lie] of Object.entries(LIES))
    it(`is caught if it ${name}`, async () => {
      const recorded = aRecording()
      const { chain } = recorded
      const uuid = ledger.anOpenElection(chain)
      let old: Updates | undefined
      const liar: PeerLies = {
        records: (proof) => {
          if (proof.end > 1) return lie(old!)(proof)
          old = proof.updates
          return proof
        },
      }
      const [alone, withHonest] = [await recorded.listen({}, [liar]), await recorded.listen({}, [liar, {}])]
      for (const read of [alone, withHonest]) assert.equal(typesOf(await read()), 'drafted opened turnout')

      ends.castVotes(chain, uuid, 0)
      fill(chain, numberedDrafts(0, 2, { opensAt: atSecond(100), closesAt: atSecond(200) }))

      await assert.rejects(alone(), { code: 'untrusted-answer' })
      assert.equal(typesOf(await withHonest()), 'drafted drafted turnout')
      assert.equal(recorded.warnings.filter((line) => line.includes('is left out')).length, 2)
    })

  it('cannot keep a copy out of a filter by sending it before its original', async () => {
    const recorded = aRecording()
    const { chain } = recorded
    const uuid = frozenWith(chain, aDraftWith({ provisions: {} }))
    ends.agreeOn(chain, uuid, ends.CANCEL)
    extend(chain, [draftBy(chain, aDraftWith({ provisions: {}, corrects: uuid }, { uuid: uuidOf('copy') }))])

    const liar: PeerLies = { records: changing((updates) => updates.toReversed()) }
    const read = await recorded.listen({ election: uuid }, [liar, {}])
    assert.equal(typesOf(await read()), 'drafted cancelled drafted')
  })

  it('is caught in a later range of a long list', async () => {
    const recorded = aRecording()
    fill(recorded.chain, numberedDrafts(0, 2 * RANGE_RECORDS + 3))
    const read = await recorded.listen()
    assert.equal((await read()).length, 2 * RANGE_RECORDS + 3)

    const liar: PeerLies = {
      records: (proof) => (proof.end > RANGE_RECORDS ? { ...proof, updates: [] } : proof),
    }
    await assert.rejects((await recorded.listen({}, [liar]))(), { code: 'untrusted-answer' })
  })

  const COUNTS = {
    sums: () => aDeclaredElection().recorded.chain,
    rankings: () => aTalliedMix(2).chain,
    'a large count': async () => (await workInTurn(aClosedCount(), [1, 2, 1, 2])).chain,
  }
  for (const [name, count] of Object.entries(COUNTS))
    it(`cannot move the end of ${name} to an earlier transaction`, async () => {
      const recorded = new RecordedChain(await count())
      const { blocks } = recorded.chain
      const timeOfCount = async (...peers: PeerLies[]) =>
        (await (await recorded.listen({}, peers))()).find(({ type }) => type === 'counted')?.time
      const { height, time } = blocks.at(name === 'sums' ? -2 : -1)!.header

      await assert.rejects(timeOfCount({ countUpTo: height - 1 }), { code: 'untrusted-answer' })
      assert.equal(await timeOfCount({ countUpTo: height - 1 }, {}), time)
    })
})
