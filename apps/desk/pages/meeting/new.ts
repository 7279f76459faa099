/** The page that publishes a new meeting. Its roster then has the tasks of an ordinary election. */

import { asResult } from '../../../../client/index.ts'
import { isUuid } from '../../../../core/election/index.ts'
import { MAX_SERIES, MAX_SPARES, MIN_EARLY_VOTERS } from '../../../../core/election/rules/index.ts'
import { companionOf, MAX_VOTERS } from '../../../../core/ledger/index.ts'
import { normalisePassphrase } from '../../../../node/keys/keystore.ts'
import { loadDraftFiles } from '../../../office/appearance/load.ts'
import { sendFiles } from '../../../office/appearance/send.ts'
import { sendDrafts } from '../../../office/drafts/send-drafts.ts'
import { wholeIn } from '../../../office/drafts/shares.ts'
import { machineTimeZone } from '../../../office/local-time.ts'
import { rosterDraft } from '../../../office/meeting/drafts.ts'
import { USUAL_MOTIONS } from '../../../office/meeting/limits.ts'
import { withOffice } from '../../../office/offices.ts'
import { NO_DRAFT } from '../../store/draft.ts'
import { heldOffices, signingOptions } from '../../store/keys.ts'
import { organiserFile } from '../../store/profile.ts'
import { filesForForm } from '../appearance/files.ts'
import { organiserHtml, pictureIn } from '../appearance/parts.ts'
import { mistakesOf } from '../draft/mistakes.ts'
import { surroundingsOf, takesRules } from '../draft/surroundings.ts'
import { newId } from '../elections/new.ts'
import { type Form, formOf, withFields } from '../forms.ts'
import { actions, largePanel, panel, paragraph, remark } from '../frame/components.ts'
import { button, checkbox, field, hidden, passphraseField, postForm } from '../frame/fields.ts'
import { codeOf, problemHtml } from '../frame/problem.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { markedName } from '../practice/mark.ts'

export const newMeetingPage: Page = {
  path: 'new-meeting',
  show: async (request) => {
    const { from } = request.query
    const fields = from === undefined ? {} : await copiedFields(request, from)
    const { title, refused } = request.texts.editor.copy
    return fields
      ? screenOf(request, withFields(formOf(new FormData()), fields))
      : { title, body: panel(refused) }
  },
  submit,
}

const NUMBERS = [
  { name: 'motions', min: 1, max: MAX_SERIES, usual: USUAL_MOTIONS },
  { name: 'leastVoters', min: MIN_EARLY_VOTERS, max: MAX_VOTERS, usual: MIN_EARLY_VOTERS },
  { name: 'spares', min: 0, max: MAX_SPARES, usual: 20 },
] as const

/** Returns a published meeting as the fields of the form, without its times; undefined if it is unknown. */
async function copiedFields(
  { network }: PageRequest,
  roster: string,
): Promise<Record<string, string> | undefined> {
  const record = isUuid(roster) ? (await network!.election(roster)).value?.record : undefined
  const { series, provisions = {} } = record ? companionOf(record) : {}
  if (series?.kind !== 'meeting') return undefined
  return {
    name: series.name,
    motions: `${series.motions}`,
    leastVoters: `${provisions.closing?.leastVoters ?? MIN_EARLY_VOTERS}`,
    spares: `${provisions.spares ?? 0}`,
    oneBallot: provisions.oneBallot ? 'yes' : '',
  }
}

