/**
 * The client's side of TLS 1.3 (RFC 8446), for imitated voters on this machine only: it verifies nothing, and
 * all connections share one key. The server does all that it does for Chromium: a full handshake with the same
 * groups and ciphers, and tickets. Node.js' own client would need as much processor time as the server.
 */
import crypto, { type KeyObject } from 'node:crypto'
import type { TlsClient, TlsLink } from '../../../../apps/cli/load/device.ts'

const RECORD = { changeCipher: 20, handshake: 22, data: 23 } as const
const MESSAGE = { clientHello: 1, encryptedExtensions: 8, finished: 20 } as const
const EXTENSION = {
  groups: 10,
  signatures: 13,
  alpn: 16,
  versions: 43,
  ticketModes: 45,
  keyShare: 51,
} as const
const SUITES = {
  '1301': { cipher: 'aes-128-gcm', keyBytes: 16, hash: 'sha256', hashBytes: 32 },
  '1302': { cipher: 'aes-256-gcm', keyBytes: 32, hash: 'sha384', hashBytes: 48 },
} as const
const RECORD_HEAD_BYTES = 5
const RECORD_BYTES_MAX = 16_384
const TAG_BYTES = 16
const X25519_BYTES = 32
const ML_KEM_BYTES = 1184
const EMPTY: Buffer = Buffer.alloc(0)

const curve = crypto.generateKeyPairSync('x25519')
const lattice = crypto.generateKeyPairSync('ml-kem-768')
const HELLO = clientHello()

/** The key of one direction. `count` is the number of its records so far. */
interface TrafficKey {
  readonly secret: Buffer
  readonly key: Buffer
  readonly iv: Buffer
  count: number
}

export class CheapTls implements TlsClient {
  readonly #link: TlsLink
  #suite: (typeof SUITES)[keyof typeof SUITES] = SUITES['1301']
  #unread = EMPTY
  /** The messages of the handshake. Empty after it. */
  readonly #transcript = [HELLO]
  #secret = EMPTY
  #own: TrafficKey | undefined
  #server: TrafficKey | undefined
  #protocol = 'http/1.1'

  constructor(link: TlsLink) {
    this.#link = link
    link.write(Buffer.concat([hex('160301'), sized(2, HELLO)]))
  }

  send(bytes: Buffer): void {
    for (let at = 0; at < bytes.length; at += RECORD_BYTES_MAX)
      this.#link.write(this.#encrypt(RECORD.data, bytes.subarray(at, at + RECORD_BYTES_MAX)))
  }

  receive(bytes: Buffer): void {
    let rest = this.#unread.length === 0 ? bytes : Buffer.concat([this.#unread, bytes])
    while (rest.length >= RECORD_HEAD_BYTES && rest.length >= RECORD_HEAD_BYTES + rest.readUInt16BE(3)) {
      const content = rest.subarray(RECORD_HEAD_BYTES, RECORD_HEAD_BYTES + rest.readUInt16BE(3))
      if (rest[0] === RECORD.handshake) this.#takeHello(Buffer.from(content))
      else if (rest[0] === RECORD.data) this.#takeEncrypted(content)
      rest = rest.subarray(RECORD_HEAD_BYTES + content.length)
    }
    this.#unread = rest.length === 0 ? EMPTY : Buffer.from(rest)
  }

