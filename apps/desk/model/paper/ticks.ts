/**
 * The rules for the ticks in `paper.json`. Ticking a voter off is local and can be undone. Striking a voter
 * off is a transaction on the network, and moves the voter from `waiting` to `sent`.
 */
import { createHash } from 'node:crypto'
import type { KnownVoter, PaperFile } from '../../store/paper.ts'

/**
 * Returns the id of a tick, which is the mark that a voter has voted on paper. The id gets a prefix if the
 * tick comes from a scanned code, because the code's credential can have the same public key as another
 * voter's ticket.
 */
export function tickOf({ credential, code }: KnownVoter): string {
  return code === undefined ? credential : `code-${credential}`
}

/**
 * Returns a function that says whether a voter is ticked off. A scanned code does not count as a tick for the
 * owner of a ticket, even if the code and the ticket have the same public key.
 */
export function tickedIn({ waiting, sent }: PaperFile): (voter: KnownVoter) => boolean {
  const ticks = [...waiting, ...sent]
  const all = new Set(ticks.map(({ credential }) => credential))
  const named = new Set(ticks.filter(({ code }) => code === undefined).map(({ credential }) => credential))
  return ({ credential, isTicket }) => (isTicket ? named : all).has(credential)
}

/** Like {@link tickedIn}, but false if the tick leaves out the ballot paper `uuid`. Default: any paper. */
export function fullyTickedIn(file: PaperFile, uuid?: string): (voter: KnownVoter) => boolean {
  const isFull = ({ except = [] }: KnownVoter): boolean =>
    uuid === undefined ? except.length === 0 : !except.includes(uuid)
  return tickedIn({ ...file, waiting: file.waiting.filter(isFull), sent: file.sent.filter(isFull) })
}

/** Whether `line` strikes its voter off every ballot paper that `other` does. */
function covers(line: KnownVoter | undefined, other: KnownVoter): boolean {
  return line !== undefined && (line.except ?? []).every((uuid) => other.except?.includes(uuid))
}

/**
 * Returns a function that maps each line to an id for its voter. Lines with the same `credential` normally
 * get the same id. But a ticket and a scanned code count as two different voters, even if their `credential`
 * is the same.
 */
function voterKeyAmong(lines: readonly KnownVoter[]): (line: KnownVoter) => string {
  const tickets = new Set(lines.filter(({ isTicket }) => isTicket).map(({ credential }) => credential))
  return (line) => (tickets.has(line.credential) ? tickOf(line) : line.credential)
}

/**
 * Returns one line for each voter who has yet to be struck off. Uses this desk's own line if there is one,
 * and otherwise the first imported line that leaves out the fewest ballot papers.
 */
export function waitingIn({ waiting }: PaperFile): readonly KnownVoter[] {
  const keyOf = voterKeyAmong(waiting)
  const voters = new Map<string, KnownVoter>()
  for (const line of waiting)
    if (line.source === undefined || !covers(voters.get(keyOf(line)), line)) voters.set(keyOf(line), line)
  return [...voters.values()]
}

/**
 * Returns the imported files that add at least one voter to `waiting`. Voters whom this desk has also ticked
 * off itself do not count.
 */
export function sourcesIn({ waiting }: PaperFile): readonly string[] {
  const keyOf = voterKeyAmong(waiting)
  const own = new Set(waiting.filter(({ source }) => source === undefined).map(keyOf))
  return [...new Set(waiting.flatMap((line) => (own.has(keyOf(line)) ? [] : (line.source ?? []))))]
}

/**
 * Returns the full SHA-256 of the lines. A shorter hash is unsafe, because another registrar writes the lines
 * and could search for a collision.
 */
export function digestOf(lines: readonly KnownVoter[]): string {
  return createHash('sha256').update(JSON.stringify(lines)).digest('hex')
}

/**
 * Ticks voters off by adding them to `waiting`, unless they are already struck off. A voter gets at most one
 * line from this desk and one from each imported file. Also removes the names in `found` from `unclear`.
 */
export function ticked(
  file: PaperFile,
  voters: readonly KnownVoter[],
  found: readonly string[] = [],
): PaperFile {
  const keyOf = voterKeyAmong([...file.sent, ...voters])
  const struck = new Map(file.sent.map((line) => [keyOf(line), line]))
  const added = voters.filter((voter) => !covers(struck.get(keyOf(voter)), voter)).map(stored)
  const lines = new Map([...file.waiting, ...added].map((line) => [`${tickOf(line)} ${line.source}`, line]))
  return {
    ...file,
    waiting: [...lines.values()],
    unclear: file.unclear.filter((name) => !found.includes(name)),
  }
}

/** Returns a copy of the voter with only the fields that `paper.json` stores. */
function stored({ name, about, credential, code, source, isTicket, except }: KnownVoter): KnownVoter {
  return {
    name,
    about,
    credential,
    ...(code !== undefined && { code }),
    ...(source !== undefined && { source }),
    ...(isTicket && { isTicket }),
    ...(except !== undefined && except.length > 0 && { except }),
  }
}

/**
 * Removes from `waiting` the voters with the given tick ids ({@link tickOf}). Removes both this desk's own
 * lines and imported lines for these voters.
 */
export function unticked(file: PaperFile, ticks: readonly string[]): PaperFile {
  const keyOf = voterKeyAmong(file.waiting)
  const chosen = new Set(ticks)
  const gone = new Set(file.waiting.filter((line) => chosen.has(tickOf(line))).map(keyOf))
  return { ...file, waiting: file.waiting.filter((line) => !gone.has(keyOf(line))) }
}

/**
 * Removes the lines of one imported file. A voter stays if this desk or another file has also ticked that
 * voter off.
 */
export function withoutSource(file: PaperFile, source: string): PaperFile {
  return { ...file, waiting: file.waiting.filter((voter) => voter.source !== source) }
}

/** Records that these voters are struck off, by moving them from `waiting` to `sent`. */
export function struckOff(file: PaperFile, voters: readonly KnownVoter[]): PaperFile {
  const sent = new Map([...file.sent, ...voters].map((line) => [tickOf(line), line]))
  return { ...unticked(file, voters.map(tickOf)), sent: [...sent.values()] }
}
