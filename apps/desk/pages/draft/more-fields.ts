/** The fields of a draft that most clerks leave unchanged: groups of voters, and the time zone. */

import { utf8 } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { unicodeJson } from '../../../../core/base/unicode.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { machineTimeZone } from '../../../office/base/format/local-time.ts'
import {
  type DraftContent,
  draftContent,
  fieldsIn,
  groupNames,
  linesOf,
  NEW_HEAD,
} from '../../store/draft.ts'
import type { DeskSettings } from '../../store/folder.ts'
import type { SubmittedForm } from '../forms.ts'
import { block, details, type PageContent, paragraph } from '../frame/components.ts'
import { choices, field, foldedFields, hidden, labelFor, select } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import type { FieldErrors } from '../page.ts'
import { namedField } from '../parts.ts'

/**
 * Draws the field that asks whether there are several groups of voters. A second field, for the groups'
 * names, is hidden until the clerk chooses several groups.
 */
export function drawGroupFields(texts: Texts, draft: DraftContent, errors: FieldErrors): Html {
  const t = texts.draft
  const options = [
    { value: 'one', text: t.oneList },
    { value: 'papers', text: texts.papers.choice, hint: texts.papers.choiceHint },
    { value: 'several', text: t.severalGroups, hint: t.severalGroupsHint },
  ]
  const ofOneList = draft.paperHeads === undefined ? 'one' : 'papers'
  const value = draft.electorates === undefined ? ofOneList : 'several'
  const names = groupNames(draft).join('\n')

  const fields = [
    // An autosave drops the papers while another answer is chosen. This field brings them back.
    hidden('heads', JSON.stringify(draft.paperHeads ?? [])),
    choices({ name: 'lists', legend: t.whoVotes, value, options }),
    block(
      { class: 'groups' },
      field({ name: 'groups', label: t.groupNames, hint: t.groupNamesHint, value: names, lines: 5 }, errors),
    ),
  ]
  return foldedFields(t.severalLists, fields, value !== 'one')
}

/** Returns a head for each question, once the clerk has chosen several ballot papers. */
export function takePapers(form: SubmittedForm, draft: DraftContent): DraftContent['paperHeads'] {
  const shown = draftContent.safeParse({ uuid: '', paperHeads: unicodeJson(utf8(form.text('heads'))) }).data
  return draft.paperHeads ?? draft.questions.map((_, i) => shown?.paperHeads?.[i] ?? NEW_HEAD)
}

/** Reads the names of the groups. If the draft's file has further settings for a group, they are kept. */
export function takeGroups(
  form: SubmittedForm,
  { electorates = [] }: DraftContent,
): DraftContent['electorates'] {
  return linesOf(form.text('groups'))
    .map((line) => line.replace(/\s+/g, ' '))
    .map((name) => electorates.find((electorate) => fieldsIn(electorate).name === name) ?? name)
}

/** Draws the time zone, which the clerk picks by city, and the telephone number. */
export function drawTownFields(
  texts: Texts,
  { timeZone: chosen = machineTimeZone(), telephone = '' }: Pick<DeskSettings, 'timeZone' | 'telephone'>,
  errors: FieldErrors,
): PageContent {
  const t = texts.draft
  const zones = unique([...Intl.supportedValuesOf('timeZone'), 'UTC', chosen])
  const options = zones
    .map((value) => ({ value, text: formatZone(value) }))
    .sort((a, b) => a.text.localeCompare(b.text))
  const zone = formatOf(texts).zone(chosen)

  return [
    paragraph(
      chosen === machineTimeZone() ? t.ownClocks({ zone }) : t.otherClocks({ town: townOf(chosen), zone }),
      { id: 'clocks' },
    ),
    details(t.changeZone, [labelFor('zone', t.zone), select({ id: 'zone', name: 'zone', chosen, options })]),
    namedField(t, 'telephone', telephone, errors, { more: { inputmode: 'tel' } }),
  ]
}

/** Returns the city part of a time zone's name, such as Athens for `Europe/Athens`. */
function townOf(zone: string): string {
  return zone.replace(/^.*\//, '').replaceAll('_', ' ')
}

/** Formats a time zone as `Athens (Europe)`, so that people can find their city by its first letters. */
function formatZone(zone: string): string {
  const region = zone.split('/').slice(0, -1).join(', ')
  return region === '' ? zone : `${townOf(zone)} (${region.replaceAll('_', ' ')})`
}
