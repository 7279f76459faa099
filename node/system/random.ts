/** Returns cryptographically secure random bytes from the operating system. */
import { randomBytes } from 'node:crypto'
import type { Random } from '../../core/crypto/random.ts'

export const systemRandom: Random = (length) => new Uint8Array(randomBytes(length))
