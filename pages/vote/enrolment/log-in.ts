/**
 * The way to the identity provider and back. The key is stored before the voter leaves the page. The voter comes back
 * with a one-time reference behind `#` in the address, for which the desk gives out the token. The token stays in
 * memory, so a page that is closed before a desk has the entry needs a new log-in.
 */
import type { DeskFailure, DeskNotice, HandedIn, PreparedLogIn } from '../../../client/pages.ts'
import type { Key, Keys } from './keys.ts'
import {
  type Arrival,
  clientOf,
  type Desks,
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
        () => undefined,
      ),
    ),
  )
  const own = chooseDesk(
    answers.filter((one) => one !== undefined).filter(({ notice }) => notice.election === election.uuid),
    keyOf(state)?.desk,
  )
  if (own !== undefined) state.desks = own
  // A desk that does not answer could be the one of this election.
  else state.desks = { kind: answers.includes(undefined) ? 'away' : 'none' }
  if (own !== undefined && isOpen(own.notice) && usableKey(state) === undefined)
    try {
      state.prepared = await client.prepareLogIn({ election: election.uuid })
    } catch (error) {
      state.failure = error
    }
  news(state)
}

/**
 * Chooses where the voter logs in, so that one desk cannot keep the voter out: at an open desk, and each time at the
 * next one. The entry goes to all desks that any of them names.
 */
export function chooseDesk(
  desks: readonly { readonly address: string; readonly notice: DeskNotice }[],
  last: string | undefined,
): Extract<Desks, { kind: 'there' }> | undefined {
  const open = desks.filter(({ notice }) => isOpen(notice))
  const next = open[open.findIndex(({ address }) => address === last) + 1] ?? open[0] ?? desks[0]
  return next && { kind: 'there', ...next, all: [...new Set(desks.flatMap(({ notice }) => notice.desks))] }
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

/** Stores the key and leads to the provider. Returns false if the browser stores nothing. */
export async function leave(state: State): Promise<boolean> {
  const { visit, election, keys, desks, prepared } = state
  if (desks.kind !== 'there') return true
  const { address: desk, notice, all } = desks
  const key = usableKey(state) ?? (prepared && newKey(election.uuid, prepared, notice))
  if (key === undefined) return true
  const contested = keyOf(state)?.contested
  if (!keys.keep({ ...key, contested, desk, desks: [...new Set([...key.desks, ...all])] })) return false
  const returnTo = location.origin + location.pathname + location.search
  location.assign((await clientOf(visit)).logInAddress(desk, key.nonce, returnTo, { isByReference: true }))
  return true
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

/** Reads what a desk added to the address of the way back. Returns the election that it is about, if this browser knows it. */
export function readArrival(
  hash: string,
  keys: Keys,
): { readonly election?: string | undefined; readonly arrival: Arrival } {
  const [, name, value = ''] = /^#(log-in(?:-refused|-reference)?)=(.*)$/s.exec(hash) ?? []
  const refused = (code: string, message: string): Arrival => ({
    kind: 'refused',
    code: code as DeskFailure['code'],
    message,
  })
  if (name !== 'log-in' && name !== 'log-in-reference')
    return {
      election: keys.newest()?.election,
      arrival: refused(value, 'the enrolment desk sent the voter back without a log-in'),
    }
  const [nonce = '', reference = ''] = value.split('.')
  const logIn: LogIn = name === 'log-in' ? { token: value } : { reference }
  const key = keys.byNonce(name === 'log-in' ? nonceIn(value) : nonce)
  return key === undefined
    ? { arrival: refused('lost', 'no stored key belongs to this log-in') }
    : { election: key.election, arrival: { kind: 'under-way', ...logIn } }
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
    const { receipts, refusals } = await client.handIn({ entry, token, desks })
    const refusal = gravest({ receipts, refusals }, key)
    if (refusal === undefined) {
      keys.keep({ ...key, receipts })
      state.hasJustEnrolled = true
      return show(undefined)
    }
    const hosts = contestingHosts(refusals)
    if (hosts.length > 0) keys.keep({ ...key, contested: { desk, hosts } })
    const { code, message } = refusal
    show({ kind: 'refused', code, message, token: PASSING.has(code) ? token : undefined })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    show({ kind: 'refused', code: token === undefined ? 'not-logged-in' : 'unreachable', message, token })
  }
}

/** Refusals after which the same log-in can still succeed. */
const PASSING: ReadonlySet<DeskFailure['code']> = new Set(['busy', 'provider-down', 'unreachable'])

/** Refusals of one desk that hold although others gave a receipt: the registrars compare all entries. */
const BINDING: readonly DeskFailure['code'][] = ['log-in-used', 'newer-entry']

/** The hosts of the desks that say that another entry stands. One desk can have many addresses. */
function contestingHosts(refusals: readonly DeskFailure[]): readonly string[] {
  return refusals.filter(({ code }) => BINDING.includes(code)).map(({ desk }) => new URL(desk).host)
}

/**
 * What the voter must know of several refusals: first what only people can put right. Undefined if the entry stands.
 * A desk that knows of another entry after log-ins at two different desks is ignored, or it could keep the voter out.
 */
export function gravest(
  { receipts, refusals }: HandedIn,
  { desk, contested }: Pick<Key, 'desk' | 'contested'>,
): DeskFailure | undefined {
  const hasReceipt = receipts.length > 0
  const liars = contested !== undefined && contested.desk !== desk ? contested.hosts : []
  if (hasReceipt && contestingHosts(refusals).every((host) => liars.includes(host))) return undefined
  const order: readonly DeskFailure['code'][] = hasReceipt
    ? BINDING
    : [
        ...BINDING,
        ...(['not-on-list', 'several-on-list', 'not-open', 'token-invalid', 'ticket-invalid'] as const),
        ...(['other-election', 'malformed', 'not-logged-in', 'receipt-invalid'] as const),
        ...(['busy', 'provider-down', 'unreachable'] as const),
      ]
  for (const code of order) {
    const found = refusals.find((one) => one.code === code)
    if (found !== undefined) return found
  }
  return hasReceipt ? undefined : refusals[0]
}
