/** The entry point of the voters' page. It draws the first screen at once, while the client loads. */

import { readLink } from '../../../client/links.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import type { Fetch } from '../../../network/http/requests.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/vote.ts'
import { element } from '../parts/element.ts'
import { PageError } from '../parts/errors.ts'
import { createFrame } from '../parts/frame.ts'
import { type LoadedSite, laterPart, loadClientOptions, loadSite, ownNodeOf } from '../parts/load-site.ts'
import { prefetchElection } from '../parts/prefetch.ts'
import { writeTime } from '../parts/times.ts'
import { commonTexts, openTranslation } from '../parts/translation.ts'
import { hasExchange, isFromLogIn, needsEnrolment } from './enrolment/needed.ts'
import { createSession } from './flow.ts'
import { warnBeforeLeaving } from './leaving.ts'
import { openOwnBallots } from './receipts.ts'
import type { VoterSession, VotersClient } from './session.ts'

/**
 * Takes the link from the voter's letter out of the address bar and the tab's history, because it contains
 * the voting code. Returns the link. The election's id stays in the history, so that a reload still works.
 * The browser's list of visited pages still has the whole link, because pages cannot edit that list.
 */
function takeLink(): string {
  const { hash, pathname, search } = location
  if (hash !== '') history.replaceState({ election: readLink('vote', hash).id }, '', pathname + search)
  return hash
}

const link = takeLink()
/**
 * Resolves when the browser has drawn the first screen, so that starting the client does not delay that
 * screen. The timeout is for background tabs, which draw nothing.
 */
const isDrawn = (): Promise<unknown> =>
  new Promise((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve))
    setTimeout(resolve, 200)
  })
/** Loads the client. */
const loadClient = laterPart(() => isDrawn().then(() => import('./network.ts')))
/** Loads the enrolment module. */
const loadEnrolment = laterPart(() => import('./enrolment/enrolment.ts'))
/**
 * The id of the election from the link or the history. Undefined if the id cannot be read without the client.
 */
const named = readLink('vote', link).id ?? (history.state as { election?: string } | null)?.election
const loadingSite = loadSite()
/**
 * The `fetch` function that the client will use. Some requests are sent before the client has loaded, and
 * this function reuses their responses.
 */
const asking = loadingSite.then((loaded) => prefetchElection(loaded, named)).catch(ignoreError)

/** Tells a waiting voter why the page waits. */
function tellReason({ frame }: VoterSession, reason: string): void {
  const line = document.querySelector('.waiting:not([hidden])')
  if (line === null || line.textContent === reason) return
  line.textContent = reason
  frame.say(reason)
}

/** Maximum bytes of a request that outlasts its page. Browsers allow 64 KiB for all such requests together. */
const OUTLASTING_BYTES_MAX = 16_384

/** Lets a ballot reach the nodes even if the voter closes the page. */
function outlasting(send: Fetch): Fetch {
  return (url, request) => {
    const isSmall = request.body instanceof Uint8Array && request.body.length <= OUTLASTING_BYTES_MAX
    return send(url, { ...request, keepalive: document.hidden && isSmall && url.includes('/cast/') })
  }
}

async function openClient(session: VoterSession, site: LoadedSite | undefined): Promise<VotersClient> {
  const settings = site ?? (await loadSite())
  const options = loadClientOptions(settings)
  const ownNode = ownNodeOf(settings, document.baseURI)
  const [{ openVoter, isPractice }, send, { genesis }] = await Promise.all([loadClient(), asking, options])
  const { texts } = session
  const voter = await openVoter({
    ...(await options),
    ...ownNode,
    onBusy: () => tellReason(session, texts().busy),
    onAway: () =>
      tellReason(session, navigator.onLine ? texts().restarting : commonTexts().errors['no-peer']),
    fetch: outlasting(send ?? fetch),
  })

  // The client accepts only answers that are certified under this genesis file.
  session.isPractice = isPractice(genesis)
  if (session.isPractice) session.frame.markPractice()
  return voter
}

async function openVisit(): Promise<VoterSession> {
  const [site, translation] = await Promise.all([
    loadingSite.catch(ignoreError),
    openTranslation(TEXTS, loadTexts),
  ])
  const { language, texts } = translation

  // Formatting a date is slow the first time, so do it now, while the page is only waiting for the client.
  void isDrawn().then(() => writeTime(language(), Date.now()))

  let opened: Promise<VotersClient> | undefined
  const session: VoterSession = createSession({
    language,
    texts,

    addTexts: translation.add,
    frame: createFrame(site ?? {}, language, translation.choose),
    ownBallots: openOwnBallots(),
    enrolments: {
      open: async (election, exchange) => {
        const isExchanged = await hasExchange(
          election,
          async (uuid) => (await session.voter()).exchanges?.(uuid) ?? [],
          exchange !== undefined || session.exchangeHints?.includes(election.uuid),
        )
        if (!isExchanged && !needsEnrolment(site, election)) return undefined
        const { openEnrolment } = await loadEnrolment()
        return openEnrolment(session, election, {
          addresses: site?.enrolment ?? [],
          hasExchange: isExchanged,
          exchange: isExchanged ? exchange : undefined,
        })
      },
      hasServers: site?.enrolment !== undefined,
    },
    voter: () => {
      opened ??= openClient(session, site)
      opened.catch(() => {
        opened = undefined
      })
      return opened
    },
  })
  return session
}

/** Opens the election that a link names, with the voting code filled in. */
function follow(session: VoterSession, hash: string): Promise<void> {
  return session.begin(async () => {
    if (isFromLogIn(hash)) return (await loadEnrolment()).takeLogIn(hash)
    const { id, unclear, code: written = '' } = readLink('vote', hash)
    const parsed = (await loadClient()).parseLetterLink(hash)
    // If the link's code is incomplete, still open the link's election. Copy the incomplete code into the
    // field only if it looks like the start of a voting code, because anybody can put any text in a link.
    const code = /^(?:\w{5,6}-){0,3}\w{0,6}$/.test(written) ? written : ''
    session.memory.typed = parsed.ok ? parsed.value.code : code
    session.memory.isFromLink = session.memory.typed !== ''
    return unclear === undefined ? id : findListed(session, unclear)
  })
}

/** Looks for an id in the public list, so that the nodes do not see the text if it is a voting code. */
async function findListed(session: VoterSession, text: string): Promise<string> {
  const listed = await (await session.voter()).currentElections(1)
  if (listed.some(({ uuid, seriesId }) => uuid === text || seriesId === text)) return text
  throw new PageError('unknown-election', 'the link names none of the current elections')
}

// A server that still sends the headers of an earlier export forbids the style inside the page.
const style = document.querySelector('style')
if (style?.sheet === null) style.after(element('link', { rel: 'stylesheet', href: style.dataset.file ?? '' }))

// This module must not await at its top level (`scripts/build/few-files.ts`).
void openVisit().then((session) => {
  warnBeforeLeaving(session)

  // The voter may scan a letter's QR code while the page is already open in the same window.
  addEventListener('hashchange', () => {
    if (location.hash !== '') void follow(session, takeLink())
  })
  return link === '' ? session.restore() : follow(session, link)
})
