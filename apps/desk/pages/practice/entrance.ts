/** The page of the real desk that begins, continues or deletes the practice. */

import type { Html } from '../../../office/base/format/html.ts'
import { PRACTICE } from '../../model/practice/practice.ts'
import { electionsIn } from '../../store/election.ts'
import { actions, heading, paragraph } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { button, postForm } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskPage, DeskPageRequest } from '../page.ts'
import { beginSample, OVERVIEW } from './overview.ts'

export const entrancePage: DeskPage = {
  path: 'try',
  needsNoNetwork: true,
  show: async (request) => {
    const { texts, practice } = request
    const t = texts.practice
    return {
      title: t.title,
      back: ['network', texts.network.title],
      body: [
        practice.problem !== undefined && [paragraph(t.stopped), errorHtml(texts, practice.problem)],
        await entranceForm(request),
        (await practice.exists()) &&
          postForm('try', [
            heading(t.afresh),
            paragraph(t.afreshStory),
            actions(button(t.afresh, 'afresh', 'secondary'), button(t.delete, 'delete', 'secondary')),
          ]),
      ],
    }
  },
  submit: async (request, form) => {
    const { texts, practice } = request
    const { does } = form
    if (does === 'afresh' || does === 'delete') await practice.remove()
    if (does === 'delete') return { goTo: 'network' }

    await practice.prepare(texts)
    const desk = await practice.desk()
    if (desk === undefined) return { goTo: 'try' }

    if ((await electionsIn(desk.folder)).length === 0) await beginSample({ ...request, ...desk })
    return { goTo: `${PRACTICE}/${OVERVIEW}` }
  },
}

/** Says what the practice is, and draws the button that leads into it. */
export async function entranceForm({ texts: { practice: t }, practice }: DeskPageRequest): Promise<Html> {
  return postForm('try', [paragraph(t.story), submitRow((await practice.exists()) ? t.resume : t.try)])
}
