/**
 * Draws the screen for a recount in progress. The screen is updated in place, so that the stop button does
 * not move.
 */

import { actionsLine, button, div, element, h2, li, paragraph, ul } from '../../parts/element.ts'
import type { PageFrame, PageScreen } from '../../parts/frame.ts'
import type { ObserverLocale } from '../parts.ts'
import type { DownloadProgress } from './load.ts'
import type { RecountProgress } from './recount.ts'

/** The progress of the download, or of the recount. */
export type RunningState = DownloadProgress | RecountProgress

/** The ids of the audit checks that run in each stage. */
const CHECKS: Readonly<Record<RecountProgress['stage'], readonly string[]>> = {
  reading: ['A01', 'A02', 'A03', 'A04', 'A05', 'A06', 'A07', 'A08', 'A09', 'A10'],
  ballots: ['A11', 'A12', 'A13', 'A14'],
  result: ['A15', 'A16', 'A17', 'A18'],
}

/** The view of a recount in progress. */
export interface RunningView {
  readonly draw: () => PageScreen
  readonly update: (state: RunningState) => void
}

/** Creates the view of a recount in progress. The view announces each new stage to screen readers. */
export function createRunningView(
  locale: () => ObserverLocale,
  frame: Pick<PageFrame, 'say'>,
  title: () => string,
  stop: () => void,
): RunningView {
  let state: RunningState = { stage: 'reading', done: 0, ballots: 0 }
  let show = (): void => {}
  let announced = ''

  const draw = (): PageScreen => {
    const { texts } = locale()
    const heading = element('p', { class: 'lead', id: 'stage' })
    const bar = element('progress', { 'aria-labelledby': 'stage' })
    const count = paragraph()
    const checks = div()

    let stage: string | undefined
    show = () => {
      const { text, detail, part } = describeProgress(locale(), state)
      heading.textContent = text
      count.textContent = detail
      if (part === undefined) bar.removeAttribute('value')
      else bar.value = part
      const next = 'stage' in state ? state.stage : undefined
      if (next === stage) return
      stage = next
      if (next === undefined) return checks.replaceChildren()
      checks.replaceChildren(
        h2(texts.recount.checksNow),
        ul(CHECKS[next].map((id) => li(checkText(texts.recount, id)))),
      )
    }
    show()

    return {
      title: title(),
      body: [
        heading,
        bar,
        count,
        actionsLine(button(texts.recount.stop, stop, { id: 'stop', class: 'secondary' })),
        checks,
      ],
    }
  }

  return {
    draw,
    update: (next) => {
      state = next
      show()
      const { text } = describeProgress(locale(), state)
      if (text !== announced) frame.say(text)
      announced = text
    },
  }
}

/** Returns the name of the stage, its progress in words, and the fraction completed (0 to 1). */
function describeProgress(
  { texts: { recount }, format }: ObserverLocale,
  state: RunningState,
): { readonly text: string; readonly detail: string; readonly part?: number } {
  if ('entries' in state) {
    const { entries, all, bytes, isBusy } = state
    if (isBusy) return { text: recount.loading, detail: recount.busy }
    if (all === 0) return { text: recount.loading, detail: '' }
    const detail = recount.loaded({
      entries: format.number(entries),
      all: format.number(all),
      size: format.size(bytes),
    })
    return { text: recount.loading, detail, part: entries / all }
  }

  const { stage, done, ballots } = state
  const text = recount.stages[stage]
  if (stage !== 'ballots' || ballots === 0) return { text, detail: '' }
  return {
    text,
    detail: recount.counted({ ballots: format.number(done), all: format.number(ballots) }),
    part: done / ballots,
  }
}

/** Explains a check in the language of the page. */
export function checkText(
  { words }: { readonly words: Readonly<Record<string, string>> },
  id: string,
): string {
  return words[id] ?? id
}
