/**
 * Shows the check numbers of `psephos vote` (docs/specification/return-codes.md). They need the ballot's
 * opening, which proves its choices. So the command keeps it only until it has shown the numbers, and
 * encrypts it with a key from the voting code.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto'
import { setMaxListeners } from 'node:events'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { TrustRoot } from '../../../client/types.ts'
import type { BallotStore } from '../../../client/voting/ballot-store.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { fromBase64 } from '../../../core/base/bytes.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { parseCredential } from '../../../core/election/voters/credentials.ts'
import { isFailure, OfficeError, orFail } from '../../office/base/error.ts'
import { readText, writeNewFile } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import type { CommandContext } from '../context.ts'
import { RECEIPT_BYTES_MAX } from '../limits.ts'
import { type SavedReceipt, saySaved } from './save-receipt.ts'

/** The openings of one voter's ballots in one election. Several can wait, although only one can arrive. */
export interface StoredOpenings {
  /** Keeps an opening in memory at once, and on the disk soon. Warns if the disk fails. */
  add(tracker: string, opening: string): void
  /** Returns the openings by tracker. */
  all(): Promise<ReadonlyMap<string, string>>
  clear(): Promise<void>
}

/** Maximum number of openings that are read for one voter. Each attempt to vote adds one. */
const OPENINGS_MAX = 100
/** Maximum number of listeners on one signal before Node.js prints a warning. */
const LISTENERS_MAX = 1000
const IV_BYTES = 12
const TAG_BYTES = 16

/** What a voter must do if the numbers are wrong or missing. */
const CALL_THE_OFFICE =
  'the ballot may count with other choices than yours. ' +
  'Call the office before the vote ends, at the telephone number in your letter'

/** Returns the openings that this machine keeps for a voting code. */
export function createOpeningStore(
  shelf: BallotStore,
  { uuid, credential }: { readonly uuid: string; readonly credential: string },
  { warn }: Pick<CommandContext, 'warn'>,
): StoredOpenings {
  const code = parseCredential(credential)
  const derive = (use: string): Buffer =>
    createHmac('sha256', code.ok ? code.value : credential)
      .update(`${use}|${uuid}`)
      .digest()
  const key = derive('key of openings')
  const prefix = `opening-${derive('name of openings').toString('hex', 0, 16)}-`

  const added = new Map<string, string>()
  let saving: Promise<unknown> = Promise.resolve()
  const loadStored = async (): ReturnType<BallotStore['entries']> => {
    await saving
    // `add` warns of a disk that fails, and the opening in memory is enough.
    return shelf.entries(prefix, OPENINGS_MAX).catch(() => [])
  }

  return {
    add: (tracker, opening) => {
      if (added.has(tracker)) return
      added.set(tracker, opening)
      const name = prefix + randomBytes(8).toString('hex')
      saving = shelf.put(name, encrypt(key, [tracker, opening])).catch((error: unknown) => {
        warn(`if this command stops, it cannot show your check numbers later (${reasonOf(error)})`)
      })
    },
    all: async () => new Map([...(await loadStored()).flatMap(([, bytes]) => decrypt(key, bytes)), ...added]),
    clear: async () => {
      for (const [name] of await loadStored()) await shelf.remove(name)
    },
  }
}

type KeptOpening = readonly [tracker: string, opening: string]

function encrypt(key: Uint8Array, entry: KeptOpening): Uint8Array {
  const iv = randomBytes(IV_BYTES)
  const cipher = createCipheriv('aes-256-gcm', key, iv)
  return Buffer.concat([iv, cipher.update(JSON.stringify(entry)), cipher.final(), cipher.getAuthTag()])
}

/** Returns the entry in a file, or none if the file is damaged. */
function decrypt(key: Uint8Array, bytes: Uint8Array): readonly KeptOpening[] {
  try {
    const cipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, IV_BYTES))
    cipher.setAuthTag(bytes.subarray(-TAG_BYTES))
    const plain = Buffer.concat([cipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), cipher.final()])
    return [JSON.parse(plain.toString())]
  } catch {
    return []
  }
}

