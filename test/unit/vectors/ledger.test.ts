/**
 * The ledger's bytes, pinned: a change of what is signed, hashed or stored shows as a diff of
 * `ledger/bytes.json`. After an intended change, write the file again with `PSEPHOS_WRITE_VECTORS=1 npx mocha
 * test/unit/vectors/ledger.test.ts` and read the diff. What holds random numbers (trustees' keys, a ceremony, a
 * ballot, partial decryptions) is an input in the file and is not made again.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { blockId, encodeHeader } from '../../../core/ledger/blocks/block.ts'
import { transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { commitmentTo, proveShare, sharesRoot } from '../../../core/ledger/dkg/ceremony.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { genesisState } from '../../../core/ledger/kinds/release.ts'
import {
  proveConvictions,
  proveGovernance,
  proveRecord,
  proveValidators,
} from '../../../core/ledger/proofs/proofs.ts'
import {
  proveBallot,
  proveBoardGrowth,
  proveElection,
  proveSummary,
} from '../../../core/ledger/proofs/queries.ts'
import {
  encodeBallotProof,
  encodeBoardGrowthProof,
  encodeElectionProof,
  encodeGovernanceProof,
  encodeSummaryProof,
  encodeValidatorsProof,
} from '../../../core/ledger/proofs/queries-ssz.ts'
import { ceremonyRoot, encodeCeremony } from '../../../core/ledger/record/ceremony-ssz.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { encodeEquivocationStatements } from '../../../core/ledger/state/evidence-ssz.ts'
import { encodeGovernance } from '../../../core/ledger/state/governance-ssz.ts'
import { encodeMeasure } from '../../../core/ledger/state/measure.ts'
import { electionCeremony, governance, stateRoot, validatorsRoot } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  encodeTransactionForSigning,
  transactionId,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { BlockHeader } from '../../../core/ledger/types.ts'
import { aCeremonyRun, anAttempt, complaintBy, dealingBy } from '../../support/ledger/ceremony-builders.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import {
  aChange,
  aMotion,
  aMotionFor,
  anAcceptance,
  anApproval,
  NEXT_RELEASE,
} from '../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  anOpenElection,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  mandatoryCommitmentBy,
  mandatoryKeyBy,
  recordOf,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { rollChunksBy, rollSignatureBy } from '../../support/ledger/roll-builders.ts'

const FILE = new URL('../../vectors/ledger/bytes.json', import.meta.url)

type Vectors = Readonly<Record<string, string>>

function transactionVectors(networkId: Uint8Array, transaction: Transaction): Vectors {
  const { kind } = transaction
  return {
    [`${kind} encoded`]: toHex(encodeTransaction(transaction)),
    [`${kind} id`]: toHex(transactionId(transaction)),
    ...('signature' in transaction
      ? { [`${kind} signed bytes`]: toHex(encodeTransactionForSigning(networkId, transaction)) }
      : {}),
  }
}

function chainVectors(chain: TestChain, uuid: string, when: string): Vectors {
  const record = recordOf(chain, uuid)
  return {
    [`record ${when}`]: toHex(proveRecord(chain.state, uuid)!.record),
    [`record root ${when}`]: toHex(computeElectionRecordRoot(record)),
    [`state root ${when}`]: toHex(stateRoot(chain.state)),
    ...(record.board === undefined ? {} : { [`board head ${when}`]: toHex(record.board.hash) }),
  }
}

/** What peers answer when one of two voters has voted: of what is there and of what is not. */
function answerVectors(chain: TestChain, uuid: string): Vectors {
  const { state } = chain
  const ballotId = fromHex([...chain.ballots.keys()][0]!, 32)!
  const { credential } = [...chain.ballots.values()][0]!
  const nobody = new Uint8Array(32)
  return {
    'proof of a ballot': toHex(encodeBallotProof(proveBallot(state, { uuid, ballotId, credential }))),
    'proof of no ballot': toHex(
      encodeBallotProof(proveBallot(state, { uuid, ballotId: nobody, credential: nobody })),
    ),
    'proof of a summary': toHex(encodeSummaryProof(proveSummary(state, uuid))),
    'proof of no election': toHex(encodeElectionProof(proveElection(state, 'NoSuchVote1234'))),
    'proof of growth': toHex(encodeBoardGrowthProof(proveBoardGrowth(state, uuid, 0))),
    'proof of the validators': toHex(encodeValidatorsProof(proveValidators(state))),
  }
}

/** What holds random numbers, encoded as transactions in hexadecimal. */
interface Inputs {
  readonly keys: readonly string[]
  readonly ceremony: CeremonyInputs
  readonly ballot: string
  readonly decryptions: readonly string[]
}

