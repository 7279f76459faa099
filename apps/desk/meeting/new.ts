/** The page that publishes a new meeting. Its roster then has the tasks of an ordinary election. */

import { isUuid } from '../../../core/election/index.ts'
import { MAX_SERIES, MAX_SPARES, MIN_EARLY_VOTERS } from '../../../core/election/rules/index.ts'
import { companionOf, MAX_VOTERS } from '../../../core/ledger/index.ts'
import { normalisePassphrase } from '../../../node/keys/keystore.ts'
import { loadDraftFiles } from '../../office/appearance/load.ts'
import { sendFiles } from '../../office/appearance/send.ts'
import { sendDrafts } from '../../office/drafts/send-drafts.ts'
import { wholeIn } from '../../office/drafts/shares.ts'
import { machineTimeZone } from '../../office/local-time.ts'
import { rosterDraft } from '../../office/meeting/drafts.ts'
import { USUAL_MOTIONS } from '../../office/meeting/limits.ts'
import { withOffice } from '../../office/offices.ts'
import { NO_DRAFT } from '../draft/content.ts'
import { mistakesOf } from '../draft/mistakes.ts'
import { surroundingsOf, takesRules } from '../draft/surroundings.ts'
import { newId } from '../elections/new.ts'
import { type Form, formOf, withFields } from '../forms.ts'
import { actions, largePanel, panel, paragraph, remark } from '../frame/components.ts'
import { button, checkbox, field, form, hidden, passphraseField } from '../frame/fields.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import { heldOffices, signingOptions } from '../keys/offices.ts'
import { filesForForm } from '../look/files.ts'
import { organiserFile } from '../look/organiser.ts'
import { organiserHtml, pictureIn } from '../look/parts.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { markedName } from '../practice/mark.ts'
import { codeOf, problemHtml } from '../problem.ts'

export const newMeetingPage: Page = {
  path: 'new-meeting',
  show: async (visit) => {
    const { from } = visit.query
    const fields = from === undefined ? {} : await copiedFields(visit, from)
    const { title, refused } = visit.texts.editor.copy
    return fields
      ? screenOf(visit, withFields(formOf(new FormData()), fields))
      : { title, body: panel(refused) }
  },
  take,
}

const NUMBERS = [
  { name: 'motions', min: 1, max: MAX_SERIES, usual: USUAL_MOTIONS },
  { name: 'leastVoters', min: MIN_EARLY_VOTERS, max: MAX_VOTERS, usual: MIN_EARLY_VOTERS },
  { name: 'spares', min: 0, max: MAX_SPARES, usual: 20 },
] as const

/** Returns a published meeting as the fields of the form, without its times; undefined if it is unknown. */
async function copiedFields({ network }: Visit, roster: string): Promise<Record<string, string> | undefined> {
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

async function screenOf(visit: Visit, sent: Form, mistakes: Mistakes = {}): Promise<Screen> {
  const { texts } = visit
  const t = texts.meeting
  const frame = { title: t.new, back: ['elections', texts.elections.title] as const, mistakes }
  if (!(await takesRules(visit))) return { ...frame, body: panel(t.needsUpgrade) }
  if (!(await heldOffices(visit.folder)).some(({ office }) => office === 'administrator'))
    return { ...frame, body: panel(texts.elections.obstacles['not-administrator']) }
  const labels = {
    ...texts.provisions,
    motions: t.motions,
    leastVoters: { ...texts.provisions.leastVoters, label: t.leastVoters },
  }
  const { organiser } = await organiserFile(visit.folder).read()
  const files = await filesForForm({ organiser }, visit.folder.path)
  const fields = [
    organiserHtml(organiser, pictureIn(files.get(`logo ${organiser?.logo}`))),
    seenField(organiser),
    isUuid(sent.text('election')) ? hidden('election', sent.text('election')) : newId(),
    field({ name: 'name', label: t.name, value: sent.text('name') }, mistakes),
    (['opens', 'closes'] as const).map((name) =>
      timeFields(texts, { name, ...t[name], value: timeFrom(sent, name) }, mistakes),
    ),
    remark(texts.draft.ownClocks({ zone: machineTimeZone() })),
    NUMBERS.map(({ name, usual }) =>
      field(
        {
          name,
          ...labels[name],
          value: sent.text(name) || `${usual}`,
          type: 'number',
          more: { class: 'short' },
        },
        mistakes,
      ),
    ),
    checkbox('oneBallot', texts.provisions.options.oneBallot, sent.text('oneBallot') === 'yes'),
    passphraseField(texts, 'administrator', mistakes),
    actions(button(t.publish)),
  ]
  return { ...frame, body: [paragraph(t.story), form('new-meeting', fields)] }
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, now } = visit
  const basics = {
    name: markedName(visit, sent.text('name')),
    opensAt: timeFrom(sent, 'opens'),
    closesAt: timeFrom(sent, 'closes'),
    timeZone: machineTimeZone(),
  }
  const ofDraft = Object.entries(mistakesOf({ ...NO_DRAFT, uuid: '', ...basics }, now, texts))
  const mistakes = Object.fromEntries(ofDraft.filter(([name]) => sent.names.includes(name)))
  const look = await organiserFile(visit.folder).read()
  if (sawOther(sent, look.organiser)) mistakes[''] = texts.plans.outdated
  const file: Record<string, unknown> = { ...basics, ...look, oneBallot: sent.text('oneBallot') === 'yes' }
  for (const { name, min, max } of NUMBERS) {
    const number = wholeIn(sent.text(name)) ?? -1
    if (number < min || number > max) mistakes[name] = texts.meeting.range({ min, max })
    if (number > 0) file[name] = number
  }
  if (Object.keys(mistakes).length > 0) return screenOf(visit, sent, mistakes)
  try {
    return { goTo: linkTo('election', { election: await publish(visit, file, sent) }) }
  } catch (error) {
    if (codeOf(error) === 'passphrase-wrong')
      return screenOf(visit, sent, { passphrase: texts.errors['passphrase-wrong'] })
    const screen = await screenOf(visit, sent)
    return { ...screen, body: [largePanel(problemHtml(texts, error)), screen.body] }
  }
}

/** Publishes the roster and returns its uuid. The nonce comes from the form, so a second click adds nothing. */
async function publish(visit: Visit, file: Record<string, unknown>, sent: Form): Promise<string> {
  const files = await loadDraftFiles(file, visit.folder.path)
  const around = { ...(await surroundingsOf(visit)), files, newUuid: () => sent.text('election') }
  const options = signingOptions(visit, 'administrator')
  const passphrase = () => async (): Promise<string> => normalisePassphrase(sent.exact('passphrase'))
  return withOffice(
    'administrator',
    options,
    { ...visit.work.prompter, passphrase },
    async (connection, key) => {
      const { client, trust } = connection
      const draft = rosterDraft(file, { networkId: trust.networkId, administrator: key.publicKey }, around)
      if ((await client.election(draft.uuid)).ok) await sendFiles(connection, draft, key, options.timeout)
      else await sendDrafts(connection, [draft], key, options.timeout)
      visit.network!.forget(draft.uuid)
      return draft.uuid
    },
  )
}
