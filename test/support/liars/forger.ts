/** Changes one bit of each hash that leads to the state root, in every response. */

import type { OutlineProof } from '../../../core/ledger/proofs/outline.ts'
import { flipped } from '../client/certified-peers.ts'
import type { Liar, LiarScene } from './scene.ts'

type Branch = readonly Uint8Array[]
const forged = (branch: Branch): Branch => branch.map((hash) => flipped(hash))
const forgedOutline = <T extends { readonly outline?: OutlineProof }>(answer: T): T =>
  answer.outline === undefined
    ? answer
    : { ...answer, outline: { ...answer.outline, branch: forged(answer.outline.branch) } }
const forgedAbsence = <T extends { readonly absence?: { readonly branch: Branch } }>(answer: T): T =>
  answer.absence === undefined
    ? answer
    : { ...answer, absence: { ...answer.absence, branch: forged(answer.absence.branch) } }

export function forger({ view }: LiarScene): Liar {
  return {
    view,
    lies: {
      election: (answer) =>
        forgedAbsence(
          answer.record === undefined
            ? answer
            : { ...answer, record: { ...answer.record, branch: forged(answer.record.branch) } },
        ),
      elections: (answer) => ({ ...answer, proofs: answer.proofs.map(forgedOutline) }),
      summary: forgedOutline,
      ballot: forgedOutline,
      growth: forgedOutline,
      validators: (answer) => ({ ...answer, branch: forged(answer.branch) }),
      archive: (answer, archive) => [{ ...answer, record: { ...answer.record!, index: 1 } }, archive],
    },
  }
}
