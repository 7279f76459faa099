/** Recognises servers that need no encryption. */
import { isIP } from 'node:net'

/** Whether a server runs on this machine, so that the connection cannot be tapped. */
export function isThisMachine(host: string): boolean {
  return host.toLowerCase() === 'localhost' || (isIP(host) === 4 && host.startsWith('127.')) || host === '::1'
}
