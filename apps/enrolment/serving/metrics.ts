/**
 * Serves the metrics of an enrolment server for Prometheus. Only programs on the same machine can read them.
 * The metrics must reveal nothing about individuals, but a live count of entries would show when somebody
 * enrolled. So entries and refusals are counted by whole days (UTC), and processor time is not reported.
 */

import { sumOf } from '../../../core/base/collections.ts'
import { type HttpServer, startOperatorHttpServer } from '../../../node/monitoring/api/server.ts'
import { Instruments } from '../../../node/monitoring/metrics/instruments.ts'
import { parseListenAddress } from '../../../node/system/listen-address.ts'
import { OfficeError } from '../../office/base/error.ts'
import type { EnrolmentTerms } from '../entries/terms.ts'
import { FAILURE_LOG_MS } from '../limits.ts'
import type { CastStates } from './ballot-submitter.ts'
import { type DayCount, dayOf } from './day-count.ts'

/** The source of the metrics' current values. */
export interface MeteredServer {
  readonly terms: Pick<EnrolmentTerms, 'opensAt' | 'closesAt'>
  readonly eligible: number
  readonly count: DayCount
  readonly now: () => number
  /** The number of people with an entry that counts. */
  enrolled(): number
  /** Whether the identity provider answered the last request. */
  isProviderUp(): boolean
  /** Whether the mail server took the last e-mail. Undefined if the enrolment server sends none. */
  isMailUp(): boolean | undefined
  readonly exchanges: CastStates
}

/** Serves the metrics at `/metrics` on the address `listen` (HOST:PORT). */
export async function serveMetrics(listen: string, server: MeteredServer): Promise<HttpServer> {
  const read = createMetrics(server)
  const contentType = 'text/plain; version=0.0.4; charset=utf-8'
  const answer = async () => ({ status: 200, contentType, body: await read() })
  return startOperatorHttpServer({ address: parseListenAddress(listen)! }, [
    { path: '/metrics', answer },
  ]).catch((error: unknown) => {
    throw new OfficeError(
      'address-invalid',
      `the metrics cannot be served on ${listen}: set another address`,
      error,
    )
  })
}

/** Returns a function that reads all metrics as text. */
export function createMetrics(server: MeteredServer): () => Promise<string> {
  const instruments = new Instruments()
  const { open, eligible, enrolled, requests, provider, mail, failing, ballots } = registerGauges(instruments)
  let day = ''

  return () => {
    const now = server.now()
    const today = dayOf(now)
    if (today !== day) enrolled.set(server.enrolled())
    day = today

    const { opensAt, closesAt } = server.terms
    open.set(Number(opensAt <= now && now < closesAt))
    eligible.set(server.eligible)
    requests.reset()
    for (const [what, count] of Object.entries(server.count.lastDay())) requests.set({ what }, count)
    provider.set(Number(server.isProviderUp()))
    mail.set(Number(server.isMailUp() ?? true))
    failing.set(Number(now - server.count.failedAt < FAILURE_LOG_MS))

    const states = Object.values(server.exchanges)
    const sum = (of: 'ballots' | 'onBoard' | 'notOnRoll'): number => sumOf(states, (state) => state[of])
    ballots.set({ state: 'all' }, sum('ballots'))
    ballots.set({ state: 'on-board' }, sum('onBoard'))
    ballots.set({ state: 'not-on-roll' }, sum('notOnRoll'))

    return instruments.registry.metrics()
  }
}

/** Registers the metrics of an enrolment server. */
export function registerGauges(instruments: Instruments) {
  const gauge = (name: string, help: string) => instruments.gauge(`enrolment_${name}`, help)
  return {
    open: gauge('open', 'Whether voters can log in now.'),
    eligible: gauge('eligible', 'People on the list of voters.'),
    enrolled: gauge(
      'enrolled',
      'People who had enrolled when the day began (UTC), or when the server was started.',
    ),
    requests: instruments.gauge(
      'enrolment_last_day',
      'Entries, and refusals by their code, of the last whole day. Bad: many not-on-list mean that the ' +
        'list or the setting person is wrong.',
      'what',
    ),
    provider: gauge(
      'provider_up',
      'Whether the identity provider answers, and has not refused the server in the last ten minutes. Bad: ' +
        'at 0, voters cannot log in.',
    ),
    mail: gauge('mail_up', 'Whether the mail server takes e-mails. Bad: at 0, no confirmations are sent.'),
    failing: gauge(
      'failing',
      'Whether requests failed in the last ten minutes because of this machine. Bad: at 1, see the log; ' +
        'often the disk is full.',
    ),
    ballots: instruments.gauge(
      'enrolment_exchange_ballots',
      'Ballots of exchanges: all, on-board and not-on-roll. Bad: fewer on the board than in all, shortly ' +
        'before an exchange closes.',
      'state',
    ),
  }
}
