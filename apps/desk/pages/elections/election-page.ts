/**
 * The shared wrapper for all pages about one election. It loads the election, and adds its name, the
 * deadline of the page's task, the error of its last background work, and a link back to all tasks.
 */

import { hasEnded } from '../../../../core/ledger/record/status.ts'
import { isTooOld } from '../../../office/network/require-version.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import type { SubmittedForm } from '../forms.ts'
import { linkButton } from '../frame/components.ts'
import { goToPage, messageScreen } from '../frame/patterns.ts'
import { about } from '../frame/subject.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  linkTo,
  type PageResponse,
  type PageSubject,
} from '../page.ts'
import { detourOf } from '../series/routes.ts'
import { pageDeadline } from './task-parts.ts'

/** The answer to a form. If it is undefined, the browser loads the page again. */
export type FormOutcome = Promise<PageResponse | undefined>

export type FormAction = (
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
) => FormOutcome

export interface ElectionPage {
  readonly path: string
  readonly show: (request: DeskPageRequest, election: DeskElection) => PageResponse | Promise<PageResponse>
  /**
   * The handlers of the page's forms (see `electionForm`), keyed by the value of the button that was pressed.
   */
  readonly actions?: Readonly<Record<string, FormAction>>
  /** Handles all forms for which `actions` has no entry. */
  readonly submit?: FormAction
  /**
   * The paths of the pages whose background work blocks this page. While such work runs, this page shows only
   * the progress. Default: this page's own path.
   */
  readonly waitsFor?: readonly string[]
  /**
   * Whether the desk reloads the election from the network when a form is submitted, even if the cached
   * record is still fresh.
   */
  readonly readsAnew?: boolean
}

/** The pages of an election from before protocol version 6. They show, restore, archive and delete its files. */
const READ_ONLY =
  /^(result|declaration(-file)?|kept|put-away|destroy|attendance(-file)?|all-voters|rules|document|register|restore)$/
/** Its disposal needs these, too. The office refuses every other request. */
const OF_DISPOSAL = /^(disposal(-hold|-copies)?|request|successor)$/

/** The subjects of the visited elections, so that a progress page need not ask the network. */
const subjects = new Map<string, PageSubject>()

export function electionPage(page: ElectionPage): DeskPage {
  const { path, actions = {}, waitsFor = [path], readsAnew = false } = page

  const show: DeskPage['show'] = async (request) => {
    const uuid = request.query.election ?? ''
    const progress = waitsFor.map((one) => workingScreen(request, linkTo(one, uuid))).find(Boolean)
    return progress
      ? { ...progress, subject: subjects.get(uuid) }
      : withElection(request, uuid, path, page.show)
  }

  const submit: DeskPage['submit'] = async (request, form) => {
    const uuid = form.text('election')
    const action = Object.hasOwn(actions, form.does) ? actions[form.does] : page.submit
    if (readsAnew) request.network?.forgetAll()
    const answerPage: ElectionPage['show'] = async (local, election) =>
      (await action?.(local, election, form)) ?? goToPage(path, uuid)
    return withElection(request, uuid, path, answerPage, true)
  }

  const hasForms = page.actions !== undefined || page.submit !== undefined
  return hasForms ? { path, show, submit } : { path, show }
}

/**
 * Loads an election and passes it to `answerPage`. If the resulting screen has no back link, adds one to the
 * election's tasks.
 */
async function withElection(
  request: DeskPageRequest,
  uuid: string,
  path: string,
  answerPage: ElectionPage['show'],
  settles = false,
): Promise<PageResponse> {
  const election = await loadElection(request, uuid, settles)
  if (election === undefined) return unknownElection(request)
  const { slowest } = election
  if (slowest && isTooOld(slowest) && !READ_ONLY.test(path) && !(hasEnded(slowest) && OF_DISPOSAL.test(path)))
    return messageScreen(election.name, request.texts.errors['wrong-version'])

  subjects.set(uuid, { name: election.name, timeZone: election.timeZone })
  return about(request, election, async (local): Promise<PageResponse> => {
    const answer = detourOf(election, path) ?? (await answerPage(local, election))
    if (!('body' in answer) || answer.isWaiting) return answer

    const hasDeadline =
      answer.statesDeadline ||
      answer.notices?.some(({ when = true, deadline = 0 }) => when && deadline > request.now)
    return {
      back: [linkTo('election', election.voteId), request.texts.draft.toTasks],
      ...answer,
      body: [
        !hasDeadline && pageDeadline(local.texts, election.snapshot, path),
        workReport(local, linkTo(path, uuid)),
        answer.body,
      ],
    }
  })
}

/** Returns the "not found" page for an unknown election, or for an unknown file or voter of an election. */
export function unknownElection({ texts }: DeskPageRequest): DeskScreen {
  const t = texts.elections
  return messageScreen(t.unknown, linkButton('elections', t.title))
}

/** Makes the page of an act. `answer` plans the act, and plans it again from fresh records when a form comes. */
export function actPage(
  path: string,
  answer: (request: DeskPageRequest, election: DeskElection, form?: SubmittedForm) => Promise<PageResponse>,
  waitsFor = [path],
): DeskPage {
  return electionPage({ path, show: answer, submit: answer, readsAnew: true, waitsFor })
}
