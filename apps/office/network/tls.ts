/** Loads the certificate authorities that all office programs trust. */
import { readFileSync } from 'node:fs'
import tls, { type SecureContext } from 'node:tls'
import { indexBy } from '../../../core/base/collections.ts'

/** Where Debian, Red Hat, SUSE, and Alpine or macOS keep the machine's certificate authorities. */
const SYSTEM_BUNDLES: readonly string[] = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

function readCertificates(path: string | undefined): readonly string[] {
  try {
    return readFileSync(path ?? '', 'latin1').match(/-+BEGIN CERTIFICATE-+[^-]+-+END CERTIFICATE-+/g) ?? []
  } catch {
    return []
  }
}

let context: SecureContext | undefined

/** Returns a context that trusts the certificate authorities of Node.js and those of this machine. */
export function loadSecureContext(): SecureContext {
  if (context !== undefined) return context

  const { NODE_EXTRA_CA_CERTS, CURL_CA_BUNDLE, SSL_CERT_FILE } = process.env
  const certificates = [
    ...tls.getCACertificates('default'),
    ...tls.getCACertificates('system'),
    ...[NODE_EXTRA_CA_CERTS, CURL_CA_BUNDLE, SSL_CERT_FILE, ...SYSTEM_BUNDLES].flatMap(readCertificates),
  ]

  // Parsing takes most of the time, and the lists overlap.
  const distinct = indexBy(certificates, (pem) => pem.replace(/\s/g, ''))
  context = tls.createSecureContext({ ca: [...distinct.values()] })
  return context
}
