/**
 * Helps define the types of messages that peers exchange. Encoding asserts all limits, because a message of
 * our own that exceeds one is a bug.
 */
import { checkedCodecOf, type SszCodec, type SszSchema } from '../../core/base/ssz/codec.ts'

export interface MessageCodec<T> extends SszCodec<T> {
  readonly maxBytes: number
}

/** Defines a message type from its SSZ schema. `what` names the message in errors. */
export function defineMessageCodec<T>(
  what: string,
  schema: SszSchema<T>,
  maxBytes: number = schema.type.maxSize,
): MessageCodec<T> {
  return { ...checkedCodecOf(what, schema, maxBytes), maxBytes }
}
