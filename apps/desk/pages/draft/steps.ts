/** The steps in which the clerk writes a draft, and the links between them. */
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { link, list } from '../frame/components.ts'
import { linkTo } from '../page.ts'

export const STEPS = ['details', 'voters', 'ballot', 'letters', 'review'] as const
export type DraftStep = (typeof STEPS)[number]
/** The steps with a form. The review is the page that publishes the draft. */
export type FormStep = Exclude<DraftStep, 'review'>

export function stepLink(election: string, step: DraftStep): string {
  return step === 'review' ? linkTo('publish', election) : linkTo('draft', election, { step })
}

/** Draws the links to all steps of a draft. */
export function drawSteps({ draft: t }: Texts, uuid: string, current: DraftStep): Html {
  const links = STEPS.map((step) =>
    link(stepLink(uuid, step), t.steps[step], { 'aria-current': step === current && 'step' }),
  )
  return html`<nav class="draft-steps" aria-label="${t.title}">${list(links, 'numbers')}</nav>`
}
