/** The plain verifier gets only bytes that the product made. It shares no code with the product. */

import { strict as assert } from 'node:assert'
import { concat, toHex, utf8 } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { GENERATOR, modOrder, pointToHex } from '../../core/crypto/group.ts'
import { hashToScalar, sha256 } from '../../core/crypto/hash.ts'
import { anyBallotJson } from '../../core/election/formats/ballot-json.ts'
import { anyDecryptionJson } from '../../core/election/formats/tally-json.ts'
import { proveFactors } from '../../core/election/proofs/factor-proof.ts'
import type { ReturnKey } from '../../core/election/return-codes/key.ts'
import { transactionsRoot } from '../../core/ledger/blocks/transactions-root.ts'
import { proveElection } from '../../core/ledger/proofs/queries.ts'
import { encodeElectionProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { electionCeremony } from '../../core/ledger/state/state.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  isEncodedBallot,
} from '../../core/ledger/transactions/transaction-ssz.ts'
import type { Act, Block, Ending } from '../../core/ledger/types.ts'
import { encodeCertifiedBlock } from '../../network/messages/blocks.ts'
import type { CertifiedHead } from '../../network/messages/queries.ts'
import { aCertifiedBlock, certify, flipped, sent } from '../support/client/certified-peers.ts'
import { rehashed, unpack } from '../support/election/archive-files.ts'
import { aFalseDecryption } from '../support/election/false-factors.ts'
import { shareOf } from '../support/ledger/ceremony-builders.ts'
import { aChangedElection } from '../support/ledger/changed-election.ts'
import { aVote, credentialOf } from '../support/ledger/changes.ts'
import { aRuledElection, DETAILED_TOTALS } from '../support/ledger/companions.ts'
import {
  anyBeleniosOf,
  aRequestSignature,
  keyOf,
  recordOf,
  secretOf,
  seededRandom,
  signed,
} from '../support/ledger/ledger-builders.ts'
import { aMakersElection } from '../support/ledger/maker.ts'
import { answersOf } from '../support/ledger/mixing-builders.ts'
import {
  anEmptyElection,
  aRankedElection,
  aWeightedElection,
  type HeldElection,
  queryPeer,
  withBoard,
  withRecord,
} from '../support/ledger/plain-evidence.ts'
import { aCountedElectionWithReturnCodes, returnKeyBy } from '../support/ledger/return-codes.ts'
import { aClosedCount, workInTurn } from '../support/ledger/review-builders.ts'
import { mixedTallyOf } from '../support/ledger/whole-state.ts'
import { VerificationError } from '../support/plain-verifier/basics.ts'
import { type PlainEvidence, verify } from '../support/plain-verifier/verify.ts'
import { importsOf } from '../support/source/architecture-rules.ts'
import { sourceFiles } from '../support/source/source-files.ts'
import { aDeclaredElection, anOlderElection, LOT, PAPER } from './ended-elections.ts'

/** Answers to the two questions of the weighted election. */
const BLANK = [
  [1, 0, 0],
  [0, 1],
]
const YES = [
  [0, 1, 0],
  [1, 0],
]
const NO = [
  [0, 0, 1],
  [0, 1],
]

const recordIn = ({ chain, uuid }: HeldElection) => recordOf(chain, uuid)
const headerOf = ({ chain }: HeldElection) => chain.blocks.at(-1)!.header

function withHead({ chain, uuid, evidence }: HeldElection, head: CertifiedHead): PlainEvidence {
  return { ...evidence, election: sent({ head, ...proveElection(chain.state, uuid) }, encodeElectionProof) }
}

/** Replaces the first match in the archive. */
function withText(
  held: HeldElection,
  pattern: RegExp,
  text: string,
  changes: Parameters<typeof withBoard>[2] = {},
): PlainEvidence {
  const files = unpack(held.evidence.archive)
  const at = files.findIndex((file) => pattern.test(file.text))
  return withBoard(held, rehashed(files, at, files[at]!.text.replace(pattern, text)), changes)
}

