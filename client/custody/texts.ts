/**
 * The texts that say who can decrypt, in English. Other languages have the same form
 * (`apps/pages/parts/custody/texts/`).
 */

/** Texts by name; functions where names or numbers come in, as they are written in this language. */
export const CUSTODY_TEXTS = {
  title: 'Who can decrypt the ballots?',
  outside: (name: string): string => `outside trustee “${name}”`,
  former: (name: string): string => `former trustee ${name}`,
  alone: (name: string): string =>
    `One trustee has the whole key, and alone could read every ballot: ${name}.`,
  eachAlone: (names: string): string =>
    `Each of these trustees has the whole key, and alone could read every ballot: ${names}.`,
  outsideSuffice:
    'The outside trustees can decrypt without any others. One person could hold all their keys, and read every ballot.',
  all: (names: string): string => `These trustees can decrypt only together: ${names}.`,
  any: (needed: string, all: string, names: string): string =>
    `Any ${needed} of these ${all} trustees can decrypt together: ${names}.`,
  both: (mandatory: string, needed: string, all: string, names: string): string =>
    `To decrypt, it takes ${mandatory}, and any ${needed} of these ${all} trustees: ${names}.`,
  together: 'If they broke the rules together, they could read every ballot.',
  leftOut: (names: string): string =>
    'If voters enrol or exchange letters, that step has its own key. ' +
    `Trustees who were left out of the key for the ballots may hold a part of it: ${names}.`,
  someOutside: ('Outside trustees are not the network’s own. ' +
    'The administrator chose their names, and the network does not know who holds their keys.') as string,
  revealed: 'If only one person votes, or all vote alike, the result itself shows how they voted.',
  oneRegistrar: (names: string): string =>
    'One registrar alone can decide who is on the list of voters, ' +
    `who counts as having voted on paper, and the totals of the paper ballots: ${names}.`,
  claimedAdministrator: (name: string): string =>
    `The election calls its administrator “${name}”. The network has not confirmed this name.`,
  claimedAuthority: (name: string, registrars: string): string =>
    `The election says that “${name}” makes the voting codes. ` +
    `The network has not confirmed this. The registrars are: ${registrars}.`,
}

/** The form of the texts in every language. */
export type CustodyTexts = typeof CUSTODY_TEXTS

/** The texts of a language, and how it writes numbers and names. */
export interface CustodyWords {
  readonly texts: CustodyTexts
  readonly number: (value: number) => string
  /** Writes a name so that it keeps its direction of writing in a sentence. */
  readonly name: (name: string) => string
  /** Joins names, as in `A, B and C`. */
  readonly all: (names: readonly string[]) => string
}

/** English, for terminals and reports. */
export const ENGLISH_CUSTODY: CustodyWords = {
  texts: CUSTODY_TEXTS,
  number: String,
  name: (name) => name,
  all: (names) => names.join(', '),
}
