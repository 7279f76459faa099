/** Asks whether the paper ballots of a copy's original still count, before a registrar signs the roll. */

import type { ActPlan } from '../../../office/acts/plan.ts'
import { paragraph } from '../frame/components.ts'
import { hiddenFields, postForm } from '../frame/fields.ts'
import { answerButtons } from '../frame/patterns.ts'
import type { ActSigning } from '../frame/signing.ts'
import type { DeskPageRequest, PageResponse } from '../page.ts'

/** Asks about `count` earlier paper ballots. The answer comes in the field `carry`. After an exchange, a strike can lack a name. */
export function askAboutEarlierPaper(
  { texts }: DeskPageRequest,
  { title, path, fields }: Pick<ActSigning<ActPlan>, 'path' | 'fields'> & { readonly title: string },
  count: number,
  mayBeNameless = false,
): PageResponse {
  const body = postForm(path, [
    hiddenFields(fields),
    paragraph(texts.ending.carryQuestion({ count })),
    mayBeNameless && paragraph(texts.ending.namesNeeded),
    answerButtons('carry', [
      [texts.paper.carry, 'yes'],
      [texts.paper.noCarry, 'no'],
    ]),
  ])
  return { title, body }
}
