/**
 * Writes and reads the text that a device needs to get the return codes of its ballot: the signed ballot, the
 * answers and the randomness of the encryption. The text proves the vote, so it never enters the store.
 */
import { equalBytes, fromBase64, toBase64 } from '../../core/base/bytes.ts'
import { encryptionBytes, type Opening } from '../../core/election/ballots/opening.ts'
import { type AnyBallot, ciphertextsOf, isHomomorphicBallot } from '../../core/election/question-types.ts'
import { choiceCount } from '../../core/election/setup/questions.ts'
import type { Ballot, Election } from '../../core/election/types.ts'
import { decodeTransaction, encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'

/** Joins the ballot, its randomness and each of its answers, all in base64, with dots. */
export function openingText(ballot: AnyBallot, { answers, randomness }: Opening): string {
  const rows = answers.map((answer) => Uint8Array.from(answer))
  return [encodeTransaction({ kind: 'ballot', ballot }), randomness, ...rows]
    .map((part) => toBase64(part))
    .join('.')
}

/** Reads the output of {@link openingText}; undefined unless it fits this election. */
export function parseOpeningText(
  { hash, questions }: Election,
  text: string,
): { readonly ballot: Ballot; readonly opening: Opening } | undefined {
  const [signed, randomness, ...rows] = text.split('.').map((part) => fromBase64(part))
  const transaction = signed && decodeTransaction(signed)
  if (!transaction?.ok || transaction.value.kind !== 'ballot') return undefined
  const { ballot } = transaction.value
  if (!isHomomorphicBallot(ballot) || !equalBytes(ballot.electionHash, hash)) return undefined

  const answers = rows.map((row) => [...(row ?? [])])
  const fits = (lists: readonly (readonly unknown[])[]): boolean =>
    lists.map(({ length }) => length).join() === questions.map(choiceCount).join()
  if (!fits(answers) || !fits(ballot.answers.map(ciphertextsOf))) return undefined
  if (randomness?.length !== encryptionBytes(questions)) return undefined
  return { ballot, opening: { answers, randomness } }
}
