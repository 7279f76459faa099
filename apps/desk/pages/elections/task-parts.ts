/** Links tasks to their pages, and draws their deadlines there and in the list of tasks. */

import { joinSentences } from '../../../../client/format/format.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import type { CachedRead } from '../../model/network-cache.ts'
import { deadlineOf } from '../../model/tasks/deadlines.ts'
import { type ClerkTask, type ElectionSnapshot, type TaskId, tasksOf } from '../../model/tasks/index.ts'
import type { VoteTask } from '../../model/tasks/vote.ts'
import { namesMaker } from '../../model/voters/maker.ts'
import { paragraph, remark, stack } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'
import { linkToPage } from '../frame/patterns.ts'
import { type DeskPageRequest, linkTo } from '../page.ts'
import { foldedText } from '../parts.ts'
import { namesText, timeText } from '../phrases.ts'

/** The page of each task that has no page of its own name; undefined if the clerk can only wait. */
const OTHER_PAGES: Readonly<Partial<Record<TaskId, string | undefined>>> = {
  requests: 'changes',
  hold: 'changes',
  'too-few': 'changes',
  provisional: 'result',
  'disposal-due': 'disposal',
  lot: 'declare',
  'declare-all': 'declare',
  remind: 'mail',
  unreached: 'mail',
  cast: 'mail',
  'spare-letter': 'spares',
  'tell-voters': undefined,
  correction: undefined,
  signatures: undefined,
  key: undefined,
  exchange: undefined,
}

const pageOf = (id: TaskId): string | undefined => (id in OTHER_PAGES ? OTHER_PAGES[id] : id)

/** Returns the address at which the clerk does a task. */
export function addressOf(
  { uuid, snapshot }: DeskElection,
  { id, state, request, correction }: ClerkTask & Pick<VoteTask, 'correction'>,
): string | undefined {
  if (correction?.edit && state === 'todo') return linkTo('correction', correction.edit)
  if (request && (id === 'requests' || id === 'correction') && state === 'todo')
    // Only the page for spare codes can show which person a request is about.
    return request.asked && 'spare' in request.asked.change
      ? linkTo('spares', uuid, { request: request.id })
      : linkTo('request', uuid, { request: request.id, does: 'sign' })
  if (id === 'finish-change') return linkTo('spares', uuid, { request: snapshot.files.lagging![0]! })
  if (request && id === 'signatures') return snapshot.files.roll && linkTo('codes', uuid)

  if (id === 'delete-codes') return state === 'todo' ? linkTo('destroy', uuid, { what: 'codes' }) : undefined
  const page = state === 'blocked' ? undefined : pageOf(id)
  return page && linkTo(page, uuid)
}

/** The times that a page has named so far. It names each only once. */
export type NamedTimes = Set<number | undefined>

/** Notes that a page names a time, and returns whether it does so for the first time. */
function noteTime(named: NamedTimes, time: number): boolean {
  const isNew = !named.has(time)
  named.add(time)
  return isNew
}

/** Says by when a task must be done, and what is lost otherwise; undefined if there is nothing new to say. */
export function deadlineHtml(
  texts: Texts,
  snapshot: ElectionSnapshot,
  task: ClerkTask,
  named: NamedTimes = new Set(),
): Html | undefined {
  const deadline = deadlineOf(task, snapshot)
  if (deadline === undefined) return undefined

  const { kind, at } = deadline
  const t = texts.deadlines
  const format = formatOf(texts)
  const time = kind === 'day' ? format.day(new Date(at).toISOString()) : format.time(at)
  const isNew = noteTime(named, at)
  if (kind === 'vital' || kind === 'key')
    return paragraph(joinSentences([isNew && t.plain({ time }), t[kind]]), { class: 'deadline' })
  // Letters are due at the opening, and later at the closing, so "then" could mean either.
  return isNew || kind === 'post' ? paragraph(t[kind]({ time }), { class: 'deadline quiet' }) : undefined
}

/** Draws the deadline of the task that the clerk does on the page `path`. */
export function pageDeadline(texts: Texts, snapshot: ElectionSnapshot, path: string): Html | undefined {
  return tasksOf(snapshot)
    .filter(({ id }) => pageOf(id) === path)
    .map((task) => deadlineHtml(texts, snapshot, task))
    .find(Boolean)
}

/** Names the people who still have to act for a task, with a message that the clerk can send them. */
export function awaitedHtml(
  { texts }: DeskPageRequest,
  { voteId, name, snapshot }: DeskElection,
  { id, awaited, request, correction }: ClerkTask & Pick<VoteTask, 'correction'>,
  named: NamedTimes = new Set(),
): Html | undefined {
  if (awaited === undefined) return undefined
  const t = texts.elections
  const { names, needed, mandatory = 0, until, mayNeedOperators } = awaited
  const time = until === 0 ? '' : timeText(texts, until)
  if (names.length === 0)
    return id === 'exchange' ? remark(texts.enrolment.exchangeUntil({ time })) : undefined

  const body = [
    (request ? t.toRegistrar : id === 'correction' ? texts.correction.message : t.toTrustee)({
      election: name,
    }),
    mayNeedOperators && texts.disclosure.toOperator,
    time && texts.deadlines.plain({ time }),
    // Include the id, because another administrator can draft an election with the same name.
    `${t.id}: ${voteId}`,
  ]
  const text = t.message({ body: body.filter(Boolean).join('\n') })

  const sentence = (some: readonly string[], count: number): Html | undefined => {
    if (some.length === 0) return undefined
    const who = { names: namesText(texts, some), needed: count, isSome: count < some.length }
    return paragraph(t.awaits({ ...who, until: time, hasUntil: time !== '' && noteTime(named, until) }))
  }
  const apart = needed < names.length ? mandatory : 0
  return stack([
    sentence(names.slice(0, apart), apart),
    sentence(names.slice(apart), needed - apart),
    mayNeedOperators && remark(texts.disclosure.held),
    id === 'codes' && namesMaker(snapshot) && remark(texts.codes.withoutMaker),
    foldedText(texts, `text-${id}-${correction?.original.uuid ?? request?.id ?? ''}`, t.askThem, text),
  ])
}

/** Says how old the page's facts are, if the network does not answer. */
export function staleHtml(
  { texts, now }: DeskPageRequest,
  { problem, readAt }: CachedRead<unknown>,
): Html | undefined {
  const t = texts.elections
  return problem && remark(readAt ? t.asOf({ time: formatOf(texts).recentTime(readAt, now) }) : t.ownFiles)
}

/** Links to the page that has the name of a task. */
export function taskLink(texts: Texts, id: TaskId, uuid: string): Html {
  return linkToPage(id, uuid, texts.elections.tasks[id])
}
