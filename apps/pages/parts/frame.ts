/**
 * Draws the frame that all pages share: the election office's name, the language menu and the help section.
 * The frame shows one screen at a time. When it shows a new screen, it sets the document's title and moves
 * the focus to the screen's heading. Each screen is given as a function, so that it can be redrawn in another
 * language without losing the voter's choices.
 */
import type { Election } from '../../../client/pages.ts'
import type { SiteSettings } from '../../../client/site.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { LANGUAGES, type Language } from '../../locales/languages.ts'
import {
  AS_WRITTEN,
  type ElementChild,
  element,
  h1,
  panel,
  paragraph,
  present,
  span,
  styled,
  userText,
} from './element.ts'
import { arrangeNotices } from './notices.ts'
import { commonTexts } from './translation.ts'

/** The content of one screen. */
export interface PageScreen {
  /** The document's title. It is also the heading, unless the body has its own `h1`. */
  readonly title: string
  readonly body: readonly ElementChild[]
  /** Content that comes before the heading. */
  readonly above?: readonly ElementChild[]
  /** The id of the element that gets the focus instead of the heading, such as a summary of errors. */
  readonly focus?: string | undefined
}

/** Draws a screen in the current language. */
export type DrawScreen = () => PageScreen

/** An organiser's name, logo and colour. */
export interface PageLetterhead {
  readonly name: string
  readonly logo: HTMLElement | undefined
  readonly colours: Readonly<Record<(typeof COLOURS)[number], string>> | undefined
}

const COLOURS = ['stripe', 'light', 'dark'] as const

/** The frame of a page. */
export interface PageFrame {
  /** Sets the head of the next screens. The help section always names the site's own office. */
  setLetterhead(letterhead: PageLetterhead | undefined): void
  /** Sets the election whose telephone number the help section of the next screens shows. */
  setHelp(election: Election | undefined): void
  /** Shows a screen, scrolls to the top, and focuses the screen's heading. */
  show(draw: DrawScreen): void
  /** Redraws the current screen. If the focused element has an id, it keeps the focus and its position. */
  redraw(): void
  /**
   * Announces a text to screen readers without moving the focus. The announcement is invisible, so the caller
   * must also display the text for sighted users.
   */
  say(text: string): void
  /** Adds the notice that this is a practice network to all screens. */
  markPractice(): void
  /** Sets a warning below all screens. There it can arrive late without moving a control. */
  setWarning(text: (() => string) | undefined): void
}

/**
 * Adds the frame to the document. When the user picks another language, the frame calls `onLanguage` to load
 * that language's texts, and then redraws the screen.
 */
export function createFrame(
  site: Pick<SiteSettings, 'office'>,
  language: () => Language,
  onLanguage: (language: Language) => Promise<void>,
): PageFrame {
  const header = element('header')
  const main = element('main', { id: 'main' })
  const status = element('p', { role: 'status', id: 'status', class: 'heard' })
  const footer = element('footer')
  const practice = styled('p', 'practice')
  let isPractice = false
  let current: DrawScreen = () => ({ title: '', body: [] })

  let letterhead: PageLetterhead | undefined
  let election: Election | undefined
  let drawnLanguage: Language | undefined
  let warning: (() => string) | undefined

  const drawWarning = (): void => {
    footer.querySelector('.panel')?.remove()
    if (warning !== undefined) footer.prepend(panel(warning()))
  }

  const drawFrame = (): void => {
    const tag = language()
    if (tag === drawnLanguage) return
    drawnLanguage = tag
    document.documentElement.lang = tag
    document.documentElement.dir = LANGUAGES[tag].direction

    practice.textContent = commonTexts().practice
    header.replaceChildren(
      ...present([
        letterhead?.logo,
        element('p', AS_WRITTEN, letterhead ? userText(letterhead.name) : site.office?.name),
        drawLanguageList(tag, (next) => onLanguage(next).catch(ignoreError).then(redraw)),
      ]),
    )
    footer.replaceChildren(...present([drawHelp(site.office, election)]))
    drawWarning()
  }

  const draw = (): PageScreen => {
    const screen = current()
    drawFrame()
    document.title = screen.title
    main.replaceChildren(...present(screen.body))
    if (main.querySelector('h1') === null) main.prepend(h1(screen.title))
    main.prepend(...present([isPractice && practice, screen.above]))
    arrangeNotices()
    return screen
  }

  const redraw = (): void => {
    const focused = document.activeElement?.id
    draw()
    if (focused) focusOn(document.getElementById(focused))
  }

  document.body.replaceChildren(header, main, status, footer)
  return {
    setLetterhead: (next) => {
      if (next === letterhead) return
      letterhead = next
      drawnLanguage = undefined
      for (const name of COLOURS)
        document.documentElement.style.setProperty(`--own-${name}`, next?.colours?.[name] ?? null)
    },
    setHelp: (next) => {
      election = next
      drawnLanguage = undefined
    },
    show: (next) => {
      current = next
      status.textContent = ''
      const { focus } = draw()
      scrollTo(0, 0)
      focusOn((focus && document.getElementById(focus)) || main.querySelector('h1'))
    },
    redraw,
    markPractice: () => {
      isPractice = true
      main.prepend(practice)
    },
    setWarning: (text) => {
      warning = text
      drawWarning()
    },
    say: (text) => {
      status.textContent = text
    },
  }
}

/** Focuses an element, even one that is not a control. */
function focusOn(target: HTMLElement | null): void {
  if (target !== null && target.tabIndex < 0) target.setAttribute('tabindex', '-1')
  target?.focus({ preventScroll: true })
}

function drawLanguageList(chosen: Language, choose: (language: Language) => unknown): HTMLElement {
  const options = Object.entries(LANGUAGES).map(([tag, { name }]) =>
    element('option', { value: tag, lang: tag, selected: tag === chosen }, name),
  )
  const list = element('select', { id: 'language', onchange: () => choose(list.value as Language) }, options)
  return element('label', {}, span(commonTexts().language), list)
}

/** Says whom to call. Check numbers guard against a cheating page, so they need the number in the letter. */
function drawHelp(office: SiteSettings['office'], election: Election | undefined): ElementChild {
  const texts = commonTexts()
  const telephone = election?.telephone ?? office?.telephone
  const drawContact = (href: string, text: string): HTMLElement =>
    paragraph(element('a', { href, dir: 'ltr' }, text))

  const hasNumbers = election?.provisions?.returnCodes
  const call = hasNumbers
    ? paragraph(texts.useLetter)
    : telephone && drawContact(`tel:${telephone.replace(/[^+\d]/g, '')}`, telephone)
  if (!call && !office) return undefined

  return element(
    'section',
    { 'aria-labelledby': 'help' },
    element('h2', { id: 'help' }, texts.help),
    call,
    office && element('p', AS_WRITTEN, office.name),
    !hasNumbers && office?.email && drawContact(`mailto:${office.email}`, office.email),
  )
}
