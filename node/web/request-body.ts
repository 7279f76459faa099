/** Reads the body of a request to the node, which is a form (`network/http/form.ts`) or the bare request. */
import { decodeForm, isFormType, maxFormBytes } from '../../network/http/form.ts'
import type { HttpCall } from './connections/call.ts'
import { MIN_HELD_PART_BYTES } from './limits.ts'

type Received = Uint8Array | 'too-long' | 'no-room'

/** Reserves memory for further bytes. Returns false if there is none. */
type ReserveMemory = (bytes: number) => boolean

/** Returns a request of at most `maxBytes`. Rejects if the client leaves. */
export async function readRpcBody(
  call: HttpCall,
  maxBytes: number,
  reserve: ReserveMemory,
): Promise<Received | 'malformed'> {
  const isForm = isFormType(call.headers['content-type'])
  const body = await readHttpBody(call, isForm ? maxFormBytes(maxBytes) : maxBytes, reserve)
  if (!isForm || typeof body === 'string') return body

  const request = decodeForm(body)
  if (request === undefined) return 'malformed'
  return request.length > maxBytes ? 'too-long' : request
}

function readHttpBody(call: HttpCall, maxBytes: number, reserve: ReserveMemory): Promise<Received> {
  return new Promise((resolve, reject) => {
    if (Number(call.headers['content-length'] ?? 0) > maxBytes) return resolve('too-long')

    const parts: Uint8Array[] = []
    let length = 0
    const onData = (part: Uint8Array): void => {
      length += part.length
      const fits = length <= maxBytes && reserve(Math.max(part.length, MIN_HELD_PART_BYTES))
      // Copy the part, because with HTTP/2 it would keep all bytes in memory that were read with it.
      if (fits) return void parts.push(new Uint8Array(part))

      call.body.off('data', onData)
      parts.length = 0
      resolve(length > maxBytes ? 'too-long' : 'no-room')
    }

    call.body.on('data', onData)
    call.body.on('end', () => resolve(parts.length === 1 ? parts.pop()! : Buffer.concat(parts.splice(0))))
    call.onClose(() => {
      if (!call.body.readableEnded) reject(new Error('the client has left'))
    })
  })
}
