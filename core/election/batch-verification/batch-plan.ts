/**
 * Builds the plan that `core/crypto/batch.ts` follows to verify an election's ballots. This works for any
 * binary format of the ballots.
 *
 * The plan needs the offset of every value in a ballot. To find these offsets, this module encodes a dummy
 * ballot with the same code that encodes real ballots. In this *marked ballot*, each point and each scalar is
 * a unique number, called a *mark*. Wherever a mark appears in the output, every real ballot has the
 * corresponding value. The ballot's JSON and the texts to hash are split at their marks in the same way.
 *
 * An administrator chooses the uuid, and could make it equal to a mark. So the election's uuid, hash and
 * fingerprint are inserted only after the search for marks. The searched bytes hold nothing but marks and the
 * format's fixed words.
 *
 * The result of the search is a *template*. It depends only on the form of the questions and the uuid's
 * length, so elections share it, and with it most of their plans' memory.
 */
import { assert } from '../../base/assert.ts'
import { bigEndian, concatAll, toBase64, toBigEndian, toHex, utf8 } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import { LruMap } from '../../base/lru-map.ts'
import { memoize } from '../../base/memoize.ts'
import type { BatchEquation, BatchMessage, BatchPlan, BatchProof, MessagePart } from '../../crypto/batch.ts'
import { modOrder, POINT_BYTES, SCALAR_BYTES } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import {
  ballotCommitment,
  ballotJson,
  buildSignaturePrefix,
  unsignedBallotJson,
} from '../formats/ballot-json.ts'
import { encodeBallot } from '../formats/ballot-ssz.ts'
import { textShape } from '../formats/json.ts'
import {
  assembleAnswer,
  buildProofPrefixes,
  buildS0,
  firstCounted,
  listAnswerProofs,
} from '../homomorphic/proofs.ts'
import { MAX_PLAN_TEMPLATES, MAX_UUID_LENGTH } from '../limits.ts'
import { choiceCount } from '../setup/questions.ts'
import type { Ballot, Election, EncryptedAnswer, Proof } from '../types.ts'
import { type AnswerLayout, CREDENTIAL_INDEX, layOutAccelerator, SIGNATURE_INDEX } from './accelerator.ts'

/** A text in a ballot's messages that differs between elections. */
interface ElectionText {
  readonly name: 'uuid' | 'hash' | 'fingerprint'
}

/** A part of a message, or the pieces of a literal part that has texts of the election. */
type TemplatePart = MessagePart | { readonly pieces: readonly (string | ElectionText)[] }

interface TemplateMessage extends Pick<BatchMessage, 'challenges'> {
  readonly parts: readonly TemplatePart[]
}

interface PlanTemplate {
  readonly ballot: Ballot
  /** The offsets of all points and scalars in a record. */
  readonly offsets: readonly number[]
  readonly shared: Omit<BallotPlan, 'fixed' | 'messages' | 'text'>
  readonly messages: readonly TemplateMessage[]
  readonly text: readonly TemplatePart[]
}

/** An election without the texts that it has chosen. Its uuid is a filler of the same length. */
type ElectionForm = Pick<Election, 'uuid' | 'questions'>
type EncodeRecord = (ballot: Ballot) => Uint8Array

interface MarkedBallot {
  readonly ballot: Ballot
  /**
   * Maps the text of each mark that is not a point or a scalar to its real value. These marks stand for the
   * uuid, the election hash, the fingerprint and the hash that the voter signs.
   */
  readonly others: ReadonlyMap<string, ElectionText | MessagePart>
  /**
   * Maps each point's mark, in hexadecimal, to the point's place (its index among the ballot's points).
   * Includes points that are hashed but not written in the ballot.
   */
  readonly points: ReadonlyMap<string, number>
  readonly markAt: (place: number) => Uint8Array
}

type Offsets = ReadonlyMap<string, number>

/**
 * The batch plan of an election's ballots. `text` describes their JSON, and `fixed` lists the bytes that are
 * the same in all these ballots.
 */
export interface BallotPlan extends BatchPlan {
  readonly text: readonly MessagePart[]
  readonly fixed: readonly { readonly at: number; readonly bytes: Uint8Array }[]
  /**
   * For each ciphertext in order, the place (point index) and byte offset of its alpha. Each beta directly
   * follows its alpha.
   */
  readonly choices: BatchPlan['written']
}

