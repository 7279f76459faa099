/**
 * Reads and checks a server's TLS certificate. The results have only certificates and the key that fits them,
 * and no other byte of the files. So a setting that names one of the node's secrets reveals nothing.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { isIP } from 'node:net'
import { resolve } from 'node:path'
import { createSecureContext } from 'node:tls'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { type AcmeSettings, hostnameOfUrl, type PagesSettings } from '../home/pages-settings.ts'
import type { DatedCertificate } from '../web-link/messages.ts'

export type CertificateSettings = Pick<PagesSettings, 'certificate' | 'key' | 'address'>

/**
 * Why a TLS certificate or its key is unusable. `code` is the setting that points to the faulty file, and
 * `detail` says what to do.
 */
export type CertificateError = CodedError<'certificate' | 'key'>

/**
 * Reads and checks the certificate and key that the settings specify. Relative paths are resolved against
 * `directory`. The result is undefined if the settings specify no certificate, in which case a proxy provides
 * TLS.
 */
export async function readTlsCertificate(
  directory: string,
  { certificate, key, address }: CertificateSettings,
  now: number = Date.now(),
): Promise<Result<DatedCertificate | undefined, CertificateError>> {
  if (certificate === undefined || key === undefined || address === undefined) return ok(undefined)
  const paths = { certificate: resolve(directory, certificate), key: resolve(directory, key) }
  const refuseFile = (setting: CertificateError['code'], reason: string): Result<never, CertificateError> =>
    refuse(setting, `${paths[setting]} ${reason}`)

  const pems = { certificate: Buffer.alloc(0), key: Buffer.alloc(0) }
  for (const setting of ['certificate', 'key'] as const) {
    try {
      pems[setting] = await readFile(paths[setting])
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      return refuseFile(setting, `cannot be read (${code}): the user of the node must be able to read it`)
    }
  }

  const leaf = tryParse(() => new X509Certificate(pems.certificate))
  if (leaf === undefined) return refuseFile('certificate', 'is not a certificate in PEM')
  const privateKey = tryParse<KeyObject>(() => createPrivateKey(pems.key))
  if (privateKey === undefined) return refuseFile('key', 'is not a private key in PEM without a passphrase')
  if (!leaf.checkPrivateKey(privateKey))
    return refuseFile(
      'key',
      `does not belong to the certificate ${paths.certificate}: name the two that were made together`,
    )

  const beginsAt = Date.parse(leaf.validFrom)
  const expiresAt = Date.parse(leaf.validTo)
  if (now >= expiresAt) return refuseFile('certificate', `expired on ${formatDate(expiresAt)}: renew it`)
  if (now < beginsAt)
    return refuseFile(
      'certificate',
      `is valid from ${formatDate(beginsAt)} on: use an older one, or set the clock of this machine`,
    )

  const host = hostnameOfUrl(address)
  const matchingName = isIP(host) === 0 ? leaf.checkHost(host) : leaf.checkIP(host)
  if (matchingName === undefined)
    return refuseFile(
      'certificate',
      `is for ${formatSubjectNames(leaf)}, not for ${host}: get one for this name`,
    )

  const pair = {
    cert: extractCertificates(pems.certificate),
    key: Buffer.from(privateKey.export({ type: 'pkcs8', format: 'pem' })),
  }
  if (pair.cert.length === 0 || tryParse(() => createSecureContext(pair)) === undefined)
    return refuseFile(
      'certificate',
      'is not in PEM, has a damaged chain or has too weak a key: get a new one',
    )
  return ok({ ...pair, beginsAt, expiresAt })
}

/** Loads the root certificates in `acme.trust`. The result is undefined without that setting. */
export async function loadAcmeRootCertificates(
  directory: string,
  { trust }: AcmeSettings,
): Promise<Result<Buffer | undefined, CodedError<'trust'>>> {
  if (trust === undefined) return ok(undefined)

  const path = resolve(directory, trust)
  try {
    const roots = extractCertificates(await readFile(path))
    const isPem = tryParse(() => new X509Certificate(roots.toString())) !== undefined
    return isPem ? ok(roots) : refuse('trust', `${path} is not a certificate in PEM`)
  } catch (error) {
    return refuse('trust', `${path} cannot be read (${(error as NodeJS.ErrnoException).code})`)
  }
}

function extractCertificates(file: Buffer): Buffer {
  const blocks = file
    .toString()
    .match(/-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]*(?:-----END \1-----)?/g)
  return Buffer.from(blocks?.map((block) => `${block}\n`).join('') ?? '')
}

function tryParse<T>(parse: () => T): T | undefined {
  try {
    return parse()
  } catch {
    return undefined
  }
}

function formatDate(time: number): string {
  return new Date(time).toISOString().slice(0, 10)
}

function formatSubjectNames({ subjectAltName, subject }: X509Certificate): string {
  return (subjectAltName ?? subject).replaceAll(/(?:DNS|IP Address):/g, '').slice(0, 200)
}
