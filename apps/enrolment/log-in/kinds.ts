/** Says what each identity provider that `provider.kind` can name needs, and which settings cannot work. */

import { includesAny } from '../../../core/base/lists.ts'
import type { AuthenticationSettings } from './authentication.ts'

export const KINDS = [
  'entra',
  'keycloak',
  'glewlwyd',
  'google',
  'franceconnect',
  'digital-authentication-app',
] as const
export const OMISSIONS = ['pkce', 'max_age', 'prompt', 'claims'] as const

export type ProviderKind = (typeof KINDS)[number]

/** How an enrolment server asks its provider. */
export interface RequestSettings extends AuthenticationSettings {
  readonly scopes: readonly string[]
  readonly acr: readonly string[]
  /** The parameter `acr_values` if `acr` is empty. Unlike `acr`, it demands nothing of the token. */
  readonly acrValues?: string
  /** The parts of a log-in request that the provider refuses. */
  readonly omit?: readonly (typeof OMISSIONS)[number][]
  /** The parameter `prompt`. By default it is sent only in place of `max_age`, as `login`. */
  readonly prompt?: string
  /** Whether the person's claims come from the signed answer of the provider's userinfo address. */
  readonly signedUserinfo?: boolean
}

const DEFAULTS: Readonly<Record<ProviderKind, Partial<RequestSettings>>> = {
  entra: { authentication: 'client_secret_post' },
  keycloak: {},
  glewlwyd: { authentication: 'client_secret_post', scopes: [], omit: ['max_age'] },
  google: { authentication: 'client_secret_post', omit: ['max_age'], prompt: 'select_account' },
  franceconnect: {
    authentication: 'client_secret_post',
    scopes: ['given_name', 'family_name', 'birthdate', 'birthplace', 'birthcountry'],
    acr: ['eidas1'],
    omit: ['pkce', 'max_age', 'claims'],
    prompt: 'login consent',
    signedUserinfo: true,
  },
  'digital-authentication-app': {
    authentication: 'private_key_jwt',
    scopes: [],
    // As in the app's reference: a log-in with the card, which is looked up in the list of revoked cards.
    acrValues: 'aal3 crl',
    omit: ['max_age', 'prompt', 'claims'],
  },
}

/** Returns the settings that apply unless the registrar writes others. */
export function defaultsOf(kind: ProviderKind | undefined): RequestSettings {
  return { scopes: ['openid', 'profile', 'email'], acr: [], ...(kind && DEFAULTS[kind]) }
}

/** What is lost with `provider.acceptsSessions`. */
export const SESSIONS_RISK: string =
  'tokens do not show a new log-in. While a person is logged in at the provider, the next user of that ' +
  "browser, or a cheating server whose link the person opens, can enrol in the person's name and replace " +
  'an earlier entry'

/** Why the tokens of some providers cannot show a new log-in. */
export const ONLY_SESSIONS: Readonly<Partial<Record<ProviderKind, string>>> = {
  glewlwyd: 'glewlwyd 2.7 gives 0 as the time of every log-in',
  google: 'Google cannot be asked for a new log-in',
  franceconnect: 'FranceConnect can reuse a session for half an hour',
}

const HOSTS: readonly (readonly [RegExp, ProviderKind])[] = [
  [/^login\.microsoftonline\.com$/, 'entra'],
  [/^accounts\.google\.com$/, 'google'],
  [/\.(franceconnect\.gouv|dev-franceconnect)\.fr$/, 'franceconnect'],
  [/^(sb-)?auth-and-sign\.go\.jp$/, 'digital-authentication-app'],
]

/** The settings that say which provider it is, and what it guarantees. */
interface KnownProvider {
  readonly kind?: ProviderKind
  readonly issuer: string
  readonly assignsNames?: boolean
}

/** The claims that Keycloak's default user profile lets each user edit. */
const NAMES = ['name', 'given_name', 'family_name']
/** The claims that no two accounts of a realm share. */
const UNIQUE = ['sub', 'email', 'preferred_username']

/** Returns how an account can pass as another voter with these claims, or undefined if no way is known. */
export function findImposture(
  { kind, issuer, assignsNames }: KnownProvider,
  claims: readonly string[],
): string | undefined {
  const isKeycloak = kind === undefined ? /\/realms\/[^/]+\/?$/.test(issuer) : kind === 'keycloak'
  const usesAny = (candidates: readonly string[]): boolean => includesAny(candidates, claims)
  if (!isKeycloak || assignsNames === true || !usesAny(NAMES) || usesAny(UNIQUE)) return undefined

  return (
    'by default, users of Keycloak can change their own names, and so enrol as another voter; name sub or ' +
    'email under person, or let only administrators edit firstName and lastName (Realm settings, ' +
    'User profile) and set provider.assignsNames: true'
  )
}

/** Returns why this provider and these claims do not fit together, or undefined if no reason is known. */
export function findObstacle({ kind, issuer }: KnownProvider, claims: readonly string[]): string | undefined {
  const needed = HOSTS.find(([host]) => host.test(new URL(issuer).hostname))?.[1] ?? kind
  if (needed !== kind)
    return `this provider needs its own settings; set provider.kind: ${needed} at all servers`

  if (kind === 'entra' && claims.includes('sub'))
    return 'Entra ID gives each server another sub for the same person; name oid under person instead'
  if (kind === 'digital-authentication-app' && claims.some((claim) => claim !== 'sub'))
    return (
      'the Digital Authentication App does not sign names and birth dates, so other registrars cannot ' +
      'check them; name only sub under person if your list has it, or use letters'
    )
  return undefined
}
