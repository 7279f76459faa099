/** The form for the details that all letters share. */

import { join } from 'node:path'
import { parsePageAddress } from '../../../client/index.ts'
import { LANGUAGES } from '../../locales/index.ts'
import { replaceFile } from '../../office/files.ts'
import { type Html, html } from '../../office/html.ts'
import { hasTelephone } from '../../office/letters/back.ts'
import { isDay } from '../../office/letters/language.ts'
import { organiserField } from '../../office/letters/organiser.ts'
import { sheetsField } from '../../office/letters/sheets.ts'
import { CONTACT_LENGTH_MAX, SENDER_LENGTH_MAX } from '../../office/limits.ts'
import { electionJson } from '../../office/records/election-text.ts'
import { oneBallotField } from '../../office/series/papers.ts'
import { toJson } from '../../office/text.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { LetterSettings } from '../folder/election.ts'
import { versionOf } from '../folder/json-file.ts'
import { type Form, isOutdated } from '../forms.ts'
import { actions } from '../frame/components.ts'
import { button, checkbox, choices, electionForm, field, hidden } from '../frame/fields.ts'
import type { Mistakes, Visit } from '../page.ts'
import { recordsOf } from '../spares/registers.ts'
import { hasDigits } from '../tasks/digits.ts'
import { ELECTION_FILE } from './ready.ts'

export function settingsForm(
  { texts }: Visit,
  uuid: string,
  { stored, preset }: { readonly stored: LetterSettings | undefined; readonly preset: LetterSettings },
  mistakes: Mistakes,
  sent?: Form,
): Html {
  const t = texts.letters
  const textOf = (name: Exclude<keyof LetterSettings, 'isPreprinted'>): string =>
    sent?.text(name) ?? preset[name] ?? ''
  return electionForm('letters', uuid, [
    hidden('before', versionOf(stored ?? null)),
    choices({
      name: 'language',
      legend: t.language,
      hint: t.languageHint,
      value: textOf('language'),
      options: Object.entries(LANGUAGES).map(([value, { name }]) => ({
        value,
        text: html`<span lang="${value}">${name}</span>`,
      })),
    }),
    field({ name: 'page', label: t.page, hint: t.pageHint, value: textOf('page') }, mistakes),
    field(
      {
        name: 'contact',
        label: t.contact,
        hint: t.contactHint,
        value: textOf('contact'),
        more: { maxlength: CONTACT_LENGTH_MAX },
      },
      mistakes,
    ),
    field({ name: 'sender', label: t.sender, hint: t.senderHint, value: textOf('sender') }, mistakes),
    checkbox(
      'preprinted',
      t.preprinted,
      sent ? sent.text('preprinted') === 'yes' : preset.isPreprinted === true,
    ),
    field(
      {
        name: 'date',
        label: t.date,
        hint: t.dateHint,
        type: 'date',
        value: textOf('date'),
        more: { class: 'amount' },
      },
      mistakes,
    ),
    actions(button(t.make, 'settings')),
  ])
}

/** Saves the settings, and the election's data for printing without the network. Returns the mistakes, if any. */
export async function takeSettings(
  visit: Visit,
  election: ElectionVisit,
  sent: Form,
): Promise<Mistakes | undefined> {
  const { texts, network } = visit
  const { folder, reading, journal, papers } = election
  const t = texts.letters
  const letters = {
    language: Object.hasOwn(LANGUAGES, sent.text('language')) ? sent.text('language') : 'en',
    page: sent.text('page'),
    contact: sent.text('contact'),
    sender: sent.text('sender'),
    date: sent.text('date'),
    isPreprinted: sent.text('preprinted') === 'yes',
  }
  const { page, sender, date } = letters
  if (page === '') return { page: t.noPage }
  if (/^http/i.test(page) && !parsePageAddress(page).ok)
    return { page: texts.network.siteErrors['page-invalid']! }
  if (hasDigits(election.situation) && !hasTelephone(letters.contact))
    return { contact: texts.digits.letters.telephone }
  if (sender.length > SENDER_LENGTH_MAX) return { sender: t.tooLong({ most: SENDER_LENGTH_MAX }) }
  if (date !== '' && !isDay(date)) return { date: t.noDate }
  if (isOutdated(sent, journal.letters ?? null, letters)) return { '': texts.changedElsewhere }
  const genesis = (await network!.offices()).value
  if (reading.value === undefined || genesis === undefined) return { '': texts.errors['no-peer'] }
  const { client } = await network!.connection()
  const { record } = papers?.papers[0] ?? reading.value
  const warnings: unknown[] = []
  const organiser = await organiserField(client, record, { warn: (text) => warnings.push(text) })
  if (warnings.length > 0 && !letters.isPreprinted) return { '': t.noLogo }
  await replaceFile(
    join(folder.path, ELECTION_FILE),
    toJson({
      ...electionJson(reading.value, genesis),
      ...(papers && oneBallotField(papers)),
      ...sheetsField(network!.trust.networkId, recordsOf(election)),
      ...organiser,
    }),
  )
  await folder.journal.change((now) => ({ ...now, letters }))
  return undefined
}
