/** Checks what a registrar states about the copy that it keeps of a vote. */

import { memberFor } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { compact } from '../../../../core/base/lists.ts'
import { countLeftOutBallots } from '../../../../core/ledger/record/course.ts'
import { hasResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { draftNames } from '../../network/queries/records.ts'

/** Files that were just compared with the chain, and audited (`documents/report/kept-dossier.ts`). */
export interface VerifiedDossier {
  /** The SHA-256 of the file. For several files, that of their sorted hashes in hexadecimal. */
  readonly hash: Uint8Array
  /** The elections whose archives they have, as certified at the time. */
  readonly records: readonly ElectionRecord[]
}

/** `none` is the registrar's statement that it keeps no dossier. */
export type KeptEvidence = VerifiedDossier | 'none'

/**
 * Lists the ballots of which the signer will have no copy. Fails with `dossier-incomplete` if a dossier lacks the
 * archive of a result. The desk's dossier has no others.
 */
export function checkEvidence(
  records: readonly ElectionRecord[],
  evidence: KeptEvidence,
): readonly Problem[] {
  const t = say.disposal.doubts
  const voted = records.filter(({ ballots }) => ballots > 0)
  if (evidence === 'none') return voted.length > 0 ? [{ code: 'no-dossier', message: t.noDossier }] : []

  const isKept = ({ draft, board }: ElectionRecord): boolean =>
    evidence.records.some(
      (kept) => kept.draft.uuid === draft.uuid && equalBytes(kept.board!.hash, board!.hash),
    )
  const lacking = records.filter(
    (record) => hasResult(record) && !memberFor(record).isExchange && !isKept(record),
  )
  if (lacking.length > 0) {
    const message = say.disposal.dossier.incomplete({ names: draftNames(lacking) })
    throw new Refusal('dossier-incomplete', message, 'add-archives')
  }

  const unkept = voted.filter((record) => !isKept(record))
  const sealed = voted.filter((record) => isKept(record) && countLeftOutBallots(record) > 0)
  return compact([
    unkept.length > 0 && { code: 'not-in-dossier', message: t.unkept({ names: draftNames(unkept) }) },
    sealed.length > 0 && { code: 'left-out-ballots', message: t.leftOut({ names: draftNames(sealed) }) },
  ])
}