/**
 * Of {@link CEREMONY_DRAFT}, mandatory parts first: an attempt that ends with a complaint, and what the
 * others do in the next one.
 */
interface CeremonyInputs {
  readonly certificates: readonly string[]
  readonly commitments: readonly string[]
  readonly dealings: readonly string[]
  readonly complaint: readonly string[]
  readonly again: readonly string[]
}

const CEREMONY_DRAFT = aDraft({
  ...thresholdTrustees(3, 2, ['court']),
  uuid: 'CeremonyBridge',
  administratorName: 'Ada',
})

const encoded = (transaction: Transaction): string => toHex(encodeTransaction(transaction))
const decoded = (hex: string): Transaction => unwrap(decodeTransaction(fromHex(hex)!))

function freshInputs(): Inputs {
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  const uuid = anOpenElection(chain, { voters: 2, weights: [3n, 4n] })
  const ballot = cast(aBallot(beleniosOf(chain, uuid), 0))
  extend(chain, [ballot])
  closeElection(chain, uuid)
  return {
    keys: aPreparation(chain.networkId, aDraft(), aRoll(2)).keys.map(encoded),
    ceremony: freshCeremony(chain.networkId),
    ballot: encoded(ballot),
    decryptions: ['validator 1', 'validator 2'].map((name) => encoded(aDecryption(chain, uuid, name))),
  }
}

function freshCeremony(networkId: Uint8Array): CeremonyInputs {
  const at = anAttempt(networkId, CEREMONY_DRAFT)
  const { certificates, commitments, dealings } = aCeremonyRun(networkId, CEREMONY_DRAFT)
  const again = aCeremonyRun(networkId, CEREMONY_DRAFT, 2, ['trustee 3'])
  const court = [networkId, CEREMONY_DRAFT, 'court'] as const
  const bad = dealingBy(at, 'trustee 3', { shares: { 0: (right) => right.with(-1, right.at(-1)! ^ 1) } })
  return {
    certificates: certificates.map(encoded),
    commitments: [mandatoryCommitmentBy(...court), ...commitments].map(encoded),
    dealings: [mandatoryKeyBy(...court), ...dealings.slice(0, 2), bad].map(encoded),
    complaint: [complaintBy(at, 'trustee 1', bad, 'trustee 3')].map(encoded),
    again: [
      ...again.certificates,
      mandatoryCommitmentBy(...court, { attempt: 2 }),
      ...again.commitments,
      mandatoryKeyBy(...court, { attempt: 2 }),
      ...again.dealings,
      ...again.keys,
    ].map(encoded),
  }
}

function ceremonyVectors(inputs: CeremonyInputs): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  const { networkId } = chain
  const { uuid } = CEREMONY_DRAFT
  const vectors: Record<string, string> = {}
  const step = (when: string, transactions: readonly Transaction[]): void => {
    extend(chain, transactions)
    const ceremony = electionCeremony(chain.state, uuid)!
    vectors[`ceremony ${when}`] = toHex(encodeCeremony(ceremony))
    vectors[`ceremony root ${when}`] = toHex(ceremonyRoot(ceremony))
  }
  const { draft, chunks, signatures } = aPreparation(networkId, CEREMONY_DRAFT, aRoll(2))
  step('drafted', [draft])
  for (const part of ['certificates', 'commitments', 'dealings', 'complaint', 'again'] as const)
    step(`after ${part}`, inputs[part].map(decoded))
  extend(chain, [...chunks, ...signatures])
  const dealing = decoded(inputs.dealings[1]!)
  const complaint = decoded(inputs.complaint[0]!)
  const mandatory = [inputs.commitments, inputs.dealings].map(([first]) => decoded(first!))
  const [committed, revealed] = mandatory
  assert.ok(committed?.kind === 'ceremonyCommitment' && revealed?.kind === 'trusteeKey')
  assert.ok(dealing.kind === 'ceremonyDealing' && complaint.kind === 'ceremonyComplaint')
  const place = { networkId, uuid, attempt: 513, trustee: dealing.trustee }
  const key = decoded(inputs.again.at(-1)!)
  return Object.assign(
    { 'draft with a ceremony encoded': encoded(draft) },
    ...[decoded(inputs.certificates[0]!), decoded(inputs.commitments[1]!), dealing, key, complaint].map(
      (transaction) => transactionVectors(networkId, transaction),
    ),
    {
      'commitment to a mandatory key': toHex(committed.commitment),
      'commitment to coefficients': toHex(commitmentTo(place, dealing.polynomial.slice(128))),
      'root of shares': toHex(sharesRoot(dealing.shares)),
      'branch of share 2': proveShare(dealing.shares, 2).map(toHex).join(' '),
    },
    vectors,
    chainVectors(chain, uuid, 'frozen after a ceremony'),
  ) as Vectors
}