/** The fields of `psephos vote --json`. Only a ballot that was cast has a tracker. */
export type VoteFields = Readonly<Record<string, unknown>> & SavedReceipt & { readonly tracker?: string }

/** What the command needs to get a voter's check numbers in one election. */
interface Check {
  readonly client: Client
  readonly trust: TrustRoot
  /** The file of `--receipt`. */
  readonly receipt: string | undefined
  readonly uuid: string
  readonly timeoutMs: number
  readonly openings: StoredOpenings
}

/**
 * Writes the receipt and shows the check numbers of a kept ballot that counts. Returns the fields for `--json`
 * if there is one.
 */
export async function finishEarlier(check: Check, context: CommandContext): Promise<VoteFields | undefined> {
  const { client, uuid, openings } = check
  for (const tracker of (await openings.all()).keys()) {
    if (!(await client.ballotStatus(uuid, fromBase64(tracker)!)).counts) continue
    context.say(`Your earlier ballot counts, and no other one can. Its tracker:\n\n  ${tracker}`)
    const receipt = await saveEarlierReceipt(check, tracker, context)
    return {
      election: uuid,
      tracker,
      earlier: true,
      ...receipt,
      ...(await printCheckNumbers(check, tracker, context)),
    }
  }
  return undefined
}

/**
 * Writes the receipt of an earlier ballot, unless the earlier run has written it. Returns the field for
 * `--json`. A failure is only a warning, because the voter must still get the check numbers.
 */
async function saveEarlierReceipt(
  { client, trust, receipt: path }: Check,
  tracker: string,
  context: CommandContext,
): Promise<SavedReceipt> {
  if (path === undefined) return {}
  try {
    const written = verifyReceipt(await readText(path, RECEIPT_BYTES_MAX).catch(() => ''), trust)
    if (!written.ok || written.value.tracker !== tracker)
      await writeNewFile(path, (await client.receipt(fromBase64(tracker)!)).receipt, 0o600)
    return saySaved(path, context)
  } catch (error) {
    if (!isFailure(error) || error.code === 'interrupted') throw error
    context.warn(`no receipt was written (${error.message}); keep the ballot's tracker`)
    return {}
  }
}

/**
 * Fetches and prints the check numbers of a final ballot, then deletes the openings. Returns the field for
 * `--json`. Does nothing for a ballot without an opening, as in elections without return codes.
 */
export async function printCheckNumbers(
  { client, uuid, timeoutMs, openings }: Check,
  tracker: string,
  context: CommandContext,
): Promise<object> {
  const opening = (await openings.all()).get(tracker)
  if (opening === undefined) return {}

  context.progress('asking the trustees for your check numbers')
  // Requests to slow trustees overlap and share a signal. Node.js would warn the voter of a leak.
  setMaxListeners(LISTENERS_MAX)
  try {
    const [digits, read] = await Promise.all([
      asResult(client.returnCodes({ election: uuid, opening, timeoutMs })),
      asResult(fetchMember(client, uuid)),
    ])
    const returnCodes = orFail(digits)
    const { questions } = orFail(read)
    context.say(
      '\nCompare these check numbers with your letter:\n',
      ...returnCodes.flatMap((code) => [
        oneLine(questions[code.question]!.question),
        `  ${code.digits.join('  ')}\n`,
      ]),
      'Each must stand beside an answer that you chose, or beside how many crosses you made.',
      `If one is different or missing, ${CALL_THE_OFFICE}.`,
    )
    await openings.clear().catch((error: unknown) => context.warn(reasonOf(error)))
    return { returnCodes }
  } catch (error) {
    if (!isFailure(error)) throw error
    throw new OfficeError(
      error.code,
      `your ballot is final, but no check numbers came (${error.message}). To ask again, repeat ` +
        `this command on this machine. Without the numbers, ${CALL_THE_OFFICE}`,
    )
  }
}
