/**
 * Helps define the types of messages that peers exchange. Encoding asserts all limits, because a message of
 * our own that exceeds one is a bug.
 */
import { type Codec, checkedCodecOf, type Schema } from '../../core/base/ssz/index.ts'

export interface Message<T> extends Codec<T> {
  readonly maxBytes: number
}

/** Defines a message type from its SSZ schema. `what` names the message in errors. */
export function message<T>(
  what: string,
  schema: Schema<T>,
  maxBytes: number = schema.type.maxSize,
): Message<T> {
  return { ...checkedCodecOf(what, schema, maxBytes), maxBytes }
}
