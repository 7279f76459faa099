/**
 * Tries out the settings of an enrolment server before enrolment opens. Checks every file, the network, the
 * identity provider, the mail server and the other enrolment servers.
 */

import type { DeskNotice } from '../../client/api/enrolment-messages.ts'
import { compact, countWhere, mapAsync, without } from '../../core/base/lists.ts'
import { listText, reasonOf } from '../../core/base/text.ts'
import { readTlsCertificate } from '../../node/web-host/tls-certificate.ts'
import { keyGapWarnings } from '../office/base/diagnostics/key-gap.ts'
import { textOf } from '../office/base/diagnostics/message.ts'
import type { Reporter } from '../office/base/diagnostics/reporter.ts'
import { describeEncoding } from '../office/base/files/decode-text.ts'
import { extractAddress } from '../office/importing/voters/addresses/mail-addresses.ts'
import { listSummary } from '../office/importing/voters/list-summary.ts'
import type { VoterList } from '../office/importing/voters/voter-list.ts'
import { cellWarnings } from '../office/importing/voters/warnings.ts'
import { MailConnection } from '../office/mail/server.ts'
import { fetchThroughProxy } from '../office/network/proxy-fetch.ts'
import { weightsWithoutExchange } from '../office/register/rolls/exchange/weights.ts'
import { findUnusualDates, type UnmatchedPeople, VoterIndex } from './entries/people.ts'
import { indexExchanges } from './entries/terms.ts'
import { PROVIDER_TIMEOUT_MS, UNFINDABLE_MAX } from './limits.ts'
import { findImposture, findObstacle, SESSIONS_RISK } from './log-in/kinds.ts'
import { providerOf } from './log-in/provider.ts'
import { registrarOf, type ServerFiles, scaleVoters, tryServerFiles, withNodes } from './open.ts'
import { dayOf } from './serving/day-count.ts'
import { readFacts } from './serving/facts.ts'
import { buildMailerOptions } from './serving/notice-text.ts'
import type { EnrolmentSettings } from './settings.ts'

/** The result of one check of the settings. A `warning` does not stop the enrolment server from working. */
export interface SettingsCheck {
  readonly about: 'files' | 'network' | 'provider' | 'voters' | 'certificate' | 'mail' | 'desks' | 'log-in'
  readonly result: 'ok' | 'warning' | 'problem'
  readonly text: string
}

type TrialResult = Omit<SettingsCheck, 'about'>

/** Runs all checks, and returns their results. */
export async function trySettings(
  settings: EnrolmentSettings,
  reporter: Pick<Reporter, 'signal'>,
): Promise<readonly SettingsCheck[]> {
  const files = await tryServerFiles(settings)
  if ('faults' in files) return files.faults.map((fault) => ({ about: 'files', ...problem(fault) }))

  const trials: Partial<Record<SettingsCheck['about'], () => Promise<readonly TrialResult[]>>> = {
    voters: async () => checkVoters(settings, files),
    network: () => tryNetwork(settings, files, reporter),
    provider: () => tryProvider(settings, files),
    certificate: () => tryCertificate(settings),
    mail: () => tryMail(settings, files),
    desks: () => tryOtherServers(settings, files),
  }

  const results = await mapAsync(Object.entries(trials), async ([about, attempt]) =>
    (await attempt().catch((error: unknown) => [problem(error)])).map(
      (outcome) => ({ about, ...outcome }) as SettingsCheck,
    ),
  )
  return results.flat()
}

function fine(text: string): TrialResult {
  return { result: 'ok', text }
}

function warning(text: string): TrialResult {
  return { result: 'warning', text }
}

function problem(error: unknown): TrialResult {
  return { result: 'problem', text: reasonOf(error) }
}

