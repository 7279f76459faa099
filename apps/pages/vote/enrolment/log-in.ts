/**
 * Sends the voter to the identity provider, and handles the voter's return. The key is stored before the
 * voter leaves the page. The voter comes back with a one-time reference in the URL fragment. The page sends
 * that reference to the enrolment server and gets the log-in token in return. The token is kept only in
 * memory, so the voter must log in again if the page closes before any server has the entry. A key is never
 * sent with more than one log-in.
 *
 * If two people use the same nonce, the person with the earlier token gets on the roll
 * (`apps/enrolment/evidence/conflicts.ts`). Each log-in therefore uses a new key with a new nonce. The page
 * also waits a second before it sends the entry. If a server then copies the nonce, any token that it gets
 * will be later than the voter's.
 */

import { warningsIn } from '../../../../client/enrolment/receipts.ts'
import { TOKEN_SECOND_MS } from '../../../../client/limits.ts'
import type { DeskFailure, DeskNotice, HandedIn } from '../../../../client/pages.ts'
import { mapAsync, sortBy, unique, without } from '../../../../core/base/lists.ts'
import { reasonOf } from '../../../../core/base/text.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import { pageAddress } from '../screens/parts.ts'
import { requestPersistence, type VoterKey, type VoterKeyStore } from './keys.ts'
import {
  type EnrolmentState,
  findUsableKey,
  isEnrolled,
  keyOf,
  type LogInReturn,
  type LogInToken,
  loadClient,
  redrawStart,
  type ServersState,
} from './state.ts'

/**
 * Asks the site's enrolment servers whether they serve this election, and makes a key if enrolment is open.
 */
export async function queryServers(state: EnrolmentState): Promise<void> {
  const { session, election, addresses } = state
  state.desks = { kind: 'asking' }
  state.failure = undefined

  const client = await loadClient(session)
  const answers = await mapAsync(addresses, async (address) => ({
    address,
    notice: await client.readDesk(address).catch(ignoreError),
  }))

  const chosen = chooseServer(
    answers.filter(({ notice }) => notice === undefined || notice.election === election.uuid),
    listTried(keyOf(state)),
    crypto.getRandomValues(new Uint32Array(1))[0]!,
  )
  if (chosen !== undefined) state.desks = chosen
  // Report `away` instead of `none` if a server has not answered, because that server may serve this
  // election.
  else state.desks = { kind: answers.some(({ notice }) => notice === undefined) ? 'away' : 'none' }

  // If voters choose a ballot paper, the key is made after that choice.
  const hasChoice = choicesIn(election.series).length > 0
  if (chosen !== undefined && isOpen(chosen.notice) && state.prepared === undefined && !hasChoice)
    try {
      state.prepared = await client.prepareLogIn({
        election: election.uuid,
        earlierEntry: keyOf(state)?.entry,
      })
    } catch (error) {
      state.failure = error
    }
  redrawStart(state)
}

/**
 * Chooses the enrolment server for the log-in, in such a way that no single server can lock a voter out or
 * attract all voters:
 * - `lot`, a random integer, selects one of the open servers that are not in `tried`.
 * - If all open servers have been tried, picks the server that was tried longest ago.
 * - If no server is open, picks the server that opens first. This way, no server can make voters miss the
 *   enrolment by announcing a late opening.
 *
 * The entry will be sent to all `desks`, including those that have not answered. It is never sent to
 * additional addresses that a server lists in its notice (the information that the server publishes about
 * itself).
 *
 * Each address counts as a separate server. The registrar named in a notice is ignored, because a server can
 * copy the signed key from another server's notice.
 */
export function chooseServer(
  desks: readonly { readonly address: string; readonly notice: DeskNotice | undefined }[],
  tried: readonly string[] = [],
  lot = 0,
): Extract<ServersState, { kind: 'there' }> | undefined {
  const answering = desks.flatMap(({ address, notice }) =>
    notice === undefined ? [] : [{ address, notice }],
  )

  const open = answering.filter(({ notice }) => isOpen(notice))
  const untried = open.filter(({ address }) => !tried.includes(address))
  const [oldest] = open.sort((a, b) => tried.indexOf(a.address) - tried.indexOf(b.address))
  const [soonest] = sortBy(
    answering.filter(({ notice }) => opensLater(notice)),
    ({ notice }) => notice.opensAt,
  )
  const over = answering.filter(({ notice }) => !opensLater(notice))
  // If most servers have closed, ignore a server that announces a later opening.
  const waiting = 2 * over.length > answering.length ? over[0] : soonest

  const next = untried[lot % untried.length] ?? oldest ?? waiting ?? answering[0]
  return next && { kind: 'there', ...next, all: desks.map(({ address }) => address) }
}

