/**
 * The browser script for the desk's pages. All pages also work without it, but the clerk must then press
 * "Save" and "Check again" by hand.
 */

import { connectPicker, sendChosenFiles } from './pages/appearance/upload.ts'
import { keepInput } from './pages/frame/keep-input.ts'
import { showWhileLate } from './pages/frame/late-answer.ts'
import { leftText } from './pages/frame/time-left.ts'
import { followForm } from './pages/trial/follow.ts'

/** How often the countdown is updated. It shows whole minutes. */
const COUNTDOWN_STEP_MS = 5_000

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

const say = (text = ''): void => {
  document.getElementById('status')!.textContent = text
}

// Focus the list of form errors, if there is one.
document.querySelector<HTMLElement>('.mistakes')?.focus()

for (const button of document.querySelectorAll<HTMLElement>('[data-copies]')) {
  button.hidden = false
  button.addEventListener('click', () => {
    const text = document.getElementById(button.dataset.copies ?? '') as HTMLTextAreaElement | null
    void navigator.clipboard.writeText(text?.value ?? '').then(() => {
      say(button.dataset.copied)
      button.textContent = button.dataset.copied ?? ''
    })
  })
}

for (const button of document.querySelectorAll<HTMLElement>('[data-prints]')) {
  button.hidden = false
  button.addEventListener('click', () => print())
}

// Begin the download for which the desk has just recounted, but not again after "Back" or "Reload".
const download = document.querySelector<HTMLAnchorElement>('[data-opens]')
if (download) {
  history.replaceState(null, '', location.href.replace(/&opens=[^&]*/, ''))
  addEventListener('load', () => setTimeout(() => location.assign(download.href)))
}

// Focus the field that a button has added or moved.
const target = document.getElementById(location.hash.slice(1))
for (const fold of document.querySelectorAll('details')) fold.open ||= fold.contains(target)
target?.focus()

for (const form of document.querySelectorAll<HTMLFormElement>('form[data-uploads]'))
  sendChosenFiles(form, say)
for (const picker of document.querySelectorAll<HTMLInputElement>('[data-picks]')) connectPicker(picker)

const unsent = document.getElementById('unsent')
for (const form of document.querySelectorAll<HTMLFormElement>('main [data-form]'))
  if (unsent) keepInput(form, unsent)
for (const form of document.querySelectorAll<HTMLFormElement>('form[data-saves]')) followForm(form)

showWhileLate(document.getElementById('late')!)

// Show the line of the cursor below a long field, because messages name its lines by number.
for (const shown of document.querySelectorAll<HTMLElement>('[data-line-of]')) {
  const field = document.getElementById(shown.dataset.lineOf ?? '') as HTMLTextAreaElement
  const first = shown.textContent ?? ''
  shown.hidden = false
  for (const event of ['input', 'keyup', 'click', 'selectionchange'])
    field.addEventListener(event, () => {
      const line = field.value.slice(0, field.selectionStart).split('\n').length
      shown.textContent = first.replace('1', String(line))
    })
}

/** Counts down the hours and minutes to the time in `data-until`. */
for (const left of document.querySelectorAll<HTMLElement>('[data-until]'))
  setInterval(() => {
    left.textContent = leftText(Number(left.dataset.until) - Date.now())
  }, COUNTDOWN_STEP_MS)

/** How long to wait between two checks of the network. */
const NETWORK_LOOK_MS = 20_000

/** Polls the desk, and updates the page whenever the network stops answering or answers again. */
async function followNetwork(silence: HTMLElement, answers: HTMLElement): Promise<void> {
  for (;;) {
    await pause(NETWORK_LOOK_MS)
    const { response } = await fetchPage('network')
    const fresh = (response as Document | null)?.getElementById(silence.id)
    if (!fresh) continue
    if (fresh.hidden !== silence.hidden) answers.hidden = !fresh.hidden
    silence.hidden = fresh.hidden
    // Write the text only if it differs, because screen readers announce every write.
    if (silence.textContent !== fresh.textContent) silence.textContent = fresh.textContent
  }
}
const silence = document.getElementById('silence')
const answers = document.getElementById('answers')
if (silence !== null && answers !== null) void followNetwork(silence, answers)

/** The HTTP status of a page whose work is still running. */
const STILL_WAITING = 202
/** The HTTP status of a page that lists mistakes, such as pictures that the work has refused. */
const HAS_MISTAKES = 422
/** How long to wait between two checks of running work. */
const LOOK_MS = 1000

/** Reloads the page when its background work has ended. Until then, updates the elements with `data-live`. */
async function awaitEnd(): Promise<void> {
  for (;;) {
    await pause(LOOK_MS)
    const { status, response } = await fetchPage(location.href)
    if (status === STILL_WAITING) updateLive(response)
    else if ((status >= 200 && status < 300) || status === HAS_MISTAKES) {
      location.replace(location.href)
      return
    }
  }
}

/** The HTTP status with which a later run of the desk refuses this window. */
const REFUSED = 403

/**
 * Loads a page as a parsed document. `fetch` would return a string, and the desk's content security policy
 * forbids parsing a string as HTML. If the desk is gone, the window says so, and asks rarely or no more.
 */
function fetchPage(page: string): Promise<XMLHttpRequest> {
  return new Promise((resolve) => {
    const request = new XMLHttpRequest()
    request.open('GET', page)
    request.responseType = 'document'
    const showGone = (isGone: boolean): boolean => {
      const notice = document.getElementById('gone')!
      if (isGone && notice.hidden) scrollTo(0, 0)
      notice.hidden = !isGone
      return isGone
    }
    request.onload = () => showGone(request.status === REFUSED) || resolve(request)
    request.onerror = () => showGone(true) && setTimeout(resolve, NETWORK_LOOK_MS, request)
    request.onabort = () => resolve(request)
    request.send()
  })
}
if (document.body.dataset.waits !== undefined) void awaitEnd()

function updateLive(page: Document | null): void {
  for (const part of document.querySelectorAll('[data-live]')) {
    const fresh = page?.getElementById(part.id)
    if (fresh && !fresh.isEqualNode(part)) part.replaceWith(document.importNode(fresh, true))
  }
}

/** How long to wait between two checks of a meeting. */
const FOLLOW_MS = 300

/** Loads the page in `data-follows` when its `data-version` changes, unless the clerk types or has clicked. */
async function follow({ id, dataset }: HTMLElement): Promise<void> {
  let isLeaving = false
  addEventListener('submit', () => {
    isLeaving = true
  })
  const fields = [...document.querySelectorAll<HTMLInputElement>('main input:not([type=hidden])')]

  for (;;) {
    await pause(Number(dataset.every ?? FOLLOW_MS))
    const page = (await fetchPage(dataset.follows!)).response as Document | null
    const version = page?.getElementById(id)?.dataset.version
    if (version === undefined || isLeaving) continue
    if (version === dataset.version) updateLive(page)
    else if (fields.every(({ value }) => value === '')) return location.replace(dataset.follows!)
  }
}
for (const part of document.querySelectorAll<HTMLElement>('[data-follows]')) void follow(part)

/** How long a button with `data-pauses` is disabled after the page has loaded. */
const PAUSE_MS = 2000

for (const button of document.querySelectorAll<HTMLButtonElement>('[data-pauses]')) {
  button.disabled = true
  setTimeout(() => button.removeAttribute('disabled'), PAUSE_MS)
}