function evidenceVectors(): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  const evidence = evidenceAgainst(chain.networkId, 'validator 2')
  extend(chain, [evidence])
  const { convictions, branch } = proveConvictions(chain.state)
  return {
    ...transactionVectors(chain.networkId, evidence),
    'evidence signed bytes': encodeEquivocationStatements(chain.networkId, evidence).map(toHex).join(' '),
    'convictions with evidence': toHex(convictions),
    'branch of convictions with evidence': branch.map(toHex).join(' '),
    'state root with evidence': toHex(stateRoot(chain.state)),
  }
}

/** A motion with one of two approvals, then the other one, and the block at which the version holds. */
function governanceVectors(): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 1, noticeBlocks: 2 }), NEXT_RELEASE)
  const { networkId } = chain
  const motion = aMotion(chain, 'validator 1', { from: 4 })
  const approval = anApproval(chain, 'validator 2', motion)
  const vectors: Record<string, string> = {}
  for (const [when, transactions] of Object.entries({
    moved: [motion],
    decided: [approval],
    waiting: [],
    upgraded: [],
  })) {
    extend(chain, transactions)
    vectors[`governance ${when}`] = toHex(encodeGovernance(governance(chain.state)))
    vectors[`state root ${when}`] = toHex(stateRoot(chain.state))
  }
  const { header } = chain.blocks.at(-1)!
  const joining = aMotionFor(chain, 'validator 1', {
    kind: 'offices',
    changes: [
      aChange('validator', { leaving: 'validator 2', joining: 'validator 3' }),
      aChange('registrar', { leaving: 'registrar 1' }),
    ],
    from: 9,
  })
  const parameters = { kind: 'parameters', values: { heartbeatMs: 500 }, from: 9 } as const
  return {
    ...transactionVectors(networkId, motion),
    ...transactionVectors(networkId, approval),
    ...transactionVectors(networkId, anAcceptance(chain, 'validator 3', 5)),
    'measure of offices': toHex(encodeMeasure(joining.measure)),
    'measure of parameters': toHex(encodeMeasure(parameters)),
    ...vectors,
    'proof of governance': toHex(encodeGovernanceProof(proveGovernance(chain.state))),
    'header of version 2 encoded': toHex(encodeHeader(header)),
    'header of version 2 id': toHex(blockId(header)),
  }
}

/** One of two voters votes and is struck off; then two registrars count the paper. */
function paperVectors(inputs: Inputs): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  const { draft, chunks, signatures } = aPreparation(chain.networkId, aDraft(), aRoll(2, [3n, 4n]), true)
  const { uuid, opensAt } = aDraft()
  extend(chain, [draft])
  extend(chain, [...inputs.keys.map(decoded), ...chunks, ...signatures])
  extend(chain, [], opensAt)
  extend(chain, [decoded(inputs.ballot)])
  const strikes = ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [0]))
  extend(chain, strikes)
  const struck = chainVectors(chain, uuid, 'with a voter struck off')
  closeElection(chain, uuid)
  const count = aPaperCount(chain, uuid, 'registrar 1', { ballots: 7, counts: [[4n, 2n]] })
  extend(chain, [count])
  return {
    ...transactionVectors(chain.networkId, strikes[0]!),
    ...transactionVectors(chain.networkId, count),
    ...struck,
    ...chainVectors(chain, uuid, 'with paper ballots'),
    'proof of a summary with paper ballots': toHex(encodeSummaryProof(proveSummary(chain.state, uuid))),
  }
}

/**
 * The longer forms of protocol version 4, and a record whose roll was replaced and whose paper totals are
 * agreed.
 */
