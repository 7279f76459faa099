/** The fields of a draft that most clerks leave unchanged: the groups of voters and the time zone. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import { machineTimeZone } from '../../../office/local-time.ts'
import { groupNames } from '../../model/groups.ts'
import type { DraftContent } from '../../store/draft.ts'
import type { Form } from '../forms.ts'
import { block, details, paragraph, stack } from '../frame/components.ts'
import { choices, field, labelFor, select } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import type { FieldErrors } from '../page.ts'

/**
 * Draws the field that asks whether there are several groups of voters. A second field, for the groups'
 * names, is hidden until the clerk chooses several groups.
 */
export function votersFields(
  texts: Texts,
  draft: DraftContent,
  errors: FieldErrors,
  hasPapers: boolean,
): Html {
  const t = texts.draft
  const options = [
    { value: 'one', text: t.oneList },
    ...(hasPapers ? [{ value: 'papers', text: texts.papers.choice, hint: texts.papers.choiceHint }] : []),
    { value: 'several', text: t.severalGroups, hint: t.severalGroupsHint },
  ]
  const ofOneList = draft.paperHeads === undefined ? 'one' : 'papers'
  const value = draft.electorates === undefined ? ofOneList : 'several'
  const names = groupNames(draft).join('\n')
  return stack([
    choices({ name: 'lists', legend: t.whoVotes, value, options }),
    block(
      { class: 'groups' },
      field({ name: 'groups', label: t.groupNames, hint: t.groupNamesHint, value: names, lines: 5 }, errors),
    ),
  ])
}

/** Reads the names of the groups. If the draft's file has further settings for a group, they are kept. */
export function groupsFrom(form: Form, { electorates = [] }: DraftContent): DraftContent['electorates'] {
  if (form.text('lists') !== 'several') return undefined
  return form
    .text('groups')
    .split('\n')
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((name) => name !== '')
    .map((name) => electorates.find((one) => typeof one !== 'string' && one.name === name) ?? name)
}

/** Shows the current time zone, and lets the clerk pick another one by city. */
export function zoneField(texts: Texts, chosen: string): Html {
  const t = texts.draft
  const zones = [...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC', chosen])]
  const options = zones
    .map((zone) => ({ value: zone, text: placeText(zone) }))
    .sort((one, other) => one.text.localeCompare(other.text))
  const name = formatOf(texts).zone(chosen)
  return stack([
    paragraph(
      chosen === machineTimeZone()
        ? t.ownClocks({ zone: name })
        : t.otherClocks({ town: townOf(chosen), zone: name }),
      { id: 'clocks' },
    ),
    details(t.changeZone, [labelFor('zone', t.zone), select({ id: 'zone', name: 'zone', chosen, options })]),
  ])
}

/** Returns the city part of a time zone's name, such as Athens for `Europe/Athens`. */
function townOf(zone: string): string {
  return zone.replace(/^.*\//, '').replaceAll('_', ' ')
}

/** Formats a time zone as `Athens (Europe)`, so that people can find their city by its first letters. */
function placeText(zone: string): string {
  const region = zone.split('/').slice(0, -1).join(', ')
  return region === '' ? zone : `${townOf(zone)} (${region.replaceAll('_', ' ')})`
}
