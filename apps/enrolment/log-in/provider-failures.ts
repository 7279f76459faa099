/**
 * Names the causes of failed requests to the identity provider, and logs and counts them. A cause never
 * quotes the provider's or a browser's text, which could name a person or contain a secret.
 */
import type { Logger } from '../../../node/system/log/logger.ts'
import type { EntryCheck } from '../entries/entry.ts'
import { FAILURE_LOG_MS, TOKEN_LENGTH_MAX } from '../limits.ts'
import type { DayCount } from '../serving/day-count.ts'
import {
  ageError,
  hasPublicSignature,
  isStrongEnough,
  logInTime,
  TOKEN_SEPARATOR,
  unverifiedParts,
} from './token.ts'

export type ProviderFailure =
  | 'client-refused'
  | 'request-refused'
  | 'other-issuer'
  | 'certificate'
  | 'unknown-host'
  | 'no-connection'
  | 'proxy'
  | 'wrong-answer'
  | 'clock'
  | 'no-fresh-log-in'
  | 'claim-missing'
  | 'email-unverified'
  | 'weak-log-in'
  | 'signature'
  | 'userinfo'

const PROXY = 'behind a proxy, HTTPS_PROXY and NO_PROXY'

/** What each failure means, and what the registrar can do. */
export const ADVICE: Readonly<Record<ProviderFailure, string>> = {
  'client-refused':
    'the provider refuses this server; check provider.clientId and provider.authentication, ' +
    'and whether the secret is wrong or has expired',
  'request-refused':
    'a request was reported as invalid; check provider.scopes, provider.acr and provider.omit, ' +
    'and how this server is registered',
  'other-issuer': 'the provider gives itself another address than provider.issuer; correct that setting',
  certificate:
    "the provider's certificate has expired, is for another name or is from an unknown authority; " +
    'name the file of your own authority in NODE_EXTRA_CA_CERTS',
  'unknown-host': `the provider's host name is not found; check provider.issuer, or, ${PROXY}`,
  'no-connection': `the connection failed or timed out; check the firewall, or, ${PROXY}`,
  proxy:
    'the proxy does not connect to the provider; check that HTTPS_PROXY is like ' +
    "http://USER:PASSWORD@HOST:PORT, and that the proxy allows the provider's hosts",
  'wrong-answer':
    "the answer is an error or has the wrong form; check provider.issuer and the provider's log",
  clock: "a token has expired or is not valid yet; check this machine's clock",
  'no-fresh-log-in':
    'a token does not show a new log-in; have the provider send auth_time, and check provider.kind',
  'claim-missing': 'a token lacks a claim that the setting person names; have the provider put it there',
  'email-unverified':
    'a token does not say that its e-mail address is verified; have the provider send email_verified, ' +
    'or read about provider.assignsAddresses',
  'weak-log-in':
    'a token has none of the values of provider.acr; check that setting, and that the provider sends acr',
  signature:
    'a token has no signature that other registrars can verify; have the provider use RS256 or ES256',
  userinfo:
    'the userinfo answer is missing, unsigned or not for this log-in; have the provider sign it by RS256 ' +
    'or ES256, with iss, aud, sub and iat, and not encrypt it',
}

/** The error codes of Node.js and of the OpenID library, by their failure. */
const CODES: readonly (readonly [RegExp, ProviderFailure])[] = [
  [/CERT|^UNABLE_TO_VERIFY/, 'certificate'],
  [/^(ENOTFOUND|EAI_AGAIN)$/, 'unknown-host'],
  [/^ProxyError/, 'proxy'],
  [/^(ECONN|EHOST|ENET|EPIPE|ETIMEDOUT|UND_ERR|TimeoutError)/, 'no-connection'],
  [/^OAUTH_JWT_TIMESTAMP/, 'clock'],
]

/** Returns the failure behind the error of a request. */
export function classifyFailure(error: unknown): ProviderFailure {
  if (!(error instanceof Error)) return 'wrong-answer'
  const { code } = error as NodeJS.ErrnoException
  const name = typeof code === 'string' ? code : error.name
  return CODES.find(([pattern]) => pattern.test(name))?.[1] ?? classifyFailure(error.cause)
}

/** Returns the failures for which an entry with this token, straight from the provider, will be refused. */
export function findTokenFailures(
  token: string,
  { terms, people }: EntryCheck,
  now: number,
): readonly ProviderFailure[] {
  if (token.length > TOKEN_LENGTH_MAX) return ['wrong-answer']

  const [idToken = {}, person = idToken] = unverifiedParts(token)
  const faults: ProviderFailure[] = []
  if (!token.split(TOKEN_SEPARATOR).every(hasPublicSignature)) faults.push('signature')
  if (!isStrongEnough(idToken, terms)) faults.push('weak-log-in')
  const at = logInTime(idToken, terms)
  if (!at.ok) faults.push('no-fresh-log-in')
  else if (ageError(at.value, now) !== undefined) faults.push('clock')
  if (Object.keys(terms.person).some((claim) => person[claim] === undefined)) faults.push('claim-missing')
  else if (people.isUnverified(person)) faults.push('email-unverified')

  return faults
}

export interface ProviderFailureLog {
  /** Whether the provider has refused this enrolment server in the last minutes. */
  isRefused(): boolean
  add(fault: ProviderFailure): void
}

/** Counts every failure, but logs each kind once a day, because more lines would show when people log in. */
export function createFailureLog(count: DayCount, logger: Logger, now: () => number): ProviderFailureLog {
  let refusedAt = Number.NEGATIVE_INFINITY
  return {
    isRefused: () => now() - refusedAt < FAILURE_LOG_MS,
    add: (fault) => {
      if (fault === 'client-refused') refusedAt = now()
      if (count.add(`fault-${fault}`) === 1) logger.error('log-ins fail', { fault, reason: ADVICE[fault] })
    },
  }
}
