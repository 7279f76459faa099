/**
 * The list types of @chainsafe/ssz, made to work in browsers too. The library's constructors call
 * `Buffer.from` to get a scratch buffer of 64 bytes for list lengths, but browsers have no `Buffer`. So these
 * classes define a global `Buffer` while a constructor runs, and delete it afterwards. No other code sees
 * this global, because constructors are synchronous. In Node.js, the library's types are unchanged.
 */
import * as ssz from '@chainsafe/ssz'

class LengthBytes extends Uint8Array<ArrayBuffer> {
  /** Like `Buffer.writeUIntLE`: writes a number below 2^48 as `byteLength` little-endian bytes. */
  writeUIntLE(value: number, offset: number, byteLength: number): number {
    let rest = value
    for (let i = 0; i < byteLength; i++) {
      this[offset + i] = rest % 256
      rest = Math.floor(rest / 256)
    }
    return offset + byteLength
  }
}

const names: { Buffer?: unknown } = globalThis
const lent = {
  from: (buffer: ArrayBuffer, offset: number, length: number): LengthBytes =>
    new LengthBytes(buffer, offset, length),
}

/** If there is no global `Buffer`, defines a stand-in until `takeBack` is called. */
function lend(): void {
  names.Buffer ??= lent
}

function takeBack(): void {
  if (names.Buffer === lent) delete names.Buffer
}

export class ByteListType extends ssz.ByteListType {
  constructor(...options: ConstructorParameters<typeof ssz.ByteListType>) {
    lend()
    super(...options)
    takeBack()
  }
}

export class ListBasicType<E extends ssz.BasicType<unknown>> extends ssz.ListBasicType<E> {
  constructor(element: E, limit: number, options?: ConstructorParameters<typeof ssz.ListBasicType>[2]) {
    lend()
    super(element, limit, options)
    takeBack()
  }
}

export class ListCompositeType<
  // biome-ignore lint/suspicious/noExplicitAny: the library's own bound
  E extends ssz.CompositeType<any, ssz.CompositeView<E>, ssz.CompositeViewDU<E>>,
> extends ssz.ListCompositeType<E> {
  constructor(element: E, limit: number, options?: ConstructorParameters<typeof ssz.ListCompositeType>[2]) {
    lend()
    super(element, limit, options)
    takeBack()
  }
}