/** Drops the first event of a type from the archive. */
function withoutEvent(held: HeldElection, type: string): PlainEvidence {
  const files = unpack(held.evidence.archive)
  const at = files.findIndex(({ text }) => text.includes(`"type":"${type}"`))
  return withBoard(held, files.toSpliced(at, 1))
}

/** Changes or drops the transactions of a kind, in blocks that a quorum signs. */
function withActs<Kind extends Transaction['kind']>(
  { chain, evidence }: HeldElection,
  kind: Kind,
  change: (act: Extract<Transaction, { kind: Kind }>) => readonly Transaction[],
): PlainEvidence {
  const blocks = chain.blocks
    .filter(({ transactions }) => !transactions.every(isEncodedBallot))
    .map((block): Block => {
      const transactions = block.transactions
        .map((bytes) => unwrap(decodeTransaction(bytes)))
        .flatMap((act) => (act.kind === kind ? change(act as Extract<Transaction, { kind: Kind }>) : [act]))
        .map(encodeTransaction)
      return { header: { ...block.header, transactionsRoot: transactionsRoot(transactions) }, transactions }
    })
  return { ...evidence, blocks: blocks.map((block) => encodeCertifiedBlock(aCertifiedBlock(chain, block))) }
}

type Signature = Extract<Transaction, { kind: 'request' }>

/** Changes or drops the signatures under requests for these kinds of act. */
function withRequests(
  held: HeldElection,
  kinds: readonly Act['kind'][],
  change: (signature: Signature) => readonly Transaction[] = () => [],
): PlainEvidence {
  return withActs(held, 'request', (one) =>
    kinds.includes(one.request.parts[0]!.act.kind) ? change(one) : [one],
  )
}

/**
 * Trustee 2 sends false factors with proofs that Belenios accepts, and the best factor proof that it can
 * make.
 */
