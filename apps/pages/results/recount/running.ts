/**
 * Draws the screen for a recount in progress. The screen is updated in place, so that the stop button does
 * not move.
 */

import type { Texts } from '../../../locales/compiled/results.ts'
import { button, element } from '../../parts/element.ts'
import type { Frame, Screen } from '../../parts/frame.ts'
import type { Words } from '../words.ts'
import type { Arrived } from './load.ts'
import type { Progress } from './recount.ts'

/** The progress of the download, or of the recount. */
export type State = Arrived | Progress

/** The ids of the audit checks that run in each stage. */
const CHECKS: Readonly<Record<Progress['stage'], readonly string[]>> = {
  reading: ['A01', 'A02', 'A03', 'A04', 'A05', 'A06', 'A07', 'A08', 'A09', 'A10'],
  ballots: ['A11', 'A12', 'A13', 'A14'],
  result: ['A15', 'A16', 'A17', 'A18'],
}

/** The view of a recount in progress. */
export interface RunningView {
  readonly draw: () => Screen
  readonly update: (state: State) => void
}

/** Creates the view of a recount in progress. The view announces each new stage to screen readers. */
export function createRunningView(
  words: () => Words,
  frame: Pick<Frame, 'say'>,
  title: () => string,
  stop: () => void,
): RunningView {
  let state: State = { stage: 'reading', done: 0, ballots: 0 }
  let show = (): void => {}
  let said = ''
  const draw = (): Screen => {
    const { texts } = words()
    const heading = element('p', { class: 'lead' })
    const bar = element('progress', { 'aria-labelledby': 'stage' })
    heading.id = 'stage'
    const count = element('p')
    const checks = element('div')
    let stage: string | undefined
    show = () => {
      const { text, detail, part } = describe(words(), state)
      heading.textContent = text
      count.textContent = detail
      if (part === undefined) bar.removeAttribute('value')
      else bar.value = part
      const next = 'stage' in state ? state.stage : undefined
      if (next === stage) return
      stage = next
      checks.replaceChildren(...(next === undefined ? [] : checkList(words(), next)))
    }
    show()
    return {
      title: title(),
      body: [
        heading,
        bar,
        count,
        element(
          'p',
          { class: 'actions' },
          button(texts.recount.stop, stop, { id: 'stop', class: 'secondary' }),
        ),
        checks,
      ],
    }
  }
  return {
    draw,
    update: (next) => {
      state = next
      show()
      const { text } = describe(words(), state)
      if (text !== said) frame.say(text)
      said = text
    },
  }
}

/** Returns the name of the stage, its progress in words, and the fraction completed (0 to 1). */
function describe(
  { texts: { recount }, format }: Words,
  state: State,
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

function checkList({ texts: { recount } }: Words, stage: Progress['stage']): readonly HTMLElement[] {
  const items = CHECKS[stage].map((id) => element('li', {}, checkWords(recount, id)))
  return [element('h2', {}, recount.checksNow), element('ul', {}, ...items)]
}

/** Explains a check in the language of the page. */
export function checkWords({ words }: Texts['recount'], id: string): string {
  const known: Readonly<Record<string, string>> = words
  return known[id] ?? id
}
