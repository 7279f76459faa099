/** The only green screen: the ballot has arrived. It comes back after a reload, because people use it as proof. */
import { button, element, foreign } from '../../parts/element.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import type { Screen } from '../../parts/frame.ts'
import { writeTime } from '../../parts/times.ts'
import type { Arrival } from '../receipts.ts'
import { electionOf, type Visit } from '../visit.ts'

/** Says that the voter has voted, and offers the receipt. */
export function doneScreen(visit: Visit, arrival: Arrival): Screen {
  const texts = visit.texts()
  const { name, phase, closesAt } = electionOf(visit)
  const time = (at: number): string => writeTime(visit.language(), at)
  const { receipt } = arrival
  const hasKey = visit.enrolment?.voting().code !== undefined
  const print = button(texts.print, () => window.print(), { class: 'secondary' })
  const save =
    receipt !== undefined &&
    button(texts.saveReceipt, () => saveFile(fileName(name, `-${texts.receiptFile}.json`), receipt))
  return {
    title: texts.done,
    body: [
      element('div', { class: 'done' }, element('h1', {}, texts.done), element('p', {}, texts.doneHelp)),
      element('h2', {}, texts.receipt),
      element('p', { class: 'unprinted' }, texts.receiptWhy),
      facts([
        [texts.election, foreign(name)],
        [texts.arrived, time(arrival.time)],
        [texts.tracker, element('span', { class: 'exact', dir: 'ltr', translate: 'no' }, arrival.tracker)],
      ]),
      element('p', { class: 'printed' }, texts.check, ': ', element('span', { dir: 'ltr' }, pageAddress())),
      element('div', { class: 'actions' }, save, print),
      phase === 'open' && element('h2', {}, texts.later),
      phase === 'open' && element('p', {}, hasKey ? texts.againUntilEnd : texts.changeUntil(time(closesAt))),
      phase === 'open' && element('p', {}, texts.againIsSeen),
      phase === 'open' && element('p', {}, texts.resultAfter),
      element(
        'details',
        {},
        element('summary', {}, texts.shared),
        phase === 'open' && element('p', {}, texts.linkStays),
        element('p', {}, texts.sharedHelp),
        element(
          'p',
          {},
          button(texts.remove, () => remove(visit), { class: 'secondary' }),
        ),
      ),
      // In Safari, opening the address again leads back to this screen.
      element(
        'p',
        {},
        button(texts.toStart, () => visit.go({ name: 'start' }), { class: 'plain' }),
      ),
    ],
  }
}

/** Where the voter can check the ballot later. */
function pageAddress(): string {
  return location.origin + location.pathname
}

function remove(visit: Visit): void {
  visit.ownBallots.remove(electionOf(visit).uuid, visit.owner)
  visit.replace({ name: 'start' })
  visit.frame.say(visit.texts().removed)
}

/** Names and values. */
function facts(rows: readonly (readonly [name: string, value: string | HTMLElement])[]): HTMLElement {
  return element(
    'dl',
    { class: 'facts' },
    ...rows.map(([name, value]) => element('div', {}, element('dt', {}, name), element('dd', {}, value))),
  )
}