function checkVoters(
  { voters: { file }, person, confirmation }: EnrolmentSettings,
  { voters }: ServerFiles,
): readonly TrialResult[] {
  const groups = new VoterIndex(voters, person).unfindable()
  const dates = findUnusualDates(voters, person)
  const cells = voters.layout.rows.flatMap((row) => row.cells)

  return compact([
    fine(`${file}: ${listSummary(voters).join('; ')}`),
    voters.encoding !== undefined &&
      fine(describeEncoding(voters.encoding, cells, 'the setting voters.encoding')),
    ...voters.layout.doubts.map(({ message }) =>
      warning(`${textOf(message)}; settle this with the setting voters.mapping`),
    ),
    ...cellWarnings(voters).map((doubt) => warning(textOf(doubt))),
    dates.length > 0 &&
      warning(
        `birth dates that are not written like 1990-05-31 or 31.05.1990: ${dates.length}, ` +
          `the first in line ${dates[0]}; rewrite them, or no log-in fits`,
      ),
    ...(confirmation === 'post' ? [] : checkAddresses(voters)),
    ...groups
      .slice(0, UNFINDABLE_MAX)
      .map((group) => warning(describeUnfindable(group, Object.values(person)))),
    groups.length > UNFINDABLE_MAX && warning(`${groups.length - UNFINDABLE_MAX} more such groups`),
  ])
}

/** Warns if voters have no valid e-mail address, because they then get no confirmation. */
function checkAddresses({ voters, lines }: VoterList): readonly TrialResult[] {
  const lacking = lines.filter((_, index) => extractAddress(voters[index]!.email ?? '') === undefined)
  if (lacking.length === 0) return []
  return [
    warning(
      `voters without a valid e-mail address: ${lacking.length} of ${voters.length}, ` +
        `the first in line ${lacking[0]}; they get no confirmation, so complete the list, ` +
        'or send letters to those that enrolment status --unconfirmed lists',
    ),
  ]
}

function describeUnfindable({ lines, names, reason }: UnmatchedPeople, columns: readonly string[]): string {
  const who = `${listText(names.map((name) => `"${name}"`))} (line ${listText(lines.map(String))})`
  const what = listText(columns.map((column) => `"${column}"`))
  return reason === 'same'
    ? `${who} have the same ${what}, so none of them can log in; ` +
        'correct the list, or name one more claim under person'
    : `${who}: nothing in ${what}, so no log-in fits; ` +
        'complete the list, or give such people credentials by letter'
}

async function tryNetwork(
  settings: EnrolmentSettings,
  files: ServerFiles,
  reporter: Pick<Reporter, 'signal'>,
): Promise<readonly TrialResult[]> {
  const { election, closesAt } = settings
  const facts = await withNodes(settings, files, reporter, (client) => readFacts(client, election))
  if (facts === undefined)
    return [warning('the trustees are still making the keys of the exchange; the server waits for them')]

  const { electionName, exchanges, opensAt } = facts
  const exchangesHide = exchanges.length === 1 ? 'exchange hides' : `${exchanges.length} exchanges hide`
  const hiding =
    exchanges.length === 0
      ? 'It has no exchange, so registrars can see who voted'
      : `Its ${exchangesHide} who voted`
  return compact([
    fine(`"${electionName}"; this server belongs to ${registrarOf(facts, files.key)}. ${hiding}`),
    closesAt >= opensAt && problem('enrolment ends after the election has opened: set an earlier closes'),
    ...keyGapWarnings(settings.opensAt, opensAt).map(warning),
    ...checkWeights(exchanges, scaleVoters(facts, files)),
  ])
}

function checkWeights(exchanges: readonly string[], { voters }: VoterList): readonly TrialResult[] {
  const weights = weightsWithoutExchange([...indexExchanges({ exchanges }).values()], voters)
  if (weights.length === 0) return []

  const people = countWhere(voters, ({ weight }) => weights.includes(weight))
  const votersHave = people === 1 ? 'voter has a weight' : 'voters have weights'
  return [
    problem(
      `${people} ${votersHave} for which the election has no exchange ` +
        `(${listText(weights.map(String))}), so they cannot log in; ` +
        'correct the list, or draft the election again with psephos election draft --voters',
    ),
  ]
}

