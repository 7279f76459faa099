import { strict as assert } from 'node:assert'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { GENERATOR, IDENTITY, type Point } from '../../../core/crypto/group.ts'
import { decodePoint } from '../../../core/crypto/points.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { listBallotFaults } from '../../../core/election/ballots/verify-ballot.ts'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import {
  type ExchangeTerms,
  exchangedCredentials,
  exchangeIn,
  exchangeQuestion,
  exchangeUuid,
  groupOf,
} from '../../../core/election/exchange/exchange.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import { isNumbersAnswer } from '../../../core/election/question-types.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { logInNonce } from '../../../core/election/voters/log-in.ts'
import { parsePublicCredentials } from '../../../core/election/voters/roll.ts'
import { anElection, seeded } from '../../support/election/builders.ts'

const ELECTION = 'WnyhTPYF4WmyKH'
const EXCHANGE: ExchangeTerms = { election: ELECTION, weight: 1n, group: 0, groups: 1, isReserve: false }

describe('an exchange', () => {
  const key = 77n
  const exchange = createAnyElection({
    ...anElection(),
    uuid: exchangeUuid(ELECTION, 0),
    publicKey: multiplySecret(GENERATOR, key),
    questions: [exchangeQuestion(EXCHANGE)],
  })

  it('says in its question for which election, weight and group it is', () => {
    const weighty = { ...EXCHANGE, weight: 12n, group: 3, groups: 4, isReserve: true }
    assert.deepEqual(exchangeIn([exchangeQuestion(weighty)]), weighty)
    assert.equal(exchangeIn(anElection().questions), undefined)
    const question = exchangeQuestion(EXCHANGE)
    assert.equal(exchangeIn([question, question]), undefined)
    for (const wrong of [{ group: 1 }, { groups: 0 }, { weight: 0n }, { election: 'no uuid' }])
      assert.equal(exchangeIn([exchangeQuestion({ ...EXCHANGE, ...wrong })]), undefined)
  })

  it('takes a valid ballot that only its trustees can read, and returns the credential', () => {
    const credential = publicCredential(5n)
    const ballot = createExchangeBallot(exchange, 6n, credential, seeded('ballot'))
    assert.deepEqual(listBallotFaults(exchange, [ballot]), [[]])
    assert.deepEqual(ballot.credential, publicCredential(6n))
    const [answer] = ballot.answers
    assert(answer !== undefined && isNumbersAnswer(answer))
    const [alpha, beta] = [answer.choices.alpha, answer.choices.beta].map(pointOf) as [Point, Point]
    const decrypted = beta.subtract(multiplySecret(alpha, key))
    assert.deepEqual(exchangedCredentials([decrypted]), [credential])
  })

  it('makes a roll without doubles and without the credential whose secret everybody knows', () => {
    const credentials = [3n, 9n, 4n, 9n].map((secret) => publicCredential(secret))
    const found = exchangedCredentials([...credentials.map(pointOf), IDENTITY])
    assert.equal(found.length, 3)
    const roll = parsePublicCredentials(JSON.stringify(found.map(toHex)))
    assert(roll.ok, 'it is in the order of a roll')
  })

  it('has a uuid that follows from the election and a number', () => {
    const uuids = [0, 1, 2].map((number) => exchangeUuid(ELECTION, number))
    assert.equal(new Set([...uuids, exchangeUuid('odwGo8izwpBm4A', 0)]).size, 4)
    assert(uuids.every(isUuid))
  })

  it('spreads tickets over its groups by their hashes', () => {
    const groups = Array.from({ length: 64 }, (_, i) => groupOf(publicCredential(BigInt(i + 1)), 4))
    assert.deepEqual([...new Set(groups)].sort(), [0, 1, 2, 3])
  })
})

describe('the nonce of a log-in', () => {
  it('differs for each network, ticket and salt, and has the form that providers take', () => {
    const [network, salt] = [utf8('n'.repeat(32)), utf8('s'.repeat(32))]
    const ticket = { election: ELECTION, credential: publicCredential(2n) }
    const nonces = [
      logInNonce(network, [ticket], salt),
      logInNonce(salt, [ticket], salt),
      logInNonce(network, [ticket], network),
      logInNonce(network, [ticket, ticket], salt),
      logInNonce(network, [{ ...ticket, credential: publicCredential(3n) }], salt),
    ]
    assert.equal(new Set(nonces).size, nonces.length)
    assert.match(nonces.join(''), /^[\da-f]{320}$/)
  })
})

function pointOf(encoded: Uint8Array): Point {
  const point = decodePoint(encoded)
  assert(point.ok)
  return point.value
}
