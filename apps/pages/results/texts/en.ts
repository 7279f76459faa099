/** The texts of the observers' pages in English. The other languages have the same form. */
import type { Act } from '../../../../client/index.ts'

/**
 * Texts by name; functions where a name or a number comes in. Names, numbers and times come in as they are
 * written in this language.
 */
export const TEXTS = {
  asking: 'Asking the network…',

  elections: 'Elections',
  about:
    'Here you can see how each election of this network stands and what came out. You can also recount it.',
  noElection: 'There is no election yet.',
  search: 'Search for an election',
  noMatch: 'No election has this in its name.',
  groups: {
    open: 'Voting now',
    counting: 'Being counted',
    tallied: 'Results',
    coming: 'Later',
    abandoned: 'Abandoned',
  },
  electorates: (count: string) => `${count} groups of voters`,
  votingFrom: (time: string) => `Voting begins on ${time}.`,
  votingUntil: (time: string) => `Voting ends on ${time}.`,
  votingEnded: (time: string) => `Voting ended on ${time}.`,
  exchange: 'Exchange of credentials',
  toElection: 'To the election itself',

  standing: {
    draft: 'This election is being prepared.',
    frozen: 'This election is ready. Nobody can change it any more.',
    open: 'Voting is open. There is no result before it ends.',
    sorting:
      'Voting is over. Electronic ballots of people who voted on paper are being taken out, which takes about a minute.',
    decrypting:
      'Voting is over. The result is there as soon as enough trustees have decrypted the sum of all ballots.',
    tallied: 'Voting is over, and the result is final.',
    abandoned: 'This election was abandoned.',
  },
  reason: (reason: string) => `The reason: ${reason}`,
  withoutPaper: 'Voting is over, but this result lacks votes on paper.',
  withoutPaperRankings: 'Voting is over, but this result lacks the rankings and grades on paper.',

  /** For elections with rankings or grades. */
  mixing: 'Voting is over. The trustees shuffle the ballots, and then decrypt them.',
  awaited: 'What is awaited',
  awaitsKey: (names: string, until: string) =>
    `${names} must do the next step of making the election key, by ${until}.`,
  awaitsRoll: (needed: string, names: string) =>
    `The list of voters must be published and signed. It needs the signatures of ${needed} of: ${names}.`,
  awaitsMandatory: (names: string) => `${names} must decrypt. There is no result without them.`,
  awaitsMembers: (needed: string, names: string) =>
    `Of these trustees, ${needed} more must decrypt: ${names}.`,
  awaitsShuffle: (name: string, until: string) =>
    `${name} must shuffle the ballots by ${until}. Otherwise, the next trustee takes its turn.`,
  awaitsTickets: {
    shuffle: 'Trustees must shuffle a batch of encrypted entries of voters who voted on paper.',
    decrypt: 'Trustees must decrypt a batch of shuffled entries of voters who voted on paper.',
  },
  needsAll: (names: string) => `This step needs ${names}.`,
  needsSome: (needed: string, names: string) => `This step needs ${needed} more of these trustees: ${names}.`,
  awaitsPaper: (needed: string) =>
    `The paper ballots are not counted yet, or fewer than ${needed} registrars agree on the count.`,

  turnout: 'Turnout',
  voters: 'Voters on the list',
  voted: 'Voters who voted',
  votedElectronically: 'Voters who voted electronically',
  nobody: 'none',
  votedOnPaper: 'Voters who voted on paper',
  paperBallots: 'Paper ballots',
  ballots: 'Electronic ballots, including those that voters replaced later',
  numberAndShare: (number: string, share: string) => `${number} (${share})`,
  numberOf: (number: string, all: string) => `${number} of ${all}`,

  result: 'Result',
  counting: 'Counting…',
  answer: 'Answer',
  votes: 'Votes',
  weightedVotes: 'Votes by weight',
  electronic: 'Electronic',
  onPaper: 'On paper',
  sum: 'Sum',
  share: 'Share',
  shares: 'Shares are of all who voted.',
  sharesOfElectronic: 'Shares are of all who voted electronically.',
  sharesOfSeveral:
    'Shares are of all who voted. Where voters could choose several answers, the shares can add up to more than 100%.',

  pollStory: (count: string) =>
    `${count} groups of voters answer the same questions. Each group has its own list of voters and its own result.`,
  noSumYet: 'No group has a result yet.',
  pollResult: 'Result of all groups together',
  partialResult: 'Sum of the results so far',
  otherDescriptions: (names: string): string =>
    'The same answer may not mean the same in every group. ' +
    `These groups have a different description or translation from the first group: ${names}.`,
  withoutSome: (names: string) => `Votes are still missing from: ${names}.`,
  electoratesHeading: 'Groups of voters',
  electorate: 'Group',
  phase: 'State',
  phases: {
    draft: 'is being prepared',
    frozen: 'is ready',
    open: 'voting is open',
    sorting: 'is being counted',
    decrypting: 'is being counted',
    tallied: 'has a result',
    abandoned: 'was abandoned',
  },

  translations: 'Translations',
  translationsMissing:
    'The election has translations, but this site lacks their file. Registrars should not sign yet.',
  questions: 'Questions',
  blank: 'Blank vote',
  rule: (min: number, max: number, isBlankAllowed: boolean): string => {
    const choice =
      min === max ? `Choose ${min}` : min === 0 ? `Choose up to ${max}` : `Choose from ${min} to ${max}`
    return isBlankAllowed ? `${choice}, or vote blank.` : `${choice}.`
  },

  dates: 'Dates',
  begins: 'Voting begins',
  ends: 'Voting ends',

  key: 'Who holds the key',
  keyStory: 'Ballots are encrypted. By the rules, the trustees decrypt only the sum of all ballots.',
  keyStoryMixed: ('Ballots are encrypted. The trustees shuffle the ballots before they decrypt them. ' +
    'Then everybody can see the rankings and grades, without names.') as string,
  trustee: 'Trustee',
  part: 'Part',
  parts: {
    mandatory: 'always needed',
    member: 'holds a part of the key',
    'left-out': 'has no part, because it was left out when the key was made',
  },
  wholeKey: 'holds the whole key',
  hasShuffled: 'has shuffled',
  hasDecrypted: 'has decrypted',
  isAwaited: 'is awaited',

  committee: 'Who keeps the list of voters',
  committeeRule: (needed: string, all: string): string =>
    needed === all
      ? 'All of these registrars must sign the list.'
      : `Of ${all} registrars, ${needed} must sign the list.`,
  registrar: 'Registrar',
  signature: 'Signature',
  hasSigned: 'has signed',
  hasNotSigned: 'has not signed',

  certified: (height: string, time: string) =>
    `A quorum of the institutions that keep this record has signed it: block ${height}, ${time}. Your browser has verified their signatures.`,

  recount: {
    title: 'Recount',
    titleOf: (election: string) => `Recount: ${election}`,
    here: 'Recount here',
    /** For an election without a result. */
    soFar: 'Check the ballots so far',
    story:
      'Your device can count all electronic ballots again and check every proof. No ballot is decrypted for this.',
    /** The number of ballots comes as a value, too, for languages with several plural forms. */
    size: (ballots: string, count: number, size: string): string =>
      `The record has ${ballots} ${count === 1 ? 'ballot' : 'ballots'}. Your device loads about ${size} from the servers.`,
    fileHeading: 'Recount a file',
    fileStory:
      'If somebody else gave you the record as a file, recount that one: then you do not depend on these servers. The name of the file ends in .bel. The file stays on your device, and you need no network.',
    proofsStory: 'If you also got a file that ends in .proofs, choose both files together.',
    file: 'Choose the file, or drop it here',
    stop: 'Stop',
    stopped: 'You stopped the recount.',

    loading: 'Loading the record from the servers',
    loaded: (entries: string, all: string, size: string) =>
      `${entries} of ${all} entries have arrived (${size}).`,
    busy: 'All servers are busy. This page asks them again in a moment.',
    stages: {
      reading: 'Reading the record',
      ballots: 'Checking every ballot',
      result: 'Checking the result',
    },
    counted: (ballots: string, all: string) => `${ballots} of ${all} ballots are checked.`,
    checksNow: 'What your device checks now',

    agrees: 'The recount gives the certified result.',
    agreesSoFar: 'All ballots so far are in order. There is no result yet.',
    sound: 'The file is in order, and its result follows from its ballots.',
    soundUnproven: 'The file passed every check, but its result is not fully proven.',
    unproven: ('Some proofs that the trustees decrypted correctly are missing. ' +
      'Without them, one trustee could have changed rankings or grades, but not a sum of votes. ' +
      'The proofs are in a file that ends in .proofs. Older elections do not have this file.') as string,
    irregular: (count: string) => `Rankings or grades that no honest device would have written: ${count}.`,
    soundSoFar: 'The file is in order. It has no result yet.',
    alone:
      'Only the network can confirm that this is the complete record of the election. It does not answer now, or it does not know this election.',
    different: 'The file is in order by itself, but it is not the record that the institutions have signed.',
    earlier: 'While voting goes on, this is normal for a file that was saved earlier.',
    unsound: 'This record does not prove its result.',
    unsoundAdvice: 'Keep the file as evidence, and tell the office that runs the election.',
    notARecord: 'This file is not the record of an election, or it is damaged.',
    notARecordAdvice: 'Choose a file whose name ends in .bel, or get the file again.',
    recounted: 'Recounted',
    certified: 'Certified',
    checked: 'Ballots checked',
    counting: 'Ballots that count, one for each voter',
    duration: 'Time that it took',
    seconds: (seconds: string) => `${seconds} s`,
    leftOut: (ballots: string, count: number): string =>
      count === 1
        ? 'The record does not have 1 electronic ballot of somebody who also voted on paper. It does not count.'
        : `The record does not have ${ballots} electronic ballots of people who also voted on paper. They do not count.`,
    noOther: 'Your device has checked that no other ballot is missing.',

    checks: 'All checks',
    what: 'What was checked',
    outcome: 'Outcome',
    passed: 'passed',
    notYet: 'not yet',
    failed: 'FAILED',
    /** What each check establishes, by its number. The English words are those of reports (`PLAIN_WORDS`). */
    words: {} as Readonly<Record<string, string>>,

    save: 'Save the record as a file',
    saveProofs: 'Save the proofs that belong with the record',
    tool: 'The official tool of Belenios can check the same file',
    again: 'Recount a file',
    back: 'Back to the election',
  },

  records: {
    title: 'Who did what',
    titleOf: (election: string) => `Who did what: ${election}`,
    see: 'See who did what, and when',
    story:
      'These are all acts of the election, in order. The institutions that keep the record have signed them, and your browser has verified the signatures.',
    /**
     * The sentence of an act, without its subject if somebody did it. Other languages make their own from the
     * other fields.
     */
    act: ({ text }: Act): string => text,
    offices: {
      administrator: 'administrator',
      registrar: 'registrar',
      trustee: 'trustee',
      validator: 'institution that keeps the record',
    },
    at: (time: string): string => time,
    atLatest: (time: string) => `${time}, or before`,
    atEarliest: (time: string) => `${time}, or later`,
    days: 'Ballots by day',
    daysStory: 'Days with few ballots are put together with others. A day begins at 00:00 UTC.',
    day: 'Days',
    ballots: 'Ballots',
    proofs: 'Signatures, for experts',
    block: 'Block',
    signers: 'Signed by',
  },

  ways: 'Other pages',
  toAll: 'All elections',
  toVoting: 'Vote, or check your ballot',
}

/** The form of the texts in every language. */
export type Texts = typeof TEXTS
