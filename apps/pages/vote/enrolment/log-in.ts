/**
 * The way to the identity provider and back. The key is stored before the voter leaves the page. The voter
 * comes back with a one-time reference behind `#` in the address, for which the desk gives out the token. The
 * token stays in memory, so a page that is closed before a desk has the entry needs a new log-in. A key is
 * sent with one log-in only.
 *
 * Of two people with one nonce, the one with the earlier token gets on the roll
 * (`apps/enrolment/standing.ts`). So each way to a desk has a new key, and the other desks learn its nonce
 * only after the second in which the token was made.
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
  news,
  type State,
  usableKey,
} from './state.ts'

/** Asks the desks of the site which one is for this election, and makes a key as soon as voters can enrol. */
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
  // A desk that does not answer could be the one of this election.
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
  news(state)
}

/**
 * Chooses where the voter logs in, so that one desk can neither keep the voter out nor draw all voters: by
 * `lot`, a random whole number, among the open desks that are not `tried`, or else the one that was tried
 * longest ago. The entry goes to all these desks of the site, also to those without a notice, and to no
 * address that only a desk names.
 *
 * Each address counts, whatever registrar its notice names: a desk can copy the signed key from another's
 * notice. While no desk is open, the one that opens first is chosen, so that no desk can make voters come too
 * late.
 */
export function chooseDesk(
  desks: readonly { readonly address: string; readonly notice: DeskNotice | undefined }[],
  tried: readonly string[] = [],
  lot = 0,
): Extract<Desks, { kind: 'there' }> | undefined {
  const there = desks.flatMap(({ address, notice }) => (notice === undefined ? [] : [{ address, notice }]))
  const open = there.filter(({ notice }) => isOpen(notice))
  const untried = open.filter(({ address }) => !tried.includes(address))
  const [oldest] = open.sort((a, b) => tried.indexOf(a.address) - tried.indexOf(b.address))
  const [soonest] = there
    .filter(({ notice }) => Date.now() < notice.opensAt)
    .sort((a, b) => a.notice.opensAt - b.notice.opensAt)
  const over = there.filter(({ notice }) => Date.now() >= notice.opensAt)
  // One desk cannot announce an enrolment that most desks have ended.
  const waiting = 2 * over.length > there.length ? over[0] : soonest
  const next = untried[lot % untried.length] ?? oldest ?? waiting ?? there[0]
  return next && { kind: 'there', ...next, all: desks.map(({ address }) => address) }
}

/**
 * The desks that have had their turn, each once, with `latest` at the end. Older pages stored only the last
 * one.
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

/** Stores a new key and leads to the provider. Returns false if the browser stores nothing. */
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
  // The browser can bring this page back from its history.
  state.prepared = undefined
  // Desks refuse long addresses, and links from newsletters have long queries.
  const language = new URLSearchParams(location.search).get('lang')?.match(/^[\w-]{1,35}$/)?.[0]
  const returnTo = location.origin + location.pathname + (language === undefined ? '' : `?lang=${language}`)
  location.assign((await clientOf(visit)).logInAddress(desk, key.nonce, returnTo, { isByReference: true }))
  return true
}

/**
 * The keys that a desk may have, the newest first. A desk can have stored an entry whose receipt never
 * arrived.
 */
export function sentKeys(key: Key): NonNullable<Key['unconfirmed']> {
  const { code, nonce, entry, receipts, unconfirmed = [] } = key
  const isKnown = unconfirmed.some((one) => one.nonce === nonce)
  if (isKnown || key.isSpent === false || key.letter !== undefined) return unconfirmed
  const all = [{ code, nonce, entry, receipts }, ...unconfirmed]
  // Tries without an answer must not push out a key with a receipt.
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
 * Reads what a desk added to the address of the way back. Returns the election that it is about, if this
 * browser knows it. Any link can have such an address, so a refusal counts only while a log-in is pending.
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

/** The nonce in an ID token (a JSON Web Token, RFC 7519). The desks check the signature. */
function nonceIn(token: string): string {
  try {
    const payload = (token.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/')
    return String((JSON.parse(atob(payload)) as { readonly nonce?: unknown }).nonce)
  } catch {
    return ''
  }
}

/** Hands the entry in at all desks, and keeps their receipts. */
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
      // A desk that lacks this entry can hold an earlier one, and be "most desks" together with a cheating
      // one.
      const earlier = key.unconfirmed?.filter(({ nonce }) => nonce !== key.nonce) ?? []
      const unconfirmed = handed.refusals.length > 0 && earlier.length > 0 ? earlier : undefined
      keys.keep({ ...answered, receipts: handed.receipts, unconfirmed })
      state.hasJustEnrolled = true
      state.named = { nonce: key.nonce, person: handed.enrolledAs }
      return show(undefined)
    }
    keys.keep(spent(answered, handed, doubting))
    const { code, message } = gravest(handed)
    const canPass = handed.refusals.some((one) => PASSING.has(one.code))
    const isFinal = code !== 'unconfirmed' && !PASSING.has(code)
    show({ kind: 'refused', code, message, token: canPass && !isFinal ? token : undefined })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    show({ kind: 'refused', code: token === undefined ? 'not-logged-in' : 'unreachable', message, token })
  }
}

