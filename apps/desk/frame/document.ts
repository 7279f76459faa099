/** The frame of every page: the desk's name and its rooms, what is urgent, and one heading. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import { formatOf } from '../format.ts'
import type { HeldOffice } from '../keys/offices.ts'
import { languageOf } from '../languages.ts'
import { linkTo, type Screen } from '../page.ts'
import { languageForm } from './language.ts'
import { button, form, mistakeSummary } from './parts.ts'

/** What a page shows besides its own content. */
export interface Surroundings {
  readonly texts: Texts
  /** The name of the network; undefined until the clerk has chosen one. */
  readonly network?: string | undefined
  readonly offices: readonly HeldOffice[]
  /** The path of the page. */
  readonly path: string
  /** The page to which a change of the language leads back, with its parameters. */
  readonly place: string
  /** When the network answered last, in milliseconds since 1970, or 0 for never; undefined if it answers. */
  readonly silentSince: number | undefined
  /** Milliseconds since 1970. */
  readonly now: number
}

/** Returns the whole document. */
export function documentOf(screen: Screen, around: Surroundings): string {
  const { texts } = around
  const { title, body, back, mistakes = {}, isWaiting = false } = screen
  const isWrong = Object.keys(mistakes).length > 0
  return html`<!DOCTYPE html>
<html${languageOf(texts)}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${isWrong ? texts.errorTitle({ title }) : title} - ${texts.desk}</title>
<link rel="icon" href="icon.svg">
<link rel="stylesheet" href="style.css">
<script type="module" src="script.js"></script>
</head>
<body${isWaiting ? html` data-waits="yes"` : undefined}>
<header>
${around.network === undefined ? html`<p>${texts.desk}</p>` : roomsOf(around)}
${languageForm(texts, around.place)}
</header>
<main id="main">
${back === undefined ? undefined : html`<p class="back"><a href="${back[0]}">${back[1]}</a></p>`}
${nagOf(around)}
${around.network === undefined ? undefined : silenceOf(around)}
<h1>${title}</h1>
${mistakeSummary(texts, mistakes)}
${body}
</main>
<p class="heard" role="status" id="status"></p>
<footer>
${form('close', button(texts.closing.close, undefined, 'secondary'))}</footer>
</body>
</html>
`.text
}

function roomsOf({ texts, network, path }: Surroundings): Html {
  const rooms = [
    ['elections', texts.rooms.elections],
    ['keys', texts.rooms.keys],
    ['network', texts.rooms.network],
  ] as const
  return html`<p>${texts.desk} <span class="quiet" dir="auto">${network}</span></p>
<nav aria-label="${texts.rooms.label}"><ul>${rooms.map(
    ([room, name]) =>
      html`<li><a href="${room}"${room === path ? html` aria-current="page"` : undefined}>${name}</a></li>`,
  )}</ul></nav>`
}

/** Reminds of keys that exist only once. */
function nagOf({ texts, offices, path }: Surroundings): Html | undefined {
  if (path === 'backup' || offices.every(({ isBackedUp }) => isBackedUp)) return undefined
  return html`<p class="nag">${texts.keys.nag} <a href="${linkTo('backup')}">${texts.keys.nagLink}</a></p>`
}

/** Says that the network is away. A script keeps this right while the page stays open. */
function silenceOf({ texts, silentSince, now, place }: Surroundings): Html {
  const t = texts.network
  const isHidden = silentSince === undefined ? html` hidden` : undefined
  return html`<div role="status">
<p class="panel" id="silence"${isHidden}>${silentSince ? t.silentSince({ time: formatOf(texts).recentTime(silentSince, now) }) : t.silent}</p>
<p class="panel" id="answers" hidden>${t.answersAgain} <a href="${place}">${texts.lookAgain}</a></p></div>`
}
