/** Decoders of the ledger: transactions, blocks, states, drafts, the genesis file. */
import { concat, equalBytes, fromHex, toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { anyQuestionsJson } from '../../../../core/election/formats/questions-json.ts'
import { decodeBlock, decodeHeader, encodeBlock, encodeHeader } from '../../../../core/ledger/blocks/block.ts'
import { decodeReferring, encodeReferring } from '../../../../core/ledger/blocks/compact-block.ts'
import { cutBlock, matchesCutRoot, proveTransaction } from '../../../../core/ledger/blocks/cut-block.ts'
import { decodeWholeBlock } from '../../../../core/ledger/blocks/whole-block.ts'
import { parseDraft } from '../../../../core/ledger/drafts/parse-draft.ts'
import { genesisFile, networkIdOf, parseGenesis } from '../../../../core/ledger/genesis.ts'
import { genesisState } from '../../../../core/ledger/kinds/release.ts'
import {
  buildStartCache,
  decodeStartCache,
  encodeStartCache,
} from '../../../../core/ledger/loading/start-cache.ts'
import { proveGovernance, proveValidators } from '../../../../core/ledger/proofs/proofs.ts'
import {
  proveBallot,
  proveBoardGrowth,
  proveElection,
  proveSummary,
  proveVoters,
} from '../../../../core/ledger/proofs/queries.ts'
import {
  decodeBallotProof,
  decodeBoardGrowthProof,
  decodeElectionProof,
  decodeGovernanceProof,
  decodeRecordRangeProof,
  decodeSummaryProof,
  decodeTransactionProof,
  decodeValidatorsProof,
  decodeVotersProof,
  encodeBallotProof,
  encodeBoardGrowthProof,
  encodeElectionProof,
  encodeGovernanceProof,
  encodeRecordRangeProof,
  encodeSummaryProof,
  encodeTransactionProof,
  encodeValidatorsProof,
  encodeVotersProof,
} from '../../../../core/ledger/proofs/queries-ssz.ts'
import { proveRecordRange } from '../../../../core/ledger/proofs/record-range.ts'
import { ceremonyRoot, decodeCeremony, encodeCeremony } from '../../../../core/ledger/record/ceremony-ssz.ts'
import { decodeRecord, encodeRecord } from '../../../../core/ledger/record/record.ts'
import { decodeAmendments, encodeAmendments } from '../../../../core/ledger/state/amendments.ts'
import { evictEndedElectionLists } from '../../../../core/ledger/state/eviction.ts'
import {
  type Conviction,
  decodeConviction,
  decodeConvictions,
  decodeEquivocation,
  encodeConviction,
  encodeConvictions,
  encodeEquivocation,
} from '../../../../core/ledger/state/evidence-ssz.ts'
import { decodeGovernance, encodeGovernance } from '../../../../core/ledger/state/governance-ssz.ts'
import { headCodec } from '../../../../core/ledger/state/image.ts'
import { type Amending, decodeMeasure, encodeMeasure } from '../../../../core/ledger/state/measure.ts'
import { beleniosElection, governance } from '../../../../core/ledger/state/state.ts'
import { decodeNamedTicket, encodeNamedTicket } from '../../../../core/ledger/state/ticket-book.ts'
import { decodeLazilyWithId, decodeWithId } from '../../../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft, Party } from '../../../../core/ledger/types.ts'
import { stageCeremony, stageRecord } from '../../../support/ledger/ceremony-stage.ts'
import { aChange, aMotion, anApproval, NEXT_RELEASE } from '../../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, aTrustee, extend } from '../../../support/ledger/ledger-builders.ts'
import { loadState } from '../../../support/ledger/whole-state.ts'
import { aVoterOf, packedEntries, recordings, unpackedEntries } from '../recordings.ts'
import { ofBytes, ofJson } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

/** One measure of each kind that amends. */
const AMENDING: readonly Amending[] = [
  {
    kind: 'offices',
    changes: [
      aChange('validator', { leaving: 'validator 1', joining: 'validator 9' }),
      aChange('registrar', { leaving: 'registrar 1' }),
    ],
    from: 9,
  },
  { kind: 'parameters', values: { heartbeatMs: 500, noticeBlocks: 9 }, from: 9 },
  { kind: 'offices', changes: [aChange('registrar', { joining: 'registrar 9' })], from: 9, isLatest: true },
  { kind: 'addresses', validator: new Uint8Array(32), addresses: ['/dns4/a.example/tcp/1/p2p/A'], from: 9 },
]

/** No recording has this form. */
const SEALED_SIGNATURE: Transaction = {
  kind: 'rollSignature',
  uuid: 'aaaaaaaaaaaaaa',
  registrar: new Uint8Array(32).fill(1),
  rollHash: new Uint8Array(32).fill(2),
  spares: [3],
  fingerprint: new Uint8Array(32).fill(4),
  signature: new Uint8Array(64),
}

const unwrapHex = (id: string): Uint8Array => fromHex(id) ?? new Uint8Array(0)

/** What is gossiped and finalised. */
export function chainDecoders(): readonly FuzzTarget[] {
  const { tallied, transactions: recorded } = recordings()
  const limited = {
    kind: 'ballot',
    ballot: [...tallied.chain.ballots.values()][0]!,
    limitProof: new Uint8Array(288),
  } as const
  const replacement = { replaced: new Uint8Array(32), signature: new Uint8Array(64) }
  const transactions = [
    ...recorded,
    ...[SEALED_SIGNATURE, limited, { ...limited, replacement }].map(encodeTransaction),
  ]
  // The largest blocks show nothing that smaller ones do not.
  const blocks = [...tallied.chain.blocks]
    .map((block) => ({ block, bytes: encodeBlock(block) }))
    .sort((a, b) => a.bytes.length - b.bytes.length)
    .slice(0, 6)
  return [
    ofBytes(
      {
        name: 'transaction',
        covers: [
          'core/ledger/transactions/transaction-ssz.ts decodeTransaction',
          'core/ledger/record/changes-ssz.ts decodePlanChange',
        ],
        samples: transactions,
      },
      decodeTransaction,
      encodeTransaction,
    ),
    ofBytes(
      {
        name: 'transaction with its id',
        covers: 'core/ledger/transactions/decoded.ts decodeWithId',
        samples: transactions,
      },
      decodeWithId,
      ({ transaction }) => encodeTransaction(transaction),
    ),
    ofBytes(
      {
        name: 'transaction whose ballot stays in its bytes',
        covers: [
          'core/ledger/transactions/decoded.ts decodeLazily',
          'core/ledger/transactions/decoded.ts decodeLazilyWithId',
        ],
        samples: transactions,
      },
      (bytes) => decodeLazilyWithId(bytes, (uuid) => beleniosElection(tallied.chain.state, uuid)),
      ({ transaction }) => encodeTransaction(transaction),
    ),
    ofBytes(
      {
        name: 'block',
        covers: 'core/ledger/blocks/block.ts decodeBlock',
        samples: blocks.map(({ bytes }) => bytes),
      },
      decodeBlock,
      encodeBlock,
    ),
    ofBytes(
      {
        name: 'whole block',
        covers: [
          'core/ledger/blocks/whole-block.ts decodeWholeBlock',
          'core/ledger/blocks/whole-block.ts decodeTransactions',
        ],
        samples: blocks.map(({ bytes }) => bytes),
      },
      decodeWholeBlock,
      ({ header, transactions }) =>
        encodeBlock({ header, transactions: transactions.map(({ bytes }) => bytes) }),
    ),
    ofBytes(
      {
        name: 'block by reference',
        covers: 'core/ledger/blocks/compact-block.ts decodeReferring',
        samples: blocks.map(({ bytes }, index) =>
          index % 2 === 0 ? bytes : encodeReferring(unwrap(decodeWholeBlock(bytes))),
        ),
      },
      decodeReferring,
      ({ header, items }) =>
        encodeBlock({
          header,
          transactions: items.map((item) => (typeof item === 'string' ? unwrapHex(item) : item.bytes)),
        }),
    ),
    ofBytes(
      {
        name: 'header',
        covers: 'core/ledger/blocks/block.ts decodeHeader',
        form: 'bytes',
        samples: blocks.map(({ block }) => encodeHeader(block.header)),
      },
      decodeHeader,
      encodeHeader,
    ),
    ofBytes(
      {
        name: 'named ticket',
        covers: 'core/ledger/state/ticket-book.ts decodeNamedTicket',
        samples: ([0, 1, 2] as const).map((signers) =>
          encodeNamedTicket({
            ticket: new Uint8Array(32).fill(7),
            exchange: signers,
            standing: signers < 2 ? 'named' : 'waiting',
            by: Array.from({ length: signers }, (_, registrar) => ({ registrar, list: new Uint8Array(32) })),
            ...(signers === 1 && { waiting: { seats: 1, lapsesAt: 3_600_000, successions: 2 } }),
          }),
        ),
      },
      decodeNamedTicket,
      encodeNamedTicket,
    ),
    ...convictionDecoders(),
    ...governanceDecoders(),
  ]
}

/** Evidence of equivocation, and the state's list of who was convicted. */
function convictionDecoders(): readonly FuzzTarget[] {
  const evidence = recordings()
    .transactionsOf('evidence')
    .map((transaction) => encodeTransaction(transaction).slice(1))
  const conviction = (number: number): Conviction => ({
    validator: new Uint8Array(32).fill(number),
    slot: { kind: 'commit', height: 9, round: number },
    height: 10,
    evidence: new Uint8Array(32).fill(3),
  })
  return [
    ofBytes(
      {
        name: 'evidence on the chain',
        covers: 'core/ledger/state/evidence-ssz.ts decodeEquivocation',
        form: 'bytes',
        samples: evidence,
      },
      decodeEquivocation,
      encodeEquivocation,
    ),
    ofBytes(
      {
        name: 'conviction',
        covers: 'core/ledger/state/evidence-ssz.ts decodeConviction',
        form: 'bytes',
        samples: [1, 2].map((number) => encodeConviction(conviction(number))),
      },
      decodeConviction,
      encodeConviction,
    ),
    ofBytes(
      {
        name: 'convictions',
        covers: 'core/ledger/state/evidence-ssz.ts decodeConvictions',
        form: 'bytes',
        samples: [[], [conviction(1), conviction(2)]].map(encodeConvictions),
      },
      decodeConvictions,
      encodeConvictions,
    ),
  ]
}

/** What validators decide together, and the first block of a version that they decided on. */
function governanceDecoders(): readonly FuzzTarget[] {
  const chain = aChain(aGenesis({ protocolVersion: 1, noticeBlocks: 2 }), NEXT_RELEASE)
  const motion = aMotion(chain, 'validator 1', { from: 4 })
  const states = [[motion], [anApproval(chain, 'validator 2', motion)], [], []].map(
    (transactions) => extend(chain, transactions).state,
  )
  const block = encodeBlock(chain.blocks.at(-1)!)
  return [
    ofBytes(
      {
        name: 'measure',
        covers: 'core/ledger/state/measure.ts decodeMeasure',
        form: 'bytes',
        samples: [motion.measure, ...AMENDING].map(encodeMeasure),
      },
      decodeMeasure,
      encodeMeasure,
    ),
    ofBytes(
      {
        name: 'amendments',
        covers: 'core/ledger/state/amendments.ts decodeAmendments',
        samples: [
          encodeAmendments(AMENDING.map((measure, i) => ({ measure, decided: i, isAccepted: i > 0 }))),
        ],
      },
      decodeAmendments,
      encodeAmendments,
    ),
    ofBytes(
      {
        name: 'governance',
        covers: 'core/ledger/state/governance-ssz.ts decodeGovernance',
        samples: states.map((state) => encodeGovernance(governance(state))),
      },
      decodeGovernance,
      encodeGovernance,
    ),
    ofBytes(
      {
        name: 'proof of governance',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeGovernanceProof',
        samples: states.map((state) => encodeGovernanceProof(proveGovernance(state))),
      },
      decodeGovernanceProof,
      encodeGovernanceProof,
    ),
    ofBytes({ name: 'block of a later version', covers: [], samples: [block] }, decodeBlock, encodeBlock),
  ]
}

/** What is on disk, and certified parts of it. */
export function stateDecoders(): readonly FuzzTarget[] {
  const { tallied, decrypting, dealing } = recordings()
  const stages = [tallied, decrypting, dealing]
  const { chain } = tallied
  const images = [chain, decrypting.chain, dealing.chain].map(({ image }) => packedEntries(image.values()))
  const head = chain.image.get('68')
  if (head === undefined) throw new Error('the image of a chain has a head')
  const roots = stages.map((stage) => ceremonyRoot(stageCeremony(stage)))
  return [
    ofBytes(
      {
        name: 'record',
        covers: 'core/ledger/record/record.ts decodeRecord',
        samples: stages.map((stage) => encodeRecord(stageRecord(stage))),
      },
      decodeRecord,
      encodeRecord,
    ),
    ...answerDecoders(),
    ofBytes(
      {
        name: 'ceremony',
        covers: 'core/ledger/record/ceremony-ssz.ts decodeCeremony',
        samples: stages.map((stage) => encodeCeremony(stageCeremony(stage))),
      },
      decodeCeremony,
      encodeCeremony,
    ),
    ofBytes(
      {
        name: 'ceremony under a root',
        covers: 'core/ledger/proofs/verify-proofs.ts verifyCeremony',
        samples: stages.map((stage) => encodeCeremony(stageCeremony(stage))),
      },
      (bytes) => {
        const decoded = decodeCeremony(bytes)
        if (!decoded.ok) return decoded
        // Whatever is decodable has a root, and another one than the recorded one unless it is that very
        // ceremony.
        const root = ceremonyRoot(decoded.value)
        return roots.some((known) => equalBytes(known, root)) ? decoded : undefined
      },
    ),
    ofBytes(
      {
        name: 'head of an image',
        covers: 'core/ledger/state/image.ts headCodec',
        form: 'bytes',
        samples: [head[1]],
      },
      headCodec.decode,
      headCodec.encode,
    ),
    ofBytes(
      {
        name: 'image of a state',
        covers: [
          'core/ledger/loading/load.ts decodeStoredElection',
          'core/ledger/loading/image-parts.ts decodeStoredRecord',
          'core/ledger/loading/image-parts.ts decodeStoredCeremony',
        ],
        samples: images,
      },
      (bytes) => loadState(chain.genesis, chain.networkId, unpackedEntries(bytes)),
    ),
    ofBytes(
      {
        name: 'start cache',
        covers: 'core/ledger/loading/start-cache.ts decodeStartCache',
        form: 'bytes',
        samples: [aStartCache()],
      },
      decodeStartCache,
      encodeStartCache,
    ),
  ]
}

function aStartCache(): Uint8Array {
  const { genesis, networkId, state } = recordings().tallied.chain
  return encodeStartCache(
    buildStartCache(evictEndedElectionLists(genesisState(genesis, networkId), state).state),
  )
}

/** Proofs that answer a client's questions, of what is there and of what is not. */
function answerDecoders(): readonly FuzzTarget[] {
  const { tallied } = recordings()
  const { state } = tallied.chain
  const { uuid, ballotId, credential } = aVoterOf(recordings())
  const nobody = new Uint8Array(32).fill(9)
  const uuids = [uuid, 'Nobody1Bridge3']
  return [
    ofBytes(
      {
        name: 'proof about an election',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeElectionProof',
        samples: uuids.map((of) => encodeElectionProof(proveElection(state, of))),
      },
      decodeElectionProof,
      encodeElectionProof,
    ),
    ofBytes(
      {
        name: 'proof of a summary',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeSummaryProof',
        samples: uuids.map((of) => encodeSummaryProof(proveSummary(state, of))),
      },
      decodeSummaryProof,
      encodeSummaryProof,
    ),
    ofBytes(
      {
        name: 'proof about a ballot',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeBallotProof',
        samples: [
          { uuid, ballotId, credential },
          { uuid, ballotId: nobody, credential: nobody },
        ].map((question) => encodeBallotProof(proveBallot(state, question))),
      },
      decodeBallotProof,
      encodeBallotProof,
    ),
    ofBytes(
      {
        name: 'proof about many voters',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeVotersProof',
        samples: [encodeVotersProof(proveVoters(state, uuid, [credential, nobody]))],
      },
      decodeVotersProof,
      encodeVotersProof,
    ),
    ofBytes(
      {
        name: 'proof of the growth of a board',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeBoardGrowthProof',
        samples: uuids.map((of) => encodeBoardGrowthProof(proveBoardGrowth(state, of, 0))),
      },
      decodeBoardGrowthProof,
      encodeBoardGrowthProof,
    ),
    ofBytes(
      {
        name: 'proof of changed records',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeRecordRangeProof',
        samples: [encodeRecordRangeProof(proveRecordRange(state, 0, () => 'record')!)],
      },
      decodeRecordRangeProof,
      encodeRecordRangeProof,
    ),
    ofBytes(
      {
        name: 'cut block',
        covers: 'core/ledger/blocks/cut-block.ts cutTransactionsRoot',
        samples: tallied.chain.blocks.map((block) => encodeBlock(cutBlock(block, (_, index) => index !== 2))),
      },
      (bytes) => {
        const block = decodeBlock(bytes)
        return block.ok && matchesCutRoot(block.value) ? cutBlock(block.value, () => true) : undefined
      },
    ),
    ofBytes(
      {
        name: 'proof of a transaction',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeTransactionProof',
        samples: [encodeTransactionProof(proveTransaction([ballotId, credential], 1))],
      },
      decodeTransactionProof,
      encodeTransactionProof,
    ),
    ofBytes(
      {
        name: 'proof of the validators',
        covers: 'core/ledger/proofs/queries-ssz.ts decodeValidatorsProof',
        samples: [encodeValidatorsProof(proveValidators(state))],
      },
      decodeValidatorsProof,
      encodeValidatorsProof,
    ),
  ]
}

/** What people write and hand around. */
export function paperDecoders(): readonly FuzzTarget[] {
  const genesis = aGenesis({ validators: 4, trustees: [aTrustee('trustee 1')] })
  const withAddresses = {
    ...genesis,
    validators: genesis.validators.map((one) => ({
      ...one,
      addresses: ['/ip4/127.0.0.1/tcp/7000/p2p/12D3KooW'],
    })),
  }
  const drafts = recordings()
    .transactionsOf('draft')
    .map(({ draft }) => draftJson(draft))
  return [
    ofBytes(
      {
        name: 'genesis file',
        covers: ['parseGenesis', 'parseParty', 'parsePublicKey'].map(
          (name) => `core/ledger/genesis.ts ${name}`,
        ),
        form: 'json',
        samples: [genesis, withAddresses].map(genesisFile),
      },
      (bytes) => {
        const parsed = parseGenesis(bytes)
        // Its form is free, what it says is not: what was read is written, read and written again as the
        // same.
        if (parsed.ok) {
          const file = genesisFile(parsed.value)
          if (!equalBytes(genesisFile(unwrap(parseGenesis(file))), file)) throw new Error('another genesis')
          genesisState(parsed.value, networkIdOf(concat(bytes)))
        }
        return parsed
      },
    ),
    ofJson(
      { name: 'draft', covers: 'core/ledger/drafts/parse-draft.ts parseDraft', samples: drafts },
      parseDraft,
    ),
  ]
}

/** A draft as `parseDraft` reads it. */
function draftJson(draft: ElectionDraft): unknown {
  const party = ({ name, publicKey }: Party): unknown => ({ name, publicKey: toHex(publicKey) })
  return {
    ...draft,
    questions: JSON.parse(anyQuestionsJson(draft.questions)),
    registrars: draft.registrars.map(toHex),
    mandatoryTrustees: draft.mandatoryTrustees.map(party),
    trustees: draft.trustees.map(party),
  }
}
