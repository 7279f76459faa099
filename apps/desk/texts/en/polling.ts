/**
 * The texts about the time while people vote: turnout, help on the telephone, voters on paper, and the list
 * of who has voted.
 */
import type { VoterCase } from '../../polling/case.ts'

/** What the desk has found out about a voter whose code does not work. */
const CASES: Readonly<Record<VoterCase, string>> = {
  'not-voted': 'This person can vote. No ballot has arrived yet.',
  voted: 'A ballot from this person has arrived, and it counts.',
  ticked: 'The polling station has ticked this person off as a voter on paper.',
  'on-paper': 'This person has voted on paper, so no electronic ballot counts any more.',
  'not-on-roll': 'The signed list of voters does not have the code of this person.',
}

/** What the clerk says to the caller, sentence by sentence. */
const SAY: Readonly<Record<VoterCase, readonly string[]>> = {
  'not-voted': [
    'Please take your letter and compare the code with what you have typed, group by group. Capital and small letters differ.',
    'A code never has a zero, a capital I, a capital O or a small L.',
    'Please check that the letter is for this election. Codes of earlier elections do not work.',
    'If your letter is lost, we print it again. First I must make sure that it is really you.',
    'You can also vote on paper.',
  ],
  voted: [
    'If you have voted, all is well. You can vote again with the same code: only your last ballot counts.',
    'If you have not voted, somebody else has used your code. Please vote on paper: then no electronic ballot from you counts.',
    'If you cannot come, vote again with your code, as late as you can.',
  ],
  ticked: [
    'If you have voted on paper, all is well. You do not need your code.',
    'If you have not, somebody was ticked off by mistake. I call the polling station now, because this can still be corrected for a short time.',
  ],
  'on-paper': [
    'If you have voted on paper, all is well. You do not need your code.',
    'If you have not, somebody was struck off by mistake. You can still vote, but only on paper.',
  ],
  'not-on-roll': ['I must find out why, and call you back. You can vote on paper meanwhile.'],
}

/** What went wrong, then what to do, by the codes of errors. */
export const POLLING_ERRORS = {
  'unknown-credential':
    'One of these people is not on the list that the registrars have signed. The details name the person: take back the tick, then try again.',
  'register-differs':
    'The register on this desk does not fit the list that the registrars have signed. Nothing was written. Call the registrar who made the voting codes.',
  'records-incomplete':
    'The network has left out a part of its records. Nothing was changed. Try again in a few minutes.',
}

export const VOTING = {
  title: 'While people vote',
  voted: 'Have voted',
  share: (part: string, whole: string, percent: string): string =>
    percent === '' ? `${part} of ${whole} voters` : `${part} of ${whole} voters (${percent})`,
  electronic: 'With a voting code',
  paper: 'On paper',
  begins: 'Voting begins',
  ends: 'Voting ends',
  ended: 'Voting ended',
  newsLabel: 'Text for your website or a newspaper',
  newsBefore: (election: string, from: string, until: string, page: string): string =>
    `You can vote on "${election}" from ${from} until ${until}.${page === '' ? '' : `\n\nVote here with the code from your letter: ${page}`}`,
  news: (election: string, share: string, time: string, until: string, page: string): string =>
    `${share} have voted on "${election}" by ${time}.\n\nYou can vote until ${until}.${page === '' ? '' : ` Vote here with the code from your letter: ${page}`}`,
  newsAfter: (election: string, share: string) =>
    `The voting on "${election}" is over. ${share} have taken part.`,

  help: '"My code does not work"',
  helpStory:
    'If somebody calls, type their name. Never type a voting code here, and do not let anybody read one to you: whoever hears it can vote with it.',
  reveals:
    'You will see whether this person has voted. That is their secret. Look only if they ask you to, and tell nobody else. The network learns that somebody asks, but not about whom.',
  noRegister:
    'This desk does not know which code belongs to whom, so it cannot help people whose code does not work.',
  name: 'Name of the voter',
  nameHint: 'A part of the name is enough. You can add a number or an address.',
  find: 'Find',
  noName: 'Type a part of the name.',
  isCode:
    'This looks like a voting code. Nobody but the voter may see it. Type the name instead, and tell the caller not to read the code to anybody.',
  found: (count: number): string =>
    count === 1 ? 'One person was found. Choose the name:' : `${count} people were found. Choose one:`,
  foundMany: (count: number, shown: number) =>
    `${count} people were found. Here are the first ${shown}; type more of the name for the others.`,
  nobody: 'Nobody of this name is on the list of voters',
  whatToSay: 'What you can say:',
  sayNobody: [
    'How is your name spelled? Is there an earlier name?',
    'If you are really not on the list, you cannot vote this time: nobody can change the list during an election. I can tell you where to complain.',
  ] as readonly string[],
  cases: CASES as Readonly<Record<VoterCase, string>>,
  say: SAY as Readonly<Record<VoterCase, readonly string[]>>,
  printAgain: 'Print the letter again',
}

