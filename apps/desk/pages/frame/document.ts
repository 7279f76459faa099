/** The frame of every page: navigation, urgent notices and the heading. */

import { joinSentences } from '../../../../client/format/format.ts'
import { sortNotices } from '../../../../client/format/notices.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { drawBarePage } from '../../bare-page.ts'
import type { HeldOffice } from '../../store/keys.ts'
import { type DeskScreen, hasErrors, type ScreenNotice } from '../page.ts'
import {
  attributesOf,
  block,
  link,
  list,
  panel,
  paragraph,
  stack,
  strong,
  tagged,
  withLink,
} from './components.ts'
import { button, errorSummary, postForm } from './fields.ts'
import { formatOf } from './format.ts'
import { languageForm } from './language.ts'

/** The data for the frame around a page. */
export interface PageLayout {
  readonly texts: Texts
  /** The name of the network; undefined until the clerk has chosen one. */
  readonly network?: string | undefined
  readonly isPractice?: boolean | undefined
  readonly offices: readonly HeldOffice[]
  /** Notices about the page's last work, and about the network's members. */
  readonly notices?: readonly ScreenNotice[] | undefined
  /** When the keys lock, in milliseconds since 1970. Undefined while they are locked. */
  readonly unlockedUntil?: number | undefined
  readonly isRegisterOpen?: boolean
  /** The path of the page. */
  readonly path: string
  /** The URL, including its query, to which the browser returns after the clerk changes the language. */
  readonly place: string
  /**
   * When the network last answered, in milliseconds since 1970, or 0 if it never has. Undefined while the
   * network is reachable.
   */
  readonly silentSince: number | undefined
  /** The current time, in milliseconds since 1970. */
  readonly now: number
}

/** Returns the complete HTML document for a screen. */
export function drawDocument(screen: DeskScreen, layout: PageLayout): string {
  const { texts, network, offices, path, silentSince } = layout
  const { title, subject, body, back, errors = {}, isWaiting } = screen
  const hasNetwork = network !== undefined
  const name = subject && (subject.name || texts.elections.unnamed)
  const isNamed = name === undefined || name === title
  const fullTitle = isNamed ? title : `${title} - ${name}`
  const writeTime = (ms: number): string =>
    formatOf({ ...texts, timeZone: subject?.timeZone }).recentTime(ms, layout.now)

  const backupReminder: ScreenNotice = {
    rank: 'act',
    when: ['elections', 'keys'].includes(path) && offices.some(({ isBackedUp }) => !isBackedUp),
    content: paragraph(withLink(texts.keys.nag, 'backup', texts.keys.nagLink)),
  }
  const { first, others } = sortNotices(
    compact([screen.notices, backupReminder, layout.notices]).flat(),
    offices.map(({ office }) => office),
  )
  // The notice of a silent network takes the first place.
  const [above, below] = silentSince === undefined ? [first, others] : [undefined, [first, ...others]]

  const { practice } = texts
  const ways = [link('overview', practice.overview), ' · ', link('../elections', practice.leave)]
  const main = stack([
    layout.isPractice &&
      paragraph(html`${practice.notice} <span class="unprinted">${ways}</span>`, { class: 'practice' }),
    back && paragraph(link(...back), { class: 'back' }),
    panel(html`${strong(texts.locked)}<br>${texts.lockedStory}`, { id: 'gone', role: 'alert', hidden: true }),
    hasNetwork && drawSilence(layout, writeTime),
    !isNamed && paragraph(userText(name), { class: 'subject' }),
    tagged('h1', title),
    errorSummary(texts, errors),
    above && noticeHtml(above),
    body,
    below.map((notice) => notice && noticeHtml(notice)),
  ])

  const head = html`<meta name="color-scheme" content="light dark">
<link rel="icon" href="icon.svg">
<link rel="stylesheet" href="style.css">
<script type="module" src="script.js"></script>`
  const content = html`<body${attributesOf({ 'data-waits': isWaiting && 'yes' })}>
<header>
${hasNetwork ? drawNavigation(layout) : paragraph(texts.desk)}
${languageForm(texts, layout.place)}
</header>
<main id="main">
${main}
</main>
<p class="heard" role="status" id="status"></p>
<div role="status"><p id="late" class="panel waiting unprinted" hidden>${texts.stillWorking}</p></div>
<footer>
${lockForm(layout, writeTime)}
${postForm('close', button(texts.closing.close, undefined, 'secondary'))}</footer>
</body>`
  const shownTitle = hasErrors(errors) ? texts.errorTitle({ title: fullTitle }) : fullTitle
  return drawBarePage(texts, `${shownTitle} - ${texts.desk}`, content, head)
}

function drawNavigation({ texts, network, path }: PageLayout): Html {
  const rooms = { elections: texts.elections.title, keys: texts.keys.title, network: texts.rooms.network }
  const links = Object.entries(rooms).map(([page, name]) =>
    link(page, name, { 'aria-current': page === path && 'page' }),
  )
  return stack([
    paragraph(html`${texts.desk} <span class="quiet" dir="auto">${network}</span>`),
    html`<nav aria-label="${texts.rooms.label}">${list(links)}</nav>`,
  ])
}

function noticeHtml({ rank, content }: ScreenNotice): Html {
  return block({ class: rank === 'act' ? 'notice reminder unprinted' : 'notice panel' }, content)
}

type WriteTime = (ms: number) => string

function lockForm(
  { texts, unlockedUntil, isRegisterOpen }: PageLayout,
  writeTime: WriteTime,
): Html | undefined {
  if (!unlockedUntil && !isRegisterOpen) return undefined
  return postForm('lock', [
    paragraph(
      unlockedUntil
        ? texts.signing.openUntil({ time: writeTime(unlockedUntil) })
        : texts.safekeeping.unlock.open,
    ),
    button(texts.signing.lock, undefined, 'secondary'),
  ])
}

/** Draws the notice that the network is unreachable. A script shows or hides it while the page is open. */
function drawSilence({ texts, silentSince, place }: PageLayout, writeTime: WriteTime): Html {
  const t = texts.network
  const silence = silentSince ? t.silentSince({ time: writeTime(silentSince) }) : t.silent
  return block({ role: 'status' }, [
    panel(joinSentences([silence, texts.lockedOut]), { id: 'silence', hidden: silentSince === undefined }),
    panel(withLink(t.answersAgain, place, texts.lookAgain), { id: 'answers', hidden: true }),
  ])
}
