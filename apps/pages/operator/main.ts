/**
 * The operator's dashboard. It asks its node for `/status` and `/history` again and again, and changes nothing.
 * Without a recent answer it shows no status, and presents the graphs as the past.
 */
import { div, type ElementChild, element, inOrder, paragraph, present, styled } from '../parts/element.ts'
import { createGraphs } from './graphs.ts'
import { fetchSnapshot, type NodeSnapshot, type NodeStatus } from './snapshot.ts'
import { drawFacts, drawMembers, drawTasks } from './status.ts'
import { ASKING, drawVerdict, judgeNoAnswer, type Verdict, verdictOf } from './verdict.ts'

/** How long the page waits between two requests. */
const POLL_MS = 2000
/** How long an answer counts as current. Browsers delay the timers of a hidden page, and laptops sleep. */
const CURRENT_MS = 3 * POLL_MS

const subject = paragraph('psephos')
const summary = div()
const members = div()
const graphs = createGraphs()
/** Screen readers announce a new verdict, but not each new figure. */
const announcement = element('p', { class: 'heard', role: 'status' })

/** Shows a verdict, and the node's status if that is current. */
function show(verdict: Verdict, status?: NodeStatus): void {
  if (status !== undefined)
    subject.textContent = inOrder(`${status.name}, ${status.role} in ${status.network}`)
  document.title = `${verdict.title} ${subject.textContent}`
  update(announcement, [new Text(verdict.title)])
  update(summary, [drawVerdict(verdict), status && [drawFacts(status), drawTasks(status)]])
  update(members, status && drawMembers(status))
}

/** Changes only the nodes that differ, so that the focus and a selected command outlast an update. */
function update(parent: Node, content: ElementChild): void {
  const children = present([content]) as Node[]
  const before = [...parent.childNodes]
  for (const [i, child] of children.entries()) {
    const old = before[i]
    if (old === undefined) parent.appendChild(child)
    else if (old.cloneNode().isEqualNode(child.cloneNode())) update(old, [...child.childNodes])
    else old.replaceWith(child)
  }
  for (const old of before.slice(children.length)) old.remove()
}

async function watch(): Promise<never> {
  let last: NodeSnapshot | undefined
  let isAnswering = true
  for (;;) {
    if (isAnswering && (last === undefined || Date.now() - last.receivedAt > CURRENT_MS)) {
      show(ASKING)
      graphs.draw(last, false)
    }

    try {
      last = await fetchSnapshot(last)
      isAnswering = true
      show(verdictOf(last.status), last.status)
    } catch (error) {
      isAnswering = false
      show(judgeNoAnswer(error, last?.receivedAt))
    }
    graphs.draw(last, isAnswering)
    // Wait for the next turn, or until the page becomes visible.
    await new Promise<void>((resolve) => {
      setTimeout(resolve, POLL_MS)
      document.onvisibilitychange = () => resolve()
    })
  }
}

document.body.append(
  element('header', {}, subject),
  element('main', {}, summary, announcement, styled('div', 'columns', members, graphs.section)),
)
void watch()
