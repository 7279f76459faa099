/** Creates the servers that speak TLS, so that all offer the same versions and cipher suites. */
import { createServer, type Server, type ServerOptions } from 'node:https'
import type { SecureContextOptions } from 'node:tls'
import type { TlsCertificate } from '../web-link/messages.ts'

/**
 * The suites of TLS 1.3, and those of TLS 1.2 that have forward secrecy and AEAD (RFC 9113, section 9.2.2). So
 * a stolen key does not decrypt recorded connections.
 */
const CIPHERS = [
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
  'TLS_AES_128_GCM_SHA256',
  'ECDHE-ECDSA-AES128-GCM-SHA256',
  'ECDHE-ECDSA-AES256-GCM-SHA384',
  'ECDHE-ECDSA-CHACHA20-POLY1305',
  'ECDHE-RSA-AES128-GCM-SHA256',
  'ECDHE-RSA-AES256-GCM-SHA384',
  'ECDHE-RSA-CHACHA20-POLY1305',
].join(':')

export interface TlsServer {
  readonly server: Server
  /** Switches to another certificate for new connections. */
  readonly setCertificate: (certificate: TlsCertificate) => void
}

/** Creates an HTTPS server. All handshakes fail until it has a certificate. */
export function createTlsServer(
  certificate: TlsCertificate | undefined,
  options: ServerOptions = {},
): TlsServer {
  const server = createServer({ ...options, ...buildTlsContextOptions(certificate) })
  // `setSecureContext` resets each option that it is not given.
  return { server, setCertificate: (next) => server.setSecureContext(buildTlsContextOptions(next)) }
}

function buildTlsContextOptions(certificate: TlsCertificate | undefined): SecureContextOptions {
  return { cert: certificate?.cert, key: certificate?.key, ciphers: CIPHERS, minVersion: 'TLSv1.2' }
}
