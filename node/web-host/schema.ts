/** Checks the web server's messages. Each text has a fixed set of values, a pattern or a maximum length. */
import * as z from 'zod'
import { WEB_PROTOCOLS } from '../../network/http/responses.ts'
import { MAX_TEXT_LENGTH } from '../web-link/limits.ts'
import {
  ACME_ENTRIES,
  API_CLIENT,
  EVERYBODY,
  HOST_NAME,
  LOG_FIELDS,
  REQUEST_KINDS,
  REQUEST_OUTCOMES,
  type ToNode,
} from '../web-link/messages.ts'

const COUNT = z.int().nonnegative()
const PORT = COUNT.max(65_535)
const TEXT = z.string().max(MAX_TEXT_LENGTH)
/** Within the range of `Date`. */
const TIME = z.int().min(-8e15).max(8e15)
/** No such name is a peer's id, so the server cannot speak as a validator or as a copy of this node. */
const CLIENT = z.string().regex(new RegExp(`^(?:web-[0-9a-f]{1,16}|${API_CLIENT}|${EVERYBODY})$`))

const CLOSED_PORT = z.object({
  setting: z.enum(['pages.listen', 'pages.acme.listen']),
  port: PORT,
  code: z
    .string()
    .regex(/^[A-Z_0-9]{1,40}$/)
    .catch('failed'),
})

const MESSAGE: z.ZodType<ToNode> = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('ask'), id: COUNT, protocol: z.enum(WEB_PROTOCOLS), from: CLIENT }),
  z.object({ kind: z.enum(['more', 'cancel']), id: COUNT }),
  z.object({ kind: z.literal('translation'), hash: z.string().regex(/^[0-9a-f]{64}$/) }),
  z.object({ kind: z.enum(['load', 'save']), entry: z.enum(ACME_ENTRIES) }),
  z.object({ kind: z.enum(['translations', 'roots']) }),
  z.object({ kind: z.literal('lookup'), host: z.string().regex(HOST_NAME) }),
  z.object({
    kind: z.literal('log'),
    level: z.enum(['error', 'warn', 'info']),
    message: TEXT,
    fields: z.partialRecord(z.enum(LOG_FIELDS), z.union([TEXT, z.number()])),
  }),
  z.object({
    kind: z.literal('report'),
    port: PORT,
    requests: z
      .array(z.tuple([z.enum(REQUEST_KINDS), z.enum(REQUEST_OUTCOMES), COUNT]))
      .max(REQUEST_KINDS.length * REQUEST_OUTCOMES.length),
    waiting: COUNT,
    connections: COUNT,
    refused: COUNT,
    closedPorts: z.array(CLOSED_PORT).max(2),
    cpu: z.object({ user: COUNT, system: COUNT }),
    acme: z
      .object({
        served: z.object({ beginsAt: TIME, expiresAt: TIME }).optional(),
        problem: z.object({ reason: TEXT, advice: TEXT }).optional(),
        failures: COUNT,
      })
      .optional(),
  }),
])

/** Returns undefined if the value is no message of the server. */
export function parseServerMessage(value: unknown): ToNode | undefined {
  return MESSAGE.safeParse(value).data
}
