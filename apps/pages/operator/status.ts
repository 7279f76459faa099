/** Draws a node's status: its main figures, the operator's tasks, the validators and the other peers. */
import { durationText } from '../../../core/base/index.ts'
import { type ElementChild, element, inOrder, userText } from '../parts/element.ts'
import { countText } from './series.ts'
import type { NodeStatus } from './snapshot.ts'
import { drawSign } from './verdict.ts'

/** The sign of each state of a validator, the gravest first. */
const SIGNS = { down: 'fail', 'not-voting': 'warn', unknown: 'unknown', up: 'ok' } as const

export function drawFacts(status: NodeStatus): HTMLElement {
  const { validators, quorum, height, now, blockTime, statuses, peers, clients } = status
  const up = validators.filter(({ state }) => state === 'up').length
  const others = Object.entries<number>(statuses)
    .filter(([name, count]) => name !== 'open' && count > 0)
    .map(([name, count]) => `${countText(count)} ${name}`)

  const facts = [
    ['Validators up', `${status.isCatchingUp ? '?' : up} of ${validators.length}`, `${quorum} needed`],
    ['Last block', countText(height), height === 0 ? 'none yet' : `${durationText(now - blockTime)} ago`],
    [
      'Open elections',
      countText(statuses.open),
      others.length === 0 ? 'no others' : `and ${others.join(', ')}`,
    ],
    [
      'Connected nodes',
      countText(peers.length),
      `and ${countText(clients)} client${clients === 1 ? '' : 's'}`,
    ],
  ]

  const drawFact = ([name, value, note]: readonly string[]): HTMLElement =>
    element(
      'div',
      {},
      element('dt', {}, name),
      element('dd', {}, element('b', {}, value), ' ', element('span', { class: 'quiet' }, note)),
    )
  return element('dl', { class: 'figures' }, ...facts.map(drawFact))
}

/** Draws the tasks with their commands, the urgent ones first. */
export function drawTasks({ tasks }: NodeStatus): readonly HTMLElement[] {
  return (['now', 'soon'] as const).flatMap((urgency) => {
    const items = tasks
      .filter((task) => task.urgency === urgency)
      .map(({ text, command }) => element('li', {}, inOrder(text), element('code', {}, command)))
    if (items.length === 0) return []
    return [element('h2', {}, `To do ${urgency}`), element('ul', { class: 'rows tasks' }, ...items)]
  })
}

/** Draws the validators, those that are up last, and then the connected nodes that are no validators. */
export function drawMembers(status: NodeStatus): readonly HTMLElement[] {
  const validators = Object.keys(SIGNS)
    .flatMap((state) => status.validators.filter((validator) => validator.state === state))
    .map((validator) => drawValidatorCells(validator, status))
  const others = status.peers
    .filter(({ validator }) => validator === undefined)
    .map(({ id, addresses: [address], height, release }) => [
      element('span', { class: 'exact' }, address ?? id),
      height === undefined ? '' : countText(height),
      release,
    ])

  return [
    drawTable('Validators', ['Name', 'State', 'Last heard', 'Block', 'Release'], validators),
    ...(others.length === 0 ? [] : [drawTable('Other peers', ['Address', 'Block', 'Release'], others)]),
  ]
}

function drawValidatorCells(
  validator: NodeStatus['validators'][number],
  { height }: NodeStatus,
): ElementChild[] {
  const { name, isSelf, state, lastHeard, pulseAgoMs, standsAt, release, contradiction } = validator
  const agoMs = pulseAgoMs ?? lastHeard?.agoMs
  const heard = agoMs === undefined ? 'never' : `${durationText(agoMs)} ago`
  const block = isSelf ? height : standsAt

  const details = element(
    'span',
    {},
    element('span', { class: 'state' }, drawSign(SIGNS[state]), state.replace('-', ' ')),
    ...(validator.dialFailures ?? []).map(({ address, reason }) =>
      element('p', { class: 'quiet' }, element('span', { class: 'exact' }, address), element('br'), reason),
    ),
    contradiction &&
      element('p', { class: 'mistake' }, `contradicted itself at block ${contradiction.height}`),
  )

  return [
    element('span', { class: 'name' }, userText(name)),
    details,
    element('span', { class: 'name' }, isSelf ? 'this node' : heard),
    block === undefined ? '' : countText(block),
    release,
  ]
}

function drawTable(
  title: string,
  headings: readonly string[],
  rows: readonly (readonly ElementChild[])[],
): HTMLElement {
  const drawRow = ([name, ...cells]: readonly ElementChild[]): HTMLElement =>
    element(
      'tr',
      {},
      element('th', { scope: 'row' }, name),
      ...cells.map((cell) => element('td', {}, cell || '–')),
    )
  const head = element('tr', {}, ...headings.map((heading) => element('th', { scope: 'col' }, heading)))
  const table = element(
    'table',
    { 'aria-label': title },
    element('thead', {}, head),
    element('tbody', {}, ...rows.map(drawRow)),
  )
  return element('div', {}, element('h2', {}, title), table)
}
