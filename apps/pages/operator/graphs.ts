/** Draws the graphs of a node's history with uPlot. Each has a caption that says the same in words. */
import uPlot from 'uplot'
import { indexesWhere } from '../../../core/base/lists.ts'
import { element, h2, styled } from '../parts/element.ts'
import { GRAPHS, type Graph } from './series.ts'
import { HOUR_MS, type NodeSnapshot } from './snapshot.ts'
import { timeText } from './verdict.ts'

const HEIGHT = 100
/** How much time the graphs of a node that has just started span. They grow to an hour. */
const MIN_SPAN_MS = 120_000
const FONT = '12px system-ui, sans-serif'

export interface Graphs {
  readonly section: HTMLElement
  /** Draws a snapshot. If it is not current, the heading says when it ends. */
  draw(snapshot: NodeSnapshot | undefined, isCurrent: boolean): void
}

export function createGraphs(): Graphs {
  const heading = h2()
  const figures = GRAPHS.map(createFigure)

  const section = element(
    'section',
    { hidden: true },
    heading,
    styled(
      'div',
      'graphs',
      figures.map(({ figure }) => figure),
    ),
  )

  const draw: Graphs['draw'] = (snapshot, isCurrent) => {
    if (snapshot === undefined) return

    const { history, receivedAt } = snapshot
    const start = timeText(receivedAt - history.uptimeMs)
    const span = history.uptimeMs < HOUR_MS ? `Since the start at ${start}` : 'The last hour'
    heading.textContent = isCurrent ? span : `Old figures, up to ${timeText(receivedAt)}`
    section.hidden = false
    section.classList.toggle('old', !isCurrent)

    for (const figure of figures) figure.draw(snapshot)
  }
  return { section, draw }
}

function createFigure(graph: Graph): { readonly figure: HTMLElement; draw(snapshot: NodeSnapshot): void } {
  const caption = styled('span', 'quiet')
  const pointed = styled('span', 'pointed')
  const area = element('div', { class: 'plot', 'aria-hidden': 'true' }, pointed)
  const figure = element(
    'figure',
    {},
    element('figcaption', {}, element('b', {}, graph.title), ' ', caption),
    area,
  )

  const plot = new uPlot(buildPlotOptions(graph, pointed), [[]], area)
  new ResizeObserver(() => plot.setSize({ width: area.clientWidth, height: HEIGHT })).observe(area)

  const draw = ({ history: { samples, uptimeMs }, receivedAt }: NodeSnapshot): void => {
    const times = samples.map((sample) => receivedAt - uptimeMs + sample.uptimeMs)
    const spanMs = Math.min(HOUR_MS, Math.max(MIN_SPAN_MS, uptimeMs))
    caption.textContent = graph.describe(samples)
    plot.batch(() => {
      plot.setData([times, ...Object.values(graph.lines).map((line) => line(samples))])
      plot.setScale('x', { min: receivedAt - spanMs, max: receivedAt })
    })
  }
  return { figure, draw }
}

/** `pointed` gets the values under the pointer. */
function buildPlotOptions({ lines, format, minTop }: Graph, pointed: HTMLElement): uPlot.Options {
  const colour = (name: string) => (): string => getComputedStyle(pointed).getPropertyValue(name)
  const axis = { font: FONT, stroke: colour('--quiet'), ticks: { show: false }, gap: 4 }
  const showPointed = ({ cursor: { idx }, data: [times, ...values] }: uPlot): void => {
    const time = typeof idx === 'number' ? times[idx] : undefined
    const texts = values.flatMap((line) => line[idx ?? -1] ?? []).map(format)
    pointed.textContent = time === undefined ? '' : `${timeText(time)}: ${texts.join(', ') || 'no block'}`
  }

  return {
    width: 300,
    height: HEIGHT,
    ms: 1,
    padding: [8, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    scales: { y: { range: (_, _min, max) => [0, Math.max(minTop, 1.1 * (max ?? 0))] } },
    axes: [
      {
        ...axis,
        size: 22,
        space: 60,
        incrs: [1, 2, 5, 10, 15, 20, 30, 60].map((minutes) => 60_000 * minutes),
        grid: { show: false },
        values: (_, times) => times.map((time) => timeText(time).slice(0, 5)),
      },
      {
        ...axis,
        size: 54,
        space: 20,
        grid: { stroke: colour('--line'), width: 1 },
        values: (_, values) => values.map(format),
      },
    ],
    series: [
      {},
      ...Object.keys(lines).map((label, i) => ({
        label,
        width: 1.5,
        stroke: colour(i === 0 ? '--accent' : '--ink'),
        ...(i === 0 ? { fill: colour('--area') } : { dash: [4, 4] }),
        points: { show: false, size: 4, width: 0, fill: colour('--accent'), filter: findLonePoints },
      })),
    ],
    hooks: { setCursor: [showPointed] },
  }
}

/** Returns the indexes of values without a neighbour. They make no line, as with the rare blocks of a rest. */
function findLonePoints({ data }: uPlot, series: number): number[] {
  const values = Array.from(data[series] ?? [], (value) => typeof value === 'number')
  return indexesWhere(values, (isThere, i) => isThere && !values[i - 1] && !values[i + 1])
}
