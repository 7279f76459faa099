/** The English messages of layout 1. Never change them, not even to correct a mistake. */
import { pluralIn } from '../format.ts'

type Shown<Name extends string> = Readonly<Record<Name, string | number>>

export type Layout1Messages = typeof EN

const plural = pluralIn('en')

export const EN = {
  page: {
    kind: 'Declaration of the result',
    signers: 'Declared by these registrars:',
    lot: ({ names }: Shown<'names'>) => `The lot gave this order: ${names}.`,
    countInAnnex: 'The annex shows the count step by step.',
    archive: 'Public record (.bel file), its last entry',
    block: ({ height }: Shown<'height'>) => `Block ${height}, and who certified it`,
    annex: 'Annex',
    report: 'The report, with the course of the election and all checks:',
    verify: 'To check the file of this page, without a network',
    practice: 'Practice: this is not a real election.',
    placeAndTime: ({ from, to, network }: Shown<'from' | 'to' | 'network'>) =>
      `Voting from ${from} to ${to}, in the network ${network}.`,
    without: ({ names }: Shown<'names'>) => `Without a result: ${names}.`,
    identifier: 'Identifier',
    network: 'Network (genesis file)',
  },
  verdict: {
    gaps: {
      paper: 'No decision yet: the count of the paper ballots is missing.',
      'paper-turnout':
        'No decision: the numbers of paper ballots and of voters on paper differ, and the quorum depends on which is right.',
      'paper-weight': 'No decision: with the paper ballots, more votes were cast than the voters have.',
      rules: 'No decision can be shown, because the election’s rules are missing.',
      'part-of-poll': 'These are the votes of one group of voters. Only all groups together decide.',
      electorates: 'No decision: not every group of voters has a result.',
      'other-rules': 'No decision: the groups of voters voted under different rules.',
      unverified: 'No decision can be shown, because the record has failed a check.',
      'other-candidates': 'No decision: a candidate has withdrawn in only some of the groups of voters.',
      changes:
        'The archive alone cannot show the decision: it lacks spare codes and withdrawn candidates. The network’s record has them.',
      strikes:
        'No decision: the count began before all voters on paper were struck off, so some people may have counted twice.',
    },
    noQuorum: 'Nothing is decided: the quorum was not reached.',
    quorum: {
      people: ({ needed, reached }: Shown<'needed' | 'reached'>) =>
        `Voters needed for the quorum: ${needed}. Voters who took part: ${reached}.`,
      weights: ({ needed, reached }: Shown<'needed' | 'reached'>) =>
        `Votes by weight needed for the quorum: ${needed}. Cast: ${reached}.`,
    },
    turnout: ({
      voted,
      eligible,
      isStated,
      share,
    }: Shown<'voted' | 'eligible' | 'share'> & { isStated: boolean }) =>
      `Turnout: ${voted} of ${eligible} ${isStated ? 'eligible voters' : 'on the roll'} (${share}).`,
    ofWhomOnPaper: ({ voters }: Shown<'voters'>) => `Of these, ${voters} voted on paper.`,
    offRoll: ({ voters }: Shown<'voters'>) => `Further voters on paper, who are not on the roll: ${voters}.`,
    weightUnderstated:
      'The organiser’s figures do not fit the roll. The eligible voters may have more votes than this result assumes.',
    paperDiffers: ({ ballots, voters }: Shown<'ballots' | 'voters'>) =>
      `The numbers of paper ballots (${ballots}) and of voters on paper (${voters}) differ.`,
    paperRestated:
      'Registrars have stated the paper count more than once. An earlier result may differ from this one.',
    onlyElectronic: 'These figures have only the electronic ballots.',
    withPaper: ({ ballots }: Shown<'ballots'>) => `Paper ballots in this count: ${ballots}.`,
    carried: 'The motion is carried.',
    failed: 'The motion has failed.',
    sides: ({ yesName, yes, noName, no }: Shown<'yesName' | 'yes' | 'noName' | 'no'>) =>
      `For (“${yesName}”): ${yes}. Against (“${noName}”): ${no}.`,
    needed: ({ needed, portion, of }: Shown<'needed' | 'portion' | 'of'>) =>
      `Votes needed: ${needed}, which is ${portion} (${of}).`,
    elected: ({ count, names }: Shown<'names'> & { count: number }) =>
      plural(count, { one: `${names} is elected.`, other: `${names} are elected.` }),
    nobody: 'Nobody is elected.',
    tied: ({ names, count }: Shown<'names'> & { count: number }) =>
      `${names} are tied for ${plural(count, { one: '1 seat', other: `${count} seats` })}.`,
    tieOpen: 'The count does not decide this tie.',
    tieDecided: ({ names }: Shown<'names'>) => `The rule for ties decides for ${names}.`,
    equalVotes: ({ names, votes }: Shown<'names' | 'votes'>) =>
      `Tie: ${names} have the same number of votes (${votes}).`,
    emptySeats: ({ count }: { count: number }) =>
      plural(count, { one: '1 seat stays empty.', other: `${count} seats stay empty.` }),
    listSeats: ({ list, count }: Shown<'list'> & { count: number }) =>
      `${list} wins ${plural(count, { one: '1 seat', other: `${count} seats` })}.`,
    electedFrom: ({ list, names }: Shown<'list' | 'names'>) => `Elected from ${list}: ${names}.`,
    funded: ({ names }: Shown<'names'>) => `Funded: ${names}.`,
    noneFunded: 'No project is funded.',
    money: ({ amount, spent, left }: Shown<'amount' | 'spent' | 'left'>) =>
      `Budget: ${amount}. Allocated: ${spent}. Left: ${left}.`,
    projectsTied: ({ names }: Shown<'names'>) =>
      `${names} are tied, and the money does not cover them together.`,
    base: ({ of, total }: Shown<'of' | 'total'>) => `Each share is a percentage ${of} (${total}).`,
    byWeight: 'Each ballot counts with its voter’s weight.',
    several: 'Voters could choose several answers, so the shares can add up to more than 100%.',
    exactly: ({ fraction }: Shown<'fraction'>) => `exactly ${fraction}`,
    blank: 'Blank',
    invalid: 'Invalid',
    columns: {
      answer: 'Answer',
      votes: 'Votes',
      weightedVotes: 'Votes by weight',
      electronic: 'Electronic',
      paper: 'On paper',
      sum: 'Sum',
      share: 'Share',
      cost: 'Cost',
      seats: 'Seats',
    },
    marks: {
      elected: 'elected',
      funded: 'funded',
      tooCostly: 'not enough money left',
      tied: 'tied',
      undecided: 'undecided',
      cannotWin: 'cannot win',
      substitute: ({ number }: Shown<'number'>) => `substitute ${number}`,
      withdrawn: 'withdrawn',
    },
    withdrawn: ({ names }: Shown<'names'>) => `Withdrawn, and so unable to win: ${names}.`,
    undecidedStrikes: ({ voters }: Shown<'voters'>) =>
      `Voters whom too few registrars have listed as voters on paper: ${voters}. Any electronic ballots of theirs count.`,
    lotDecided: ({ names }: Shown<'names'>) => `The lot decides for ${names}.`,
    lotTooCostly: 'The lot puts a project first that costs more than is left.',
    provisional: 'This result is provisional: the registrars have not declared it yet.',
    declared: ({ time }: Shown<'time'>) => `The registrars declared this result on ${time}. It is final.`,
    remark: ({ remark }: Shown<'remark'>) => `Their remark: “${remark}”`,
  },
  rules: {
    half: 'half',
    moreThanHalf: ({ of }: Shown<'of'>) => `more than half ${of}`,
    portion: ({ isMore, share, of }: Shown<'share' | 'of'> & { isMore: boolean }) =>
      `${isMore ? 'more than' : 'at least'} ${share} ${of}`,
    of: {
      valid: 'of the valid ballots',
      forAndAgainst: 'of the votes for and against',
      lists: 'of the votes for all lists',
      perSeat: 'of the valid votes divided by the number of seats',
      ballots: 'of all ballots, including blank and invalid ones',
      eligible: 'of the votes that all eligible voters have',
      people: 'of the eligible voters',
    },
    plus: ({ of, parts }: Shown<'of' | 'parts'>) => `${of}, also counting ${parts}`,
    parts: {
      abstentions: 'abstentions',
      blank: 'blank ballots',
      invalid: 'invalid ballots',
    },
    cannotWin: ({ names }: Shown<'names'>) => `${names} cannot win. Such a vote counts as an abstention.`,
    seats: ({ count }: { count: number }) => plural(count, { one: '1 seat.', other: `${count} seats.` }),
    mostVotes: 'The most votes win.',
    winnerNeeds: ({ portion }: Shown<'portion'>) => `A winner also needs ${portion}.`,
    sides: ({ yes, no }: Shown<'yes' | 'no'>) =>
      `“${yes}” is a vote for the motion, and “${no}” is a vote against it.`,
    motionNeeds: ({ portion }: Shown<'portion'>) => `The motion needs ${portion}.`,
    proportional: ({ method }: Shown<'method'>) =>
      `The lists share the seats in proportion to their votes (${method}).`,
    methods: {
      dhondt: 'D’Hondt method',
      'sainte-lague': 'Sainte-Laguë method',
      'largest-remainder': 'largest remainder method',
    },
    listNeeds: ({ portion }: Shown<'portion'>) => `A list needs ${portion}.`,
    candidates: {
      'list-order':
        'Candidates take a list’s seats in the order of the list. Their own votes do not change this order.',
      'personal-votes':
        'The candidates with the most votes take a list’s seats. Between equal votes, the order of the list decides.',
    },
    unfilled: {
      'stay-empty': 'If a list has too few candidates, its other seats stay empty.',
      'pass-on': 'If a list has too few candidates, its other seats go to the other lists.',
    },
    budget: ({ amount }: Shown<'amount'>) =>
      `The budget is ${amount}. Projects are funded in the order of their votes.`,
    tooCostly: {
      skip: 'A project that costs more than is left is skipped.',
      stop: 'Funding stops at the first project that costs more than is left.',
    },
    minimumVotes: ({ votes }: Shown<'votes'>) => `Minimum number of votes for a project: ${votes}.`,
    mistakes: {
      invalid: 'A ranking with an empty or repeated place is invalid.',
      'count-until': 'A ranking counts up to its first empty or repeated place.',
      'skip-empty': 'The count passes over an empty place in a ranking, and stops at a repeated one.',
      'skip-all': 'The count passes over empty and repeated places in a ranking.',
    },
    tiesOpen: 'If there is a tie, the count does not decide it.',
    tieOrder: ({ order }: Shown<'order'>) => `In a tie, the first in this order wins: ${order}.`,
    quorum: ({ portion }: Shown<'portion'>) => `Quorum: a decision needs a turnout of ${portion}.`,
    atLeast: {
      people: ({ count, number }: Shown<'number'> & { count: number }) =>
        plural(count, { one: 'at least 1 voter', other: `at least ${number} voters` }),
      weights: ({ count, number }: Shown<'number'> & { count: number }) =>
        `${plural(count, { one: 'at least 1 vote', other: `at least ${number} votes` })} by weight`,
    },
    smallestVote: ({ votes }: Shown<'votes'>) => `Votes are counted in steps of ${votes}.`,
    eligibleOnRoll: 'The eligible voters are those on the roll.',
    eligibleStated: ({ people, weight }: Shown<'people' | 'weight'>) =>
      `Eligible voters, as the organiser states: ${people}. Their votes: ${weight}. If the roll has more, the roll counts.`,
    plainSides: 'Yes/No, For/Against',
  },
  counting: {
    winner: ({ name }: Shown<'name'>) => `Winner: ${name}`,
    winners: ({ names }: Shown<'names'>) => `Winners: ${names}`,
    nobodyWins: 'Nobody wins.',
    emptySeats: ({ seats }: Shown<'seats'>) =>
      `Empty seats: ${seats}, because no other answer has support that counts.`,
    orderOfAnswers: 'the order of the answers',
    givenOrder: 'the order that was given for ties',
    votesInRound: ({ round }: Shown<'round'>) => `the votes in round ${round}`,
    ties: {
      seat: ({ tied, chosen, rule }: Shown<'tied' | 'chosen' | 'rule'>) =>
        `Tie between ${tied}: ${chosen} won, by ${rule}.`,
      turn: ({ tied, chosen, rule }: Shown<'tied' | 'chosen' | 'rule'>) =>
        `Tie between ${tied}: ${chosen} went first, by ${rule}.`,
      exclusion: ({ tied, chosen, rule }: Shown<'tied' | 'chosen' | 'rule'>) =>
        `Tie between ${tied}: ${chosen} dropped out, by ${rule}.`,
    },
    exchanged: ({ count }: Shown<'count'>) => `Credentials exchanged: ${count}`,
    earlierRounds: 'The votes in earlier rounds are compared before this rule is used.',
  },
  reconciliation: {
    heading: 'Ballots and voters',
    notAgreed: 'not agreed yet',
    cutOff: ({ voters }: Shown<'voters'>) =>
      `Voters who were still to be struck off when the count began: ${voters}. They may have counted twice.`,
    differs: ({ ballots, voters }: Shown<'ballots' | 'voters'>) =>
      `The numbers of paper ballots (${ballots}) and of voters struck off (${voters}) differ.`,
    rows: {
      eligible: 'Voters on the roll',
      cast: 'Electronic ballots cast',
      counting: 'Electronic ballots that count',
      struckOff: 'Voters struck off',
      waitingTickets: 'Of these, still to be found by the trustees',
      halfSigned: 'Strikes that lack signatures',
      paperBallots: 'Paper ballots',
    },
  },
}
