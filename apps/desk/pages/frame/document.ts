/** The frame of every page: navigation, urgent notices and the heading. */

import { joinSentences } from '../../../../client/format/format.ts'
import { sortNotices } from '../../../../client/format/notices.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { drawBarePage } from '../../bare-page.ts'
import type { HeldOffice } from '../../store/keys.ts'
import { type DeskScreen, hasErrors, linkTo, type ScreenNotice } from '../page.ts'
import { attributesOf, block, link, list, panel, paragraph, stack, strong, withLink } from './components.ts'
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
  const { texts } = layout
  const { title, subject, body, back, errors = {}, isWaiting } = screen
  const hasNetwork = layout.network !== undefined
  const name = subject && (subject.name || texts.elections.unnamed)
  const isNamed = name === undefined || name === title
  const fullTitle = isNamed ? title : `${title} - ${name}`

  const notices = [...(screen.notices ?? []), backupReminder(layout), ...(layout.notices ?? [])]
  const { first, others } = sortNotices(
    notices,
    layout.offices.map(({ office }) => office),
  )
  // The notice of a silent network takes the first place.
  const [above, below] = layout.silentSince === undefined ? [first, others] : [undefined, [first, ...others]]

  const main = stack([
    layout.isPractice && practiceNotice(texts),
    back && paragraph(link(...back), { class: 'back' }),
    panel(html`${strong(texts.locked)}<br>${texts.lockedStory}`, { id: 'gone', role: 'alert', hidden: true }),
    hasNetwork && drawSilence(layout, subject?.timeZone),
    !isNamed && paragraph(userText(name), { class: 'subject' }),
    html`<h1>${title}</h1>`,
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
${lockForm(layout, subject?.timeZone)}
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

function practiceNotice({ practice: t }: Texts): Html {
  const links = html`${link('overview', t.overview)} · ${link('../elections', t.leave)}`
  return paragraph(html`${t.notice} <span class="unprinted">${links}</span>`, { class: 'practice' })
}

function noticeHtml({ rank, content }: ScreenNotice): Html {
  return block({ class: rank === 'act' ? 'notice reminder unprinted' : 'notice panel' }, content)
}

/** Reminds the clerk of a key that has no backup copy. */
function backupReminder({ texts, offices, path }: PageLayout): ScreenNotice {
  const when = ['elections', 'keys'].includes(path) && offices.some(({ isBackedUp }) => !isBackedUp)
  return {
    rank: 'act',
    when,
    content: paragraph(withLink(texts.keys.nag, linkTo('backup'), texts.keys.nagLink)),
  }
}

function lockForm(
  { texts, unlockedUntil, isRegisterOpen, now }: PageLayout,
  timeZone?: string,
): Html | undefined {
  if (unlockedUntil === undefined && !isRegisterOpen) return undefined
  const time = unlockedUntil && formatOf({ ...texts, timeZone }).recentTime(unlockedUntil, now)
  return postForm('lock', [
    paragraph(time ? texts.signing.openUntil({ time }) : texts.safekeeping.unlock.open),
    button(texts.signing.lock, undefined, 'secondary'),
  ])
}

/** Draws the notice that the network is unreachable. A script shows or hides it while the page is open. */
function drawSilence({ texts, silentSince, now, place }: PageLayout, timeZone?: string): Html {
  const t = texts.network
  const silence = silentSince
    ? t.silentSince({ time: formatOf({ ...texts, timeZone }).recentTime(silentSince, now) })
    : t.silent
  return block({ role: 'status' }, [
    panel(joinSentences([silence, texts.lockedOut]), { id: 'silence', hidden: silentSince === undefined }),
    panel(withLink(t.answersAgain, place, texts.lookAgain), { id: 'answers', hidden: true }),
  ])
}
