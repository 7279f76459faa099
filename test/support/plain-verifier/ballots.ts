/** The proofs of a ballot (specification 4.11 to 4.17). */
import { base64, demand, demandSame, type Hex, hash, range } from './basics.ts'
import {
  type CiphertextJson,
  challengeOf,
  ciphertext,
  combine,
  G,
  type LogarithmClaim,
  type PlainCiphertext,
  type PlainPoint,
  type PlainProof,
  point,
  provesKey,
  provesOneOf,
  scalar,
  show,
  showAll,
  sumCiphertexts,
  times,
} from './group.ts'
import type { PlainSetupElection } from './setup.ts'

type List<T> = readonly T[]
type PlainAnswer = Readonly<{
  choices: List<CiphertextJson>
  individual_proofs: List<List<PlainProof>>
  overall_proof: List<PlainProof>
  blank_proof?: List<PlainProof>
}>
type ListsAnswer = Readonly<{
  choices: List<List<CiphertextJson>>
  individual_proofs: List<List<List<PlainProof>>>
  overall_proof: PlainProof
  list_proofs: List<List<PlainProof>>
  nonzero_proof: { commitment: Hex; challenge: string; response: List<string> }
}>
type ShuffledAnswer = Readonly<{ choices: CiphertextJson; proof: PlainProof }>

export interface PlainBallot {
  readonly election_uuid: string
  readonly election_hash: string
  readonly credential: Hex
  readonly answers: List<PlainAnswer | ListsAnswer | ShuffledAnswer>
  readonly signature: { readonly hash: string; readonly proof: PlainProof }
}

/** The election's key, and the text S0 of a ballot. */
type Context = Readonly<{ y: PlainPoint; s0: string }>

const FALSE_PROOF = 'an answer has a false proof'
const OTHER_SHAPE = 'an answer does not fit its question'

const shown = (values: List<PlainCiphertext>): string =>
  showAll(values.flatMap(({ alpha, beta }) => [alpha, beta]))

const encrypts = (y: PlainPoint, { alpha, beta }: PlainCiphertext, value: number): LogarithmClaim => [
  [G, alpha],
  [y, beta.subtract(times(G, value))],
]

function checkInterval(
  y: PlainPoint,
  s: string,
  value: PlainCiphertext,
  allowed: List<number>,
  proofs: List<PlainProof>,
): void {
  const claims = allowed.map((each) => encrypts(y, value, each))
  demand(provesOneOf(`prove|${s}|${shown([value])}`, claims, proofs), FALSE_PROOF)
}

function checkBits(
  { y, s0 }: Context,
  count: number,
  choices: List<CiphertextJson>,
  proofs: List<List<PlainProof>>,
) {
  demand(choices.length === count && proofs.length === count, OTHER_SHAPE)
  const bits = choices.map(ciphertext)
  for (const [index, bit] of bits.entries()) checkInterval(y, s0, bit, [0, 1], proofs[index]!)
  return bits
}

function checkPlain(
  context: Context,
  question: PlainSetupElection['questions'][0] & { type?: undefined },
  answer: PlainAnswer,
) {
  const { y, s0 } = context
  const count = question.answers.length + (question.blank ? 1 : 0)
  const bits = checkBits(context, count, answer.choices, answer.individual_proofs)
  const s = `${s0}|${shown(bits)}`
  const allowed = range(question.min, question.max)
  if (!question.blank) {
    demand(answer.blank_proof === undefined, OTHER_SHAPE)
    checkInterval(y, s, sumCiphertexts(bits), allowed, answer.overall_proof)
    return bits
  }
  const [blank, chosen] = [bits[0]!, sumCiphertexts(bits.slice(1))]
  const either = [encrypts(y, blank, 0), encrypts(y, chosen, 0)]
  demand(provesOneOf(`bproof0|${s}`, either, answer.blank_proof ?? []), FALSE_PROOF)
  const overall = [encrypts(y, blank, 1), ...allowed.map((each) => encrypts(y, chosen, each))]
  demand(provesOneOf(`bproof1|${s}`, overall, answer.overall_proof), FALSE_PROOF)
  return bits
}

function checkLists(context: Context, lists: List<List<string>>, answer: ListsAnswer) {
  const { y, s0 } = context
  const { choices, individual_proofs, list_proofs, nonzero_proof } = answer
  demand(
    [choices, individual_proofs, list_proofs].every(({ length }) => length === lists.length),
    OTHER_SHAPE,
  )
  const rows = lists.map(({ length }, i) => checkBits(context, length, choices[i]!, individual_proofs[i]!))
  const s = `${s0}|${shown(rows.flat())}`
  checkInterval(y, s, sumCiphertexts(rows.map((row) => row[0]!)), [1], [answer.overall_proof])
  for (const [i, row] of rows.entries()) {
    const claims = [encrypts(y, row[0]!, 1), encrypts(y, sumCiphertexts(row.slice(1)), 0)]
    demand(provesOneOf(`lproof|${s}`, claims, list_proofs[i]!), FALSE_PROOF)
  }
  const { alpha, beta } = sumCiphertexts(rows.flatMap((row) => row.slice(1)))
  const [a0, c, t] = [
    point(nonzero_proof.commitment),
    scalar(nonzero_proof.challenge),
    nonzero_proof.response.map(scalar),
  ]
  demand(t.length === 2, OTHER_SHAPE)
  const commitments = [a0, combine([alpha, G], t), combine([beta, y, a0], [...t, c])]
  demand(!a0.is0() && c === challengeOf(`nonzero|${s}|${showAll(commitments)}`), FALSE_PROOF)
  return rows.flat()
}

function checkShuffled({ y, s0 }: Context, answer: ShuffledAnswer) {
  const value = ciphertext(answer.choices)
  demand(provesKey(`raweg|${s0}|${show(y)},${shown([value])}`, value.alpha, answer.proof), FALSE_PROOF)
  return [value]
}

/**
 * Verifies the ballot with this id, and returns its ciphertexts by question, with the rows of lists joined.
 */
export function checkBallot(
  election: PlainSetupElection,
  id: Hex,
  ballot: PlainBallot,
): List<List<PlainCiphertext>> {
  const { election_uuid, election_hash, credential, answers, signature } = ballot
  const unsigned = { election_uuid, election_hash, credential, answers }
  demand(hash(JSON.stringify({ ...unsigned, signature })) === id, 'a ballot is not in compact form')
  demandSame(
    [election_uuid, election_hash, answers.length],
    [election.uuid, election.fingerprint, election.questions.length],
    'a ballot is for another election',
  )
  demand(
    signature.hash === base64(hash(JSON.stringify(unsigned))) &&
      provesKey(`sig|${signature.hash}`, point(credential), signature.proof),
    'a ballot has a false signature',
  )
  const context = { y: election.key, s0: `${election.fingerprint}|${credential}` }
  return election.questions.map((question, index) => {
    const answer = answers[index]
    if (question.type === undefined) return checkPlain(context, question, answer as PlainAnswer)
    if (question.type === 'Lists') return checkLists(context, question.value.answers, answer as ListsAnswer)
    return checkShuffled(context, answer as ShuffledAnswer)
  })
}
