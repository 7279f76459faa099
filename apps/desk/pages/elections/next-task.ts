/** Offers the clerk's next task on the page where the last one has ended, which saves the way by the task list. */
import type { Html } from '../../../office/base/format/html.ts'
import { isOwnKey } from '../../model/tasks/task.ts'
import { type VoteTask, voteTasks } from '../../model/tasks/vote.ts'
import { loadVote } from '../../model/vote.ts'
import { stack } from '../frame/components.ts'
import { PLAN_FIELD } from '../frame/signing.ts'
import { inZone } from '../frame/subject.ts'
import { type DeskPage, type DeskPageRequest, linkTo } from '../page.ts'
import { dueHtml, isFollowUp } from './due.ts'
import { addressOf } from './task-parts.ts'

/** A field, a main button or an error of the page itself. The next task then stands below the page. */
const OWN_WORK = /<label class="field"|<button type="submit"(?![^>]* class=)|class="(?:button|mistakes)"/

/** A plan to sign, or a task that the page has placed itself. */
const OWN_TASK = new RegExp(`name="${PLAN_FIELD}"|id="due"`)

/**
 * Adds the next task to a page, unless the clerk does that task there, or the page asks for a signature. With the
 * parameter `onward`, the clerk only waits there for the release, and gets its preview as soon as it is due.
 */
export function withNextTask(page: DeskPage): DeskPage {
  const show: DeskPage['show'] = async (request) => {
    const screen = await page.show(request)
    if (!('body' in screen) || screen.isWaiting) return screen

    // A page shows the warnings of its work only at its plain address.
    const { onward, election = '' } = request.query
    const plain = linkTo(page.path, election)
    if (onward && request.work.at(plain)?.warnings.length) return { goTo: plain }

    const body = stack(screen.body)
    const next = !OWN_TASK.test(body.text) && (await nextTaskOn(request, page.path))
    if (!next) return screen
    if (onward && next.task.id === 'release') return { goTo: addressOf(next.task.election, next.task)! }
    return { ...screen, body: OWN_WORK.test(body.text) ? [body, next.due] : [next.due, body] }
  }
  return { ...page, show }
}

export interface OfferedTask {
  readonly task: VoteTask
  readonly due: Html
}

/** Draws the task that the page `path` offers next; undefined if it offers none. */
export async function nextTaskOn(request: DeskPageRequest, path: string): Promise<OfferedTask | undefined> {
  const vote = await loadVote(request, request.query.election ?? '')
  if (!vote) return undefined

  const isHere = (task: VoteTask): boolean => addressOf(task.election, task)?.startsWith(`${path}?`) === true
  // The maker of the codes finishes a follow-up on the page of its act.
  // The page of the codes has its own button for the backup.
  const next = voteTasks(vote).due.find(
    (task) =>
      task.state === 'todo' &&
      task.id !== 'save-codes' &&
      (!isFollowUp(task) || (isHere(task) && isOwnKey(vote.snapshot, task.request!.member.roll!.registrar))),
  )
  if (next === undefined || (isHere(next) && !isFollowUp(next))) return undefined
  return { task: next, due: await dueHtml(inZone(request, vote.timeZone), vote, [next]) }
}
