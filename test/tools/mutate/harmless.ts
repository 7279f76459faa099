/** The mutants that need no test, by id, with the reason. They still count as not caught. */
export const HARMLESS: Readonly<Record<string, string>> = {
  '2b8f9d9372': 'Page: a page that is always packed holds the same values. Only sharing its bytes is lost.',
  '887fe75a88': 'isBetween: isInList also refuses a place that is no whole number.',
  '022d8b74ef': 'stepOf: each registrar has a step, and the ledger refuses other signers before this.',
  '7b98670a2a': 'structureError: each owner is a trustee of the draft, so the name is never missing.',
  '1cbdf18e4c': 'isRecord: the shortest record ends with `reason`, whose root is a hash and never zero.',
  fa07803236: 'votesTable: the maximum of two equal numbers is the same either way.',
  '732d4dfb44': 'verifyNoElections: every uuid is absent from the empty set.',
  e395a4564d: 'openingOf: a batch is formed only for an exchange that exists, and none is ever removed.',
  cc5aa94099: 'provenCredentials: without an owner there are no factors. The test only narrows the type.',
  d9a7f52486: 'rowsOf: undefined is not greater than zero either.',
  a1d43266b9: 'Page: packed or not, a page holds the same values.',
  da3f587975: 'judgementOf: the dealer and its share were checked before. The test only narrows the types.',
  b73ac9bfa6: 'sectionOf: with all credentials in one section, the search is slower but finds the same.',
  '5a7ab3770c': 'seatCandidates: readers treat a `tie` that is undefined like a missing one.',
  '015d6c6b1f': 'verifySkipping: every overlap but `quorum` means a third.',
  '7b30805150': 'eligibleWeight: an election with a result has a roll, whose weight is at least 1.',
}
