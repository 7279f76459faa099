/** Draws a node's status: its main figures, the operator's tasks, the validators and the other peers. */

import { countWhere } from '../../../core/base/lists.ts'
import { durationText } from '../../../core/base/text.ts'
import {
  definition,
  div,
  type ElementChild,
  element,
  h2,
  inOrder,
  li,
  mistakeLine,
  quietLine,
  quietSpan,
  span,
  styled,
  userText,
} from '../parts/element.ts'
import { table } from '../parts/table.ts'
import { countText } from './series.ts'
import type { NodeStatus } from './snapshot.ts'
import { drawSign } from './verdict.ts'

/** The sign of each state of a validator, the gravest first. */
const SIGNS = { down: 'fail', 'not-voting': 'warn', unknown: 'unknown', up: 'ok' } as const

export function drawFacts(status: NodeStatus): HTMLElement {
  const { validators, quorum, height, now, blockTime, statuses, peers, clients } = status
  const up = countWhere(validators, ({ state }) => state === 'up')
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
  const recent = status.waits?.recent
  if (recent !== undefined)
    facts.push(['Ballots wait', `${(recent.p95Ms / 1000).toFixed(2)} s`, 'at most, for 95% of them'])

  const drawFact = ([name, value, note]: string[]): HTMLElement =>
    definition(name, element('b', {}, value), ' ', quietSpan(note))
  return styled('dl', 'figures', facts.map(drawFact))
}

/** Draws the tasks with their commands, the urgent ones first. */
export function drawTasks({ tasks }: NodeStatus): ElementChild {
  return (['now', 'soon'] as const).map((urgency) => {
    const items = tasks
      .filter((task) => task.urgency === urgency)
      .map(({ text, command }) => li(inOrder(text), element('code', {}, command)))
    return items.length > 0 && [h2(`To do ${urgency}`), styled('ul', 'rows tasks', items)]
  })
}

/** Draws the validators, those that are up last, and then the connected nodes that are no validators. */
export function drawMembers(status: NodeStatus): ElementChild {
  const validators = Object.keys(SIGNS)
    .flatMap((state) => status.validators.filter((validator) => validator.state === state))
    .map((validator) => drawValidatorCells(validator, status))
  const others = status.peers
    .filter(({ validator }) => validator === undefined)
    .map(({ id, addresses: [address], height, release }) => [
      styled('span', 'exact', address ?? id),
      height !== undefined && countText(height),
      release,
    ])

  return [
    drawTable('Validators', ['Name', 'State', 'Last heard', 'Block', 'Release'], validators),
    others.length > 0 && drawTable('Other peers', ['Address', 'Block', 'Release'], others),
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

  const details = span(
    styled('span', 'state', drawSign(SIGNS[state]), state.replace('-', ' ')),
    validator.dialFailures?.map(({ address, reason }) =>
      quietLine(styled('span', 'exact', address), element('br'), reason),
    ),
    contradiction && mistakeLine(`contradicted itself at block ${contradiction.height}`),
  )

  return [
    styled('span', 'name', userText(name)),
    details,
    styled('span', 'name', isSelf ? 'this node' : heard),
    block !== undefined && countText(block),
    release,
  ]
}

function drawTable(
  title: string,
  headings: readonly string[],
  rows: readonly (readonly ElementChild[])[],
): HTMLElement {
  const drawn = table(
    headings,
    rows.map((cells) => cells.map((cell) => cell || '–')),
  )
  drawn.setAttribute('aria-label', title)
  return div(h2(title), drawn)
}