function withFalseFactors(held: HeldElection): PlainEvidence {
  const { chain, uuid } = held
  const { draft, safeguards } = recordIn(held)
  const [election, tally] = [anyBeleniosOf(chain, uuid), mixedTallyOf(chain.state, uuid)!]
  const secret = shareOf(draft, electionCeremony(chain.state, uuid)!, 'trustee 2')
  const decryption = aFalseDecryption(election, tally, secret, seededRandom('false factors'))
  const proof = proveFactors(election, tally, decryption.factors, secret, seededRandom('proof'))
  const factorProofs = safeguards!.factorProofs.with(0, { owner: 2, proof })
  return withText(held, /^\{"decryption_factors".*/, anyDecryptionJson(draft.questions, decryption), {
    safeguards: { ...safeguards!, factorProofs },
  })
}

/** Voter 0 signs its first ballot after a change of the first response in one of its proofs. */
function withFalseProof(held: HeldElection, proof: string): PlainEvidence {
  const files = unpack(held.evidence.archive)
  const at = files.findIndex(({ text }) => text.startsWith('{"election_uuid"'))
  const changed = files[at]!.text.replace(
    new RegExp(`("${proof}":.*?"response":\\[?")\\d+`),
    (_, head) => `${head}1`,
  )
  const { signature: _, ...unsigned } = JSON.parse(changed)
  const hash = Buffer.from(sha256(utf8(JSON.stringify(unsigned))))
    .toString('base64')
    .replaceAll('=', '')
  const challenge = hashToScalar(`sig|${hash}|${pointToHex(GENERATOR)}`)
  const response = modOrder(1n - secretOf(0) * challenge)
  const signature = { hash, proof: { challenge: `${challenge}`, response: `${response}` } }
  return withBoard(held, rehashed(files, at, JSON.stringify({ ...unsigned, signature })))
}

const falseProofs = (...proofs: readonly string[]): readonly Falsification[] =>
  proofs.map((proof) => [
    `a signed ballot with a false ${proof}`,
    (h) => withFalseProof(h, proof),
    /answer has a false proof/,
  ])

type Falsification = readonly [what: string, falsify: (held: HeldElection) => PlainEvidence, refusal: RegExp]

const OF_WEIGHTED: readonly Falsification[] = [
  [
    'another genesis file',
    ({ evidence }) => ({ ...evidence, genesis: concat(evidence.genesis, utf8(' ')) }),
    /another network/,
  ],
  ['too few signatures', (h) => withHead(h, certify(h.chain, headerOf(h), [0, 1])), /too few signatures/],
  [
    'a false signature of a validator',
    (h) => {
      const head = certify(h.chain, headerOf(h))
      return withHead(h, { ...head, certificate: flipped(head.certificate, head.certificate.length - 20) })
    },
    /certificate has a false signature/,
  ],
  [
    'validators that no block announced',
    ({ evidence }) => ({ ...evidence, light: [] }),
    /no block announced/,
  ],
  [
    'other next validators',
    ({ evidence }) => ({ ...evidence, light: [flipped(evidence.light[0]!)] }),
    /next validators are not certified/,
  ],
  [
    'a record that is not in the state',
    (h) => withHead(h, certify(h.chain, h.chain.blocks.at(-2)!.header)),
    /not in the certified state/,
  ],
  [
    'the record of another election',
    ({ evidence }) => ({ ...evidence, uuid: 'other' }),
    /of another election/,
  ],
  [
    'an archive that is not certified',
    (h) => ({ ...h.evidence, archive: withoutEvent(h, 'Ballot').archive }),
    /does not end at the certified head/,
  ],
  [
    'a draft that the administrator did not sign',
    (h) => withRecord(h, { draft: { ...recordIn(h).draft, name: 'Other' } }),
    /did not sign the draft/,
  ],
  ['a roll without signatures', (h) => withActs(h, 'rollSignature', () => []), /too few registrars signed/],
  [
    'a false signature of a registrar',
    (h) => withRequests(h, ['strike'], (act) => [{ ...act, signature: flipped(act.signature, 40) }]),
    /transaction has a false signature/,
  ],
  ['another weight', (h) => withText(h, /,3"/, ',4"'), /another roll/],
  ['another question', (h) => withText(h, /"Yes","No"/, '"No","Yes"'), /another election than the draft/],
  ['another threshold', (h) => withText(h, /"threshold":2/, '"threshold":1'), /another threshold/],
  ...falseProofs('individual_proofs', 'overall_proof', 'blank_proof'),
  [
    'a false signature of a voter',
    (h) => withText(h, /(^\{"election_uuid".*"response":")\d+/, '$11'),
    /ballot has a false signature/,
  ],
  ['a missing ballot', (h) => withoutEvent(h, 'Ballot'), /not the certified ones/],
  [
    'a hidden ballot of a voter on paper',
    ({ evidence }) => ({ ...evidence, leftOut: [] }),
    /not the certified ones/,
  ],
  ['a ballot left out without a strike', (h) => withRequests(h, ['strike']), /not struck off/],
  ['paper totals that no registrar stated', (h) => withRequests(h, ['totals']), /did not agree/],
  ['another tally', (h) => withText(h, /"total_weight":\d+/, '"total_weight":9'), /not that of the ballots/],
  ['a missing decryption', (h) => withoutEvent(h, 'PartialDecryption'), /other trustees must decrypt/],
  [
    'a missing factor proof',
    (h) => withRecord(h, { safeguards: { ...recordIn(h).safeguards!, factorProofs: [] } }),
    /trustee 4 has no factor proof/,
  ],
  [
    'another result',
    (h) =>
      withText(h, /^\{"result".*/, '{"result":[[5,2,0],[0,7]]}', {
        result: [
          [5n, 2n, 0n],
          [0n, 7n],
        ],
      }),
    /not the decrypted tally/,
  ],
  [
    'another result in the record',
    (h) =>
      withRecord(h, {
        result: [
          [5n, 2n, 0n],
          [0n, 7n],
        ],
      }),
    /record has another result/,
  ],
]

const OF_RANKED: readonly Falsification[] = [
  [
    'a transaction that is sent again',
    (h) => withActs(h, 'mixingPart', (act) => [act, act]),
    /accepted twice/,
  ],
  [
    'a signature for another step',
    (h) =>
      withActs(h, 'rollSignature', (act) => {
        const { signature: _, ...body } = act
        return [act.step ? act : signed(h.chain.networkId, { ...body, step: 5 }, 'registrar 2')]
      }),
    /another step/,
  ],
  ...falseProofs('overall_proof', 'list_proofs', 'nonzero_proof', 'proof'),
  ['a missing shuffle', (h) => withoutEvent(h, 'Shuffle'), /other trustees must shuffle/],
  [
    'a false shuffle',
    (h) => withText(h, /^(\{"ciphertexts":\[\[)(\{.*?\}),\{.*?\}/, '$1$2,$2'),
    /shuffle has a false proof/,
  ],
  ['false factors with valid Belenios proofs', withFalseFactors, /trustee 2 has a false factor proof/],
  ['another ranking', (h) => withText(h, /^(\{"result".*)\d\]\]\]\}/, '$19]]]}'), /not the decrypted tally/],
]

const OF_CHANGED: readonly Falsification[] = [
  [
    'changes that no registrar signed',
    (h) => withRequests(h, ['replace', 'add', 'remove']),
    /did not sign the changes/,
  ],
  [
    'a spare that voted before it was given out',
    (h) => {
      const { changes, ballots } = recordIn(h)
      return withRecord(h, {
        changes: { ...changes!, made: changes!.made.map((one) => ({ ...one, ballots })) },
      })
    },
    /spare voted before/,
  ],
  [
    'another number of voters',
    (h) => withRecord(h, { course: { eligible: { voters: 7, totalWeight: 7n } } }),
    /other eligible voters/,
  ],
]

const OF_VERSION_4: readonly Falsification[] = [
  ['changes that no registrar signed', (h) => withActs(h, 'change', () => []), /did not sign the changes/],
  ['a ballot left out without a strike', (h) => withActs(h, 'rollStrike', () => []), /not struck off/],
  ['paper totals that no registrar stated', (h) => withActs(h, 'paperTotals', () => []), /did not agree/],
  [
    'a false signature of a registrar',
    (h) => withActs(h, 'rollStrike', (act) => [{ ...act, signature: flipped(act.signature, 40) }]),
    /transaction has a false signature/,
  ],
]

const REGISTRARS = ['registrar 1', 'registrar 2', 'registrar 3', 'registrar 4']
const signerOf = ({ registrar }: Signature): string =>
  REGISTRARS.find((name) => toHex(keyOf(name)) === toHex(registrar))!

/** Replaces the signature of registrar 1 under an act. */
function withFirstSignature(
  held: HeldElection,
  kind: Act['kind'],
  change: (own: Signature) => readonly Transaction[],
): PlainEvidence {
  return withRequests(held, [kind], (one) => (signerOf(one) === 'registrar 1' ? change(one) : [one]))
}

/** All signers of an act sign other figures. */
function withOtherFigures(held: HeldElection, kind: 'release' | 'declare'): PlainEvidence {
  return withRequests(held, [kind], (one) => {
    const parts = one.request.parts.map(({ uuid, act }) => ({
      uuid,
      act: { ...act, figures: sha256('other') },
    }))
    return [aRequestSignature(held.chain, signerOf(one), { ...one.request, parts })]
  })
}

/** Two registrars sign one more act, right after the last signature under another. */
function withActAfter(held: HeldElection, kind: Act['kind'], act: Act): PlainEvidence {
  return withFirstSignature(held, kind, (own) => {
    const request = { ...own.request, parts: [{ uuid: held.uuid, act }] }
    return [own, ...REGISTRARS.slice(0, 2).map((name) => aRequestSignature(held.chain, name, request))]
  })
}

function withEnding(held: HeldElection, change: (ending: Required<Ending>) => Ending): PlainEvidence {
  return withRecord(held, { ending: change(recordIn(held).ending as Required<Ending>) })
}

const forgeriesOf = (kind: 'release' | 'declare', noun: string): readonly Falsification[] => {
  const tooFew = new RegExp(`too few registrars signed the ${noun}`)
  const resigned = (h: HeldElection, change: (own: Signature) => readonly Transaction[]) =>
    withFirstSignature(h, kind, change)
  return [
    [`a ${noun} that one registrar signed`, (h) => resigned(h, () => []), tooFew],
    [
      `a ${noun} whose signatures are under two requests`,
      (h) =>
        resigned(h, ({ request }) => [
          aRequestSignature(h.chain, 'registrar 1', { ...request, reason: 'So' }),
        ]),
      tooFew,
    ],
    [
      `a ${noun} with a retracted signature`,
      (h) =>
        withRequests(h, [kind], (one) =>
          signerOf(one) === 'registrar 1'
            ? [one]
            : [one, aRequestSignature(h.chain, signerOf(one), one.request, true)],
        ),
      tooFew,
    ],
    [
      `a ${noun} with a false signature`,
      (h) => resigned(h, (own) => [{ ...own, signature: flipped(own.signature, 40) }]),
      /transaction has a false signature/,
    ],
    [
      `a ${noun} that a stranger signed`,
      (h) => resigned(h, ({ request }) => [aRequestSignature(h.chain, 'stranger', request)]),
      /has no office/,
    ],
    [
      `a ${noun} of other figures`,
      (h) => withOtherFigures(h, kind),
      new RegExp(`${noun} names other figures`),
    ],
  ]
}

const OF_DECLARED: readonly Falsification[] = [
  ...forgeriesOf('declare', 'declaration'),
  [
    'a declaration that a registrar signed after it had left',
    (h) =>
      withFirstSignature(h, 'declare', ({ request }) => [aRequestSignature(h.chain, 'registrar 3', request)]),
    /without its seat/,
  ],
  [
    'another lot in the record',
    (h) =>
      withEnding(h, (one) => ({
        ...one,
        declaration: { ...one.declaration, lots: [{ ...LOT, order: [0, 1] }] },
      })),
    /another declaration/,
  ],
  [
    'a record that hides the declaration',
    (h) => withEnding(h, ({ declaration: _, ...rest }) => rest),
    /another declaration/,
  ],
  [
    'other paper totals after the declaration',
    (h) => withActAfter(h, 'declare', { kind: 'totals', totals: { ballots: 0, counts: [[0n, 0n]] } }),
    /changed after its declaration/,
  ],
  [
    'a successor that no registrar wanted',
    (h) => withRequests(h, ['succeed', 'declare']),
    /did not sign a succession/,
  ],
]

const OF_RELEASED: readonly Falsification[] = [
  ...forgeriesOf('release', 'release'),
  [
    'a strike after the release',
    (h) => {
      const held: Transaction[] = []
      return withRequests(h, ['strike', 'release'], (one) => {
        if (one.request.parts[0]!.act.kind === 'release')
          return signerOf(one) === 'registrar 1' ? [one, ...held] : [one]
        if (signerOf(one) !== 'registrar 2') return [one]
        held.push(one)
        return []
      })
    },
    /came after the release/,
  ],
  [
    'a count without its release',
    (h) => withEnding(h, ({ release: _, ...rest }) => rest),
    /without a release/,
  ],
  ['another revision', (h) => withEnding(h, (one) => ({ ...one, revision: 7 })), /other strikes and changes/],
]

/** The printer signs another key, and a quorum certifies it. */
function withReturnKey(held: HeldElection, changes: Partial<ReturnKey>): PlainEvidence {
  const returnKey = { ...recordIn(held).returnKey!, ...changes }
  const { blocks } = withActs(held, 'returnKey', () => [returnKeyBy(held.chain, held.uuid, returnKey)])
  return { ...withRecord(held, { returnKey }), blocks }
}

const OF_RETURN_CODES: readonly Falsification[] = [
  ['a key that no registrar sent', (h) => withActs(h, 'returnKey', () => []), /printer did not sign/],
  [
    'the key of another registrar',
    (h) => withActs(h, 'returnKey', ({ key }) => [returnKeyBy(h.chain, h.uuid, key, 'registrar 2')]),
    /printer did not sign/,
  ],
  ['a key before the roll', (h) => ({ ...h.evidence, blocks: withEarlyKey(h) }), /came before the roll/],
  ['a key without shares', (h) => withReturnKey(h, { shares: [] }), /does not fit the ceremony/],
  ['a key outside the group', (h) => withReturnKey(h, { ephemeral: new Uint8Array(32) }), /not in the group/],
  [
    'a second ballot',
    (h) => {
      const again = aVote(h.chain, h.uuid, 0, 'No') as Extract<Transaction, { kind: 'ballot' }>
      const other = new RegExp(`^\\{"election_uuid".*"credential":"${toHex(credentialOf(1))}".*`)
      return withText(h, other, anyBallotJson(again.ballot))
    },
    /two ballots/,
  ],
]

/** Returns the blocks with the key moved before the first signature under the roll. */
function withEarlyKey(held: HeldElection): PlainEvidence['blocks'] {
  const { chain, uuid } = held
  const key = returnKeyBy(chain, uuid, recordIn(held).returnKey!)
  const early = withActs(held, 'rollChunk', (chunk) => [chunk, key]).blocks
  return [...early.slice(0, 3), ...withActs(held, 'returnKey', () => []).blocks.slice(3)]
}

/** The last registrar signs the accepted roll with another fingerprint, or with none. */
function withLastRegister(held: HeldElection, fingerprint?: Uint8Array): PlainEvidence {
  return withActs(held, 'rollSignature', (act) => {
    const { signature: _signature, fingerprint: _fingerprint, ...body } = act
    const isLast = toHex(act.registrar) === toHex(keyOf('registrar 3')) && act.step === 1
    const other = { ...body, ...(fingerprint && { fingerprint }) }
    return [isLast ? signed(held.chain.networkId, other, 'registrar 3') : act]
  })
}

const OF_MADE: readonly Falsification[] = [
  ['a signature for another register', (h) => withLastRegister(h, sha256('first')), /too few registrars/],
  ['a signature without a register', (h) => withLastRegister(h), /must name a register/],
  [
    'signatures without that of the maker',
    (h) =>
      withActs(h, 'rollSignature', (act) =>
        toHex(act.registrar) === toHex(keyOf('registrar 1')) ? [] : [act],
      ),
    /before the maker/,
  ],
]

function itRefuses(falsifications: readonly Falsification[], held: () => HeldElection): void {
  for (const [what, falsify, refusal] of falsifications)
    it(`refuses ${what}`, () => {
      const evidence = falsify(held())
      assert.throws(
        () => verify(evidence),
        (error) => error instanceof VerificationError && refusal.test(error.message),
      )
    })
}

describe('the plain verifier', () => {
  it('imports only @noble/* and its own files', () => {
    const specifiers = sourceFiles(['test/support/plain-verifier'])
      .flatMap(importsOf)
      .map(({ specifier }) => specifier)
    assert.ok(specifiers.length > 0)
    assert.deepEqual(
      specifiers.filter((specifier) => !/^(@noble\/[\w/-]+\.js|\.\/[\w-]+\.ts)$/.test(specifier)),
      [],
    )
  })

  it('reads a companion and the details of paper totals, and notices other ones', async () => {
    const { chain, uuid } = aRuledElection(true)
    const held = await queryPeer(chain, uuid)
    const piles = ['03', '000102', '02000000', '010000', '01000000'].join('')
    assert.deepEqual(verify(held.evidence).paper?.details, {
      weight: 4,
      invalid: [1, 0, 1],
      numbers: ['', '', piles],
    })
    assert.throws(() => verify(withRecord(held, { companion: '{"format":1}' })), /another companion/)
    const totals = { ...DETAILED_TOTALS, details: { ...DETAILED_TOTALS.details, weight: 5n } }
    const safeguards = { ...recordIn(held).safeguards!, agreement: { totals, numbers: [] } }
    assert.throws(() => verify(withRecord(held, { safeguards })), /did not agree/)
  })

  describe('with a weighted election, paper and a change of validators', () => {
    let held: HeldElection
    before(async () => {
      const votes = [
        { voter: 0, answers: YES },
        { voter: 3, answers: NO },
        { voter: 2, answers: BLANK },
        { voter: 0, answers: NO },
      ]
      held = await aWeightedElection([2n, 3n, 5n, 7n, 11n], votes, [3])
    })

    it('reaches the result that was counted in the clear', () => {
      assert.deepEqual(verify(held.evidence), {
        networkId: toHex(held.chain.networkId),
        result: [
          [5, 0, 2],
          [0, 7],
        ],
        paper: {
          ballots: 1,
          counts: [
            [0, 7, 0],
            [7, 0],
          ],
        },
        declaration: undefined,
      })
    })

    itRefuses(OF_WEIGHTED, () => held)
  })

  describe('with a late strike, a release, a successor and a declaration', () => {
    let held: HeldElection
    before(async () => {
      const { chain, uuid } = aDeclaredElection()
      held = await queryPeer(chain, uuid)
    })

    it('reaches the result, the paper totals and the lot', () => {
      const { result, paper, declaration } = verify(held.evidence)
      assert.deepEqual([result, paper], [[[2, 1]], { ballots: PAPER.ballots, counts: [[0, 1]] }])
      assert.deepEqual([declaration?.lots, declaration?.signers], [[LOT], [2, 0]])
    })

    itRefuses(OF_DECLARED, () => held)
    itRefuses(OF_RELEASED, () => held)
  })

  describe('with a maker of the codes who replaces a signed roll', () => {
    let held: HeldElection
    before(async () => {
      const { chain, uuid } = aMakersElection()
      held = await queryPeer(chain, uuid)
    })

    it('reaches the result', () => assert.deepEqual(verify(held.evidence).result, [[1, 0]]))

    itRefuses(OF_MADE, () => held)
  })

  describe('with an election of protocol version 4', () => {
    let held: HeldElection
    before(async () => {
      const { chain, uuid } = anOlderElection()
      held = await queryPeer(chain, uuid)
    })

    it('reaches the result, and the paper totals that were agreed last', () => {
      const { result, paper } = verify(held.evidence)
      assert.deepEqual([result, paper], [[[2, 1]], { ballots: PAPER.ballots, counts: [[0, 1]] }])
    })

    itRefuses(OF_VERSION_4, () => held)
  })

  describe('with replaced, added and removed voters', () => {
    let held: HeldElection
    before(async () => {
      const { chain, uuid } = aChangedElection('plain')
      held = await queryPeer(chain, uuid)
    })

    it('reaches the result that was counted in the clear', () => {
      assert.deepEqual(verify(held.evidence).result, [[2, 1]])
    })

    itRefuses(OF_CHANGED, () => held)
  })

  describe('with return codes and a voter on paper', () => {
    let held: HeldElection
    before(async () => {
      const { chain, uuid } = aCountedElectionWithReturnCodes()
      held = await queryPeer(chain, uuid)
    })

    it('reaches the result that was counted in the clear', () => {
      assert.deepEqual(verify(held.evidence).result, [[1, 1]])
    })

    itRefuses(OF_RETURN_CODES, () => held)
  })

  describe('with lists and rankings', () => {
    let held: HeldElection
    before(async () => {
      held = await aRankedElection([0, 2, 1], [2])
    })

    it('reaches the result that was counted in the clear', () => {
      const [lists, rankings] = verify(held.evidence).result
      assert.deepEqual(lists, [
        [1, 1, 0],
        [1, 1],
      ])
      assert.deepEqual(rankings!.toSorted(), [answersOf(0)[2], answersOf(1)[2]].sort())
    })

    it('reaches the result of an election without ballots', async () => {
      const { evidence } = await anEmptyElection()
      assert.deepEqual(verify(evidence).result.flat(2), [0, 0, 0, 0, 0])
    })

    it('reaches the result of a count that validators reviewed, and refuses other votes', async () => {
      const { chain, uuid } = await workInTurn(aClosedCount(), [1, 2, 3, 1])
      const own = await queryPeer(chain, uuid)
      assert.deepEqual(
        verify(own.evidence).result[2]!.toSorted(),
        [0, 1, 2].map((i) => answersOf(i)[2]).sort(),
      )
      const review = recordIn(own).review!
      const last = review.accepted.at(-1)!
      const accepted = review.accepted.with(-1, {
        ...last,
        outcome: { ...last.outcome!, pieces: [sha256('')] },
      })
      assert.throws(() => verify(withRecord(own, { review: { ...review, accepted } })), /another result/)
    })

    itRefuses(OF_RANKED, () => held)
  })
})