export const PAPER = {
  title: 'Voters on paper',
  story:
    'Tick off everybody who puts a paper ballot into the box. Later you strike them off together: then no electronic ballot from them counts, so nobody votes twice.',
  noRegister:
    'This desk does not know which code belongs to whom. Take over the file of the registrar who ticks off the voters.',

  notRegistrar: 'Only a registrar can strike off voters.',
  youAreAwaited: (count: number): string =>
    `${count === 1 ? '1 voter' : `${count} voters`} on paper must be struck off by you, too.`,

  until: 'Strike off until',
  left: 'Time left (hours:minutes)',
  margin: (minutes: number) =>
    `End the voting on paper at least ${minutes} minutes earlier. If a strike arrives late, the electronic ballot counts.`,

  tick: 'Tick off a voter',
  find: 'Find',
  found: (count: number): string =>
    count === 1
      ? 'One person was found. Choose the name to tick them off:'
      : `${count} people were found. Choose the right one to tick them off:`,
  isTicked: 'Ticked off already',
  nobody: 'Nobody of this name is on the list of voters. Nobody was ticked off.',

  byList: 'Tick off a whole list',
  listStory:
    'Bring the list of the polling station: a name in each line, and a number or an address where two people have the same name.',
  listTitle: 'Is this the list of voters on paper?',
  matched: 'Found among the voters',
  alreadyTicked: 'Ticked off already',
  unclear: 'Not clear',
  severalPeople: (name: string) => `${name}: several people`,
  noPerson: (name: string) => `${name}: nobody`,
  otherDetails: (name: string) => `${name}: the list of voters has another number or address for this name`,
  absentPerson: (name: string) => `${name}: no enrolment found`,
  likeHeading: (name: string) => `${name}: looks like a title, heading or sum, but is also a voter`,
  absentStory: `These people are on the list of voters, but this desk has no enrolment for them. \
Do not choose another person with the same name.`,
  unclearStory:
    'Names that are not clear are not ticked off. You find them on the next page, and tick them off one by one.',
  take: (count: number): string => (count === 1 ? 'Tick off 1 voter' : `Tick off ${count} voters`),

  stillUnclear: 'Still to be found',
  stillUnclearStory: 'These names were on a list, and fit nobody or several people.',
  lookFor: (name: string) => `Find ${name}`,
  drop: (name: string) => `Remove ${name}`,
  dropShort: 'Remove',

  waiting: (count: number): string =>
    count === 1 ? '1 voter is ticked off' : `${count} voters are ticked off`,
  nobodyWaiting: 'Nobody is ticked off now.',
  notStruck: 'They are not struck off yet. Until then, you can take back a tick.',
  latest: (count: number) => `The last ${count}:`,
  untick: 'Take back',
  untickName: (name: string) => `Take back ${name}`,
  takenFiles: 'Files of other registrars, oldest first',
  takenFile: (number: number): string => `File ${number}`,
  untickFile: 'Take back all ticks from this file',
  goOn: (count: number): string =>
    count === 1 ? 'Look at 1 voter once more' : `Look at ${count} voters once more`,
  struck: (count: number): string =>
    count === 1 ? 'You have struck off 1 voter.' : `You have struck off ${count} voters.`,

  strikeTitle: 'Strike off voters on paper',
  strikeStory:
    'Compare these names with the list of the polling station. Whoever is struck off can only vote on paper. An electronic ballot from them does not count, even if it has arrived already.',
  unclearLeft: (count: number): string =>
    `${count === 1 ? '1 name' : `${count} names`} from your lists still must be found. You can do that afterwards, and strike off these voters then.`,
  rankings: ('Rankings and grades on paper are not counted in. ' +
    'The result has only the electronic ones, so it cannot say who has won. ' +
    'If you strike off voters, you must count the electronic and the paper ballots together yourself.') as string,
  station: 'Polling station:',
  unchecked: '(not checked)',
  uncheckedStory: ('This desk cannot check the names that are marked. ' +
    'They come from another registrar’s file, and the codes beside them could belong to other people. ' +
    'Those people’s ballots would then not count.') as string,
  trustQuestion: 'Do you want to strike off voters who are not checked?',
  trust: 'Yes, I rely on the other registrar',
  noTrust: 'No, take back their ticks',
  noAnswer: 'Choose yes or no.',
  forGood: 'Nobody can undo this.',
  strike: (count: number): string => (count === 1 ? 'Strike off 1 voter' : `Strike off ${count} voters`),
  changed: 'The list has changed meanwhile, perhaps in another window. Look at it again.',

  others: 'Other registrars',
  othersStory: (count: number, needed: number, names: string): string =>
    `For ${count === 1 ? '1 voter' : `${count} voters`}, this does not count yet: ${needed === 1 ? 'one more registrar' : `${needed} more registrars`} must strike them off, too. Ask ${names}.`,
  saveFile: 'Save the file for the other registrars',
  fileStory:
    'The file has the names of people who voted on paper. Give it only to the other registrars, and not by ordinary e-mail.',
  askThem: 'Text to send them',
  askText: (election: string, until: string) =>
    `Good day,\n\npeople have voted on paper in "${election}". So that nobody votes twice, you must strike them off, too, by ${until}. Please open your desk, choose the election and "Strike off voters who vote on paper", and take over the file that you get from me. Compare the names with the list of the polling station first.\n\nKind regards`,
  takeOver: 'Take over the file of another registrar',
  takeOverFile: 'The file from the other registrar',
  takeOverHint: 'Its name begins with "voters-on-paper".',
  takeOverButton: 'Take over',
  noFile: 'Choose the file that the other registrar has given you.',
  badFile: 'This is not a file with voters on paper. Ask the other registrar for it again.',
  contradicts: (names: string): string =>
    `This file does not agree with the register on this desk, for example here: ${names}. ` +
    'It could take other people’s ballots out of the count. No voter was ticked off. Call the other registrars.',
  otherElection:
    'This file has voters who are not on the list of this election. No voter was ticked off. Ask for the right file.',

  lateTitle: 'The voting is over',
  allDone: 'All voters who were ticked off were struck off in time. Nobody has voted twice.',
  noneTicked: 'Nobody was ticked off at this desk.',
  late: (count: number): string =>
    `${count === 1 ? '1 voter was' : `${count} voters were`} ticked off, but not struck off in time. If they have also voted electronically, both ballots count.`,
  lookTwice: 'Find out who has voted twice',
  noneTwice:
    'None of them has voted electronically. There is nothing else to do: count the paper ballots as usual.',
  twice: (count: number): string =>
    count === 1
      ? '1 person has voted electronically and on paper:'
      : `${count} people have voted electronically and on paper:`,
  twiceSteps: [
    'Before the box is opened, tell the people who lead the count.',
    'If ballots are still in envelopes with names, put the envelopes of these people aside, unopened.',
    'If not, write into the minutes how many people have voted twice. Then everybody can judge whether it could change the result.',
  ] as readonly string[],
}

