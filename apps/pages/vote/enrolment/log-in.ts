/**
 * Sends the voter to the identity provider, and handles the return. The key is stored before the voter leaves
 * the page. The voter comes back with a one-time reference after `#` in the address. The enrolment desk gives
 * the page the log-in's token in return for that reference. The token is kept only in memory, so the voter
 * must log in again if the page closes before a desk has the entry. A key is sent with only one log-in.
 *
 * If two people use the same nonce, the person with the earlier token gets on the roll
 * (`apps/enrolment/evidence/standing.ts`). So each log-in uses a new key with a new nonce. The page also
 * waits a second before it sends the entry, so that a desk that copies the nonce can only get a later token.
 */
import type { DeskFailure, DeskNotice, HandedIn, PreparedLogIn } from '../../../../client/pages.ts'
import type { Key, Keys } from './keys.ts'
import {
  type Arrival,
  clientOf,
  type Desks,
  isEnrolled,
  keyOf,
  type LogIn,
  redrawStart,
  type State,
  usableKey,
} from './state.ts'

/** Asks the site's desks which of them serve this election, and makes a key if enrolment is open. */
export async function askDesks(state: State): Promise<void> {
  const { visit, election, addresses } = state
  state.desks = { kind: 'asking' }
  state.failure = undefined
  const client = await clientOf(visit)
  const answers = await Promise.all(
    addresses.map((address) =>
      client.readDesk(address).then(
        (notice) => ({ address, notice }),
        () => ({ address, notice: undefined }),
      ),
    ),
  )
  const own = chooseDesk(
    answers.filter(({ notice }) => notice === undefined || notice.election === election.uuid),
    triedWith(keyOf(state)),
    crypto.getRandomValues(new Uint32Array(1))[0]!,
  )
  if (own !== undefined) state.desks = own
  // Report `away` instead of `none` if a desk has not answered, because that desk may serve this election.
  else state.desks = { kind: answers.some(({ notice }) => notice === undefined) ? 'away' : 'none' }
  if (own !== undefined && isOpen(own.notice) && state.prepared === undefined)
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
 * Chooses the enrolment desk for the log-in, so that no single desk can keep a voter out or attract all
 * voters. The random whole number `lot` picks one of the open desks that are not in `tried`. If all open
 * desks were tried, picks the one that was tried longest ago. The entry will go to all `desks`, including
 * those that have not answered. It never goes to further addresses from a desk's notice.
 *
 * Each address counts as a separate desk. The registrar named in a notice is ignored, because a desk can copy
 * the signed key from another desk's notice. If no desk is open, picks the desk that opens first, so that no
 * desk can make voters miss the enrolment by announcing a late opening.
 */
export function chooseDesk(
  desks: readonly { readonly address: string; readonly notice: DeskNotice | undefined }[],
  tried: readonly string[] = [],
  lot = 0,
): Extract<Desks, { kind: 'there' }> | undefined {
  const answering = desks.flatMap(({ address, notice }) =>
    notice === undefined ? [] : [{ address, notice }],
  )
  const open = answering.filter(({ notice }) => isOpen(notice))
  const untried = open.filter(({ address }) => !tried.includes(address))
  const [oldest] = open.sort((a, b) => tried.indexOf(a.address) - tried.indexOf(b.address))
  const [soonest] = answering
    .filter(({ notice }) => Date.now() < notice.opensAt)
    .sort((a, b) => a.notice.opensAt - b.notice.opensAt)
  const over = answering.filter(({ notice }) => Date.now() >= notice.opensAt)
  // If most desks have closed, ignore a desk that announces a later opening.
  const waiting = 2 * over.length > answering.length ? over[0] : soonest
  const next = untried[lot % untried.length] ?? oldest ?? waiting ?? answering[0]
  return next && { kind: 'there', ...next, all: desks.map(({ address }) => address) }
}

/**
 * Returns the enrolment desks that were tried, without duplicates and with `latest` at the end. Earlier
 * releases stored only the last desk.
 */
function triedWith(key: Key | undefined, latest: readonly string[] = []): readonly string[] {
  const all = [...(key?.tried ?? (key?.desk === undefined ? [] : [key.desk])), ...latest]
  return all.filter((desk, place) => all.lastIndexOf(desk) === place)
}

/** Whether voters can log in now, by the clock of the device. */
export function isOpen({
  opensAt,
  closesAt,
}: {
  readonly opensAt: number
  readonly closesAt: number
}): boolean {
  return opensAt <= Date.now() && Date.now() < closesAt
}

/** Stores a new key and sends the voter to the identity provider. Returns false if storing fails. */
export async function leave(state: State): Promise<boolean> {
  const { visit, election, keys, desks, prepared } = state
  if (desks.kind !== 'there') return true
  const { address: desk, notice, all } = desks
  const before = keyOf(state)
  // Another tab may have enrolled since this page was drawn.
  const isDone = isEnrolled(before) && state.isVoid !== true
  if (prepared === undefined || isDone) return askDesks(state).then(() => true)
  const key = newKey(election.uuid, prepared, notice)
  const sent = before === undefined ? [] : sentKeys(before)
  const unconfirmed = sent.length === 0 ? undefined : sent
  const contested = before?.contested
  const tried = triedWith(before, [desk])
  if (!keys.keep({ ...key, contested, tried, unconfirmed, isSpent: false, desk, desks: all })) return false
  // Discard the prepared key. The browser can restore this page from its history, and the key must not be
  // used for a second log-in.
  state.prepared = undefined
  // Keep only the parameter `lang` in the return address. Enrolment desks refuse long addresses, and links
  // from newsletters have long queries.
  const language = new URLSearchParams(location.search).get('lang')?.match(/^[\w-]{1,35}$/)?.[0]
  const returnTo = location.origin + location.pathname + (language === undefined ? '' : `?lang=${language}`)
  location.assign((await clientOf(visit)).logInAddress(desk, key.nonce, returnTo, { isByReference: true }))
  return true
}

/**
 * Returns the keys that an enrolment desk may have stored, newest first. This includes keys without a
 * receipt, because a receipt can get lost.
 */
export function sentKeys(key: Key): NonNullable<Key['unconfirmed']> {
  const { code, nonce, entry, receipts, unconfirmed = [] } = key
  const isKnown = unconfirmed.some((one) => one.nonce === nonce)
  if (isKnown || key.isSpent === false || key.letter !== undefined) return unconfirmed
  const all = [{ code, nonce, entry, receipts }, ...unconfirmed]
  // If there are too many keys, prefer to drop the oldest one without a receipt.
  const dropped = all.findLast((one) => one.receipts.length === 0 && one !== all[0]) ?? all.at(-1)
  return all.length > UNCONFIRMED_MAX ? all.filter((one) => one !== dropped) : all
}

function newKey(election: string, { credential, ...rest }: PreparedLogIn, { contact }: DeskNotice): Key {
  return {
    ...rest,
    election,
    code: credential,
    desks: [],
    receipts: [],
    ...(contact !== undefined && { contact }),
  }
}

/**
 * Reads the result of a log-in, which an enrolment desk has added to the return address. Also returns the
 * election, if this browser knows it. A refusal in the address is ignored unless a log-in is pending, because
 * anybody can forge such an address.
 */
export function readArrival(
  hash: string,
  keys: Keys,
): { readonly election?: string | undefined; readonly arrival?: Arrival } {
  const [, name, value = ''] = /^#(log-in(?:-refused|-reference)?)=(.*)$/s.exec(hash) ?? []
  const refused = (code: string, message: string): Arrival => ({
    kind: 'refused',
    code: code as DeskFailure['code'],
    message,
  })
  const newest = keys.newest()
  const hasEnrolled: boolean = isEnrolled(keys.newest())
  if (name !== 'log-in' && name !== 'log-in-reference') {
    if (newest === undefined || newest.isSpent === true || hasEnrolled) return {}
    return {
      election: newest.election,
      arrival: refused(value, 'the enrolment desk sent the voter back without a log-in'),
    }
  }
  const [nonce = '', reference = ''] = value.split('.')
  const logIn: LogIn = name === 'log-in' ? { token: value } : { reference }
  const key = keys.byNonce(name === 'log-in' ? nonceIn(value) : nonce)
  if (key !== undefined) return { election: key.election, arrival: { kind: 'under-way', ...logIn } }
  return hasEnrolled ? {} : { arrival: refused('lost', 'no stored key belongs to this log-in') }
}

/** Returns the nonce of an ID token (a JSON Web Token, RFC 7519). The desks check the signature. */
function nonceIn(token: string): string {
  try {
    const payload = (token.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/')
    return String((JSON.parse(atob(payload)) as { readonly nonce?: unknown }).nonce)
  } catch {
    return ''
  }
}

/** Sends the entry to all enrolment desks, and stores their receipts. */
export async function handIn(state: State, logIn: LogIn): Promise<void> {
  const { visit, keys } = state
  const key = keyOf(state)
  if (key === undefined) return
  const show = (arrival: Arrival | undefined): void => {
    state.arrival = arrival
    visit.replace({ name: 'enrolment', view: arrival === undefined ? 'key' : 'log-in' })
  }
  show({ kind: 'under-way', ...logIn })
  const { entry, desks, desk = '' } = key
  let token = 'token' in logIn ? logIn.token : undefined
  try {
    const client = await clientOf(visit)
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
    const doubting = client.doubtsIn(handed, desk).map((one) => new URL(one.desk).host)
    if (isAccepted(handed, key, doubting)) {
      // If a desk refused the entry, keep this device's earlier keys. The refusing desk may hold the entry of
      // an earlier key. Together with a cheating desk, it could get that earlier key onto the roll.
      const earlier = key.unconfirmed?.filter(({ nonce }) => nonce !== key.nonce) ?? []
      const unconfirmed = handed.refusals.length > 0 && earlier.length > 0 ? earlier : undefined
      keys.keep({ ...answered, receipts: handed.receipts, unconfirmed })
      state.hasJustEnrolled = true
      state.named = { nonce: key.nonce, person: handed.enrolledAs }
      return show(undefined)
    }
    keys.keep(keyAfterFailure(answered, handed, doubting))
    const { code, message } = mainReason(handed)
    const canRetry = handed.refusals.some((one) => TEMPORARY.has(one.code))
    const isFinal = code !== 'unconfirmed' && !TEMPORARY.has(code)
    show({ kind: 'refused', code, message, token: canRetry && !isFinal ? token : undefined })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    show({ kind: 'refused', code: token === undefined ? 'not-logged-in' : 'unreachable', message, token })
  }
}

/** Discards an enrolment that may be in another person's name. The next log-in uses another desk. */
export async function enrolAgain(state: State, nonce: string): Promise<void> {
  const key = keyOf(state)
  // Keep the key in `unconfirmed`, because it may still get on the roll if the voter does not log in again.
  if (key?.nonce === nonce) state.keys.keep({ ...key, receipts: [], unconfirmed: sentKeys(key) })
  await state.visit.begin(state.election.uuid)
}

/**
 * Marks the key as sent, before any enrolment desk sees it. Returns false if the key was already sent with
 * another token, perhaps by another tab. Sending the key again is unsafe. A desk that already knows the entry
 * could submit it with an earlier token than the voter's, and later replace it.
 */
function markAsSent(state: State, nonce: string, token: string): boolean {
  if (keyOf(state)?.nonce !== nonce) return false
  if (state.sent?.nonce === nonce) return state.sent.token === token
  const key = usableKey(state)
  if (key === undefined || isEnrolled(keyOf(state))) return false
  state.keys.keep({ ...key, isSpent: true, isUnanswered: true })
  if (keyOf(state)?.isSpent !== true) return false
  state.sent = { nonce, token }
  return true
}

/**
 * How long to wait before sending the entry, so that any token issued afterwards has a later time than the
 * voter's token. Tokens state their time in whole seconds.
 */
const TOKEN_SECOND_MS = 1100

/** Refusals after which the same log-in can still succeed. */
const TEMPORARY: ReadonlySet<DeskFailure['code']> = new Set(['busy', 'provider-down', 'unreachable'])

/**
 * Maximum number of keys in `Key.unconfirmed`. The page needs one request for each key to look for it on the
 * roll.
 */
const UNCONFIRMED_MAX = 16

/**
 * The refusal codes, most important for the voter first. Refusals for which the voter must contact somebody
 * come before technical failures.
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
 * Whether the voter is enrolled: most enrolment desks have stored the entry, and no desk's refusal casts
 * doubt on it. `doubting` lists the hosts of the desks whose refusals cast such doubt (see `doubtsIn`).
 *
 * A cheating desk could keep the voter out by always refusing. So doubts are ignored once the voter has
 * logged in again through a second desk. There are two exceptions.
 *
 * First, the second desk may itself have refused an earlier entry, to make the voter log in through it. In
 * that case, only the doubts of desks that have refused before are ignored.
 *
 * Second, a doubt of the desk that handled the current log-in is never ignored. That desk can force only one
 * more log-in, because the next log-in uses another desk.
 */
function isAccepted(handed: HandedIn, { desk = '', contested }: Key, doubting: readonly string[]): boolean {
  if (!handed.hasMajority) return false
  if (contested === undefined || contested.desk === desk) return doubting.length === 0
  if (doubting.includes(new URL(desk).host)) return false
  const hasRefused = (host: string): boolean => contested.hosts.includes(host)
  return !hasRefused(new URL(desk).host) || doubting.every(hasRefused)
}

/**
 * Returns the key to store after enrolling has failed. `doubting` lists the hosts of the desks whose refusals
 * cast doubt on the entry.
 */
function keyAfterFailure(key: Key, handed: HandedIn, doubting: readonly string[]): Key {
  const { nonce, desk = '', unconfirmed = [], contested } = key
  const { receipts, refusals, hasMajority } = handed
  if (receipts.length === 0) return key
  const earlier = unconfirmed.filter((one) => one.nonce !== nonce)
  const kept = { ...key, unconfirmed: sentKeys({ ...key, receipts, unconfirmed: earlier }) }
  // If most desks refuse, the log-in itself was bad, so do not mark the refusing desks as suspect.
  if (!hasMajority) return kept
  const hosts = [...new Set([...(contested?.hosts ?? []), ...doubting])]
  const tried = triedWith(key, [...refusals.map((one) => one.desk), desk])
  return { ...kept, contested: { desk, hosts }, tried }
}

interface Reason {
  readonly code: DeskFailure['code'] | 'unconfirmed'
  readonly message: string
}

/**
 * Picks the reason to show when enrolling has failed. If any desk gave a receipt, a refusal is shown only if
 * most desks give the same one.
 */
function mainReason({ receipts, refusals, needed }: HandedIn): Reason {
  for (const code of REFUSALS_BY_PRIORITY) {
    const found = refusals.filter((one) => one.code === code)
    if (receipts.length === 0 ? found.length > 0 : found.length >= needed && !TEMPORARY.has(code))
      return found[0]!
  }
  if (receipts.length === 0 && refusals[0] !== undefined) return refusals[0]
  return { code: 'unconfirmed', message: refusals.map(({ desk, code }) => `${desk} ${code}`).join(', ') }
}
