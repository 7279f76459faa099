import { strict as assert } from 'node:assert'
import { randomInt } from 'node:crypto'
import { decodeSignedHead, toSentHeader, toSentLightBlock } from '../../../client/light/light-block.ts'
import { STORED_ENDS_MAX } from '../../../client/light/limits.ts'
import type { HeaderProof } from '../../../client/light/verify-sequential.ts'
import { RECEIPT_CHARACTERS_MAX } from '../../../client/limits.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { createReceipt, verifyReceipt } from '../../../client/voting/receipt.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { ballotId, tracker } from '../../../core/election/ballots/tracker.ts'
import type { Ballot } from '../../../core/election/types.ts'
import { encodeBallotProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { validatorsRoot } from '../../../core/ledger/state/state.ts'
import type { CertifiedHead } from '../../../network/messages/queries.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aCopy, ballotResponse, certify, viewOf } from '../../support/client/certified-peers.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  beleniosOf,
  cast,
  extend,
  keyOf,
  secretOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aSignedHeader, validatorNames } from '../../support/light/chain.ts'

interface Cast {
  readonly chain: TestChain
  readonly uuid: string
  readonly ballot: Ballot
}

/** The validators are still those of the genesis. */
const NO_WAY: HeaderProof = { path: [], validators: [] }

const trustOf = ({ genesis, networkId }: TestChain): TrustRoot => ({ genesis, networkId })

function aCastBallotOf(validators: number): Cast {
  const chain = aChain(aGenesis({ validators }))
  const uuid = anOpenElection(chain)
  const ballot = aBallot(beleniosOf(chain, uuid), 0)
  extend(chain, [cast(ballot), cast(aBallot(beleniosOf(chain, uuid), 1))])
  return { chain, uuid, ballot }
}

const aCastBallot = (() => {
  let made: Cast | undefined
  return (): Cast => {
    made ??= aCastBallotOf(4)
    return { ...made, chain: aCopy(made.chain) }
  }
})()

function receiptOf({ chain, uuid, ballot }: Cast, certified?: CertifiedHead, way = NO_WAY): string {
  const answer = ballotResponse(viewOf(chain), {
    uuid,
    ballotId: ballotId(ballot),
    credential: ballot.credential,
  })
  const { head: own, ...proof } = answer
  const head = certified ?? own
  const receipt = createReceipt(uuid, { head: unwrap(decodeSignedHead(head)), proof }, way, trustOf(chain))
  assert.ok(receipt)
  return receipt
}

/** The keys of a receipt, in order, as its one line has them. */
function fieldsOf(receipt: string): Readonly<Record<string, unknown>> {
  return JSON.parse(receipt) as Record<string, unknown>
}

/** The text of a receipt with other fields. */
function withFields(receipt: string, fields: Readonly<Record<string, unknown>>): string {
  return `${JSON.stringify({ ...fieldsOf(receipt), ...fields })}\n`
}

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64').replaceAll('=', '')

function refusal(receipt: string, trust: TrustRoot): string {
  const verified = verifyReceipt(receipt, trust)
  return verified.ok ? '' : verified.error.code
}

/**
 * A later head, by another set of validators, under which the chain's state is certified, and the way there.
 */
function anotherSet({ chain }: Cast) {
  const names = (first: number): readonly string[] => validatorNames(4, first)
  const [old, fresh] = [names(1), names(5)]
  const keys = fresh.map(keyOf)
  const { header } = chain.blocks.at(-1)!
  const last = { ...header, height: header.height + 5, time: header.time + 5000 }
  const end = aSignedHeader({ ...last, nextValidatorsRoot: validatorsRoot(keys) }, old, fresh)
  const validators = { validatorsRoot: validatorsRoot(keys), nextValidatorsRoot: validatorsRoot(keys) }
  const next = { ...last, ...validators, height: last.height + 7, time: last.time + 7000 }
  const head = toSentHeader(aSignedHeader(next, fresh, fresh, fresh))
  return { end, head, height: next.height }
}