async function screenOf(request: PageRequest, form: Form, errors: FieldErrors = {}): Promise<Screen> {
  const { texts } = request
  const t = texts.meeting
  const frame = { title: t.new, back: ['elections', texts.elections.title] as const, errors }
  if (!(await takesRules(request))) return { ...frame, body: panel(t.needsUpgrade) }
  if (!(await heldOffices(request.folder)).some(({ office }) => office === 'administrator'))
    return { ...frame, body: panel(texts.elections.obstacles['not-administrator']) }
  const labels = {
    ...texts.provisions,
    motions: t.motions,
    leastVoters: { ...texts.provisions.leastVoters, label: t.leastVoters },
  }
  const { organiser } = await organiserFile(request.folder).read()
  const files = await filesForForm({ organiser }, request.folder.path)
  const fields = [
    organiserHtml(organiser, pictureIn(files.get(`logo ${organiser?.logo}`))),
    seenField(organiser),
    isUuid(form.text('election')) ? hidden('election', form.text('election')) : newId(),
    field({ name: 'name', label: t.name, value: form.text('name') }, errors),
    (['opens', 'closes'] as const).map((name) =>
      timeFields(texts, { name, ...t[name], value: timeFrom(form, name) }, errors),
    ),
    remark(texts.draft.ownClocks({ zone: machineTimeZone() })),
    NUMBERS.map(({ name, usual }) =>
      field(
        {
          name,
          ...labels[name],
          value: form.text(name) || `${usual}`,
          type: 'number',
          more: { class: 'short' },
        },
        errors,
      ),
    ),
    checkbox('oneBallot', texts.provisions.options.oneBallot, form.text('oneBallot') === 'yes'),
    passphraseField(texts, 'administrator', errors),
    actions(button(t.publish)),
  ]
  return { ...frame, body: [paragraph(t.story), postForm('new-meeting', fields)] }
}

async function submit(request: PageRequest, form: Form): Promise<PageResponse> {
  const { texts, now } = request
  const basics = {
    name: markedName(request, form.text('name')),
    opensAt: timeFrom(form, 'opens'),
    closesAt: timeFrom(form, 'closes'),
    timeZone: machineTimeZone(),
  }
  const ofDraft = Object.entries(mistakesOf({ ...NO_DRAFT, uuid: '', ...basics }, now, texts))
  const errors = Object.fromEntries(ofDraft.filter(([name]) => form.names.includes(name)))
  const look = await organiserFile(request.folder).read()
  if (sawOther(form, look.organiser)) errors[''] = texts.plans.outdated
  const file: Record<string, unknown> = { ...basics, ...look, oneBallot: form.text('oneBallot') === 'yes' }
  for (const { name, min, max } of NUMBERS) {
    const number = wholeIn(form.text(name)) ?? -1
    if (number < min || number > max) errors[name] = texts.meeting.range({ min, max })
    if (number > 0) file[name] = number
  }
  if (Object.keys(errors).length > 0) return screenOf(request, form, errors)
  try {
    return { goTo: linkTo('election', { election: await publish(request, file, form) }) }
  } catch (error) {
    if (codeOf(error) === 'passphrase-wrong')
      return screenOf(request, form, { passphrase: texts.errors['passphrase-wrong'] })
    const screen = await screenOf(request, form)
    return { ...screen, body: [largePanel(problemHtml(texts, error)), screen.body] }
  }
}

/** Publishes the roster and returns its uuid. The nonce comes from the form, so a second click adds nothing. */
async function publish(request: PageRequest, file: Record<string, unknown>, form: Form): Promise<string> {
  const files = await loadDraftFiles(file, request.folder.path)
  const around = { ...(await surroundingsOf(request)), files, newUuid: () => form.text('election') }
  const options = signingOptions(request, 'administrator')
  const passphrase = () => async (): Promise<string> => normalisePassphrase(form.exact('passphrase'))
  return withOffice(
    'administrator',
    options,
    { ...request.work.prompter, passphrase },
    async (connection, key) => {
      const { client, trust } = connection
      const draft = rosterDraft(file, { networkId: trust.networkId, administrator: key.publicKey }, around)
      if ((await asResult(client.election(draft.uuid))).ok)
        await sendFiles(connection, draft, key, options.timeout)
      else await sendDrafts(connection, [draft], key, options.timeout)
      request.network!.forget(draft.uuid)
      return draft.uuid
    },
  )
}
