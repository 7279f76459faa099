/**
 * Builds the bytes that a peer sends about an election for the plain verifier, and a lying quorum's
 * forgeries.
 */
import { concat, concatAll, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { proveElection } from '../../../core/ledger/proofs/queries.ts'
import { encodeElectionProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import { computeElectionRecordRoot, encodeRecord } from '../../../core/ledger/record/record.ts'
import { releaseFigures } from '../../../core/ledger/requests/figures.ts'
import type { ElectionRecord, Genesis } from '../../../core/ledger/types.ts'
import { encodeBlocksRequest, encodeLightRequest } from '../../../network/messages/blocks.ts'
import { decodeHeights, encodeActsRequest, encodeLeftOutRequest } from '../../../network/messages/queries.ts'
import type { Protocol } from '../../../network/types.ts'
import { aHub, aPeer, certify, sent, viewOf } from '../client/certified-peers.ts'
import { type LooseFile, pack, rechained } from '../election/archive-files.ts'
import type { PlainEvidence } from '../plain-verifier/verify.ts'
import { aChange, aMotionFor, anAcceptance, anApproval } from './governance-builders.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  anAct,
  anOpenElection,
  aPaperCount,
  aPreparation,
  aRoll,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  QUESTIONS,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from './ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, answersOf, aShuffle } from './mixing-builders.ts'
import { rollChunksBy, rollSignatureBy } from './roll-builders.ts'

/** A tallied election, and an honest peer's answers about it. */
export interface HeldElection {
  readonly chain: TestChain
  readonly uuid: string
  readonly evidence: PlainEvidence
}

export async function queryPeer(chain: TestChain, uuid: string): Promise<HeldElection> {
  const { hub, transport } = await aHub()
  const view = viewOf(chain)
  const peer = await aPeer(hub, 'peer', () => view)
  await transport.dial(peer.address)
  const evidence = await evidenceOf(chain.genesis, uuid, (...asked) => transport.request(peer.name, ...asked))
  await Promise.all([transport.stop(), peer.transport.stop()])
  return { chain, uuid, evidence }
}

/** Collects a peer's answers about an election. */
export async function evidenceOf(
  genesis: Genesis,
  uuid: string,
  answer: (protocol: Protocol, request: Uint8Array) => AsyncIterable<Uint8Array>,
): Promise<PlainEvidence> {
  const ask = async (protocol: Protocol, request: Uint8Array) => {
    const chunks: Uint8Array[] = []
    for await (const chunk of answer(protocol, request)) chunks.push(chunk)
    return chunks
  }
  const [election, ...pieces] = await ask('archive', utf8(uuid))
  const [heights] = await ask('acts', encodeActsRequest({ uuid, from: 1 }))
  const blocks: Uint8Array[] = []
  for (const from of unwrap(decodeHeights(heights!)))
    blocks.push(...(await ask('blocks', encodeBlocksRequest({ from, count: 1 }))))
  const light = await ask('light', encodeLightRequest({ from: 0, to: 0 }))
  const leftOut = await ask('left-out', encodeLeftOutRequest({ uuid, from: 0 }))
  const archive = concatAll(pieces)
  return { genesis: genesisFile(genesis), uuid, light, election: election!, archive, blocks, leftOut }
}

function replaceValidator(chain: TestChain): void {
  const changes = [aChange('validator', { leaving: 'validator 1', joining: 'validator 5' })]
  const from = chain.state.head.height + 4
  const motion = aMotionFor(chain, 'validator 2', { kind: 'offices', changes, from })
  extend(chain, [motion, anApproval(chain, 'validator 3', motion), anApproval(chain, 'validator 4', motion)])
  extend(chain, [anAcceptance(chain, 'validator 5', chain.state.head.height)])
  while (chain.state.head.height < from) extend(chain, [])
}

/**
 * Holds a weighted election with one mandatory trustee and two of three others. A validator is replaced while
 * it is open. Only its first question allows blank votes. The agreed paper totals change once.
 */
export function aWeightedElection(
  weights: readonly bigint[],
  votes: readonly { voter: number; answers: readonly (readonly number[])[] }[],
  onPaper: readonly number[],
): Promise<HeldElection> {
  const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 2 }))
  const draft = { questions: [ALL_TYPES[0]!, ...QUESTIONS], ...thresholdTrustees(3, 2, ['validator 2']) }
  const uuid = anOpenElection(chain, { draft, weights, voters: weights.length })
  for (const [i, { voter, answers }] of votes.entries())
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), voter, answers, `ballot ${i}`))])
  replaceValidator(chain)
  extend(chain, [
    aStrike(chain, uuid, 'registrar 1', [0, ...onPaper]),
    aStrike(chain, uuid, 'registrar 3', onPaper),
  ])
  closeElection(chain, uuid)
  // The strike of voter 0 lacks a signature, so the count waits.
  const release = { kind: 'release', figures: releaseFigures(recordOf(chain, uuid)) } as const
  for (const name of ['registrar 1', 'registrar 2']) extend(chain, [anAct(chain, uuid, name, release)])
  extend(chain, [])
  const decryptions = ['trustee 3', 'validator 2', 'trustee 1'].map((name) => aDecryption(chain, uuid, name))
  const states = (name: string, number: number, counts: readonly bigint[]) =>
    aPaperCount(chain, uuid, name, { ballots: 1, counts: [counts, [7n, 0n]] }, number)
  extend(chain, [
    ...decryptions,
    states('registrar 1', 1, [0n, 0n, 7n]),
    states('registrar 2', 1, [0n, 0n, 7n]),
    states('registrar 2', 2, [0n, 7n, 0n]),
    states('registrar 3', 1, [0n, 7n, 0n]),
    states('registrar 3', 2, [7n, 0n, 0n]),
  ])
  return queryPeer(chain, uuid)
}

