/**
 * The entry point of the observers' pages. The part of the URL after `#` selects the screen:
 * - Nothing: the list of live and recent elections. `/N` adds the newest N.
 * - `ID`: an election, a poll or a series. A ballot paper leads to its whole vote.
 * - `ID/details`: exactly this election, also if it is a ballot paper or has been corrected.
 * - `ID/records`: an election's history.
 * - `ID/recount`: an election's recount.
 * - `ID/hall`: the screen for the hall of a meeting.
 * - `keepers`: who keeps this record. `/N` adds the block at height N.
 * - `recount`: the recount of an archive file. This screen works without the network.
 */

import { ENGLISH_CHANGES } from '../../../client/changes/texts.ts'
import { CUSTODY_TEXTS } from '../../../client/custody/texts.ts'
import { readLink } from '../../../client/links.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { TEXTS as ACTS, loadTexts as loadActTexts } from '../../locales/compiled/acts.ts'
import { TEXTS as CAUSES, loadTexts as loadCauseTexts } from '../../locales/compiled/causes.ts'
import { loadTexts as loadChangeTexts } from '../../locales/compiled/changes.ts'
import { loadTexts as loadCustodyTexts } from '../../locales/compiled/custody.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/results.ts'
import { actionsLine, button, paragraph, waitingLine } from '../parts/element.ts'
import { errorDetails, errorText, missingPartError } from '../parts/errors.ts'
import { createFrame, type PageScreen } from '../parts/frame.ts'
import { connectEarly, loadSite } from '../parts/load-site.ts'
import { commonTexts, openTranslation } from '../parts/translation.ts'
import { READ_ANYWAY_MS, REFRESH_MS } from './limits.ts'
import type { ObserverNetwork } from './network.ts'
import { createObserverLocale, linkTo, type ObserverLocale } from './parts.ts'

const [site, translation] = await Promise.all([
  loadSite().catch(() => undefined),
  openTranslation(TEXTS, loadTexts),
])
if (site !== undefined) connectEarly(site)
const [custodyTexts, changeTexts, actTexts, causeTexts] = await Promise.all([
  translation.add(CUSTODY_TEXTS, loadCustodyTexts),
  translation.add(ENGLISH_CHANGES.changes, loadChangeTexts),
  translation.add(ACTS, loadActTexts),
  translation.add(CAUSES, loadCauseTexts),
])
const words = (): ObserverLocale =>
  createObserverLocale(translation.language(), {
    results: translation.texts(),
    custody: custodyTexts(),
    changes: changeTexts(),
    acts: actTexts(),
    causes: causeTexts(),
  })
const frame = createFrame(site ?? {}, translation.language, translation.choose)

/** Awaits the import of a part of the page, and turns a failure into a `PageError`. */
async function loadPart<T>(loading: Promise<T>): Promise<T> {
  return loading.catch((cause: unknown) => {
    throw missingPartError(cause)
  })
}

let connecting: Promise<ObserverNetwork> | undefined
/**
 * Returns the connection to the network. The first call opens it. If connecting fails, the next call tries
 * again.
 */
function network(): Promise<ObserverNetwork> {
  connecting ??= Promise.all([loadPart(import('./observing.ts')), site ?? loadSite()]).then(
    async ([{ openNetwork }, settings]) => {
      const opened = await openNetwork(settings)
      if (opened.trust.genesis.practice) frame.markPractice()
      return opened
    },
  )
  connecting.catch(() => {
    connecting = undefined
  })
  return connecting
}

/** Stops the work of the current screen when the visitor leaves it. */
let leave = (): void => {}
/** Counts navigations, so that a late response can be dropped if the visitor has moved to another screen. */
let visit = 0

/** Shows the screen for the current URL, and keeps it up to date until the visitor leaves. */
async function show(): Promise<void> {
  const ownVisit = ++visit
  const isShown = (): boolean => ownVisit === visit
  leave()
  leave = () => {}
  const link = readLink('results', location.hash)
  const { id = '', place } = link.id === 'recount' ? { place: 'recount' } : link

  frame.setLetterhead(undefined)
  frame.show(() => ({
    title: words().texts.elections,
    body: [waitingLine(words().texts.asking)],
  }))

  try {
    if (id === 'keepers') {
      const [{ showKeepers }, opened] = await Promise.all([loadPart(import('./keepers/page.ts')), network()])
      return await showKeepers({ words, translation, frame, network: opened, place, isShown })
    }

    if (place === 'recount') return await showRecount(isShown, id)
    if (place === 'hall') {
      const { showHall } = await loadPart(import('./hall/page.ts'))
      return await showHall({ words, frame, network: await network(), id, isShown })
    }

    const { observe, observeRecords, fetchShownId } = await loadPart(import('./observing.ts'))
    const opened = await network()
    const shownId = place === undefined ? await fetchShownId(opened, id) : id
    const read = (): ReturnType<typeof observe> =>
      (place === 'records' ? observeRecords : observe)(opened, shownId, words, place)
    let observed = await read()
    await setOrganiser(isShown, observed.record)
    if (!isShown()) return

    frame.show(() => observed.draw())
    const watch = opened.watch(observed.live?.height ?? 0)
    leave = watch.release
    while (observed.live !== undefined) {
      const { subjects, height } = observed.live
      const isDue = (): boolean => !isShown() || watch.changedAt() > height
      await watch.next({ subjects, pauseMs: REFRESH_MS, maxMs: READ_ANYWAY_MS, isDue })
      if (!isShown()) return
      const next = await read().catch(watch.release)
      if (!isShown()) return
      if (next === undefined) continue
      observed = next
      frame.redraw()
    }
    watch.release()
  } catch (error) {
    if (isShown()) frame.show(() => drawProblem(error))
  }
}

async function showRecount(isShown: () => boolean, id: string): Promise<void> {
  const { openRecount } = await loadPart(import('./recount/page.ts'))
  const record = id === '' ? undefined : (await (await network()).client.election(id)).record
  await setOrganiser(isShown, record)
  if (isShown()) leave = openRecount({ words, frame, network, problem: drawProblem, record })
}

/** Heads the page with an election's organiser, unless the visitor has left. */
async function setOrganiser(isShown: () => boolean, record: ElectionRecord | undefined): Promise<void> {
  if (record === undefined) return
  const [{ createElectionLetterhead }, { client }] = await Promise.all([
    loadPart(import('./observing.ts')),
    network(),
  ])
  if (isShown()) frame.setLetterhead(createElectionLetterhead(client, record))
}

function drawProblem(error: unknown): PageScreen {
  return {
    title: words().texts.elections,
    body: [
      paragraph(errorText(error)),
      actionsLine(button(commonTexts().tryAgain, show), linkTo('', words().texts.toAll)),
      errorDetails(error),
    ],
  }
}

addEventListener('hashchange', () => void show())
void show()
