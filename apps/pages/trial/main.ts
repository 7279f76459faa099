/**
 * The entry point of the trial version of the voters' page, which the clerk's desk serves for drafts. It uses
 * the screens, texts and steps from `apps/pages/vote/`, with a stand-in for the client.
 *
 * In its own window, the page gives the clerk a trial run. In a frame next to the draft form, the page is a
 * preview that updates as the clerk types.
 */

import { readLink } from '../../../client/links.ts'
import { Mutex } from '../../../core/base/mutex.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/vote.ts'
import { PageError } from '../parts/errors.ts'
import { createFrame } from '../parts/frame.ts'
import { openTranslation } from '../parts/translation.ts'
import { createSession } from '../vote/flow.ts'
import { readElection } from '../vote/reading.ts'
import { openOwnBallots } from '../vote/receipts.ts'
import type { PreviewNews, TrialFile } from './file.ts'
import { createTrialKeys } from './key.ts'
import { createTrialVoter } from './voter.ts'

const isPreview = window.parent !== window
const readDrafts = async (): Promise<TrialFile> => {
  const response = await fetch(`drafts.json${location.search}`).catch(ignoreError)
  if (response?.ok !== true) throw new PageError('no-peer', 'the desk does not answer; start it again')
  return response.json()
}

if (isPreview) {
  // Keep the focus in the clerk's form when the preview shows a new screen.
  const { focus } = HTMLElement.prototype
  HTMLElement.prototype.focus = function (options) {
    if (document.hasFocus()) focus.call(this, options)
  }
}

let file = await readDrafts().catch(ignoreError)
const drafts = (): TrialFile => file ?? { elections: [], code: '' }
const translation = await openTranslation(TEXTS, loadTexts)
const { language, texts } = translation
const ownBallots = isPreview
  ? openOwnBallots(() => {
      throw new Error('a preview stores nothing')
    })
  : openOwnBallots()
const voter = createTrialVoter(drafts, ownBallots)
const enrolments = createTrialKeys(drafts, translation.add)
const session = createSession({
  language,
  texts,
  ownBallots,
  enrolments,

  addTexts: translation.add,
  frame: createFrame(drafts(), language, translation.choose),
  voter: async () => {
    file ??= await readDrafts()
    return voter
  },
})

/** Restarts the trial with the election and voting code from the sample letter's link. */
async function follow(): Promise<void> {
  const { id: election, code = '' } = readLink('vote', location.hash)
  history.replaceState(null, '', location.pathname + location.search)
  if (election !== undefined) ownBallots.remove(election)
  await beginWith(code, election)
}

function beginWith(code: string, election: string | undefined): Promise<void> {
  return session.begin(async () => {
    Object.assign(session.memory, { typed: code, isFromLink: code !== '' })
    return election
  })
}

/**
 * Reloads the draft. If `place` is given, shows the question that the clerk is editing, or the start screen
 * if `place` is -1. Without `place`, stays on the current screen.
 */
async function update({ place }: PreviewNews): Promise<void> {
  const before = JSON.stringify(drafts())
  file = await readDrafts()
  const isChanged = JSON.stringify(file) !== before
  const { memory, election, step } = session
  if (election === undefined || (!isChanged && place === undefined)) return

  session.election = await readElection(session, voter, election.uuid)
  session.enrolment = await enrolments.open(session.election)
  session.frame.setLetterhead(session.appearance?.letterhead(session.election))

  // If the draft has changed, discard the voter's choices, because they might not fit the new answers.
  if (isChanged) Object.assign(memory, { choices: [], orders: undefined, prepared: undefined })
  if (place === undefined) return session.replace(step)
  Object.assign(memory, { typed: drafts().code, isAdmitted: true })
  session.replace(place < 0 ? { name: 'start' } : { name: 'question', place })
}

if (isPreview) {
  await beginWith(drafts().code, new URLSearchParams(location.search).get('election') ?? undefined)
  const updates = new Mutex()
  addEventListener('message', ({ origin, data }: MessageEvent<PreviewNews>) => {
    // Ignore errors here, because the draft form already shows an error if the desk does not answer.
    if (origin === location.origin) updates.runExclusive(() => update(data)).catch(ignoreError)
  })
  window.parent.postMessage('ready', location.origin)
} else {
  addEventListener('hashchange', () => {
    if (location.hash !== '') void follow()
  })
  if (location.hash === '') await session.restore()
  else await follow()
}