describe('receipts', () => {
  it('verify offline against the genesis file alone', () => {
    const made = aCastBallot()
    const verified = unwrap(verifyReceipt(receiptOf(made), trustOf(made.chain)))
    assert.deepEqual(verified, {
      election: made.uuid,
      tracker: tracker(ballotId(made.ballot)),
      credential: made.ballot.credential,
      weight: 1n,
      height: made.chain.state.head.height,
      time: made.chain.state.head.time,
      counts: true,
    })
  })

  it('tell that the ballot did not count any more when the voter had voted again', () => {
    const made = aCastBallot()
    extend(made.chain, [cast(aBallot(beleniosOf(made.chain, made.uuid), 0, undefined, 'again'))])
    const verified = unwrap(verifyReceipt(receiptOf(made), trustOf(made.chain)))
    assert.equal(verified.counts, false)
  })

  it('T26 are refused with any byte of their text changed', () => {
    const made = aCastBallotOf(1)
    const receipt = receiptOf(made)
    // Only some bytes, and others in each run: a whole text takes seconds.
    const step = byDepth(13, 5)
    for (let at = randomInt(step); at < receipt.length; at += step) {
      const other = String.fromCharCode(receipt.charCodeAt(at) ^ (1 << (at % 7)))
      const changed = receipt.slice(0, at) + other + receipt.slice(at + 1)
      assert.notEqual(refusal(changed, trustOf(made.chain)), '', `a change of byte ${at} went unnoticed`)
    }
  })

  it('T26 are refused with any bit of the short fields changed, and where the long ones begin and end', () => {
    const made = aCastBallot()
    const receipt = receiptOf(made)
    for (const value of Object.values(fieldsOf(receipt))) {
      const text = JSON.stringify(value)
      const from = receipt.indexOf(text)
      for (let at = from; at < from + text.length; at++) {
        if (at > from + 50 && at < from + text.length - 50) continue
        for (const bit of byDepth([at % 8, 5], [0, 1, 2, 3, 4, 5, 6, 7])) {
          const other = String.fromCharCode(receipt.charCodeAt(at) ^ (1 << bit))
          const changed = receipt.slice(0, at) + other + receipt.slice(at + 1)
          assert.notEqual(refusal(changed, trustOf(made.chain)), '', `bit ${bit} of byte ${at}`)
        }
      }
    }
  })

  it('T26 are refused with anything added, left out or written otherwise', () => {
    const made = aCastBallot()
    const receipt = receiptOf(made)
    const trust = trustOf(made.chain)
    const fields = fieldsOf(receipt)
    assert.equal(withFields(receipt, {}), receipt, 'compact JSON')
    const others = [
      ...Object.keys(fields).map((key) => withFields(receipt, { [key]: undefined })),
      withFields(receipt, { more: 1 }),
      `${JSON.stringify(Object.fromEntries(Object.entries(fields).reverse()))}\n`,
      '',
      '{',
      '[]\n',
      'null\n',
      '"receipt"\n',
    ]
    for (const other of others) assert.equal(refusal(other, trust), 'receipt-malformed', other.slice(0, 80))
  })

  it('are the same however they were copied: line ends, a byte-order mark, wrapped or quoted by a mail program', () => {
    const made = aCastBallot()
    const receipt = receiptOf(made)
    const trust = trustOf(made.chain)
    const verified = unwrap(verifyReceipt(receipt, trust))
    const wrapped = receipt.match(/.{1,76}/g) ?? []
    for (const copied of [
      receipt.trimEnd(),
      `${receipt}\n`,
      receipt.replace('\n', '\r\n'),
      `\ufeff${receipt}`,
      ` ${receipt}`,
      wrapped.join('\n'),
      wrapped.map((line) => `> ${line}\r\n`).join(''),
      wrapped.map((line) => `>> ${line}`).join('\n'),
    ])
      assert.deepEqual(unwrap(verifyReceipt(copied, trust)), verified, copied.slice(0, 80))
  })

  it('T26 are refused with the proof of something else, or of more than they need', () => {
    const made = aCastBallot()
    const trust = trustOf(made.chain)
    const view = viewOf(made.chain)
    const { credential } = made.ballot
    for (const question of [
      { uuid: made.uuid, credential },
      { uuid: made.uuid, ballotId: ballotId(made.ballot) },
    ]) {
      const { head, ...proof } = ballotResponse(view, question)
      assert.equal(
        createReceipt(made.uuid, { head: unwrap(decodeSignedHead(head)), proof }, NO_WAY, trust),
        undefined,
      )
      const other = withFields(receiptOf(made), { proof: base64(encodeBallotProof(proof)) })
      assert.equal(refusal(other, trust), 'bad-proof')
    }
    const missing = { uuid: made.uuid, ballotId: new Uint8Array(32), credential }
    const { notOnBoard } = ballotResponse(view, missing)
    const { head, ...proof } = ballotResponse(view, { ...missing, ballotId: ballotId(made.ballot) })
    assert.ok(notOnBoard)
    const padded = { ...proof, notOnBoard }
    const made2 = createReceipt(
      made.uuid,
      { head: unwrap(decodeSignedHead(head)), proof: padded },
      NO_WAY,
      trust,
    )
    assert.equal(made2, receiptOf(made), 'what a peer adds to an answer is not kept')
    const other = withFields(receiptOf(made), { proof: base64(encodeBallotProof(padded)) })
    assert.equal(refusal(other, trust), 'receipt-malformed')
  })

  it('T15 are refused against the genesis file of another network', () => {
    const made = aCastBallot()
    const other = aChain(aGenesis({ validators: 4, network: 'another network' }))
    assert.equal(refusal(receiptOf(made), trustOf(other)), 'wrong-network')
  })

  it('T29 are refused with the signatures of fewer validators than a quorum', () => {
    const made = aCastBallot()
    const { header } = made.chain.blocks.at(-1)!
    const { certificate } = certify(made.chain, header, [0, 3])
    const receipt = withFields(receiptOf(made), { certificate: base64(certificate) })
    assert.equal(refusal(receipt, trustOf(made.chain)), 'no-quorum')
  })

  it('hold exactly a quorum of signatures, however many there were', () => {
    const made = aCastBallot()
    const receipt = receiptOf(made, certify(made.chain, made.chain.blocks.at(-1)!.header, [0, 1, 2, 3]))
    assert.equal(receipt, receiptOf(made))
  })

  it('lead over changes of validators, and are refused without the way, or with another one', () => {
    const made = aCastBallot()
    const trust = trustOf(made.chain)
    const { end, head, height } = anotherSet(made)
    const way: HeaderProof = { path: [toSentLightBlock(end)], validators: [] }
    const receipt = receiptOf(made, head, way)
    assert.equal(unwrap(verifyReceipt(receipt, trust)).height, height)
    assert.equal(refusal(withFields(receipt, { path: [] }), trust), 'no-quorum')
    const [block = ''] = fieldsOf(receipt).path as readonly string[]
    for (let at = 0; at < block.length; at += 7) {
      const other = block.slice(0, at) + (block[at] === 'A' ? 'B' : 'A') + block.slice(at + 1)
      assert.notEqual(
        refusal(withFields(receipt, { path: [other] }), trust),
        '',
        `character ${at} of the way`,
      )
    }
    const keys = head.validators.map((key) => Buffer.from(key).toString('hex'))
    assert.equal(
      refusal(withFields(receipt, { validators: keys }), trust),
      'receipt-malformed',
      'known already',
    )
  })

  it('lead to validators whom nobody announced on the way, and carry their keys', () => {
    const made = aCastBallot()
    const trust = trustOf(made.chain)
    const names = [...validatorNames(3), 'validator 9']
    const root = validatorsRoot(names.map(keyOf))
    const { header } = made.chain.blocks.at(-1)!
    const next = { ...header, height: header.height + 5, time: header.time + 5000 }
    const signed = aSignedHeader(
      { ...next, validatorsRoot: root, nextValidatorsRoot: root },
      names,
      names,
      names,
    )
    const receipt = receiptOf(made, toSentHeader(signed), { path: [], validators: signed.validators })
    assert.equal(unwrap(verifyReceipt(receipt, trust)).height, next.height)
    assert.equal(refusal(withFields(receipt, { validators: [] }), trust), 'no-quorum')
    const others = validatorNames(4, 5).map((name) => Buffer.from(keyOf(name)).toString('hex'))
    assert.equal(refusal(withFields(receipt, { validators: others }), trust), 'no-quorum')
  })

  it('T04 are two for two voters, although their devices drew the same for the same choice', () => {
    const chain = aChain(aGenesis({ validators: 4 }))
    const uuid = anOpenElection(chain)
    const [one, two] = [0, 1].map((voter) =>
      unwrap(createBallot(beleniosOf(chain, uuid), secretOf(voter), [[1, 0]], seededRandom('the same'))),
    ) as [Ballot, Ballot]
    assert.deepEqual(one.answers[0]!.choices, two.answers[0]!.choices, 'a clash of ciphertexts')
    extend(chain, [cast(one), cast(two)])
    const [first, second] = [one, two].map((ballot) => receiptOf({ chain, uuid, ballot })) as [string, string]
    const fields = fieldsOf(second)
    assert.notEqual(fieldsOf(first).tracker, fields.tracker)
    for (const key of ['tracker', 'credential', 'proof'])
      assert.equal(refusal(withFields(first, { [key]: fields[key] }), trustOf(chain)), 'bad-proof', key)
  })

  it('of 100 validators have less than 20 kB', () => {
    const made = aCastBallotOf(100)
    const receipt = receiptOf(made)
    assert.ok(unwrap(verifyReceipt(receipt, trustOf(made.chain))).counts)
    assert.ok(receipt.length < 20_000, `${receipt.length} bytes`)
  })

  it('are read up to their limits and not beyond', () => {
    const { chain } = aCastBallot()
    const detail = (text: string): string => {
      const verified = verifyReceipt(text, trustOf(chain))
      return verified.ok ? '' : verified.error.detail
    }
    const blank = ' '.repeat(RECEIPT_CHARACTERS_MAX)
    assert.match(detail(`${blank}\n`), /not a complete receipt: the value is not an object/)
    assert.match(detail(`${blank} \n`), /characters, at most/)
    const receipt = receiptOf(aCastBallot())
    const path = (count: number): string => withFields(receipt, { path: Array<string>(count).fill('AAAA') })
    assert.match(detail(path(STORED_ENDS_MAX)), /^path: /, 'read, and found to be no light block')
    assert.match(detail(path(STORED_ENDS_MAX + 1)), /: path is not an array of 0 to 256 elements/)
  })
})