function safeguardVectors(): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 4 }))
  const { networkId } = chain
  const { uuid } = aDraft()
  const prepared = aPreparation(networkId, aDraft(), aRoll(1))
  extend(chain, [prepared.draft, ...prepared.chunks])
  const [chunk] = rollChunksBy(chain, uuid, 'registrar 1', 2)
  extend(chain, [chunk!])
  const signature = rollSignatureBy(chain, uuid, 'registrar 1', 2)
  const [trustee, factorProof, content] = [
    keyOf('validator 1'),
    new Uint8Array(64).fill(9),
    Uint8Array.of(1, 2),
  ]
  const part = { kind: 'mixingPart', uuid, trustee, hash: sha256(content), index: 0, content } as const
  const others = [
    { ...aMotion(chain, 'validator 1', { version: 2 }), step: 258 },
    { ...part, step: 3, factorProof },
    { kind: 'partialDecryption', uuid, trustee, decryption: content, factorProof } as const,
  ].map((body) => signed(networkId, body, 'validator 1'))
  const longer = [chunk!, signature, ...others].flatMap((one) =>
    Object.entries(transactionVectors(networkId, one)),
  )
  const record = recordOf(chain, uuid)
  const safeguards = {
    ...record.safeguards!,
    shuffleSteps: [{ owner: 2, step: 3 }],
    factorProofs: [{ owner: 1, proof: factorProof }],
    minute: 28_928_160,
    minuteFrom: 5,
    agreement: { totals: { ballots: 2, counts: [[1n, 1n]] }, numbers: [1, 0, 2] },
  }
  return {
    ...Object.fromEntries(longer.map(([name, bytes]) => [`longer ${name}`, bytes])),
    ...chainVectors(chain, uuid, 'with a replaced roll in version 4'),
    'record with all safeguards': toHex(encodeRecord({ ...record, safeguards })),
    'record root with all safeguards': toHex(computeElectionRecordRoot({ ...record, safeguards })),
  }
}

function computed(inputs: Inputs): Vectors {
  const chain = aChain(aGenesis({ protocolVersion: 1 }))
  const { networkId, genesis } = chain
  const names = { administratorName: 'Ada', credentialAuthorityName: 'Zoë' }
  const named = aPreparation(networkId, aDraft(names), aRoll(2))
  const header: BlockHeader = {
    networkId,
    height: 7,
    time: 1_735_689_600_123,
    parent: sha256('parent'),
    transactionsRoot: transactionsRoot([Uint8Array.of(1), Uint8Array.of(2, 3)]),
    stateRoot: sha256('state'),
    validatorsRoot: validatorsRoot(genesis.validators.map(({ publicKey }) => publicKey)),
    nextValidatorsRoot: validatorsRoot([]),
  }
  const [key, ballot, decryption] = [inputs.keys[2]!, inputs.ballot, inputs.decryptions[0]!].map(decoded)
  const { draft, chunks, signatures } = aPreparation(networkId, aDraft(), aRoll(2, [3n, 4n]), true)
  const { uuid, opensAt } = aDraft()
  extend(chain, [draft])
  extend(chain, [...inputs.keys.map(decoded), ...chunks, ...signatures])
  extend(chain, [], opensAt)
  const open = chainVectors(chain, uuid, 'open')
  extend(chain, [ballot!])
  const voted = { ...chainVectors(chain, uuid, 'with a ballot'), ...answerVectors(chain, uuid) }
  closeElection(chain, uuid)
  extend(chain, inputs.decryptions.map(decoded))
  const image = [...chain.image].toSorted(([a], [b]) => (a < b ? -1 : 1))
  return Object.assign(
    {
      'genesis file': toHex(genesisFile(genesis)),
      'network id': toHex(networkId),
      'genesis state root': toHex(stateRoot(genesisState(genesis, networkId))),
      'header encoded': toHex(encodeHeader(header)),
      'header id': toHex(blockId(header)),
      'transactions root': toHex(header.transactionsRoot),
      'validators root': toHex(header.validatorsRoot),
    },
    ...[named.draft, key!, named.chunks[0]!, named.signatures[0]!, ballot!, decryption!].map((transaction) =>
      transactionVectors(networkId, transaction),
    ),
    ceremonyVectors(inputs.ceremony),
    evidenceVectors(),
    governanceVectors(),
    paperVectors(inputs),
    safeguardVectors(),
    open,
    voted,
    chainVectors(chain, uuid, 'tallied'),
    {
      'image tallied': toHex(sha256(image.map(([name, [, value]]) => `${name} ${toHex(value)}\n`).join(''))),
    },
  ) as Vectors
}

describe('the bytes of the ledger', () => {
  if (process.env.PSEPHOS_WRITE_VECTORS === '1') {
    const inputs = freshInputs()
    writeFileSync(FILE, `${JSON.stringify({ inputs, bytes: computed(inputs) }, null, 2)}\n`)
  }
  const { inputs, bytes: pinned } = JSON.parse(readFileSync(FILE, 'utf8')) as {
    readonly inputs: Inputs
    readonly bytes: Vectors
  }
  const vectors = computed(inputs)

  it('are all pinned, and nothing else is', () => {
    assert.deepEqual(Object.keys(vectors), Object.keys(pinned))
  })
  for (const [name, bytes] of Object.entries(pinned))
    it(`are those pinned: ${name}`, () => {
      assert.equal(vectors[name], bytes)
    })
})
