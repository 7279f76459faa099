/** Words the terms of an election without a chain, as a terminal and the desk show them to a registrar. */
import { stack } from '../../../apps/desk/pages/frame/components.ts'
import { showPart } from '../../../apps/desk/pages/frame/view.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { viewBallots } from '../../../apps/office/acts/draft/ballot.ts'
import { viewBackground, viewDoubts, viewPowers } from '../../../apps/office/acts/draft/terms.ts'
import type { Part } from '../../../apps/office/acts/view.ts'
import { englishLines } from '../../../apps/office/acts/view-lines.ts'
import type { WithCompanion } from '../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'

const CUSTODY = {
  mandatory: [],
  members: [],
  threshold: 0,
  alone: [],
  outsideSuffice: false,
  registrars: [],
  registrarThreshold: 2,
}

function viewTerms(election: WithCompanion): Part {
  const terms = [{ election: election as ElectionRecord, custody: CUSTODY, original: undefined }]
  return [viewBallots(terms), viewPowers(terms), viewDoubts(terms, false), viewBackground(terms)]
}

export function termsText(election: WithCompanion): string {
  return englishLines(viewTerms(election)).join('\n')
}

export async function termsPage(election: WithCompanion): Promise<string> {
  return stack(await showPart(TEXTS, viewTerms(election))).text
}
