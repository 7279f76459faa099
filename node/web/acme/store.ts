/**
 * Stores the account's key, the certificate, the open order and the failed attempts in a home's folder
 * `acme/`. The node reads and writes them (`../../web-host/broker.ts`). A certificate shares one file with its key, so a crash cannot
 * separate the two.
 */

import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto'
import { createSecureContext } from 'node:tls'
import * as z from 'zod'
import { fromJson } from '../../../core/base/bytes.ts'
import { MAX_TEXT_LENGTH } from '../../web-link/limits.ts'
import type { AcmeEntry, Broker, DatedCertificate } from '../../web-link/messages.ts'
import {
  MAX_DEMANDED_MS,
  MAX_HOURLY_FAILURES,
  OPEN_ORDER_MS,
  RENEWAL_SHARE,
  SHORT_LIFETIME_MS,
} from './limits.ts'

export interface IssuedCertificate extends DatedCertificate {
  /** When to renew it, in milliseconds since 1970. */
  readonly renewAt: number
}

/** An attempt that brought no certificate. */
export interface FailedAttempt {
  readonly at: number
  readonly pauseMs: number
  /** The cause, and what to do. Both are absent if the attempt has not ended. */
  readonly reason?: string | undefined
  readonly advice?: string | undefined
}

/** An order whose certificate is not stored yet. */
export interface OpenOrder {
  readonly at: number
  readonly url: string
  /** The private key of the ordered certificate, in PEM. */
  readonly key: string
}

const OPEN_ORDER = z.object({ at: z.number(), url: z.string(), key: z.string() })

const FAILURES = z.array(
  z.object({
    at: z.number(),
    pauseMs: z.number().max(MAX_DEMANDED_MS),
    reason: z.string().max(MAX_TEXT_LENGTH).optional(),
    advice: z.string().max(MAX_TEXT_LENGTH).optional(),
  }),
)

export class AcmeStore {
  readonly #name: string
  readonly #broker: Broker

  constructor(name: string, broker: Broker) {
    this.#name = name
    this.#broker = broker
  }

  async ensureAccountKey(): Promise<Buffer> {
    const stored = await this.#load('account.key')
    if (stored !== undefined) return stored

    const key = generatePrivateKey()
    await this.#save('account.key', key)
    return key
  }

  /** Returns undefined if the certificate is missing or damaged. */
  async loadCertificate(): Promise<IssuedCertificate | undefined> {
    const pem = await this.#load('certificate.pem')
    return pem && parseIssuedTlsCertificate(this.#name, pem)
  }

  /** Stores the certificate, which ends the open order. */
  async saveCertificate({ cert }: IssuedCertificate): Promise<void> {
    await this.#save('certificate.pem', cert)
    await this.#broker({ kind: 'save', entry: 'order.json' })
  }

  /** Returns undefined if the order is missing, damaged or too old. */
  async loadOrder(now: number): Promise<OpenOrder | undefined> {
    const bytes = await this.#load('order.json')
    const order = OPEN_ORDER.safeParse(bytes && fromJson(bytes)).data
    return order && Math.abs(now - order.at) < OPEN_ORDER_MS ? order : undefined
  }

  saveOrder(order: OpenOrder): Promise<void> {
    return this.#save('order.json', Buffer.from(JSON.stringify(order)))
  }

  /** Returns the latest failures since the last success, the oldest first. */
  async loadFailures(): Promise<readonly FailedAttempt[]> {
    const bytes = await this.#load('failures.json')
    return FAILURES.safeParse(bytes && fromJson(bytes)).data ?? []
  }

  saveFailures(failures: readonly FailedAttempt[]): Promise<void> {
    return this.#save('failures.json', Buffer.from(JSON.stringify(failures.slice(-MAX_HOURLY_FAILURES))))
  }

  async #load(entry: AcmeEntry): Promise<Buffer | undefined> {
    const bytes = await this.#broker({ kind: 'load', entry })
    return bytes.length === 0 ? undefined : Buffer.from(bytes)
  }

  async #save(entry: AcmeEntry, content: Buffer): Promise<void> {
    await this.#broker({ kind: 'save', entry }, content)
  }
}

/** Makes a private key on the curve P-256, in PEM. */
export function generatePrivateKey(): Buffer {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  return Buffer.from(privateKey.export({ type: 'pkcs8', format: 'pem' }))
}

/**
 * Returns the certificate in `pem` if it is for the name and fits the key beside it. Its dates are not
 * checked, because browsers judge them by their own clocks.
 */
export function parseIssuedTlsCertificate(name: string, pem: Buffer): IssuedCertificate | undefined {
  try {
    createSecureContext({ cert: pem, key: pem })
    const leaf = new X509Certificate(pem)
    if (leaf.checkHost(name) === undefined || !leaf.checkPrivateKey(createPrivateKey(pem))) return undefined

    const beginsAt = Date.parse(leaf.validFrom)
    const expiresAt = Date.parse(leaf.validTo)
    const lifetimeMs = expiresAt - beginsAt
    const renewalShare = lifetimeMs < SHORT_LIFETIME_MS ? 1 / 2 : RENEWAL_SHARE
    const renewAt = Math.round(beginsAt + renewalShare * lifetimeMs)
    return lifetimeMs > 0 ? { cert: pem, key: pem, beginsAt, expiresAt, renewAt } : undefined
  } catch {
    return undefined
  }
}
