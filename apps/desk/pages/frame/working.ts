/** Shows the progress of background work, and its errors and warnings. */

import { LockedError } from '../../../office/base/files/encryption.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskPageRequest, DeskScreen, ScreenNotice } from '../page.ts'
import { buttonParagraph, sideButton } from '../parts.ts'
import { heading, IN_ENGLISH, paragraph, section, tagged } from './components.ts'
import { errorHtml } from './errors.ts'
import { formatOf } from './format.ts'
import { translate } from './message.ts'

/**
 * Returns a progress screen if the page at the URL `pageUrl` has background work running; otherwise
 * undefined. The screen reloads when the work has ended.
 */
export function workingScreen({ texts, work }: DeskPageRequest, pageUrl: string): DeskScreen | undefined {
  const standing = work.at(pageUrl)
  if (standing?.state !== 'running') return undefined
  const bar = {
    id: 'share',
    'data-live': true,
    'aria-label': texts.working,
    max: 1,
    value: standing.share?.toFixed(2),
  }
  return {
    title: texts.working,
    isWaiting: true,
    body: [
      paragraph(texts.workingStory, { class: 'waiting' }),
      paragraph(tagged('progress', '', bar)),
      buttonParagraph(pageUrl, texts.lookAgain, 'secondary'),
    ],
  }
}

/** Draws the error of the last background work that the page at the URL `pageUrl` started. */
export function workReport({ texts, work, now, query }: DeskPageRequest, pageUrl: string): Html | undefined {
  const last = work.at(pageUrl)
  if (last?.state !== 'failed') return undefined
  return section({ class: 'mistakes', tabindex: '-1' }, [
    heading(texts.failedAt({ time: formatOf(texts).recentTime(last.since, now) })),
    errorHtml(texts, last.error, query.election),
    last.error instanceof LockedError &&
      paragraph(sideButton('unlock', { next: pageUrl }, texts.safekeeping.unlock.title)),
  ])
}

/** Returns the warnings of that work, once it is done. */
export function workNotice({ texts, work }: DeskPageRequest, pageUrl: string): ScreenNotice {
  const { state, warnings = [] } = work.at(pageUrl) ?? {}
  // Remove duplicates, because two steps of the work can give the same warning.
  const lines = new Map<string, Html>()
  for (const warning of warnings) {
    const line = typeof warning === 'string' ? warning : translate(warning, texts.tag)
    lines.set(line, paragraph(line, typeof warning === 'string' ? IN_ENGLISH : {}))
  }
  return { rank: 'know', when: state === 'done' && lines.size > 0, content: [...lines.values()] }
}
