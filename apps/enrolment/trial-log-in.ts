/**
 * Makes one real log-in, and judges it by the rules for voters' entries. The registrar logs in on any device,
 * and pastes the address at which the browser ends. So the trial needs no running enrolment server, no port
 * and no browser on this machine. Its nonce is random and fits no ticket, so its token cannot enrol anybody.
 */
import { randomBytes } from 'node:crypto'
import { type CodedError, type Result, refuse } from '../../core/base/result.ts'
import { listText } from '../../core/base/text.ts'
import { ownVotes } from '../office/importing/voters/scale.ts'
import { findPerson } from './entries/entry.ts'
import { type IdentityClaims, type IndexedVoter, VoterIndex } from './entries/people.ts'
import { buildTerms } from './entries/terms.ts'
import { QUOTE_LENGTH_MAX } from './limits.ts'
import { TRIAL_STATE } from './log-in/log-in-state.ts'
import { ProviderError, providerOf } from './log-in/provider.ts'
import { ageError, ProviderKeys, unverifiedParts, verifyToken } from './log-in/token.ts'
import type { ServerFiles } from './open.ts'
import type { EnrolmentSettings } from './settings.ts'
import type { SettingsCheck } from './trial.ts'

export interface TrialLogIn {
  readonly verdict: SettingsCheck
  /** The claims of the ID token, if the provider gave one. */
  readonly claims?: IdentityClaims | undefined
  /** The claims of the signed userinfo answer, if the settings ask for one. */
  readonly userinfo?: IdentityClaims | undefined
}

type Files = Pick<ServerFiles, 'network' | 'voters' | 'clientSecret'>

/** Makes the log-in. `visit` has a person log in at `address`, and returns the browser's last address. */
export async function tryLogIn(
  settings: EnrolmentSettings,
  files: Files,
  visit: (address: string, redirect: string) => Promise<string>,
): Promise<TrialLogIn> {
  const provider = providerOf(settings, files)

  const redirect = new URL('logged-in', settings.address).href
  const random = (): string => randomBytes(32).toString('hex')
  const request = { redirect, nonce: random(), state: TRIAL_STATE + random(), verifier: random() }

  try {
    const pasted = (await visit(await provider.logInAddress(request), redirect)).trim()
    const back = new URL(/\?.*/.exec(pasted)?.[0] ?? '', redirect)
    if (back.searchParams.get('state') !== request.state || back.searchParams.has('redirect_uri'))
      return failedTrial(
        `this log-in does not end at that address; paste the one that begins with ${redirect}?`,
      )

    const token = await provider.token(back, request)
    const [claims, userinfo] = unverifiedParts(token)
    const person = await judgeLogIn(
      token,
      request.nonce,
      new ProviderKeys(await provider.keys()),
      settings,
      files,
    )
    if (!person.ok)
      return { ...failedTrial(`a server would refuse it: ${person.error.detail}`), claims, userinfo }

    const { name } = person.value
    const text = `it fits "${name}" (votes: ${ownVotes(person.value)}). This trial has enrolled no one`
    return { verdict: { about: 'log-in', result: 'ok', text }, claims, userinfo }
  } catch (error) {
    if (!(error instanceof ProviderError)) throw error
    return failedTrial(error.message + quoteProvider(error))
  }
}

async function judgeLogIn(
  token: string,
  nonce: string,
  keys: ProviderKeys,
  settings: EnrolmentSettings,
  files: Files,
): Promise<Result<IndexedVoter, CodedError<string>>> {
  const terms = buildTerms(settings, files)
  const logIn = await verifyToken(token, nonce, keys, terms)
  if (!logIn.ok) return logIn

  const problem = ageError(logIn.value.at, Date.now())
  if (problem !== undefined) return refuse('token-invalid', problem)

  const { claims } = logIn.value
  const missing = Object.keys(terms.person).filter((claim) => claims[claim] === undefined)
  if (missing.length > 0)
    return refuse('not-on-list', `the provider has not signed ${listText(missing)}, which person names`)

  return findPerson(new VoterIndex(files.voters, terms.person, terms.assignsAddresses), claims)
}

function failedTrial(text: string): TrialLogIn {
  return { verdict: { about: 'log-in', result: 'problem', text } }
}

/** Quotes the provider's own error. A running server must not log it, but here it is about the registrar. */
function quoteProvider({ cause }: ProviderError): string {
  const { error, error_description: description } = (cause ?? {}) as IdentityClaims
  const words = [error, description].filter((text) => typeof text === 'string').join(': ')
  return words === '' ? '' : `. The provider says ${JSON.stringify(words.slice(0, QUOTE_LENGTH_MAX))}`
}
