import { strict as assert } from 'node:assert'
import { concat, toBase64, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { type Random, randomScalar } from '../../../core/crypto/random.ts'
import { encryptBallot, signBallot } from '../../../core/election/ballots/create-ballot.ts'
import { encryptionBytes, type Opening, recorded } from '../../../core/election/ballots/opening.ts'
import { verifyBallot } from '../../../core/election/ballots/verify-ballot.ts'
import { shareRandomness, verifyOpening } from '../../../core/election/ballots/verify-opening.ts'
import {
  ballotCommitment,
  ballotJson,
  parseUnsignedBallot,
  unsignedBallotJson,
} from '../../../core/election/formats/ballot-json.ts'
import type { Ballot, Election, UnsignedBallot } from '../../../core/election/types.ts'
import { aBallot, anElection, aVoter, replaced, seeded, signedBy } from '../../support/election/builders.ts'

const election = anElection()
const alice = aVoter(election)
const ANSWERS = [
  [1, 0],
  [0, 0, 1, 1],
]
const OTHERS = [
  [0, 1],
  [0, 0, 1, 1],
]

interface Opened extends Opening {
  readonly ballot: UnsignedBallot
}

/** A device that may encrypt other answers than those it was asked for. */
function opened(asked: Opened['answers'], encrypted = asked, random: Random = seeded('device')): Opened {
  const device = recorded(random)
  const { unsigned } = unwrap(encryptBallot(election, alice.publicCredential, encrypted, device.random))
  return { ballot: unsigned, answers: asked, randomness: device.drawn() }
}

function refusal({ ballot, ...opening }: Opened, of: Election = election): string {
  const verified = verifyOpening(of, ballot, opening)
  return verified.ok ? '' : `${verified.error.code}: ${verified.error.detail}`
}

describe('opened ballots', () => {
  it('are encrypted again from the recorded randomness, to the last ciphertext and proof', () => {
    for (const answers of [
      ANSWERS,
      OTHERS,
      [
        [0, 0],
        [1, 0, 0, 0],
      ],
    ])
      assert.equal(refusal(opened(answers)), '')
  })

  it('are those that would have been cast: the signed one has the same commitment in its signature', () => {
    const random = seeded('device')
    const encrypted = unwrap(encryptBallot(election, alice.publicCredential, ANSWERS, random))
    const { ballot } = signBallot(encrypted, alice.secret, random)
    assert.ok(verifyBallot(election, ballot).ok)
    assert.deepEqual(ballot, aBallot(election, alice, ANSWERS, 'device'))
    const { signature } = JSON.parse(ballotJson(ballot)) as { signature: { hash: string } }
    assert.equal(signature.hash, toBase64(ballotCommitment(opened(ANSWERS).ballot)))
  })

  it('T39 convict a device that encrypts another choice, by place and by what it encrypts instead', () => {
    assert.equal(
      refusal(opened(ANSWERS, OTHERS)),
      'other-ballot: question 1: choice 1: the ciphertext encrypts 0, the answer is 1',
    )
    assert.equal(
      refusal(opened(OTHERS, ANSWERS)),
      'other-ballot: question 1: choice 1: the ciphertext encrypts 1, the answer is 0',
    )
  })

  it('T39 convict a device that shows other randomness than it used', () => {
    const { ballot } = opened(ANSWERS, OTHERS)
    const excuse = opened(ANSWERS, ANSWERS, seeded('an excuse'))
    assert.equal(
      refusal({ ...excuse, ballot }),
      'other-ballot: question 1: choice 1: the ciphertext was made with other randomness',
    )
  })

  it('T39 convict a device that hides something in a proof', () => {
    const made = opened(ANSWERS)
    const changed = (change: (answer: Ballot['answers'][number]) => Ballot['answers'][number]): Opened => {
      const answers = replaced(made.ballot.answers, 1, change(made.ballot.answers[1]!))
      return { ...made, ballot: { ...made.ballot, answers } }
    }
    const other = [
      { challenge: 1n, response: 2n },
      { challenge: 3n, response: 4n },
    ]
    const place = (opening: Opened): string => refusal(opening).replace(/ is another .*/, '')
    assert.equal(
      place(
        changed((answer) => ({ ...answer, individualProofs: replaced(answer.individualProofs, 2, other) })),
      ),
      'other-ballot: question 2: the proof of choice 3',
    )
    assert.equal(
      place(changed((answer) => ({ ...answer, overallProof: replaced(answer.overallProof, 0, other[0]!) }))),
      'other-ballot: question 2: the proof of how many were chosen',
    )
    assert.equal(
      place(changed((answer) => ({ ...answer, blankProof: other }))),
      'other-ballot: question 2: the proof of the blank vote',
    )
  })

  it('T39 convict a device that draws the same number twice', () => {
    const stuck = seeded('stuck')(64)
    assert.match(
      refusal(opened(ANSWERS, ANSWERS, () => stuck)),
      /^randomness: the device drew the same number/,
    )
  })

  it('T39 tell that two ballots share randomness, although their answers differ', () => {
    const [one, again] = [opened(ANSWERS), opened(OTHERS)]
    assert.ok(shareRandomness(one.ballot, again.ballot))
    assert.ok(!shareRandomness(one.ballot, opened(ANSWERS, ANSWERS, seeded('fresh')).ballot))
  })

  it('are refused for another election, with answers that break its rules, and with more or less randomness', () => {
    const made = opened(ANSWERS)
    assert.match(refusal(made, anElection({ seed: 'other' })), /^wrong-election: /)
    assert.match(
      refusal({
        ...made,
        answers: [
          [1, 1],
          [0, 0, 1, 1],
        ],
      }),
      /^answers-invalid: question 1: 2 chosen/,
    )
    for (const randomness of [made.randomness.slice(64), concat(made.randomness, new Uint8Array(64))])
      assert.match(
        refusal({ ...made, randomness }),
        /^randomness: \d+ bytes were drawn, encrypting takes \d+$/,
      )
    const fewer = { ...made.ballot, answers: made.ballot.answers.slice(1) }
    assert.match(refusal({ ...made, ballot: fewer }), /^other-ballot: the ballot has 1 answers/)
  })

  it('draw as much for every choice, and nothing of what the signature draws is kept', () => {
    const device = recorded(seeded('device'))
    const encrypted = unwrap(encryptBallot(election, alice.publicCredential, ANSWERS, device.random))
    const kept = device.drawn()
    assert.equal(kept.length, encryptionBytes(election.questions))
    assert.equal(opened(OTHERS).randomness.length, kept.length)
    signBallot(encrypted, alice.secret, device.random)
    const nonce = device.drawn().slice(kept.length)
    assert.equal(nonce.length, 64)
    assert.ok(!toHex(kept).includes(toHex(nonce)))
  })

  it('cannot be cast by who finds them: the signature of another credential does not hold', () => {
    const { ballot } = opened(ANSWERS)
    const thief = randomScalar(seeded('thief'))
    const stolen = signedBy({ ...ballot, signature: { challenge: 0n, response: 0n } }, thief)
    const own = verifyBallot(election, stolen)
    assert.ok(!own.ok && own.error.code === 'individual-proof', 'under the own credential the proofs fail')
    const forged = verifyBallot(election, { ...stolen, credential: ballot.credential })
    assert.ok(!forged.ok && forged.error.code === 'bad-signature')
  })

  it('have one JSON', () => {
    const { ballot } = opened(ANSWERS)
    const json = unsignedBallotJson(ballot)
    assert.deepEqual(unwrap(parseUnsignedBallot(json)), ballot)
    for (const other of [`${json} `, json.replace('{', '{ '), '{}', ballotJson(aBallot(election))])
      assert.ok(!parseUnsignedBallot(other).ok)
  })
})