export const ATTENDANCE = {
  title: 'List of who has voted',
  notYet: 'This list can only be made when the voting is over.',
  noRegister: 'Only the registrar who made the voting codes can make this list, at the desk with the codes.',
  story:
    'Some laws ask for a list of the people who have voted. It has their names, and whether they voted on paper. It does not say when somebody voted, and nobody can find out how.',
  danger:
    'Most elections must not have such a list, because it can be used to press people who have not voted. Make it only if a law or your rules ask for it.',
  reasonField: 'Which law or rule asks for the list?',
  reasonHint: 'It stands on the list.',
  noReason: 'Name the law or rule. Without one, you may not make this list.',
  untilField: 'When must the list be destroyed?',
  untilHint: 'Your law says it. The desk reminds you on this day.',
  noDay: 'Choose a day in the future.',
  make: 'Make the list',

  reason: 'Reason',
  until: 'To be destroyed on',
  deleteOn: (day: string) => `Destroy this list on ${day}.`,
  reminder: (election: string) => `The list of who has voted on "${election}" must be destroyed now.`,
  isDue: 'The day has come: destroy this list now, also all copies on paper.',
  print: 'Open the list, to print it',
  save: 'Save it as a spreadsheet',
  copies: 'Note where you put copies. The desk can only delete its own list.',
  destroy: 'Delete the list of who has voted',
  deletedOn: (time: string) => `The list was deleted on ${time}.`,
  /** The headings and cells of the list. */
  table: {
    name: 'Name',
    number: 'Number',
    email: 'E-mail',
    way: 'Voted',
    ways: { electronic: 'With a voting code', paper: 'On paper' },
  },
}
