/**
 * Says that the desk is still working while the browser waits for the next page. The old page does this, because a
 * desk that computes cannot answer. It only watches, so it cannot repeat a form or change the browser's history.
 */
import { LATE_ANSWER_MS } from '../../limits.ts'

/** Shows `notice` while an answer is late. Call it after adding the listeners that can refuse to leave the page. */
export function showWhileLate(notice: HTMLElement): void {
  let timer: ReturnType<typeof setInterval> | undefined
  const hide = (): void => {
    clearInterval(timer)
    notice.hidden = true
  }

  addEventListener('beforeunload', ({ defaultPrevented }) => {
    hide()
    if (defaultPrevented) return
    // A download leaves the page open, and fires no event. So the desk sends a new cookie with each one.
    const { cookie } = document
    timer = setInterval(() => {
      if (document.cookie === cookie) notice.hidden = false
      else hide()
    }, LATE_ANSWER_MS)
  })
  // "Back" can restore the page as it was left.
  addEventListener('pagehide', hide)
  // The clerk has pressed "Stop". Older browsers do not report that.
  window.navigation?.addEventListener('navigateerror', hide)
}
