/**
 * Draws the pictures and statements of answers. Each part has its final size before the booklet arrives, so
 * that no answer moves under a voter's finger.
 */
import type { QuestionAppearance } from '../../../../core/election/rules/appearance.ts'
import type { Texts } from '../../../locales/compiled/vote-appearance.ts'
import { div, element, isolated, paragraph, styled } from '../../parts/element.ts'
import { createCanvas, paint } from '../../parts/picture.ts'
import { prose } from '../../parts/prose.ts'
import { spoken } from '../kinds/controls.ts'
import type { AwaitedBooklet } from './booklet.ts'
import { createStateLine } from './state-line.ts'

/** A question that has pictures or statements. `place` is its index. */
export interface ProfiledQuestion extends QuestionAppearance {
  readonly place: number
  readonly answers: readonly string[]
  readonly booklet: AwaitedBooklet
  readonly texts: Texts
  /** Whether pictures are decoded only near the window. Hundreds of large ones would fill a phone's memory. */
  readonly isLazy: boolean
}

/** Says that the booklet is missing, until it has arrived. Then says if a part of it was removed. */
export function drawBookletLine({ booklet, place, texts }: ProfiledQuestion): HTMLElement {
  const { line, show } = createStateLine({ ...texts.booklet, loaded: '' })
  booklet.watch(() => {
    const hasGaps = booklet.content?.profiles[place]?.some(
      (one) => one.isPictureRemoved ?? one.isStatementRemoved,
    )
    show(hasGaps ? 'removed' : booklet.state)
  })
  return line
}

/**
 * Adds picture and statement to an answer's row, whose label or legend ends with the answer's name. The
 * statement is outside the label, so that reading it chooses nothing.
 */
export function withProfile(question: ProfiledQuestion, answer: number, row: HTMLElement): HTMLElement {
  const label = row.querySelector('legend, label') ?? row
  const profile = styled('div', 'profile', row)
  if (question.pictures?.includes(answer)) label.lastElementChild?.before(drawPortrait(question, answer))
  const above = label.matches('legend') ? label : row
  if (question.statements?.includes(answer)) above.after(drawStatement(question, answer))
  return profile
}

function drawPortrait(
  { booklet, place: index, isLazy, texts }: ProfiledQuestion,
  answer: number,
): HTMLElement {
  const canvas = createCanvas('portrait')
  let shown: HTMLElement = canvas
  let isNear = !isLazy
  const update = (): void => {
    const { picture, isPictureRemoved } = booklet.content?.profiles[index]?.[answer] ?? {}
    if (isPictureRemoved) {
      // The note has the size of the portrait.
      const note = element(
        'span',
        { class: 'portrait is-removed', 'aria-hidden': 'true' },
        texts.pictureRemoved,
      )
      shown.replaceWith(note)
      shown = note
    } else if (picture !== undefined && isNear) void paint(canvas, picture)
    else canvas.width = 1
  }
  booklet.watch(update)

  const onMove = (entries: readonly IntersectionObserverEntry[]): void => {
    isNear = entries.at(-1)!.isIntersecting
    update()
  }
  if (isLazy) new IntersectionObserver(onMove, { rootMargin: '200%' }).observe(canvas)
  return shown
}

function drawStatement(
  { booklet, place: index, answers, texts }: ProfiledQuestion,
  answer: number,
): HTMLElement {
  const body = div()
  const label = `${texts.statement}: ${isolated(spoken(answers[answer]!))}`
  const summary = element('summary', { 'aria-label': label }, texts.statement)
  const details = element('details', {}, summary, body)

  // A statement that is opened before it has arrived keeps its height, and scrolls until it is closed.
  const fit = (): void => {
    const isEarly = booklet.content === undefined
    body.classList.toggle('is-early', isEarly)
    body.tabIndex = isEarly ? 0 : -1
  }
  summary.addEventListener('click', fit)

  booklet.watch(() => {
    const { content, state } = booklet
    if (content === undefined)
      return body.replaceChildren(paragraph(texts.booklet[state === 'failed' ? state : 'loading']))
    const { statement = '', isStatementRemoved } = content.profiles[index]?.[answer] ?? {}
    if (isStatementRemoved) return body.replaceChildren(paragraph(texts.statementRemoved))
    // The booklet's translations apply only here. Otherwise they could rename an answer.
    body.replaceChildren(prose(statement, content.translations))
    for (const link of body.querySelectorAll('a')) connectOnlyOnClick(link)
    if (body.querySelector('a') !== null) body.append(styled('p', 'aside', texts.linkSeen))
  })
  return details
}

/**
 * Hides a link's address from the browser until the click. Browsers connect in advance when a pointer touches
 * a link, even to scroll, and so would tell a candidate's server who reads the statement.
 */
function connectOnlyOnClick(link: HTMLAnchorElement): void {
  const { href } = link
  const follow = (event: MouseEvent): void => {
    const isForMenu = event.button > 1
    if (isForMenu) return
    event.preventDefault()
    window.open(href, '_blank', 'noopener,noreferrer')
  }

  link.href = 'about:blank'
  link.addEventListener('click', follow)
  link.addEventListener('auxclick', follow)
}
