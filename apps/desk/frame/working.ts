/** How pages show work that goes on, and work that failed. */
import { type Html, html } from '../../office/html.ts'
import { formatOf } from '../format.ts'
import type { Screen, Visit } from '../page.ts'
import { problemHtml } from '../problem.ts'
import { attributesOf } from './parts.ts'

/** A page that is loaded again when the work at `place` has ended; undefined if none is running. */
export function workingScreen({ texts, work }: Visit, place: string): Screen | undefined {
  const standing = work.at(place)
  if (standing?.state !== 'running') return undefined
  const { share } = standing
  return {
    title: texts.working,
    isWaiting: true,
    body: html`<p class="waiting">${texts.workingStory}</p>
<p><progress id="share" data-live aria-label="${texts.working}" max="1"${share === undefined ? undefined : attributesOf({ value: share.toFixed(2) })}></progress></p>
<p><a class="button secondary" href="${place}">${texts.lookAgain}</a></p>`,
  }
}

/** Says why the last work at a place failed, or what it warned of. */
export function workReport({ texts, work, now }: Visit, place: string): Html | undefined {
  const standing = work.at(place)
  if (standing?.state === 'failed')
    return html`<section class="mistakes" tabindex="-1"><h2>${texts.failedAt({ time: formatOf(texts).recentTime(standing.since, now) })}</h2>${problemHtml(texts, standing.error)}</section>`
  if (standing === undefined || standing.warnings.length === 0) return undefined
  // Two steps of one piece of work can warn of the same thing.
  const warnings = [...new Set(standing.warnings)].map((warning) => html`<p>${warning}</p>`)
  return html`<div class="panel" lang="en">${warnings}</div>`
}
