/** Says that an election's ballots will be deleted or were deleted, who has decided it, and who holds it up. */
import { disposalText } from '../../../client/changes/lines.ts'
import { joinSentences } from '../../../client/format/format.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { standingHoldsOf } from '../../../core/ledger/record/disposal.ts'
import type { DisposalHold, DisposalSignature, ElectionRecord } from '../../../core/ledger/types.ts'
import { type ElementChild, element, paragraphs } from '../parts/element.ts'
import type { ObserverLocale } from './parts.ts'

/**
 * Draws the notice for the top of a page. It has a hold only if that has stopped a disposal, so that one registrar
 * cannot put a text there.
 */
export function drawDisposal(
  locale: ObserverLocale,
  record: ElectionRecord,
  genesis: CertifiedGenesis,
): ElementChild {
  const stopping = standingHoldsOf(record).filter(({ stopped }) => stopped)
  const lines = [
    ...describeDecision(locale, record, genesis),
    ...stopping.map((hold) => describeHold(locale, hold, genesis)),
  ]
  return lines.length > 0 && element('div', { class: 'panel', id: 'disposal' }, paragraphs(lines))
}

function describeDecision(
  { texts, format, plans }: ObserverLocale,
  record: ElectionRecord,
  genesis: CertifiedGenesis,
): readonly string[] {
  const state = disposalText(record, plans)
  const { scheduled } = record.disposal ?? {}
  if (state === undefined || scheduled === undefined) return []

  const { signatures, time, reason } = scheduled
  const nameAll = (signed: readonly DisposalSignature[]): string =>
    format.all(signed.map(({ registrar }) => plans.name(genesis.nameOf('registrar', registrar) ?? '')))
  const keepers = signatures.filter(({ evidence }) => evidence !== 'none')
  return [
    state,
    joinSentences([
      texts.disposalSigned({ names: nameAll(signatures), time: format.timeWithZone(time) }),
      keepers.length > 0 ? texts.dossierKept({ names: nameAll(keepers) }) : texts.noDossier,
      reason !== '' && plans.changes.reason({ reason: plans.name(reason) }),
    ]),
  ]
}

export function describeHold(
  { texts, format, plans }: ObserverLocale,
  { holder, office, time, reason }: DisposalHold,
  genesis: CertifiedGenesis,
): string {
  return joinSentences([
    texts.hold({ name: plans.name(genesis.nameOf(office, holder) ?? ''), time: format.timeWithZone(time) }),
    plans.changes.reason({ reason: plans.name(reason) }),
  ])
}
