/** The mutants that need no test, by id, with the reason. They still count as not caught. */
export const HARMLESS: Readonly<Record<string, string>> = {
  '2b8f9d9372': 'Page: a page that is always packed holds the same values. Only sharing its bytes is lost.',
  '887fe75a88': 'isBetween: isInList also refuses a place that is no whole number.',
  '022d8b74ef': 'stepOf: each registrar has a step, and the ledger refuses other signers before this.',
  f2ef2b5270: 'structureFault: each owner is a trustee of the draft, so the name is never missing.',
  d4691687d8: 'loadBoard: an undefined minute matches no block, like minute 0, and an upgrade resets it.',
  '8deb0583ad': 'isRecord: the shortest record ends with `reason`, whose root is a hash and never zero.',
  '551dce24ef': 'votesTable: the maximum of two equal numbers is the same either way.',
  '732d4dfb44': 'verifyNoElections: every uuid is absent from the empty set.',
  e395a4564d: 'openingOf: a batch is formed only for an exchange that exists, and none is ever removed.',
  cc5aa94099: 'provenCredentials: without an owner there are no factors. The test only narrows the type.',
}
