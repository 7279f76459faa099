/** The form for the details that all letters share. */

import { originalsOf } from '../../../../client/group/member.ts'
import { splitTelephone } from '../../../../client/queries/telephone.ts'
import { parsePageAddress } from '../../../../network/page-addresses.ts'
import { LANGUAGES } from '../../../locales/languages.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { CONTACT_LENGTH_MAX, SENDER_LENGTH_MAX } from '../../../office/base/limits.ts'
import { hasTelephone } from '../../../office/documents/letters/back.ts'
import { isDay } from '../../../office/documents/letters/language.ts'
import { isBareAddress } from '../../../office/documents/letters/letters.ts'
import { fetchOrganiserField } from '../../../office/documents/letters/organiser.ts'
import { sheetsField } from '../../../office/documents/letters/sheets.ts'
import { electionJson } from '../../../office/documents/text/election-text.ts'
import { papersJson } from '../../../office/network/queries/papers.ts'
import { folderOf, presentSettings } from '../../model/desk.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { hasNoPaper } from '../../model/paper/strike.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import type { LetterSettings } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import { findContact, findPaperPlace, saveLetterSettings } from '../../store/letters.ts'
import { contactOf } from '../../store/profile.ts'
import { drawPaperLocation } from '../draft/provision-fields.ts'
import { isOutdated, type SubmittedForm } from '../forms.ts'
import { checkbox, choices, electionForm, type FormField, foldedFields, hidden } from '../frame/fields.ts'
import { submitRow } from '../frame/patterns.ts'
import type { DeskPageRequest, FieldErrors } from '../page.ts'
import { namedField } from '../parts.ts'

/** Returns the stored settings, with the polling place. */
export async function loadSettings({
  folder,
  progress,
}: Pick<DeskElection, 'folder' | 'progress'>): Promise<LetterSettings | undefined> {
  const paperPlace = findPaperPlace(folder, progress, await folder.draft.read())
  return progress.letters && { ...progress.letters, paperPlace }
}

/** Fills in the form for the first letters. A corrected copy is held at the places of its original. */
export async function proposeSettings(
  request: DeskPageRequest,
  election: DeskElection,
): Promise<LetterSettings> {
  const { folder, progress, slowest } = election
  const draft = await folder.draft.read()
  const [corrected] = slowest ? originalsOf(slowest, election.versions) : []
  const home = corrected && folderOf(request, corrected.codesId)
  const original = home && (await loadSettings({ folder: home, progress: await home.progress.read() }))

  const published = { ...draft, ...splitTelephone(slowest?.description ?? '') }
  return {
    language: request.texts.tag,
    ...progress.letters,
    contact:
      findContact(folder, progress, published.telephone) ?? (await contactOf(request.folder, published)),
    page: progress.letters?.page || (original?.page ?? (await presentSettings(request)).page[0] ?? ''),
    paperPlace: draft.paperPlace ?? original?.paperPlace,
  }
}

export function settingsForm(
  { texts, network }: DeskPageRequest,
  election: DeskElection,
  { stored, preset }: { readonly stored: LetterSettings | undefined; readonly preset: LetterSettings },
  errors: FieldErrors,
  form?: SubmittedForm,
): Html {
  const t = texts.letters
  // Only this form proposes a validator's page, because the clerk must see who will get the voters' codes.
  const shown = { ...preset, page: preset.page || network!.addresses.admittedPage }
  const shownValue = (name: Exclude<keyof LetterSettings, 'isPreprinted'>): string =>
    form?.text(name) ?? shown[name] ?? ''
  const drawField = (
    name: 'page' | 'contact' | 'sender' | 'date',
    kind?: Pick<FormField, 'type' | 'more'>,
  ): Html => namedField(t, name, shownValue(name), errors, kind)

  return electionForm('letters', election.uuid, [
    hidden('before', versionOf(stored ?? null)),
    choices({
      name: 'language',
      legend: t.language,
      hint: t.languageHint,
      value: shownValue('language'),
      options: Object.entries(LANGUAGES).map(([value, { name }]) => ({
        value,
        text: html`<span lang="${value}">${name}</span>`,
      })),
    }),
    drawField('page'),
    drawField('contact'),
    !hasNoPaper(election) && drawPaperLocation(texts, shownValue('paperPlace'), errors),
    foldedFields(texts.draft.more, [
      drawField('sender'),
      checkbox('preprinted', t.preprinted, form ? form.isYes('preprinted') : preset.isPreprinted === true),
      drawField('date', { type: 'date', more: { class: 'amount' } }),
    ]),
    submitRow(t.make, 'settings'),
  ])
}

/** Saves the settings, and the election's data for printing without the network. Returns the mistakes, if any. */
export async function takeSettings(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<FieldErrors | undefined> {
  const { texts, network } = request
  const { uuid, name, folder, members, slowest, acceptedRoll, papers } = election
  const t = texts.letters
  const letters = {
    language: Object.hasOwn(LANGUAGES, form.text('language')) ? form.text('language') : 'en',
    page: form.text('page'),
    contact: form.text('contact'),
    sender: form.text('sender'),
    date: form.text('date'),
    isPreprinted: form.isYes('preprinted'),
    paperPlace: form.text('paperPlace') || undefined,
  }

  const { page, sender, date } = letters
  if (page === '') return { page: t.noPage }
  const isLink = parsePageAddress(page).ok
  if (!isLink && (/^http/i.test(page) || isBareAddress(page)))
    return { page: texts.network.siteErrors['page-invalid']! }
  if (hasDigits(election) && !hasTelephone(letters.contact))
    return { contact: texts.digits.letters.telephone }
  for (const name of ['contact', 'paperPlace'])
    if (form.text(name).length > CONTACT_LENGTH_MAX)
      return { [name]: t.tooLong({ most: CONTACT_LENGTH_MAX }) }
  if (sender.length > SENDER_LENGTH_MAX) return { sender: t.tooLong({ most: SENDER_LENGTH_MAX }) }
  if (date !== '' && !isDay(date)) return { date: t.noDate }
  if (isOutdated(form, (await loadSettings(election)) ?? null, letters)) return { '': texts.changedElsewhere }

  const genesis = (await network!.offices()).value
  if (slowest === undefined || genesis === undefined) return { '': texts.errors['no-peer'] }
  const client = await network!.client()
  const warnings: unknown[] = []
  const organiser = await fetchOrganiserField(client, members[0]!, {
    warn: (text) => warnings.push(text),
  })
  if (warnings.length > 0 && !letters.isPreprinted) return { '': t.noLogo }

  await saveLetterSettings(folder, letters)
  if (isLink && page !== election.progress.letters?.page) await request.folder.settings.set({ page: [page] })
  await folder.keepShown({
    ...(papers && papersJson(papers)),
    ...electionJson(slowest, genesis),
    // One letter serves all ballot papers, and its code is on the roll of all voters.
    ...(papers && {
      election: uuid,
      name,
      roll: acceptedRoll && { hash: acceptedRoll },
    }),
    ...sheetsField(network!.trust.networkId, members),
    ...organiser,
    votingOnPaper: election.snapshot.files.allowsPaper,
  })
  return undefined
}