  #takeHello(hello: Buffer): void {
    // The suite follows the message's head, the version, 32 random bytes and the session's id.
    let at = 39 + hello[38]!
    this.#suite = SUITES[hello.toString('hex', at, at + 2) as keyof typeof SUITES]
    for (at += 5; hello.readUInt16BE(at) !== EXTENSION.keyShare;) at += 4 + hello.readUInt16BE(at + 2)
    const share = hello.subarray(at + 8, at + 8 + hello.readUInt16BE(at + 6))
    const x = share.subarray(-X25519_BYTES).toString('base64url')
    const publicKey = crypto.createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x }, format: 'jwk' })
    const shared = Buffer.concat([
      share.length > X25519_BYTES
        ? crypto.decapsulate(lattice.privateKey, share.subarray(0, -X25519_BYTES))
        : EMPTY,
      crypto.diffieHellman({ privateKey: curve.privateKey, publicKey }),
    ])
    const zeros = Buffer.alloc(this.#suite.hashBytes)
    this.#secret = this.#mac(zeros, zeros)
    this.#transcript.push(hello)
    this.#nextKeys('hs', shared, this.#hash(this.#transcript))
  }

  /** OpenSSL pads no record, and sends each message of a handshake in a record of its own. */
  #takeEncrypted(content: Buffer): void {
    const decipher = crypto.createDecipheriv(this.#suite.cipher, this.#server!.key, nextNonce(this.#server!))
    const plain = decipher.update(content.subarray(0, -TAG_BYTES))
    const message = plain.subarray(0, -1)
    if (plain.at(-1) === RECORD.data) this.#link.onData(message)
    if (plain.at(-1) !== RECORD.handshake || this.#transcript.length === 0) return
    this.#transcript.push(message)
    if (message[0] === MESSAGE.encryptedExtensions && message.includes('\x02h2')) this.#protocol = 'h2'
    if (message[0] !== MESSAGE.finished) return
    const transcript = this.#hash(this.#transcript.splice(0))
    const proof = this.#mac(this.#expand(this.#own!.secret, 'finished'), transcript)
    const finished = this.#encrypt(
      RECORD.handshake,
      Buffer.concat([Buffer.of(MESSAGE.finished), sized(3, proof)]),
    )
    this.#nextKeys('ap', Buffer.alloc(this.#suite.hashBytes), transcript)
    this.#link.write(Buffer.concat([Buffer.of(RECORD.changeCipher, 3, 3, 0, 1, 1), finished]))
    this.#link.onSecure(this.#protocol)
  }

  #encrypt(type: number, content: Buffer): Buffer {
    const length = content.length + 1 + TAG_BYTES
    const head = Buffer.of(RECORD.data, 3, 3, length >> 8, length)
    const cipher = crypto
      .createCipheriv(this.#suite.cipher, this.#own!.key, nextNonce(this.#own!))
      .setAAD(head)
    const encrypted = cipher.update(Buffer.concat([content, Buffer.of(type)]))
    return Buffer.concat([head, encrypted, cipher.final(), cipher.getAuthTag()])
  }

  /** Takes one step of the key schedule (section 7.1). */
  #nextKeys(stage: 'hs' | 'ap', input: Buffer, transcript: Buffer): void {
    this.#secret = this.#mac(this.#expand(this.#secret, 'derived', this.#hash([])), input)
    const keyOf = (side: 'c' | 's'): TrafficKey => {
      const secret = this.#expand(this.#secret, `${side} ${stage} traffic`, transcript)
      const key = this.#expand(secret, 'key', EMPTY, this.#suite.keyBytes)
      return { secret, key, iv: this.#expand(secret, 'iv', EMPTY, 12), count: 0 }
    }
    this.#own = keyOf('c')
    this.#server = keyOf('s')
  }

  #expand(secret: Buffer, label: string, context = EMPTY, length: number = this.#suite.hashBytes): Buffer {
    const byte = String.fromCharCode
    const info = `${byte(0, length, 6 + label.length)}tls13 ${label}${byte(context.length, ...context, 1)}`
    return this.#mac(secret, Buffer.from(info, 'latin1')).subarray(0, length)
  }

  #mac(key: Buffer, input: Buffer): Buffer {
    return crypto.createHmac(this.#suite.hash, key).update(input).digest()
  }

  #hash(parts: readonly Buffer[]): Buffer {
    return crypto.hash(this.#suite.hash, Buffer.concat(parts), 'buffer')
  }
}

function nextNonce(key: TrafficKey): Buffer {
  const nonce = Buffer.from(key.iv)
  nonce.writeInt32BE(nonce.readInt32BE(8) ^ key.count++, 8)
  return nonce
}

function clientHello(): Buffer {
  const raw = (key: KeyObject, length: number): Buffer =>
    key.export({ type: 'spki', format: 'der' }).subarray(-length)
  const point = raw(curve.publicKey, X25519_BYTES)
  // The groups are X25519MLKEM768 and X25519.
  const shares = [
    [hex('11ec'), sized(2, raw(lattice.publicKey, ML_KEM_BYTES), point)],
    [hex('001d'), sized(2, point)],
  ]
  const extension = (type: number, content: Buffer): Buffer =>
    Buffer.concat([Buffer.of(0, type), sized(2, content)])
  const extensions = sized(
    2,
    extension(EXTENSION.versions, sized(1, hex('0304'))),
    extension(EXTENSION.groups, sized(2, ...shares.map(([group]) => group!))),
    extension(EXTENSION.signatures, sized(2, hex('04030804'))),
    extension(EXTENSION.alpn, sized(2, sized(1, Buffer.from('h2')), sized(1, Buffer.from('http/1.1')))),
    extension(EXTENSION.ticketModes, sized(1, hex('01'))),
    extension(EXTENSION.keyShare, sized(2, ...shares.flat())),
  )
  const [random, session] = [crypto.randomBytes(32), sized(1, crypto.randomBytes(32))]
  const suites = sized(2, ...Object.keys(SUITES).map(hex))
  const hello = sized(3, hex('0303'), random, session, suites, sized(1, hex('00')), extensions)
  return Buffer.concat([Buffer.of(MESSAGE.clientHello), hello])
}

/** Joins the parts, behind their length in this many bytes. */
function sized(lengthBytes: number, ...parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(lengthBytes), ...parts])
  bytes.writeUIntBE(bytes.length - lengthBytes, 0, lengthBytes)
  return bytes
}

function hex(digits: string): Buffer {
  return Buffer.from(digits, 'hex')
}
