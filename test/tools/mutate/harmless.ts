/** The mutants that need no test, by id, with the reason. They still count as not caught. */
export const HARMLESS: Readonly<Record<string, string>> = {
  '2b8f9d9372': 'Page: a page that is always packed holds the same values. Only sharing its bytes is lost.',
  '44754e4977': 'isBetweenNeighbours: isProvedInList also refuses a place that is no whole number.',
  '12401c8855':
    'computeExpectedStepNumber: each registrar has a step, and the ledger refuses other signers before this.',
  '1be499b378': 'findTrusteeKeyConflict: each owner is a trustee of the draft, so it has a name.',
  a7d8e9624b: 'areRootsWellFormed: the shortest record ends with `reason`, whose root is never zero.',
  '0f08f1e15a': 'buildVotesTable: the maximum of two equal numbers is the same either way.',
  '732d4dfb44': 'verifyNoElections: every uuid is absent from the empty set.',
  cb874d03a2:
    'findTicketBatch: a batch is formed only for an exchange that exists, and none is ever removed.',
  cc5aa94099: 'provenCredentials: without an owner there are no factors. The test only narrows the type.',
  d9a7f52486: 'rowsOf: undefined is not greater than zero either.',
  a1d43266b9: 'Page: packed or not, a page holds the same values.',
  fd83bd58bd:
    'judgeComplaint: the dealer and its share were checked before. The test only narrows the types.',
  '13c9dc20d6':
    'computeCredentialSearchSection: with all credentials in one section, the search is slower but finds the same.',
  '5a7ab3770c': 'seatCandidates: readers treat a `tie` that is undefined like a missing one.',
  '015d6c6b1f': 'verifySkipping: every overlap but `quorum` means a third.',
  e175901e23: 'sortPartsByUuid: no two parts of a request have the same uuid.',
  '36b1ac8684': 'selectRecentElections: looking a group up again finds the same elections.',
  d4ad2ebae3: 'selectRecentElections: looking a group up again finds the same elections.',
  '596dd25947':
    'evictEndedElectionLists: canEvictElectionLists decides for each election. The test only saves look-ups.',
  '3684140f65': 'computeElectionCountWait: no election closes one millisecond after 1970 began.',
  '6b570122bd': 'PAPER_STATEMENT: only the presence of isRecordOnly is read, and its type allows only true.',
}