/**
 * Returns the enrolment servers that have been tried, without duplicates and with `latest` at the end. Falls
 * back to `key.desk`, because earlier releases stored only the last server.
 */
function listTried(key: VoterKey | undefined, latest: readonly string[] = []): readonly string[] {
  const servers = [...(key?.tried ?? (key?.desk === undefined ? [] : [key.desk])), ...latest]
  return servers.filter((desk, index) => servers.lastIndexOf(desk) === index)
}

/**
 * Whether voters can log in, by the server's own clock. The device's clock counts only for an older server.
 */
export function isOpen({ opensAt, closesAt, time = Date.now() }: DeskNotice): boolean {
  return opensAt <= time && time < closesAt
}

/** Whether enrolment has not begun, by the same clock as in {@link isOpen}. */
export function opensLater({ opensAt, time = Date.now() }: DeskNotice): boolean {
  return time < opensAt
}

/** Stores a new key and sends the voter to the identity provider. Returns false if storing fails. */
export async function leaveForLogIn(state: EnrolmentState): Promise<boolean> {
  const { session, election, keys, desks, prepared } = state
  if (desks.kind !== 'there') return true

  const { address: desk, notice, all } = desks
  const before = keyOf(state)
  // The voter might have enrolled in another tab since this page was drawn.
  const isDone = isEnrolled(before) && state.isVoid !== true && state.isChanging !== true
  if (isDone && prepared?.paper !== undefined) return session.begin(election.uuid).then(() => true)
  if (prepared === undefined || isDone) return queryServers(state).then(() => true)

  const { credential: code, ...logIn } = prepared
  const key = { ...logIn, election: election.uuid, code, desks: all, receipts: [], contact: notice.contact }
  const sent = before === undefined ? [] : listSentKeys(before)
  const unconfirmed = sent.length === 0 ? undefined : sent
  const contested = before?.contested
  const tried = listTried(before, [desk])
  if (!keys.keep({ ...key, contested, tried, unconfirmed, isSpent: false, desk })) return false

  // Discard the prepared key. The browser can restore this page from its history, and the key must not be
  // used for a second log-in.
  state.prepared = undefined
  // Keep only the `lang` parameter in the return URL. Enrolment servers refuse long URLs, and links from
  // newsletters have long query strings.
  const language = new URLSearchParams(location.search).get('lang')?.match(/^[\w-]{1,35}$/)?.[0]
  const returnTo = pageAddress() + (language === undefined ? '' : `?lang=${language}`)
  location.assign((await loadClient(session)).logInAddress(desk, key.nonce, returnTo))
  return true
}

/**
 * Returns the keys that an enrolment server may have stored, newest first. This includes keys without a
 * receipt, because a receipt can get lost.
 */
export function listSentKeys(key: VoterKey): NonNullable<VoterKey['unconfirmed']> {
  const { code, nonce, entry, receipts, unconfirmed = [] } = key
  const isKnown = unconfirmed.some((sent) => sent.nonce === nonce)
  if (isKnown || key.isSpent === false || key.letter !== undefined) return unconfirmed

  const keys = [{ code, nonce, entry, receipts }, ...unconfirmed]
  // If there are too many keys, prefer to drop the oldest one without a receipt.
  const dropped = keys.findLast((sent) => sent.receipts.length === 0 && sent !== keys[0]) ?? keys.at(-1)
  return keys.length > UNCONFIRMED_MAX ? without(keys, [dropped]) : keys
}

/**
 * Reads the result of a log-in, which an enrolment server has added to the return URL. Also returns the
 * election, if this browser knows which one the log-in is for. A refusal in the URL is ignored unless a
 * log-in is pending, because anybody can forge such a URL.
 */
