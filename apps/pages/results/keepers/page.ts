/**
 * The page "Who keeps this record": whether the network works, its institutions, who signed the latest blocks,
 * and the changes of members. The light client verifies all of it.
 */

import { memoize } from '../../../../core/base/memoize.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/keepers.ts'
import { button, type ElementChild, h2, paragraph, quietLine, styled } from '../../parts/element.ts'
import { codeOf, errorDetails, errorText } from '../../parts/errors.ts'
import type { PageFrame } from '../../parts/frame.ts'
import { sleep } from '../../parts/sleep.ts'
import type { PageTranslation } from '../../parts/translation.ts'
import type { ObserverNetwork } from '../network.ts'
import { type ObserverLocale, ways } from '../parts.ts'
import { NetworkFollower, type NetworkView } from './follower.ts'
import { OUTDATED_MS, REFRESH_MS } from './limits.ts'
import {
  describeCondition,
  drawChanges,
  drawCondition,
  drawGrid,
  drawLatest,
  drawLinked,
  drawMembers,
  drawPanel,
  type KeepersLocale,
} from './screen.ts'

interface KeepersOptions {
  readonly words: () => ObserverLocale
  readonly translation: PageTranslation<unknown>
  readonly frame: PageFrame
  readonly network: ObserverNetwork
  /** The part of the address that may name a block. */
  readonly place: string | undefined
  /** Whether the visitor is still on this screen. */
  readonly isShown: () => boolean
}

/** What the page shows. */
interface Shown {
  view: NetworkView
  /** When the read of the view ended, on the device's clock. */
  readAt: number
  /** The error of the last read, if that read failed. */
  error?: unknown
  isPaused: boolean
}

/** The blocks and the texts outlive a screen, because each link to a block opens a new one. */
const followerOf = memoize(
  ({ trust, client }: ObserverNetwork) => new NetworkFollower(trust.genesis, client, () => Date.now()),
)
const textsOf = memoize((translation: PageTranslation<unknown>) => translation.add(TEXTS, loadTexts))

/** Shows the page until the visitor leaves it. Throws if the first read fails, or if a read finds a fork. */
export async function showKeepers(options: KeepersOptions): Promise<void> {
  const { words, frame, place = '', isShown } = options
  const height = /^[1-9]\d{0,14}$/.test(place) ? Number(place) : undefined
  const follower = followerOf(options.network)
  const [texts, view] = await Promise.all([textsOf(options.translation), follower.read(height)])
  if (!isShown()) return

  const shown: Shown = { view, readAt: Date.now(), isPaused: false }
  const togglePause = (): void => {
    shown.isPaused = !shown.isPaused
    frame.redraw()
  }
  const locale = (): KeepersLocale => ({ ...words(), keepers: texts() })
  const draw = (): HTMLElement => drawContent(locale(), shown, height, togglePause)
  // A redraw takes a screen reader's place in the text away, so it happens only if the text has changed.
  const update = (): void => {
    const drawn = document.querySelector('.keepers')?.textContent
    if (isShown() && !shown.isPaused && draw().textContent !== drawn) frame.redraw()
  }
  const refresh = async (): Promise<void> => {
    try {
      const view = await follower.read(height)
      if (!shown.isPaused) Object.assign(shown, { view, readAt: Date.now(), error: undefined })
    } catch (error) {
      // After a fork, the blocks that were verified before prove nothing either.
      if (codeOf(error) === 'fork') throw error
      shown.error = error
    }
  }

  frame.show(() => ({ title: words().texts.keepers, body: [draw(), ways(words())] }))

  // The timer also takes an old condition off the screen while a read hangs.
  const timer = setInterval(update, REFRESH_MS)
  try {
    for (await sleep(REFRESH_MS); isShown(); await sleep(REFRESH_MS)) {
      if (shown.isPaused || document.hidden) continue
      const before = shown.view.condition
      await refresh()
      update()
      if (isShown() && shown.view.condition !== before) frame.say(describeCondition(locale(), shown.view))
    }
  } finally {
    clearInterval(timer)
  }
}

function drawContent(
  locale: KeepersLocale,
  shown: Shown,
  height: number | undefined,
  togglePause: () => void,
): HTMLElement {
  const { keepers, custody } = locale
  const { view, isPaused } = shown
  const { lone } = view.offices
  const isAlone = lone !== undefined && lone.endHeight === undefined

  return styled(
    'div',
    'keepers',
    drawStatus(locale, shown),
    height !== undefined && [drawLinked(locale, view, height), h2(keepers.institutions)],
    isAlone
      ? paragraph(custody.texts.loneNetwork({ name: custody.name(lone.name) }))
      : drawMembers(locale, view.offices),
    drawGrid(locale, view),
    button(isPaused ? keepers.resume : keepers.pause, togglePause, { id: 'pause', class: 'plain' }),
    drawLatest(locale, view),
    drawChanges(locale, view),
    quietLine(keepers.verified),
  )
}

/** Draws the network's condition, or the reason why the page does not know it now. */
function drawStatus(locale: KeepersLocale, { view, readAt, error, isPaused }: Shown): ElementChild {
  if (isPaused) return drawPanel('paused', locale.keepers.paused)

  if (error !== undefined) {
    const reason = paragraph(errorText(error))
    return drawPanel('failed', locale.keepers.conditions.unconfirmed, [reason, errorDetails(error)])
  }
  return Date.now() - readAt > OUTDATED_MS
    ? drawPanel('asking', locale.texts.asking)
    : drawCondition(locale, view)
}
