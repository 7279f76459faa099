/**
 * Decides whether this desk can verify who owns a credential before it strikes the credential off. The desk
 * can verify the owner in two cases:
 * - Its own register lists the credential under the same name.
 * - It has itself scanned the code on the voter's phone (`paper-codes.ts`).
 *
 * A scanned code in another registrar's file proves nothing, because the registrar who made the credentials
 * can forge such a code for any of them.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { indexBy, setOf } from '../../../../core/base/collections.ts'
import { includesAny } from '../../../../core/base/lists.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { ListedPerson } from '../../../office/importing/voters/directory.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { readPaperCode } from '../../../office/register/turnout/paper-codes.ts'
import type { KnownVoter } from '../../store/paper.ts'
import type { DeskElection } from '../desk-election.ts'
import { loadPaperPeople } from './people.ts'

const indexByCredential = memoize((people: readonly KnownVoter[]) =>
  indexBy(people, (person) => person.credential),
)

/** Returns a test for the voters that this desk cannot check, because their names come only from another registrar. */
export async function loadUncheckedTest(election: DeskElection): Promise<(voter: KnownVoter) => boolean> {
  const byCredential = indexByCredential((await loadPaperPeople(election)) ?? [])
  return ({ name, about, credential, code, source }) => {
    const known = byCredential.get(credential)
    const isScanned = code !== undefined && source === undefined
    return !isScanned && (known?.name !== name || known.about !== about)
  }
}

/**
 * Finds the voter who owns the credential in a scanned code. Never matches a ticket (a credential for an
 * exchange). A voter can hand in the public key of someone else's ticket as their own new credential, so a
 * matching ticket could point to the wrong person.
 */
export function ownerOfCode(people: readonly KnownVoter[], credential: string): KnownVoter | undefined {
  return people.find((person) => person.credential === credential && !person.isTicket)
}

/** Maximum number of names that are shown from an imported file. */
export const NAMES_SHOWN = 8

/**
 * Checks the lines of another registrar's file against this desk's register. If the desk knows a voter, the
 * result uses the desk's own name for that voter.
 *
 * Verifying a scanned code blocks the desk's only thread. To limit that cost, at most one code is verified
 * for each credential, and the check stops after `NAMES_SHOWN` contradictions.
 */
export function checkLines(
  texts: Texts,
  uuid: string,
  lines: readonly KnownVoter[],
  people: readonly (KnownVoter & ListedPerson)[] = [],
  absent: readonly ListedPerson[] = [],
): { readonly voters: readonly KnownVoter[]; readonly contradicting: readonly string[] } {
  const byCredential = indexByCredential(people)
  const names = setOf(people, ({ name }) => nameKey(name))
  const marks = new Set([...people, ...absent].flatMap(marksOf))

  const voters: KnownVoter[] = []
  const contradicting: string[] = []
  const withCode = new Set<string>()
  for (const line of lines) {
    if (contradicting.length === NAMES_SHOWN) break
    const { name, about, credential, code } = line
    const known = byCredential.get(credential)
    if (code === undefined) {
      const contradicts = known
        ? nameKey(known.name) !== nameKey(name) || meansNamesake(line, known, marks)
        : names.has(nameKey(name))
      if (contradicts) contradicting.push(name)
      else voters.push(known ?? line)
      continue
    }

    if (withCode.has(credential)) continue
    withCode.add(credential)
    const read = readPaperCode(code, { uuid, station: about })
    if (!read || 'fault' in read || toHex(read.credential) !== credential) contradicting.push(name)
    else if (known && !known.isTicket) voters.push(known)
    else voters.push({ ...line, name: texts.paperCodes.voter({ code: credential.slice(0, 8) }) })
  }
  return { voters, contradicting }
}

/**
 * Returns up to two strings that identify a person. One combines the name with the voter number, and the
 * other combines the name with the e-mail address.
 */
function marksOf({ name, id = '', email = '' }: ListedPerson): readonly string[] {
  return [id, email].filter(Boolean).map((cell) => `${nameKey(name)}\n${nameKey(cell)}`)
}

/**
 * Whether an imported line refers to someone other than `holder` (the credential's owner) who has the same
 * name. The voter number or e-mail address in the line tells the two apart.
 */
function meansNamesake(
  { name, about }: KnownVoter,
  holder: ListedPerson,
  marks: ReadonlySet<string>,
): boolean {
  const stated = about.split(', ').flatMap((id) => marksOf({ name, id }))
  return includesAny(marks, stated) && !includesAny(stated, marksOf(holder))
}
