/** The parts of a draft's form that most clerks leave as they are: who votes, and by which clocks. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import { machineTimeZone } from '../../office/local-time.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { choices, field } from '../frame/parts.ts'
import type { Mistakes } from '../page.ts'
import type { DraftContent } from './content.ts'
import { groupNames } from './groups.ts'

/** Asks whether there are several groups of voters. Their names are hidden until they are wanted. */
export function votersFields(texts: Texts, draft: DraftContent, mistakes: Mistakes): Html {
  const t = texts.draft
  const options = [
    { value: 'one', text: t.oneList },
    { value: 'several', text: t.severalGroups, hint: t.severalGroupsHint },
  ]
  const value = draft.electorates === undefined ? 'one' : 'several'
  const names = groupNames(draft).join('\n')
  return html`${choices({ name: 'lists', legend: t.whoVotes, value, options })}
<div class="groups">${field({ name: 'groups', label: t.groupNames, hint: t.groupNamesHint, value: names, lines: 5 }, mistakes)}</div>`
}

/** Reads the groups. One that has fields of its own in the file keeps them. */
export function groupsFrom(form: Form, { electorates = [] }: DraftContent): DraftContent['electorates'] {
  if (form.text('lists') !== 'several') return undefined
  return form
    .text('groups')
    .split('\n')
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((name) => name !== '')
    .map((name) => electorates.find((one) => typeof one !== 'string' && one.name === name) ?? name)
}

/** Says in words by which clocks the times are. Another zone is chosen by the name of a town. */
export function zoneField(texts: Texts, chosen: string): Html {
  const t = texts.draft
  const zones = [...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC', chosen])]
  const options = zones
    .map((zone) => [zone, placeText(zone)] as const)
    .sort(([, one], [, other]) => one.localeCompare(other))
  const name = formatOf(texts).zone(chosen)
  return html`<p id="clocks">${chosen === machineTimeZone() ? t.ownClocks({ zone: name }) : t.otherClocks({ town: townOf(chosen), zone: name })}</p>
<details><summary>${t.changeZone}</summary><label class="field" for="zone">${t.zone}</label>
<select id="zone" name="zone">${options.map(
    ([zone, text]) =>
      html`<option value="${zone}"${zone === chosen ? html` selected` : undefined}>${text}</option>`,
  )}</select></details>`
}

/** The town in the name of a zone: `Europe/Athens` is named after Athens. */
function townOf(zone: string): string {
  return zone.replace(/^.*\//, '').replaceAll('_', ' ')
}

/** `Athens (Europe)`, so that people find their town by its first letters. */
function placeText(zone: string): string {
  const region = zone.split('/').slice(0, -1).join(', ')
  return region === '' ? zone : `${townOf(zone)} (${region.replaceAll('_', ' ')})`
}
