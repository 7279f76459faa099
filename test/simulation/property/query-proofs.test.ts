/**
 * The proofs that answer a client's questions, as they travel: each convinces of what the state holds, also
 * that something is not there, and none of anything else, wherever a bit of it was flipped (T26).
 */
import { strict as assert } from 'node:assert'
import { randomInt } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { toHex } from '../../../core/base/bytes.ts'
import { type CodedError, type Result, unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { proveNoElection } from '../../../core/ledger/proofs/absence.ts'
import {
  type BallotQuestion,
  proveBallot,
  proveBoardGrowth,
  proveElection,
  proveSummary,
} from '../../../core/ledger/proofs/queries.ts'
import {
  decodeBallotProof,
  decodeBoardGrowthProof,
  decodeElectionProof,
  decodeSummaryProof,
  encodeBallotProof,
  encodeBoardGrowthProof,
  encodeElectionProof,
  encodeSummaryProof,
} from '../../../core/ledger/proofs/queries-ssz.ts'
import { verifyNoElections } from '../../../core/ledger/proofs/verify-absence.ts'
import {
  verifyBallot,
  verifyBoardGrowth,
  verifyElection,
  verifySummary,
} from '../../../core/ledger/proofs/verify-queries.ts'
import { type State, stateRoot } from '../../../core/ledger/state/state.ts'
import {
  aBallot,
  aChain,
  aDraft,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  recordOf,
} from '../../support/ledger/ledger-builders.ts'

const VOTERS = 7
/** Answers have 60,000 bytes, and the same fields again and again: one byte in so many is changed. */
const STEP = 7
const { uuid } = aDraft()
const OTHER = 'Second1Bridge2'

/**
 * Voters 1, 3 and 5 are on the roll, which has voters before, between and behind them; 1 has voted twice, 3
 * once.
 */
const everybody: readonly RollEntry[] = [...aRoll(VOTERS)].sort((a, b) =>
  compareCredentials(a.credential, b.credential),
)
const voterOf = (place: number): number =>
  aRoll(VOTERS).findIndex(({ credential }) => toHex(credential) === toHex(everybody[place]!.credential))
const chain = aChain()
extend(chain, [])
const empty = chain.state
const onRoll = [1, 3, 5].map((place) => everybody[place]!)
const parts = aPreparation(chain.networkId, aDraft(), onRoll)
const late = { uuid: OTHER, opensAt: aDraft().closesAt, closesAt: aDraft().closesAt + 1000 }
extend(chain, [
  aPreparation(chain.networkId, aDraft(late), aRoll(1)).draft,
  parts.draft,
  ...parts.keys,
  ...parts.chunks,
  ...parts.signatures,
])
extend(chain, [], recordOf(chain, uuid).draft.opensAt)
const opened = chain.state
const ballots = [
  aBallot(beleniosOf(chain, uuid), voterOf(1)),
  aBallot(beleniosOf(chain, uuid), voterOf(3)),
  aBallot(beleniosOf(chain, uuid), voterOf(1), [[1, 0]], 'newer'),
]
for (const ballot of ballots) extend(chain, [cast(ballot)])
const { state } = chain
const IDS = ballots.map(ballotId)
const NOBODY = 'Nobody1Bridge3'

type Answer = Result<unknown, CodedError<string>>

function unwrapped<T>(result: Result<T, CodedError<string>>): T | undefined {
  return result.ok ? result.value : undefined
}

/** One question: its answer's bytes, and what they prove under a root. */
interface Question {
  readonly name: string
  readonly bytes: (state: State) => Uint8Array
  readonly verify: (bytes: Uint8Array, root: Uint8Array) => Answer
}

function after<T>(decoded: Result<T, CodedError<string>>, verify: (value: T) => Answer): Answer {
  return decoded.ok ? verify(decoded.value) : decoded
}

const ballotQuestion = (question: BallotQuestion): Question => ({
  name: 'ballot',
  bytes: (of) => encodeBallotProof(proveBallot(of, question)),
  verify: (bytes, root) => after(decodeBallotProof(bytes), (proof) => verifyBallot(root, question, proof)),
})

const earlier = recordOf({ ...chain, state: opened }, uuid)
const QUESTIONS: readonly Question[] = [
  ...[uuid, OTHER, NOBODY].flatMap((of): readonly Question[] => [
    {
      name: `election ${of}`,
      bytes: (at) => encodeElectionProof(proveElection(at, of)),
      verify: (bytes, root) => after(decodeElectionProof(bytes), (proof) => verifyElection(root, of, proof)),
    },
    {
      name: `summary ${of}`,
      bytes: (at) => encodeSummaryProof(proveSummary(at, of)),
      verify: (bytes, root) => after(decodeSummaryProof(bytes), (proof) => verifySummary(root, of, proof)),
    },
    {
      name: `growth ${of}`,
      bytes: (at) => encodeBoardGrowthProof(proveBoardGrowth(at, of, 0)),
      verify: (bytes, root) =>
        after(decodeBoardGrowthProof(bytes), (proof) => verifyBoardGrowth(root, of, earlier, proof)),
    },
    ballotQuestion({ uuid: of, ballotId: sha256('no ballot'), credential: everybody[2]!.credential }),
  ]),
  ...IDS.map((id) => ballotQuestion({ uuid, ballotId: id })),
  ...everybody.map(({ credential }) => ballotQuestion({ uuid, credential })),
]

describe('an answer', () => {
  const root = stateRoot(state)
  const about = (question: Omit<BallotQuestion, 'uuid'>, of: State = state) =>
    unwrap(
      verifyBallot(
        stateRoot(of),
        { uuid, ...question },
        unwrap(decodeBallotProof(encodeBallotProof(proveBallot(of, { uuid, ...question })))),
      ),
    )

  it('says of each credential whether it is on the roll and which ballot counts', () => {
    const counted = everybody.map(({ credential }) => about({ credential })?.counting)
    const counts = counted.map((counting) => counting && toHex(counting.ballotId))
    const [none, zeros] = [undefined, '00'.repeat(32)]
    assert.deepEqual(counts, [none, toHex(IDS[2]!), none, toHex(IDS[1]!), none, zeros, none])
  })

  it('says of each ballot whether it is on the board and where', () => {
    const places = [...IDS, sha256('no ballot')].map((id) => about({ ballotId: id })?.onBoard?.position)
    assert.deepEqual(places, [0, 1, 2, undefined])
    assert.equal(about({ ballotId: IDS[0]! }, opened)?.onBoard, undefined)
  })

  it('says that there is no such election, or no election at all', () => {
    const proof = proveNoElection(empty, NOBODY)!
    assert.ok(verifyNoElections(stateRoot(empty), proof).ok)
    assert.equal(proveNoElection(state, uuid), undefined)
    assert.equal(verifyNoElections(root, proveNoElection(state, NOBODY)!).ok, false)
    assert.equal(unwrap(verifyElection(root, NOBODY, proveElection(state, NOBODY))), undefined)
    assert.equal(unwrap(verifySummary(stateRoot(empty), uuid, proveSummary(empty, uuid))), undefined)
  })

  it('says of an election without a roll that nobody is on it', () => {
    const question = { uuid: OTHER, credential: everybody[1]!.credential }
    const standing = unwrap(verifyBallot(root, question, proveBallot(state, question)))
    assert.equal(standing?.election.uuid, OTHER)
    assert.equal(standing.counting, undefined)
  })

  it('has the turnout in its summary', () => {
    const summary = unwrap(verifySummary(root, uuid, proveSummary(state, uuid)))!
    const { phase, ballots: cast, voted, votedWeight, roll } = summary
    assert.deepEqual([phase, cast, voted, votedWeight, roll?.voters], ['open', 3, 2, 2n, 3])
  })

  it('shows how a board grew since any earlier one, and that another one is not its beginning', () => {
    const said = (of: typeof earlier) =>
      unwrap(verifyBoardGrowth(root, uuid, of, proveBoardGrowth(state, uuid, of.ballots)))
    for (const of of [earlier, recordOf(chain, uuid)]) assert.equal(said(of)?.doesExtend, true)
    assert.equal(said({ ...earlier, ballotsRoot: sha256('another') })?.doesExtend, false)
    assert.equal(said({ ...earlier, ballots: 4 })?.doesExtend, false)
  })

  it('T26 of another question, another election or another state proves nothing', () => {
    const answers = QUESTIONS.map(({ bytes }) => bytes(state))
    for (const [i, { verify, name }] of QUESTIONS.entries())
      for (const [j, bytes] of answers.entries()) {
        const isSame = toHex(bytes) === toHex(answers[i]!) || QUESTIONS[j]!.name === 'growth'
        if (i === j) assert.ok(verify(bytes, root).ok, name)
        else if (!isSame && !name.startsWith('ballot')) assert.equal(verify(bytes, root).ok, false, name)
        assert.equal(verify(bytes, stateRoot(opened)).ok, false, name)
      }
  })

  it('T26 about one ballot or voter proves nothing about another', () => {
    const all: readonly BallotQuestion[] = [
      ...IDS.map((id) => ({ uuid, ballotId: id })),
      ...everybody.map(({ credential }) => ({ uuid, credential })),
    ]
    for (const asked of all)
      for (const answered of all) {
        const said = unwrapped(verifyBallot(root, asked, proveBallot(state, answered)))
        const right = unwrapped(verifyBallot(root, asked, proveBallot(state, asked)))
        assert.ok(said === undefined || isDeepStrictEqual(said, right))
        if (asked !== answered && right?.onBoard) assert.equal(said, undefined)
      }
  })

  it('T26 proves no absence of what is there', () => {
    const absent = { ballotId: sha256('no ballot'), credential: everybody[2]!.credential }
    const proof = proveBallot(state, { uuid, ...absent })
    for (const question of [
      ...IDS.map((id) => ({ ...absent, ballotId: id })),
      ...onRoll.map(({ credential }) => ({ ...absent, credential })),
    ])
      assert.equal(verifyBallot(root, { uuid, ...question }, proof).ok, false)
    const { outline, ...rest } = proof
    assert.equal(verifyBallot(root, { uuid, ...absent }, rest).ok, false)
    const { absence } = proveElection(state, NOBODY)
    assert.equal(verifyElection(root, uuid, { absence: absence! }).ok, false)
    assert.equal(verifyElection(root, uuid, {}).ok, false)
    assert.ok(outline)
  })

  it('T26 has no neighbour that the end of a roll cannot have', () => {
    const last = everybody.at(-1)!.credential
    const { notOnRoll: atEnd, ...rest } = proveBallot(state, { uuid, credential: last })
    const behind = atEnd!.before!
    assert.ok(verifyBallot(root, { uuid, credential: last }, { ...rest, notOnRoll: atEnd! }).ok)
    assert.equal(
      verifyBallot(root, { uuid, credential: last }, { ...rest, notOnRoll: { ...atEnd!, behind } }).ok,
      false,
    )
  })

  it('T26 is refused with a bit of any byte of it flipped', () => {
    // Each run takes other bytes.
    const first = randomInt(STEP)
    for (const { name, bytes, verify } of QUESTIONS) {
      const answer = bytes(state)
      for (let place = first; place < answer.length; place += STEP) {
        const flipped = answer.with(place, answer[place]! ^ (1 << (place % 8)))
        assert.equal(verify(flipped, root).ok, false, `${name}, byte ${place}`)
      }
    }
  })

  it('stays small', () => {
    for (const { name, bytes } of QUESTIONS)
      if (!name.startsWith('election'))
        assert.ok(bytes(state).length < 6000, `${name}: ${bytes(state).length}`)
  })
})
