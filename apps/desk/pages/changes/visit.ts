/** The frame of the pages on which registrars ask for an act of a whole group. A refusal becomes the page's text. */

import type { GroupModel } from '../../../../client/group/model.ts'
import { REQUEST_ACT } from '../../../office/acts/requests/act.ts'
import type { AnyPlan } from '../../../office/acts/requests/plan.ts'
import type { RequestSigner } from '../../../office/acts/requests/requests.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { readGroupAt } from '../../model/ending.ts'
import { whyNoRecord } from '../../model/load-election.ts'
import type { TaskId } from '../../model/tasks/task.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { errorHtml } from '../frame/errors.ts'
import { messageScreen } from '../frame/patterns.ts'
import { type ActSigning, signAct } from '../frame/signing.ts'
import type { DeskPage, DeskPageRequest, PageResponse } from '../page.ts'

/** A request for such a page, with the group as it is certified now. */
export interface Visit extends DeskPageRequest {
  readonly election: DeskElection
  readonly group: GroupModel
  readonly form: SubmittedForm | undefined
  readonly path: string
  readonly title: string
  /** The desk's registrar. It is known once the check of an act has passed. */
  readonly signer: RequestSigner
}

export function groupActPage(
  path: string,
  nameTitle: (texts: DeskPageRequest['texts'], election: DeskElection) => string,
  answer: (visit: Visit) => Promise<PageResponse>,
  waitsFor?: string[],
): DeskPage {
  const visit: Parameters<typeof actPage>[1] = async (request, election, form) => {
    const title = nameTitle(request.texts, election)
    if (!election.slowest) return messageScreen(title, whyNoRecord(request, election))

    const group = await readGroupAt(request, election)
    const signer = { publicKey: election.snapshot.registrar! }
    return answer({ ...request, election, group, form, path, title, signer }).catch((error: unknown) => {
      if (error instanceof Refusal) return { title, body: errorHtml(request.texts, error, election.uuid) }
      throw error
    })
  }
  return actPage(path, visit, waitsFor)
}

/** Shows or signs a request. `fields` let the page plan it again. By default, that page also shows the outcome. */
export function signRequest(
  visit: Visit,
  plan: AnyPlan,
  fields: Readonly<Record<string, string>> = {},
  more?: Partial<ActSigning<AnyPlan>>,
): Promise<PageResponse> {
  return signAct(visit, { ...signingAt(visit.path, visit.election, plan, fields), ...more }, visit.form)
}

/** Returns the title of a page that has the name of a task. */
export function nameTask(id: TaskId): (texts: DeskPageRequest['texts']) => string {
  return (texts) => texts.elections.tasks[id]
}

/** Returns what each of these signing pages has. The page at `path` also shows the outcome. */
export function signingAt(
  path: string,
  { uuid }: DeskElection,
  plan: AnyPlan,
  fields: Readonly<Record<string, string>> = {},
): ActSigning<AnyPlan> {
  return { act: REQUEST_ACT, plan, path, fields: { ...fields, election: uuid } }
}