/**
 * Builds the batch plan for an election's ballots. `encode` turns a ballot into bytes (a *record*), which
 * must contain each of the ballot's values exactly once.
 */
export function planBallots(election: Election, encode: EncodeRecord): BallotPlan {
  const form = extractForm(election)
  const templates = getTemplates(encode)
  const key = JSON.stringify(form)
  const template = getOrInsert(templates, key, () => createTemplate(form, encode))

  const bytes = encode({ ...template.ballot, uuid: election.uuid, electionHash: election.hash })
  assert(
    bytes.length === template.shared.recordBytes,
    'only the length of the uuid moves the values of a record',
  )

  const texts = {
    uuid: textShape(MAX_UUID_LENGTH).write(election.uuid).slice(1, -1),
    hash: toBase64(election.hash),
    fingerprint: election.fingerprint,
  }
  const fill = (part: TemplatePart): MessagePart =>
    'pieces' in part
      ? {
          bytes: utf8(
            part.pieces.map((piece) => (typeof piece === 'string' ? piece : texts[piece.name])).join(''),
          ),
        }
      : part

  return {
    ...template.shared,
    fixed: findFixedParts(bytes, template.offsets),
    messages: template.messages.map(({ parts, challenges }) => ({ parts: parts.map(fill), challenges })),
    text: template.text.map(fill),
  }
}

const getTemplates = /* @__PURE__ */ memoize(
  (_: EncodeRecord) => new LruMap<PlanTemplate>(MAX_PLAN_TEMPLATES),
)

function extractForm({ uuid, questions }: Election): ElectionForm {
  return {
    uuid: '-'.repeat(utf8(uuid).length),
    questions: questions.map(({ answers, blank, min, max }) => ({
      question: '',
      answers: answers.map(() => ''),
      blank,
      min,
      max,
    })),
  }
}

function createTemplate(form: ElectionForm, encode: EncodeRecord): PlanTemplate {
  const { answers, points } = layOutAccelerator(form.questions)
  const hashed = answers.filter(({ isSumHashed }) => isSumHashed)
  const marked = markBallot(toHex(mark('uuid', 0)), answers, points + 2 * hashed.length)
  const neutral = encode({ ...marked.ballot, uuid: form.uuid })
  const offsets = findOffsets(neutral, marked)
  const written = [...marked.points].flatMap(([mark, place]) => {
    const at = offsets.get(mark)
    return at === undefined ? [] : [{ place, at }]
  })

  return {
    ballot: marked.ballot,
    offsets: [...offsets.values()],
    shared: {
      recordBytes: neutral.length,
      points,
      sums: hashed.map(findCountedRange),
      written,
      choices: written.filter(({ place }) => place !== CREDENTIAL_INDEX && place % 2 === 0),
      signature: proofAt(marked.ballot.signature, offsets),
      equations: planEquations(marked.ballot, answers, offsets),
    },
    messages: planMessages(answers, marked, points, offsets),
    text: cutAtMarks(ballotJson(marked.ballot), marked, offsets),
  }
}

/** Returns the plan for the compact form of an election's ballots. Cached for each election object. */
export const ballotPlan: (election: Election) => BallotPlan = /* @__PURE__ */ memoize((election: Election) =>
  planBallots(election, encodeBallot),
)

/**
 * Whether `bytes`, from offset `from` on, has the length and the fixed parts of a ballot for this election.
 * Does not check the points and scalars.
 */
export function isRecord({ recordBytes, fixed }: BallotPlan, bytes: Uint8Array, from = 0): boolean {
  if (bytes.length - from !== recordBytes) return false
  for (let i = 0; i < fixed.length; i++)
    if (!isPart(fixed[i]!.bytes, bytes, from + fixed[i]!.at)) return false
  return true
}

/** Whether `bytes` contains `part` at offset `at`. A plain loop is faster here than `every` or `subarray`. */
export function isPart(part: Uint8Array, bytes: Uint8Array, at: number): boolean {
  for (let i = 0; i < part.length; i++) if (bytes[at + i] !== part[i]) return false
  return true
}

/**
 * Returns the range of places that holds an answer's ciphertexts, without the ciphertext for a blank vote.
 * The alphas are at from, from + 2, ... below `to`.
 */
