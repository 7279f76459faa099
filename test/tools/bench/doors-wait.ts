/** Finds out from the desk's replies what a clerk's browser shows during a step. */
import { readFileSync } from 'node:fs'
import { LATE_ANSWER_MS } from '../../../apps/desk/limits.ts'
import { requestPage } from '../../support/desk/desk.ts'

/**
 * What a clerk can see, the most telling first. Only a bar that says how far the work is counts as progress. The browser
 * itself shows a download that the desk sends while it makes the file.
 */
export const SHOWN = [
  'shows progress',
  'says still working',
  'shows a running download',
  'shows nothing',
] as const
export type Shown = (typeof SHOWN)[number]

export interface WaitWatch {
  /** Replaces `requestPage` in the simulated browser. */
  readonly request: typeof requestPage
  /** Returns what the clerk has seen since the last call, and the longest wait for one page. */
  take(): { readonly shown: Shown; readonly waitMs: number }
}

/** Returns the processor time of one thread. */
export function readThreadMs(pid: number, thread: number | string = pid): number {
  return Number.parseFloat(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8')) / 1e6
}

/**
 * Watches the desk with this process id. A wait lasts from a click to the headers of the answer, redirections included.
 * It is measured as processor time of the desk's main thread, so a clerk waits at least as long, even on an idle machine.
 */
export function watchWaits(pid: number): WaitWatch {
  let seen = new Set<Shown>()
  let [waitMs, longestMs] = [0, 0]
  let openPage = ''

  return {
    async request(url, headers, method, body) {
      const before = readThreadMs(pid)
      const reply = await requestPage(url, headers, method, body, () => {
        waitMs += readThreadMs(pid) - before
      })
      if (reply.headers.location !== undefined) return reply

      // Letters and reports open in a new tab, which is empty until they come.
      const isScreen = reply.text.includes('<main id="main">')
      const isDownload = reply.headers['content-disposition']?.startsWith('attachment')
      if (isDownload && reply.headers['content-length'] === undefined) seen.add('shows a running download')
      if ((isScreen || isDownload) && openPage.includes('id="late"') && waitMs > LATE_ANSWER_MS)
        seen.add('says still working')
      if (reply.status === 202)
        seen.add(/<progress[^>]* value=/.test(reply.text) ? 'shows progress' : 'says still working')

      if (isScreen) openPage = reply.text
      longestMs = Math.max(longestMs, waitMs)
      waitMs = 0
      return reply
    },

    take() {
      const taken = { shown: SHOWN.find((one) => seen.has(one)) ?? 'shows nothing', waitMs: longestMs }
      seen = new Set()
      longestMs = 0
      return taken
    },
  }
}
