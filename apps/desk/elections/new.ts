/** The page that starts a new draft, from a template question or as a copy of an earlier draft. */

import { createUuid } from '../../../core/election/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { type DraftContent, questionOf, TEMPLATES } from '../draft/content.ts'
import { takesRules } from '../draft/surroundings.ts'
import { copyVoters } from '../folder/copy-voters.ts'
import { ElectionFolder } from '../folder/election.ts'
import type { Form } from '../forms.ts'
import { actions } from '../frame/components.ts'
import { button, choices, form, hidden } from '../frame/fields.ts'
import { type Answer, linkTo, type Page, type Visit } from '../page.ts'

export const newElectionPage: Page = {
  path: 'new',
  show: async (visit) => {
    const t = visit.texts.elections
    const hasRules = await takesRules(visit)
    return {
      title: t.template,
      back: ['elections', t.title],
      body: form('new', [
        newId(),
        choices({
          name: 'template',
          legend: t.new,
          hint: t.templateHint,
          value: 'yes-no',
          options: TEMPLATES.filter((one) => hasRules || one !== 'budget').map((value) => ({
            value,
            text: t.templates[value].name,
            hint: t.templates[value].example,
          })),
        }),
        actions(button(t.begin)),
      ]),
    }
  },
  take,
}

/**
 * Draws a hidden field with a new election's id, so that submitting the form twice creates only one election.
 */
export function newId(name = 'election'): ReturnType<typeof hidden> {
  return hidden(name, createUuid(systemRandom))
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, folder } = visit
  const election = new ElectionFolder(folder, sent.text('election'))
  const from = sent.text('from')
  const earlier = from === '' ? undefined : await new ElectionFolder(folder, from).draft.read()
  const template = TEMPLATES.find((one) => one === sent.text('template')) ?? 'yes-no'
  const content: Partial<DraftContent> =
    earlier === undefined
      ? { questions: [questionOf(template, texts.draft, await takesRules(visit))] }
      : { ...earlier, ...withoutTimes(earlier), eligible: undefined, corrects: undefined }
  if (!(await election.hasDraft())) {
    if (from !== '') await copyVoters(new ElectionFolder(folder, from), election)
    await election.draft.change((empty) => ({ ...empty, ...content, uuid: election.uuid }))
  }
  return { goTo: linkTo('draft', { election: election.uuid }) }
}

function withoutTimes({ earliestClosing, latestClosing }: DraftContent): Partial<DraftContent> {
  return {
    opensAt: '',
    closesAt: '',
    earliestClosing: earliestClosing && '',
    latestClosing: latestClosing && '',
  }
}