export function readArrival(
  hash: string,
  keys: VoterKeyStore,
): { readonly election?: string | undefined; readonly arrival?: LogInReturn } {
  const [, name, value = ''] = /^#(log-in-refused|log-in-reference)=(.*)$/s.exec(hash) ?? []
  const refused = (code: string, message: string): LogInReturn => ({
    kind: 'refused',
    code: code as DeskFailure['code'],
    message,
  })

  const newest = keys.newest()
  const hasEnrolled: boolean = isEnrolled(keys.newest())
  if (name !== 'log-in-reference') {
    if (newest === undefined || newest.isSpent === true || hasEnrolled) return {}
    return {
      election: newest.election,
      arrival: refused(value, 'the enrolment server sent the voter back without a log-in'),
    }
  }

  const [nonce = '', reference = ''] = value.split('.')
  const key = keys.byNonce(nonce)
  if (key !== undefined) return { election: key.election, arrival: { kind: 'under-way', reference } }
  return hasEnrolled ? {} : { arrival: refused('lost', 'no stored key belongs to this log-in') }
}

/** Sends the entry to all enrolment servers, and stores their receipts. */
export async function handIn(state: EnrolmentState, logIn: LogInToken): Promise<void> {
  const { session, keys } = state
  const key = keyOf(state)
  if (key === undefined) return
  const show = (arrival: LogInReturn | undefined): void => {
    state.arrival = arrival
    session.replace({ name: 'enrolment', view: arrival === undefined ? 'save' : 'log-in' })
  }
  show({ kind: 'under-way', ...logIn })

  const { entry, desks, desk = '' } = key
  let token = 'token' in logIn ? logIn.token : undefined
  try {
    const client = await loadClient(session)
    token = 'token' in logIn ? logIn.token : await client.takeToken({ desk, reference: logIn.reference })
    await state.pause(TOKEN_SECOND_MS)

    if (!markAsSent(state, key.nonce, token))
      return show({
        kind: 'refused',
        code: 'not-logged-in',
        message: 'the key cannot be sent with this log-in',
      })

    const handed = await client.handIn({ entry, token, desks })
    const answered = { ...key, isSpent: true, isUnanswered: undefined }
    const doubting = warningsIn(handed, desk).map((refusal) => new URL(refusal.desk).host)

    if (isAccepted(handed, key, doubting)) {
      // If a server refused the entry, keep this device's earlier keys. That server might hold the entry for
      // one of them. If a cheating server backs the same entry, the earlier key could end up on the roll.
      const earlier = key.unconfirmed?.filter(({ nonce }) => nonce !== key.nonce) ?? []
      const unconfirmed = handed.refusals.length > 0 && earlier.length > 0 ? earlier : undefined
      keys.keep({ ...answered, receipts: handed.receipts, unconfirmed })
      requestPersistence()
      state.hasJustEnrolled = true
      state.named = { nonce: key.nonce, person: handed.enrolledAs }
      return show(undefined)
    }

    keys.keep(updateFailedKey(answered, handed, doubting))
    const { code, message } = chooseReason(handed)
    const canRetry = handed.refusals.some((refusal) => TEMPORARY.has(refusal.code))
    const isFinal = code !== 'unconfirmed' && !TEMPORARY.has(code)
    show({ kind: 'refused', code, message, token: canRetry && !isFinal ? token : undefined })
  } catch (error) {
    const message = reasonOf(error)
    show({ kind: 'refused', code: token === undefined ? 'not-logged-in' : 'unreachable', message, token })
  }
}

/**
 * Discards an enrolment that might have been made in another person's name. The next log-in uses a different
 * enrolment server.
 */
export async function enrolAgain(state: EnrolmentState, nonce: string): Promise<void> {
  const key = keyOf(state)
  // Keep the key in `unconfirmed`, because it may still get on the roll if the voter does not log in again.
  if (key?.nonce === nonce) state.keys.keep({ ...key, receipts: [], unconfirmed: listSentKeys(key) })
  await state.session.begin(state.election.uuid)
}

/**
 * Marks the key as sent, before any enrolment server sees it. Returns false if the key was already sent with
 * another token, perhaps by another tab.
 *
 * Sending a key with a second token is unsafe, because a server might already know the entry. That server
 * could submit the entry with a token that is older than the voter's, and replace the entry later.
 */