function findCountedRange({ question, choices }: AnswerLayout): readonly [from: number, to: number] {
  return [choices + 2 * firstCounted(question), choices + 2 * choiceCount(question)]
}

// ---- marks ------------------------------------------------------------------------------------------------

function mark(kind: string, index: number): Uint8Array {
  return sha256(`psephos mark of ${kind} ${index}`)
}

const FINGERPRINT_MARK = 'fingerprint'.repeat(4)

function markBallot(uuid: string, answers: readonly AnswerLayout[], places: number): MarkedBallot {
  const markAt = (place: number): Uint8Array => mark('point', place)
  let scalars = 0
  const markScalar = (): bigint => modOrder(bigEndian(mark('scalar', scalars++)))
  const markProofs = (count: number): readonly Proof[] =>
    Array.from({ length: count }, () => ({ challenge: markScalar(), response: markScalar() }))

  const ballot = {
    uuid,
    electionHash: mark('election', 0),
    credential: markAt(CREDENTIAL_INDEX),
    signature: markProofs(1)[0]!,
    answers: answers.map(({ question, choices, statements }): EncryptedAnswer => {
      const ciphertexts = Array.from({ length: choiceCount(question) }, (_, choice) => {
        return { alpha: markAt(choices + 2 * choice), beta: markAt(choices + 2 * choice + 1) }
      })
      return assembleAnswer(
        ciphertexts,
        statements.map(({ branches }) => markProofs(branches.length)),
      )
    }),
  }

  const points = new Map(Array.from({ length: places }, (_, place) => [toHex(markAt(place)), place]))
  const others = new Map<string, ElectionText | MessagePart>([
    [ballot.uuid, { name: 'uuid' }],
    [toBase64(ballot.electionHash), { name: 'hash' }],
    [FINGERPRINT_MARK, { name: 'fingerprint' }],
    // The signature covers the hash of the plan's first message, which is the JSON of the unsigned ballot.
    [toBase64(ballotCommitment(ballot)), { hash: 0 }],
  ])
  return { ballot, others, points, markAt }
}

function listScalars({ answers, signature }: Ballot): readonly bigint[] {
  const proofs = [signature, ...answers.flatMap((answer) => listAnswerProofs(answer).flat())]
  return proofs.flatMap(({ challenge, response }) => [challenge, response])
}

/**
 * Concatenates all points and scalars of a ballot. This is the record format for ballots that are read from
 * JSON.
 */
export function concatBallotValues(ballot: Ballot): Uint8Array {
  const choices = ballot.answers.flatMap((answer) =>
    answer.choices.flatMap(({ alpha, beta }) => [alpha, beta]),
  )
  const scalars = listScalars(ballot).map((scalar) => toBigEndian(scalar, SCALAR_BYTES).reverse())
  return concatAll([ballot.credential, ...choices, ...scalars])
}

function findOffsets(bytes: Uint8Array, { ballot, points }: MarkedBallot): Offsets {
  const scalars = listScalars(ballot)
  const written = new Map<string, string>([...points.keys()].map((text) => [text, text]))
  for (const scalar of scalars)
    written.set(toHex(toBigEndian(scalar, SCALAR_BYTES).reverse()), scalar.toString())

  const offsets = new Map<string, number>()
  for (let at = 0; at + SCALAR_BYTES <= bytes.length;) {
    const text = written.get(toHex(bytes.subarray(at, at + SCALAR_BYTES)))
    if (text !== undefined) {
      assert(!offsets.has(text), 'a mark appears only once')
      offsets.set(text, at)
    }
    at += text === undefined ? 1 : SCALAR_BYTES
  }

  const isComplete = scalars.every((scalar) => offsets.has(scalar.toString()))
  assert(isComplete, 'every scalar has a place')
  return offsets
}

function findFixedParts(bytes: Uint8Array, offsets: readonly number[]): BallotPlan['fixed'] {
  const parts: { at: number; bytes: Uint8Array }[] = []
  let from = 0
  for (const at of [...[...offsets].sort((a, b) => a - b), bytes.length]) {
    if (at > from) parts.push({ at: from, bytes: bytes.subarray(from, at) })
    from = at + SCALAR_BYTES
  }
  return parts
}

// ---- messages ---------------------------------------------------------------------------------------------

