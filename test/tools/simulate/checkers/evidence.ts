/**
 * Evidence: whoever is accused, by a node or on the chain, has really contradicted itself: two different
 * statements for one kind, height and round, both under its signature. A correct validator never does, so
 * evidence against one is a defect somewhere.
 */
import type { CreateSimulationChecker, SimulationFacts } from '../types.ts'
import { EVIDENCE, readAccusation, readBlock } from './blocks.ts'
import { Sets } from './sets.ts'
import { hex, UnreadableBytes } from './ssz.ts'
import {
  describeStatement,
  isSame,
  isSignatureOf,
  readEvidence,
  readSigned,
  slotOf,
  type VoteVerifier,
  voteVerifier,
  type WireStatement,
} from './wire.ts'

export const evidence: CreateSimulationChecker = (facts, convict) => {
  const sets = new Sets(facts)
  const isGood = voteVerifier(facts)
  const correct = new Map(
    facts.seats.flatMap(({ role, index, name }) =>
      role === 'correct' && index !== undefined ? [[index, name] as const] : [],
    ),
  )
  const judged = new Set<string>()

  function judge(seat: string, flawsOf: () => readonly string[]): void {
    try {
      for (const flaw of flawsOf()) convict(`${seat} ${flaw}`)
    } catch (error) {
      if (!(error instanceof UnreadableBytes)) throw error
      convict(`${seat} has evidence that cannot be read: ${error.message}`)
    }
  }

  return {
    observe: (happening) => {
      sets.observe(happening)
      if (happening.type === 'evidence')
        judge(happening.seat, () => evidenceFlaws(correct, sets, isGood, happening.evidence))
      if (happening.type !== 'committed' || happening.height <= facts.startHeight) return
      const { id, transactions } = readBlock(happening.block)
      if (judged.has(id)) return
      judged.add(id)
      for (const transaction of transactions)
        if (transaction[0] === EVIDENCE)
          judge(happening.seat, () => accusationFlaws(facts, correct, transaction))
    },
  }
}

/** What is wrong with evidence as agreement hands it out. */
function evidenceFlaws(
  correct: ReadonlyMap<number, string>,
  sets: Sets,
  isGood: VoteVerifier,
  bytes: Uint8Array,
): readonly string[] {
  const flaws: string[] = []
  const [first, second] = readEvidence(bytes)
  const both = `a ${describeStatement(first.said)} and a ${describeStatement(second.said)}`
  const members = sets.at(first.said.height)
  const accused = correct.get(members[first.validator] ?? Number.NaN)
  if (accused !== undefined) flaws.push(`accuses ${accused}, which is correct: ${both}`)
  if (first.validator !== second.validator) flaws.push(`holds two validators' statements together: ${both}`)
  if (slotOf(first.said).join() !== slotOf(second.said).join() || isSame(first.said, second.said))
    flaws.push(`calls these a contradiction: ${both}`)
  for (const { said, validator, signature } of [first, second])
    if (!isGood(said, members[validator], signature))
      flaws.push(`accuses validator ${validator} of a ${describeStatement(said)} that it never signed`)
  return flaws
}

/** What is wrong with evidence on the chain: there the slot stands once, so it cannot differ. */
function accusationFlaws(
  { networkId, validatorKeys }: SimulationFacts,
  correct: ReadonlyMap<number, string>,
  transaction: Uint8Array,
): readonly string[] {
  const flaws: string[] = []
  const { validator, statements } = readAccusation(transaction, networkId)
  const index = validatorKeys.findIndex((key) => hex(key) === validator)
  const [first, second] = statements.map(({ bytes }) => readSigned(bytes, networkId)) as [
    WireStatement,
    WireStatement,
  ]
  const both = `a ${describeStatement(first)} and a ${describeStatement(second)}`
  const key = validatorKeys[index]
  if (key === undefined) return [`finalises evidence against a stranger: ${both}`]
  const accused = correct.get(index)
  if (accused !== undefined) flaws.push(`finalises evidence against ${accused}, which is correct: ${both}`)
  if (isSame(first, second)) flaws.push(`finalises evidence that is no contradiction: ${both}`)
  for (const { bytes, signature } of statements)
    if (!isSignatureOf(key, bytes, signature))
      flaws.push(`finalises evidence that validator ${index} never signed: ${both}`)
  return flaws
}
