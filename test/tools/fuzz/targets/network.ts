/** Decoders of what travels: messages, frames, addresses; and what a client makes of certified answers. */

import { decodeSignedHead } from '../../../../client/light/light-block.ts'
import { verifySequential } from '../../../../client/light/verify-sequential.ts'
import { ballotName, parseBallotName } from '../../../../client/queries/ballot-name.ts'
import { electionCheck } from '../../../../client/queries/certified-reads.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { parseNetworkId } from '../../../../client/voter.ts'
import { certifiedPart } from '../../../../client/voting/certified-part.ts'
import { verifyChallenge } from '../../../../client/voting/challenge.ts'
import { createChallenge } from '../../../../client/voting/challenge-file.ts'
import { createReceipt, verifyReceipt } from '../../../../client/voting/receipt.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { encryptBallot } from '../../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../../core/election/ballots/opening.ts'
import { parseCredential } from '../../../../core/election/voters/credentials.ts'
import { paperCodeText, parsePaperCode } from '../../../../core/election/voters/paper-code.ts'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import {
  decodeBallotProof,
  encodeBallotProof,
  encodeElectionProof,
} from '../../../../core/ledger/proofs/queries-ssz.ts'
import { verifyBallot } from '../../../../core/ledger/proofs/verify-queries.ts'
import {
  decodeAroundRequest,
  decodeBlocksRequest,
  decodeCertifiedBlock,
  decodeEnvelope,
  decodeReached,
  decodeReachedRequest,
  decodeRelayed,
  decodeStatementRequest,
  decodeStatus,
  encodeAroundRequest,
  encodeBlocksRequest,
  encodeCertifiedBlock,
  encodeEnvelope,
  encodeReached,
  encodeReachedRequest,
  encodeRelayed,
  encodeStatementRequest,
  encodeStatus,
} from '../../../../network/messages/blocks.ts'
import { decodeLinksRequest, encodeLinksRequest } from '../../../../network/messages/links.ts'
import { decodePulse, encodePulse } from '../../../../network/messages/pulse.ts'
import {
  decodeActsRequest,
  decodeArchiveRequest,
  decodeBallotRequest,
  decodeCertifiedResponse,
  decodeElectionsRequest,
  decodeEnvelopesRequest,
  decodeGrowthRequest,
  decodeHeights,
  decodeIndexedBallot,
  decodeLeftOutRequest,
  decodeRecordsRequest,
  decodeUuid,
  decodeVotersRequest,
  encodeActsRequest,
  encodeArchiveRequest,
  encodeBallotRequest,
  encodeCertifiedResponse,
  encodeElectionsRequest,
  encodeEnvelopesRequest,
  encodeGrowthRequest,
  encodeHeights,
  encodeIndexedBallot,
  encodeLeftOutRequest,
  encodeRecordsRequest,
  encodeUuid,
  encodeVotersRequest,
  formatIdPrefixQuery,
  parseIdPrefixQuery,
} from '../../../../network/messages/queries.ts'
import { decodePiecesRequest, encodePiecesRequest } from '../../../../network/messages/snapshot.ts'
import {
  decodeIds,
  decodeOutcomes,
  decodeTransactionBatch,
  encodeIds,
  encodeOutcomes,
  encodeTransactionBatch,
} from '../../../../network/messages/transactions.ts'
import {
  decodeCastRequest,
  decodeChanges,
  decodeVoterRequest,
  decodeWatchRequest,
  encodeCastRequest,
  encodeChanges,
  encodeVoterRequest,
  encodeWatchRequest,
} from '../../../../network/messages/voting.ts'
import { NetworkError } from '../../../../network/network-error.ts'
import { parseAddress } from '../../../../network/peers/addresses.ts'
import { ballotResponse, certify, electionResponse, sent } from '../../../support/client/certified-peers.ts'
import { seeded, someAnswers } from '../../../support/election/builders.ts'
import { beleniosOf } from '../../../support/ledger/ledger-builders.ts'
import { aVoterOf, hexBytes, recordings, vectors } from '../recordings.ts'
import { declared, ofBytes, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'

/** The validators are still those of the genesis. */
const NO_WAY = { path: [], validators: [] }

const hash = (byte: number): Uint8Array => new Uint8Array(32).fill(byte)

/** Gossip and sync. */
export function gossip(): readonly FuzzTarget[] {
  const { tallied, transactions } = recordings()
  const { chain } = tallied
  const small = [...chain.blocks].sort((a, b) => encodeBlock(a).length - encodeBlock(b).length).slice(0, 3)
  const { messages } = vectors<{ readonly messages: readonly { readonly encoded: string }[] }>(
    'consensus/messages.json',
  )
  const [first, second] = messages.map(({ encoded }) => hexBytes(encoded)) as [Uint8Array, Uint8Array]
  const envelopes = [{ message: first }, { message: second, block: encodeBlock(small[0]!), repeat: 12 }]
  const certified = small.map((block) => ({
    block: encodeBlock(block),
    certificate: certify(chain, block.header).certificate,
  }))
  const status = { networkId: chain.networkId, height: 12, blockId: hash(3), time: 1 }
  const batch = transactions.filter(({ length }) => length < 1000).slice(0, 5)
  const outcomes = [
    { code: 'accepted', detail: '' },
    { code: 'election-closed', detail: 'The election is closed \u{1f5f3}.' },
  ]
  return [
    ofBytes(
      {
        name: 'batch of transactions',
        covers: 'network/messages/transactions.ts decodeTransactionBatch',
        samples: [[], batch.map((bytes) => ({ bytes })), [{ bytes: hash(1), accelerator: hash(2) }]].map(
          encodeTransactionBatch,
        ),
      },
      decodeTransactionBatch,
      encodeTransactionBatch,
    ),
    ofBytes(
      {
        name: 'ids',
        covers: 'network/messages/transactions.ts decodeIds',
        form: 'bytes',
        samples: [[], [hash(1), hash(2)]].map(encodeIds),
      },
      decodeIds,
      encodeIds,
    ),
    ofBytes(
      {
        name: 'outcomes',
        covers: 'network/messages/transactions.ts decodeOutcomes',
        samples: [[], outcomes].map(encodeOutcomes),
      },
      decodeOutcomes,
      encodeOutcomes,
    ),
    ofBytes(
      {
        name: 'consensus envelope',
        covers: 'network/messages/blocks.ts decodeEnvelope',
        samples: envelopes.map(encodeEnvelope),
      },
      decodeEnvelope,
      encodeEnvelope,
    ),
    ofBytes(
      {
        name: 'certified block',
        covers: 'network/messages/blocks.ts decodeCertifiedBlock',
        samples: certified.map(encodeCertifiedBlock),
      },
      decodeCertifiedBlock,
      encodeCertifiedBlock,
    ),
    ofBytes(
      {
        name: 'status',
        covers: 'network/messages/blocks.ts decodeStatus',
        form: 'bytes',
        samples: [encodeStatus(status)],
      },
      decodeStatus,
      encodeStatus,
    ),
    ofBytes(
      {
        name: 'request for a statement',
        covers: 'network/messages/blocks.ts decodeStatementRequest',
        form: 'bytes',
        samples: [0, 255].map((byte) => encodeStatementRequest({ validator: new Uint8Array(32).fill(byte) })),
      },
      decodeStatementRequest,
      encodeStatementRequest,
    ),
    ofBytes(
      {
        name: 'request for a height',
        covers: 'network/messages/blocks.ts decodeReachedRequest',
        form: 'bytes',
        samples: [encodeReachedRequest({ nonce: new Uint8Array(32).fill(7) })],
      },
      decodeReachedRequest,
      encodeReachedRequest,
    ),
    ofBytes(
      {
        name: 'request for the heights of neighbours',
        covers: 'network/messages/blocks.ts decodeAroundRequest',
        form: 'bytes',
        samples: [
          encodeAroundRequest({
            nonce: new Uint8Array(32).fill(7),
            validator: new Uint8Array(32),
            hops: 2,
          }),
        ],
      },
      decodeAroundRequest,
      encodeAroundRequest,
    ),
    ofBytes(
      {
        name: 'request for pieces of a state',
        covers: 'network/messages/snapshot.ts decodePiecesRequest',
        form: 'bytes',
        samples: [encodePiecesRequest({ height: 7, pieces: [Uint8Array.of(1, 2, 3)] })],
      },
      decodePiecesRequest,
      encodePiecesRequest,
    ),
    ofBytes(
      {
        name: 'relayed height',
        covers: 'network/messages/blocks.ts decodeRelayed',
        form: 'bytes',
        samples: [encodeRelayed({ reached: Uint8Array.of(1, 2), statement: Uint8Array.of(3) })],
      },
      decodeRelayed,
      encodeRelayed,
    ),
    ofBytes(
      {
        name: 'pulse',
        covers: 'network/messages/pulse.ts decodePulse',
        form: 'bytes',
        samples: [
          encodePulse({
            validator: 1,
            height: 9,
            awakeUntil: 69,
            sequence: 5,
            signature: new Uint8Array(64),
          }),
        ],
      },
      decodePulse,
      encodePulse,
    ),
    ofBytes(
      {
        name: 'links of a node',
        covers: 'network/messages/links.ts decodeLinksRequest',
        form: 'bytes',
        samples: [[], [{ peer: 'a', links: ['b', 'c'], isSigning: true, trustee: new Uint8Array(32) }]].map(
          (rows) => encodeLinksRequest({ rows, isAsking: true }),
        ),
      },
      decodeLinksRequest,
      encodeLinksRequest,
    ),
    ofBytes(
      {
        name: 'height of a validator',
        covers: 'network/messages/blocks.ts decodeReached',
        form: 'bytes',
        samples: [0, 100].map((length) =>
          encodeReached({
            validator: 3,
            signature: new Uint8Array(64).fill(7),
            certificate: new Uint8Array(length),
          }),
        ),
      },
      decodeReached,
      encodeReached,
    ),
    ofBytes(
      {
        name: 'request for blocks',
        covers: 'network/messages/blocks.ts decodeBlocksRequest',
        form: 'bytes',
        samples: [encodeBlocksRequest({ from: 5, count: 64 })],
      },
      decodeBlocksRequest,
      encodeBlocksRequest,
    ),
  ]
}

/** What clients ask and are told. */
export function responses(): readonly FuzzTarget[] {
  const { tallied, view } = recordings()
  const voter = aVoterOf(recordings())
  const { uuid, ballotId, credential } = voter
  const trust: TrustRoot = { genesis: tallied.chain.genesis, networkId: tallied.chain.networkId }
  const election = [uuid, 'Nobody1Bridge3'].map((of) => sent(electionResponse(view, of), encodeElectionProof))
  const nobody = new Uint8Array(32).fill(9)
  const ballot = [voter, { uuid, ballotId: nobody, credential: nobody }].map((question) =>
    sent(ballotResponse(view, question), encodeBallotProof),
  )
  return [
    ofBytes(
      {
        name: 'uuid',
        covers: 'network/messages/queries.ts decodeUuid',
        form: 'bytes',
        samples: [encodeUuid(uuid)],
      },
      decodeUuid,
      encodeUuid,
    ),
    ofBytes(
      {
        name: 'request of an archive',
        covers: 'network/messages/queries.ts decodeArchiveRequest',
        form: 'bytes',
        samples: [false, true].map((hasLimitProofs) => encodeArchiveRequest({ uuid, hasLimitProofs })),
      },
      decodeArchiveRequest,
      encodeArchiveRequest,
    ),
    ofBytes(
      {
        name: 'question about elections',
        covers: 'network/messages/queries.ts decodeElectionsRequest',
        form: 'bytes',
        samples: [0, 4096].map((from) => encodeElectionsRequest({ from })),
      },
      decodeElectionsRequest,
      encodeElectionsRequest,
    ),
    ofBytes(
      {
        name: 'question about a ballot',
        covers: 'network/messages/queries.ts decodeBallotRequest',
        samples: [{ uuid }, { uuid, ballotId }, { uuid, ballotId, credential }].map(encodeBallotRequest),
      },
      decodeBallotRequest,
      encodeBallotRequest,
    ),
    ofBytes(
      {
        name: 'question about a voter',
        covers: 'network/messages/voting.ts decodeVoterRequest',
        samples: [encodeVoterRequest({ uuid, credential: nobody, wantsOffices: true })],
      },
      decodeVoterRequest,
      encodeVoterRequest,
    ),
    ofBytes(
      {
        name: 'question about many voters',
        covers: 'network/messages/queries.ts decodeVotersRequest',
        samples: [encodeVotersRequest({ uuid, credentials: [nobody, nobody] })],
      },
      decodeVotersRequest,
      encodeVotersRequest,
    ),
    ofBytes(
      {
        name: 'request to cast a ballot',
        covers: 'network/messages/voting.ts decodeCastRequest',
        samples: [{}, { accelerator: hash(2) }].map((beside) =>
          encodeCastRequest({
            ...{ uuid, ballotId: hash(1), credential: nobody, waitMs: 5000, bytes: hash(3) },
            ...beside,
          }),
        ),
      },
      decodeCastRequest,
      encodeCastRequest,
    ),
    ofBytes(
      {
        name: 'request to watch elections',
        covers: 'network/messages/voting.ts decodeWatchRequest',
        samples: [encodeWatchRequest({ subjects: [uuid, ''], since: 7, scope: 'record' })],
      },
      decodeWatchRequest,
      encodeWatchRequest,
    ),
    ofBytes(
      {
        name: 'list of changes',
        covers: 'network/messages/voting.ts decodeChanges',
        samples: [encodeChanges({ height: 9, changed: [{ uuid, height: 8 }], isComplete: true })],
      },
      decodeChanges,
      encodeChanges,
    ),
    ofBytes(
      {
        name: 'request for envelopes',
        covers: 'network/messages/queries.ts decodeEnvelopesRequest',
        samples: [{ uuid }, { uuid, credential: new Uint8Array(32) }].map(encodeEnvelopesRequest),
      },
      decodeEnvelopesRequest,
      encodeEnvelopesRequest,
    ),
    ofBytes(
      {
        name: 'question about the growth of a board',
        covers: 'network/messages/queries.ts decodeGrowthRequest',
        samples: [encodeGrowthRequest({ uuid, ballots: 3 })],
      },
      decodeGrowthRequest,
      encodeGrowthRequest,
    ),
    ofBytes(
      {
        name: 'question about changed records',
        covers: 'network/messages/queries.ts decodeRecordsRequest',
        samples: [encodeRecordsRequest({ from: 3, since: 7 })],
      },
      decodeRecordsRequest,
      encodeRecordsRequest,
    ),
    ofBytes(
      {
        name: 'question about the acts of an election',
        covers: 'network/messages/queries.ts decodeActsRequest',
        samples: [encodeActsRequest({ uuid, from: 3 })],
      },
      decodeActsRequest,
      encodeActsRequest,
    ),
    ofBytes(
      {
        name: 'question about ballots that a board has lost',
        covers: 'network/messages/queries.ts decodeLeftOutRequest',
        samples: [encodeLeftOutRequest({ uuid, from: 3 })],
      },
      decodeLeftOutRequest,
      encodeLeftOutRequest,
    ),
    ofBytes(
      {
        name: 'ballot that a board has lost',
        covers: 'network/messages/queries.ts decodeIndexedBallot',
        samples: [encodeIndexedBallot({ position: 3, transaction: Uint8Array.of(5, 1, 2) })],
      },
      decodeIndexedBallot,
      encodeIndexedBallot,
    ),
    ofBytes(
      {
        name: 'heights',
        covers: 'network/messages/queries.ts decodeHeights',
        form: 'bytes',
        samples: [[], [1, 2, 4000]].map(encodeHeights),
      },
      decodeHeights,
      encodeHeights,
    ),
    ofBytes(
      {
        name: 'certified answer',
        covers: 'network/messages/queries.ts decodeCertifiedResponse',
        samples: [...election, ...ballot],
      },
      decodeCertifiedResponse,
      encodeCertifiedResponse,
    ),
    ofBytes(
      {
        name: 'certified answer about an election',
        covers: 'client/queries/certified-reads.ts electionCheck',
        samples: election.slice(0, 1),
      },
      (bytes) => {
        const answer = decodeCertifiedResponse(bytes)
        if (!answer.ok) return answer
        const { decode, verify } = electionCheck(uuid)
        const proof = decode(answer.value.proof)
        if (!proof.ok) return proof
        const head = verifySequential(NO_WAY, answer.value.head, trust)
        return head.ok ? verify(head.value, proof.value) : head
      },
    ),
    ofBytes(
      {
        name: 'certified answer about a ballot',
        covers: 'core/ledger/proofs/verify-queries.ts verifyBallot',
        samples: ballot.slice(0, 1),
      },
      (bytes) => {
        const answer = decodeCertifiedResponse(bytes)
        if (!answer.ok) return answer
        const proof = decodeBallotProof(answer.value.proof)
        if (!proof.ok) return proof
        const head = verifySequential(NO_WAY, answer.value.head, trust)
        return head.ok ? verifyBallot(head.value.header.stateRoot, voter, proof.value) : head
      },
    ),
    receipt(trust),
    challenge(trust),
    ofText(
      {
        name: 'name of a ballot',
        covers: 'client/queries/ballot-name.ts parseBallotName',
        form: 'text',
        samples: [ballotName({ networkId: trust.networkId, uuid: 'aaaaaaaaaaaaaa', ballotId: hash(7) })],
      },
      // No encoder: people copy this text, and blanks in it are passed over. The same holds for the next
      // three.
      parseBallotName,
    ),
    ofText(
      {
        name: 'code for voting on paper',
        covers: 'core/election/voters/paper-code.ts parsePaperCode',
        form: 'text',
        samples: [
          paperCodeText({
            election: 'aaaaaaaaaaaaaa',
            credential: hash(8),
            proof: new Uint8Array(64).fill(9),
          }),
        ],
      },
      parsePaperCode,
    ),
    ofText(
      {
        name: 'typed credential',
        covers: 'core/election/voters/credentials.ts parseCredential',
        form: 'text',
        samples: ['fCxoE-Hdmx2H-gSsbX-ug1vgc'],
      },
      parseCredential,
    ),
    ofText(
      {
        name: 'copied network id',
        covers: 'client/voter.ts parseNetworkId',
        form: 'text',
        samples: [toHex(trust.networkId)],
      },
      parseNetworkId,
    ),
    ofText(
      {
        name: 'address',
        covers: 'network/peers/addresses.ts parseAddress',
        form: 'text',
        samples: [
          '/ip4/127.0.0.1/tcp/7000/p2p/12D3KooWGC8iFsYBT4BT3KJGVyeYEvhBzXHNyoXkBdQYPbMDQCFq',
          '/dns4/votes.example/tcp/443/wss',
        ],
      },
      (text) => declared(NetworkError, () => parseAddress(text)),
    ),
    ofText(
      {
        name: 'id as the subject of a request',
        covers: 'network/messages/queries.ts parseIdPrefixQuery',
        form: 'text',
        samples: [formatIdPrefixQuery(hash(1))],
      },
      (text) => parseIdPrefixQuery(text),
    ),
  ]
}

function receipt(trust: TrustRoot): FuzzTarget {
  const { view } = recordings()
  const voter = aVoterOf(recordings())
  const { head, ...proof } = ballotResponse(view, voter)
  const made = createReceipt(voter.uuid, { head: unwrap(decodeSignedHead(head)), proof }, NO_WAY, trust)
  if (made === undefined) throw new Error('a voter of the recorded election has a receipt')
  return ofText(
    { name: 'receipt', covers: 'client/voting/receipt.ts verifyReceipt', samples: [made] },
    (text) => verifyReceipt(text, trust),
  )
}

function challenge(trust: TrustRoot): FuzzTarget {
  const { networkId } = trust
  const { tallied, view } = recordings()
  const { uuid, credential } = aVoterOf(recordings())
  const election = beleniosOf(tallied.chain, uuid)
  const answers = someAnswers(election.questions)
  const chance = recorded(seeded('challenge'))
  const { unsigned: ballot } = unwrap(encryptBallot(election, credential, answers, chance.random))
  const { head, ...proof } = ballotResponse(view, { uuid, credential })
  const certified = certifiedPart({ head: unwrap(decodeSignedHead(head)), proof }, NO_WAY, trust)
  const opening = { answers, randomness: chance.drawn() }
  const json = createChallenge({ networkId, certified, election, ballot, opening })
  return ofText(
    {
      name: 'challenge',
      covers: [
        'client/voting/challenge.ts verifyChallenge',
        'client/voting/challenge-file.ts decodeChallenge',
      ],
      samples: [json],
    },
    (text) => verifyChallenge(text, { trust }),
  )
}