/** Takes back an enrolment that may be in another name. The next log-in goes through another desk. */
export async function enrolAgain(state: State, nonce: string): Promise<void> {
  const key = keyOf(state)
  // The key stays among the unconfirmed ones, in case the voter does not log in again.
  if (key?.nonce === nonce) state.keys.keep({ ...key, receipts: [], unconfirmed: sentKeys(key) })
  await state.visit.begin(state.election.uuid)
}

/**
 * Stores that the key is sent, before any desk sees it. Returns false if it must not be sent with this token:
 * a desk that knows the entry could hand it in ahead of the voter, and then replace it. Another tab may have
 * sent it just now.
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

/** Tokens have their times in whole seconds. After this pause, any new token is later than the voter's. */
const TOKEN_SECOND_MS = 1100

/** Refusals after which the same log-in can still succeed. */
const PASSING: ReadonlySet<DeskFailure['code']> = new Set(['busy', 'provider-down', 'unreachable'])

/** Maximum number of unconfirmed keys that a device keeps. Each costs a request when there is a roll. */
const UNCONFIRMED_MAX = 16

/** The order in which refusals matter to the voter: first what only people can put right. */
const GRAVEST_FIRST: readonly DeskFailure['code'][] = [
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
 * Whether the voter is enrolled: most desks have stored the entry, and no doubt is left. Refusals could keep
 * the voter out, so after a log-in at a second desk they are ignored. If that desk has refused before, it may
 * have drawn the voter there, and only the refusals of desks that have refused before are ignored. A doubt
 * from the desk of the log-in is never ignored: it costs one log-in, because the next one goes through
 * another desk.
 */
function isAccepted(handed: HandedIn, { desk = '', contested }: Key, doubting: readonly string[]): boolean {
  if (!handed.hasMajority) return false
  if (contested === undefined || contested.desk === desk) return doubting.length === 0
  if (doubting.includes(new URL(desk).host)) return false
  const hasRefused = (host: string): boolean => contested.hosts.includes(host)
  return !hasRefused(new URL(desk).host) || doubting.every(hasRefused)
}

/**
 * The key after a hand-in that has failed. `doubting` has the hosts of the desks whose refusals leave it in
 * doubt.
 */
function spent(key: Key, handed: HandedIn, doubting: readonly string[]): Key {
  const { nonce, desk = '', unconfirmed = [], contested } = key
  const { receipts, refusals, hasMajority } = handed
  if (receipts.length === 0) return key
  const earlier = unconfirmed.filter((one) => one.nonce !== nonce)
  const kept = { ...key, unconfirmed: sentKeys({ ...key, receipts, unconfirmed: earlier }) }
  // If most desks refuse, the log-in was bad, and their refusals say nothing against them.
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
 * What the voter must know of a hand-in that has failed. Against a receipt, only a reason of most desks is
 * believed.
 */
function gravest({ receipts, refusals, needed }: HandedIn): Reason {
  for (const code of GRAVEST_FIRST) {
    const found = refusals.filter((one) => one.code === code)
    if (receipts.length === 0 ? found.length > 0 : found.length >= needed && !PASSING.has(code))
      return found[0]!
  }
  if (receipts.length === 0 && refusals[0] !== undefined) return refusals[0]
  return { code: 'unconfirmed', message: refusals.map(({ desk, code }) => `${desk} ${code}`).join(', ') }
}