function planMessages(
  answers: readonly AnswerLayout[],
  marked: MarkedBallot,
  sumsFrom: number,
  offsets: Offsets,
): readonly TemplateMessage[] {
  const { ballot, markAt } = marked
  const cut = (text: string): readonly TemplatePart[] => cutAtMarks(text, marked, offsets)
  const formatPoints = (place: number, count: number): string =>
    Array.from({ length: count }, (_, index) => toHex(markAt(place + index))).join(',')
  const findChallenges = (proofs: readonly Proof[]): readonly number[] =>
    proofs.map(({ challenge }) => offsets.get(challenge.toString())!)

  const messages: TemplateMessage[] = [
    { parts: cut(unsignedBallotJson(ballot)), challenges: [] },
    {
      parts: cut(buildSignaturePrefix(ballot) + formatPoints(SIGNATURE_INDEX, 1)),
      challenges: findChallenges([ballot.signature]),
    },
  ]

  const s0 = buildS0(FINGERPRINT_MARK, formatPoints(CREDENTIAL_INDEX, 1))
  let sum = sumsFrom
  for (const [index, { question, choices, statements, isSumHashed }] of answers.entries()) {
    const proofs = listAnswerProofs(ballot.answers[index]!)
    const ciphertexts = Array.from({ length: choiceCount(question) }, (_, choice) =>
      formatPoints(choices + 2 * choice, 2),
    )
    const texts = buildProofPrefixes(question, s0, ciphertexts, () =>
      formatPoints(isSumHashed ? sum : choices, 2),
    )
    for (const [i, { branches, commitments }] of statements.entries())
      messages.push({
        parts: cut(texts[i]! + formatPoints(commitments, 2 * branches.length)),
        challenges: findChallenges(proofs[i]!),
      })
    if (isSumHashed) sum += 2
  }
  return messages
}

/**
 * Matches a mark in a text: 32 bytes in base64, hexadecimal or decimal. The format's field names and fixed
 * words are too short to match.
 */
const MARK = /([0-9A-Za-z+/]{43,})/

function cutAtMarks(text: string, marked: MarkedBallot, offsets: Offsets): readonly TemplatePart[] {
  const parts: TemplatePart[] = []
  const literal: (string | ElectionText)[] = []
  const endLiteral = (): void => {
    const pieces = literal.splice(0).filter((piece) => piece !== '')
    if (pieces.some((piece) => typeof piece !== 'string')) parts.push({ pieces })
    else if (pieces.length > 0) parts.push({ bytes: utf8(pieces.join('')) })
  }

  for (const [index, piece] of text.split(MARK).entries()) {
    const part = index % 2 === 0 ? piece : resolveMark(piece, marked, offsets)
    if (typeof part === 'string' || 'name' in part) literal.push(part)
    else {
      endLiteral()
      parts.push(part)
    }
  }
  endLiteral()
  return parts
}

function resolveMark(
  text: string,
  { others, points }: MarkedBallot,
  offsets: Offsets,
): ElectionText | MessagePart {
  const point = points.get(text)
  if (point !== undefined) return { point }
  const scalar = offsets.get(text)
  if (scalar !== undefined) return { scalar }
  const meaning = others.get(text)
  assert(meaning !== undefined, 'the texts of a marked ballot have no other values than marks')
  return meaning
}

// ---- equations --------------------------------------------------------------------------------------------

function planEquations(
  ballot: Ballot,
  answers: readonly AnswerLayout[],
  offsets: Offsets,
): readonly BatchEquation[] {
  return answers.flatMap((answer, index) => {
    const proofs = listAnswerProofs(ballot.answers[index]!)
    return answer.statements.flatMap(({ branches, commitments }, statement) =>
      branches.map(({ of, value }, branch): BatchEquation => {
        const alpha = of === 'sum' ? 0 : answer.choices + 2 * of
        return {
          commitment: commitments + 2 * branch,
          of: of === 'sum' ? findCountedRange(answer) : [alpha, alpha + 2],
          ...proofAt(proofs[statement]![branch]!, offsets),
          value,
        }
      }),
    )
  })
}

function proofAt({ challenge, response }: Proof, offsets: Offsets): BatchProof {
  return { challenge: offsets.get(challenge.toString())!, response: offsets.get(response.toString())! }
}

assert(POINT_BYTES === SCALAR_BYTES, 'marks of points and scalars have one length')