/**
 * Holds an election with lists and a ranking. It has four voters; those in `voters` cast their `answersOf`. A
 * registrar replaces the roll and the first shuffle is false, so later transactions have their longer forms.
 */
export function aRankedElection(
  voters: readonly number[],
  onPaper: readonly number[],
): Promise<HeldElection> {
  const chain = aChain()
  const named = { administratorName: 'The « clerk »', credentialAuthorityName: 'The registrars' }
  const draft = aDraft({ questions: ALL_TYPES.slice(1), ...thresholdTrustees(2, 2), ...named })
  const { uuid } = draft
  const first = aPreparation(chain.networkId, draft, aRoll(513))
  extend(chain, [first.draft])
  // The signature does not count for this incomplete copy, so its replacement does not raise the signer's
  // step.
  extend(chain, [...first.keys, rollChunksBy(chain, uuid, 'registrar 3', 513)[0]!])
  extend(chain, [...first.chunks, first.signatures[1]!])
  extend(chain, rollChunksBy(chain, uuid, 'registrar 3', 1))
  extend(chain, [rollSignatureBy(chain, uuid, 'registrar 2', 1)])
  extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 4))
  extend(
    chain,
    ['registrar 2', 'registrar 3'].map((name) => rollSignatureBy(chain, uuid, name, 4)),
  )
  extend(chain, [], draft.opensAt)
  for (const voter of voters)
    extend(chain, [cast(anAnyBallot(chain, uuid, voter, answersOf(voter).slice(1)))])
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, onPaper)),
  )
  closeElection(chain, uuid)
  const spoil = (whole: Uint8Array) => whole.map((byte, i) => (i === whole.length - 1 ? byte ^ 1 : byte))
  extend(chain, aShuffle(chain, uuid, 'trustee 1', spoil))
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 2', 'trustee 1']) extend(chain, publish(chain, uuid, name))
  return queryPeer(chain, uuid)
}

/** Holds an election with lists and a ranking, with only mandatory trustees and without a ballot. */
export function anEmptyElection(): Promise<HeldElection> {
  const chain = aChain()
  const uuid = anOpenElection(chain, { draft: { questions: ALL_TYPES.slice(1) } })
  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['validator 1', 'validator 2']) extend(chain, publish(chain, uuid, name))
  return queryPeer(chain, uuid)
}

/** Returns the evidence with another record, under a head that a quorum of validators has signed for it. */
export function withRecord(
  { chain, uuid, evidence }: HeldElection,
  changes: Partial<ElectionRecord>,
): PlainEvidence {
  const record = { ...recordOf(chain, uuid), ...changes }
  const honest = proveElection(chain.state, uuid)
  const { branch, index } = honest.record!
  const path = index + 3 * 2 ** 21
  const stateRoot = branch.reduce(
    (node, sibling, level) => sha256((path >> level) & 1 ? concat(sibling, node) : concat(node, sibling)),
    computeElectionRecordRoot(record),
  )
  const head = certify(chain, { ...chain.blocks.at(-1)!.header, stateRoot })
  const answer = { ...honest, head, record: { branch, index, record: encodeRecord(record) } }
  return { ...evidence, election: sent(answer, encodeElectionProof) }
}

/** Returns the evidence with another archive, whose last event a quorum of validators has certified. */
export function withBoard(
  held: HeldElection,
  files: readonly LooseFile[],
  changes: Partial<ElectionRecord> = {},
): PlainEvidence {
  const chained = rechained(files)
  const events = chained.filter(({ kind }) => kind === 'event')
  const board = { hash: sha256(utf8(events.at(-1)!.text)), height: events.length - 1 }
  return { ...withRecord(held, { ...changes, board }), archive: pack(chained) }
}