function markAsSent(state: EnrolmentState, nonce: string, token: string): boolean {
  if (keyOf(state)?.nonce !== nonce) return false
  if (state.sent?.nonce === nonce) return state.sent.token === token

  const key = findUsableKey(state)
  if (key === undefined || isEnrolled(keyOf(state))) return false

  state.keys.keep({ ...key, isSpent: true, isUnanswered: true })
  if (keyOf(state)?.isSpent !== true) return false
  state.sent = { nonce, token }
  return true
}

/** Refusals after which the same log-in can still succeed. */
const TEMPORARY: ReadonlySet<DeskFailure['code']> = new Set(['busy', 'provider-down', 'unreachable'])

/**
 * Maximum number of keys in `VoterKey.unconfirmed`. Looking for these keys on the roll takes one request per
 * key.
 */
const UNCONFIRMED_MAX = 16

/**
 * The refusal codes, ordered from most to least important for the voter. Refusals that require the voter to
 * contact somebody come before technical failures.
 */
const REFUSALS_BY_PRIORITY: readonly DeskFailure['code'][] = [
  'log-in-used',
  'newer-entry',
  'not-on-list',
  'several-on-list',
  'not-open',
  'token-invalid',
  'ticket-invalid',
  'other-election',
  'malformed',
  'not-logged-in',
  'receipt-invalid',
  'busy',
  'provider-down',
  'unreachable',
]

/**
 * Whether the voter is enrolled. This requires that a majority of the enrolment servers have stored the
 * entry, and that no server has given a suspicious refusal, which is one that casts doubt on the entry (see
 * `warningsIn`). `doubting` lists the hosts of the servers that gave a suspicious refusal.
 *
 * A cheating server could lock the voter out by always refusing. Suspicious refusals are therefore ignored
 * once the voter has logged in again through a second server. There are two exceptions:
 * - The second server might itself have refused an earlier entry, as a trick to attract the voter's next
 *   log-in. If it did refuse one, a suspicious refusal is ignored only if it comes from a server that has
 *   refused before.
 * - A suspicious refusal is never ignored if it comes from the server that handled the current log-in. That
 *   server can force only one more log-in, because the next log-in uses another server.
 */
function isAccepted(
  handed: HandedIn,
  { desk = '', contested }: VoterKey,
  doubting: readonly string[],
): boolean {
  if (!handed.hasMajority) return false
  if (contested === undefined || contested.desk === desk) return doubting.length === 0
  if (doubting.includes(new URL(desk).host)) return false
  const hasRefused = (host: string): boolean => contested.hosts.includes(host)
  return !hasRefused(new URL(desk).host) || doubting.every(hasRefused)
}

/**
 * Returns the key to store after enrolling has failed. `doubting` lists the hosts of the servers whose
 * refusals cast doubt on the entry.
 */
function updateFailedKey(key: VoterKey, handed: HandedIn, doubting: readonly string[]): VoterKey {
  const { nonce, desk = '', unconfirmed = [], contested } = key
  const { receipts, refusals, hasMajority } = handed
  if (receipts.length === 0) return key

  const earlier = unconfirmed.filter((sent) => sent.nonce !== nonce)
  const updated = { ...key, unconfirmed: listSentKeys({ ...key, receipts, unconfirmed: earlier }) }
  // If most servers refuse, the log-in itself was bad, so do not mark the refusing servers as suspect.
  if (!hasMajority) return updated

  const hosts = unique([...(contested?.hosts ?? []), ...doubting])
  const tried = listTried(key, [...refusals.map((refusal) => refusal.desk), desk])
  return { ...updated, contested: { desk, hosts }, tried }
}

interface Reason {
  readonly code: DeskFailure['code'] | 'unconfirmed'
  readonly message: string
}

/**
 * Picks the reason to show when enrolling has failed. If any server gave a receipt, a refusal is shown only
 * if a majority of the servers gave that same refusal.
 */
function chooseReason({ receipts, refusals, needed }: HandedIn): Reason {
  for (const code of REFUSALS_BY_PRIORITY) {
    const matching = refusals.filter((refusal) => refusal.code === code)
    if (receipts.length === 0 ? matching.length > 0 : matching.length >= needed && !TEMPORARY.has(code))
      return matching[0]!
  }
  if (receipts.length === 0 && refusals[0] !== undefined) return refusals[0]
  return { code: 'unconfirmed', message: refusals.map(({ desk, code }) => `${desk} ${code}`).join(', ') }
}