async function tryProvider(settings: EnrolmentSettings, files: ServerFiles): Promise<readonly TrialResult[]> {
  const { provider, person, address } = settings
  const claims = Object.keys(person)
  const { issuer, clientId } = provider
  const obstacle = findObstacle(provider, claims)
  if (obstacle !== undefined) return [problem(obstacle)]

  const oidcProvider = providerOf(settings, files)
  const description = await oidcProvider.describe()
  const redirect = new URL('logged-in', address).href
  const refusals = await oidcProvider.trySecret(redirect).then(
    () => [],
    (error: unknown) => [problem(error)],
  )

  const imposture = findImposture(provider, claims)
  const needsVerified = claims.includes('email') && provider.assignsAddresses !== true
  const unknown = without(claims, description.claims ?? claims)

  return compact([
    fine(
      `${issuer} answers (keys: ${description.keys}). ` +
        `It must know this server as "${clientId}", with the address ${redirect}`,
    ),
    ...refusals,
    imposture !== undefined && warning(imposture),
    provider.acceptsSessions === true && warning(`acceptsSessions is set, so ${SESSIONS_RISK}`),
    claims.includes('sub') &&
      (description.isPairwise || provider.kind === 'digital-authentication-app') &&
      warning('the provider can give each server another sub for a person; try --log-in at every server'),
    unknown.length > 0 &&
      warning(
        `the provider does not list the claim ${listText(unknown)}; ` +
          'see with --log-in whether a person is found',
      ),
    needsVerified &&
      description.claims?.includes('email_verified') === false &&
      warning(
        'the provider does not list the claim email_verified, without which no e-mail address ' +
          'counts; if people cannot choose their addresses there, set provider.assignsAddresses: true',
      ),
    !description.signs &&
      problem('the provider signs only with a shared secret, which other registrars cannot check'),
  ])
}

async function tryCertificate({
  certificate,
  certificateKey: key,
  address,
}: EnrolmentSettings): Promise<readonly TrialResult[]> {
  const checked = await readTlsCertificate('.', { certificate, key, address })
  if (!checked.ok) return [problem(checked.error.detail)]
  if (checked.value === undefined) return []
  return [fine(`the certificate is valid until ${dayOf(checked.value.expiresAt)}`)]
}

async function tryMail(
  { confirmation }: EnrolmentSettings,
  { mailPassword: password }: ServerFiles,
): Promise<readonly TrialResult[]> {
  const messages = buildMailerOptions(confirmation, { electionName: '', registrar: '', password })
  if (confirmation === 'post' || messages === undefined) return []

  const connection = await MailConnection.open(messages.server, messages.password)
  connection.close()

  const { host, user } = messages.server
  const signIn =
    user === '' ? 'The enrolment server does not sign in' : `The enrolment server signs in as ${user}`
  return compact([
    fine(`${host} answers. ${signIn}. No e-mail was sent, so see whether the first confirmation arrives`),
    user === '' &&
      password !== undefined &&
      warning('the password is not used without confirmation.user; set that'),
    confirmation.text !== undefined &&
      confirmation.replacedText === undefined &&
      warning('the warning about a replaced entry is in English; translate it in confirmation.replacedText'),
  ])
}

async function tryOtherServers(
  { desks: servers, election }: EnrolmentSettings,
  { network }: ServerFiles,
): Promise<readonly TrialResult[]> {
  return mapAsync(servers, async ({ address }) => {
    try {
      const answer = await fetchThroughProxy(new URL('enrolment.json', address), {
        signal: AbortSignal.timeout(PROVIDER_TIMEOUT_MS),
      })
      const notice = (await answer.json()) as Partial<DeskNotice>
      if (notice.election !== election || notice.network !== network)
        return problem(`${address} is a server of another election`)
      return fine(`${address} answers: ${notice.registrar}`)
    } catch {
      return warning(`${address} does not answer yet`)
    }
  })
}
