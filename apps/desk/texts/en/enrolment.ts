/** The texts of elections whose voters log in. */
import type { Access } from '../../draft/content.ts'

const ACCESS: Readonly<Record<Access, { readonly text: string; readonly hint: string }>> = {
  letters: {
    text: 'With a voting code that they get from you',
    hint: 'Each voter gets a letter or an e-mail.',
  },
  'log-in': {
    text: 'They log in with an account that they have',
    hint: 'The registrars can see who votes, but not what. Each registrar needs an enrolment desk on a server.',
  },
  hidden: {
    text: 'They log in, and nobody learns who votes',
    hint: 'Voters log in some days before the vote, and then all codes are shuffled. Each registrar needs an enrolment desk on a server. If some people have several votes, bring the list of voters before you publish.',
  },
}

export const ENROLMENT = {
  howToEnter: 'How do voters get in?',
  access: ACCESS as Readonly<Record<Access, { readonly text: string; readonly hint: string }>>,
  oneVoteEach: 'With several groups, this works only if everybody has one vote.',
  fewAlike: (sizes: string): string =>
    `Voters hide only among those with the same number of votes. In groups as small as these, others can guess who has voted. Sizes of such groups on your list: ${sizes}.`,
  earlyExchange: (time: string): string =>
    `In the draft file, also change the start of the exchange to ${time}.`,
  shortSigning:
    'If a trustee is slow, registrars may have less than 10 minutes to sign the list before voting begins.',
  tightExchange: (time: string): string =>
    'Voting may not be able to begin if one trustee does not respond. ' +
    `To leave enough time, change the start of voting to ${time}.`,
  noExchange: (votes: string): string =>
    `People with this number of votes cannot log in: ${votes}. The election has no exchange for them. Correct the list, or write a new election and bring the list before you publish it.`,
  schedule: 'Before the vote',
  enrolBefore: (time: string): string =>
    `Voters log in, and the registrars sign who has done so: before ${time}.`,
  exchangeAt: (from: string, to: string): string =>
    `The codes are exchanged: from ${from} to ${to}. Nobody has to do anything.`,
  reserveAt: (time: string): string => `If that fails, it is repeated: ${time}.`,
  listBefore: (time: string): string =>
    `The registrars sign the new list, and voters look whether they are on it: before ${time}.`,

  title: 'Who has enrolled',
  counted: (enrolled: number, eligible: number): string => `${enrolled} of ${eligible} voters have enrolled.`,
  asOf: (desks: string, time: string): string =>
    desks === '' ? `Files as of ${time}.` : `From the desks of ${desks}, as of ${time}.`,
  until: (time: string): string => `Voters can log in until ${time}.`,
  over: (time: string): string => `Voters could log in until ${time}.`,
  saveMissing: 'Save the list of those who are missing',
  remind: 'Text to remind them',
  reminder: (election: string, until: string): string =>
    `Good day,\n\nto vote on "${election}", please log in once on our voting page by ${until}. It takes a minute. Afterwards you can no longer get onto the list of voters.\n\nKind regards`,
  faults: 'Look at this before you sign',
  ifLogIn: 'If voters log in to this election, start here instead:',
  bringTitle: 'Bring what an enrolment desk has',
  story:
    'Ask whoever runs the desk of each registrar for the file that "psephos enrolment export" writes. Bring one file after the other. A newer file of the same desk replaces the older one.',
  file: 'File of an enrolment desk',
  fileHint: 'It says who has enrolled, so handle it like the list of voters.',
  bring: 'Bring this file',
  noFile: 'Choose a file.',
  bringAgain: (minutes: number): string =>
    'Enrolment is over, but these files are older than the last possible entry. ' +
    `Bring new ones from all desks, made more than ${minutes} minutes after the end.`,
  undated: (names: string): string =>
    `The files of these registrars do not say when they were made: ${names}. They count. ` +
    'Get each file from its own registrar, and ask whether it is the last one.',
  nobody: 'Nobody has enrolled, so there is no list to sign.',
  few: 'You can sign when the files of more than half of the enrolment desks agree.',
  awaited: (names: string): string => `A current file is missing from: ${names}.`,
  complete: 'Have you brought all the files that you can get?',
  completeHint:
    'One desk alone could add voters or leave them out. Ask the other registrars whether they run a desk.',
  completeYes: 'Yes, the others have no desk or cannot give a file',
  completeNo: 'No, or I do not know',
  incomplete: 'Bring the missing files, or confirm that there are no more.',
  signTitle: 'Sign the list',
  signStory: (count: number): string =>
    `Voters on the list: ${count}. All registrars get the same list from the same files. When enough of them have signed it, nobody can change it.`,
  sign: 'Sign and publish the list',
  signed: 'You have signed this list.',
  filesTitle: 'Your files',
  filesStory: ('Before you sign, phone the other registrars and compare these fingerprints. ' +
    'If they differ, save your files, send them to each other encrypted, and bring those that you get.') as string,
  saveFile: 'Save this file',
  remove: 'Remove a registrar’s files',
  removeWhose: 'Whose files do you want to remove?',
  removeHint: ('Do this only if these files stop the count. Save them first. ' +
    'Tell the other registrars, because you all need the same files.') as string,
  noRegistrar: 'Choose a registrar.',
  unused: 'not used',
  otherSigned: (names: string): string =>
    `These registrars have signed a different list: ${names}. ` +
    'Compare your files with theirs, and your lists of voters. ' +
    'If your list then changes, sign again.',
  leftOut: (names: string): string =>
    `These registrars’ desks gave out different files after the end, so they do not count: ${names}. ` +
    'Send both files to the other registrars.',
  twice: (names: string): string =>
    `These people are also on the list of another group, which is accepted or has your signature: ${names}. ` +
    'They could get a second vote. Compare your files with the other registrars.',
  signTwice: 'Sign even if these people get a second vote',
  groupUnknown:
    ('This desk does not know who is on the list of another group. A person could be on both lists. ' +
      'Before you sign, compare your files with a registrar who signed that list.') as string,
  otherAccepted: ('The registrars have accepted a list that does not follow from your files. ' +
    'This desk cannot check the names on it. ' +
    'Bring the files of a registrar who signed it. ' +
    'Until then, you can take over their voters on paper without a check.') as string,

  exchangedTitle: 'The list after the exchange',
  exchangedStory:
    'The desk verifies every step of the exchange and computes the list of voters, on which there are no names. All registrars get the same one.',
  exchangeSizes: (weight: number, tickets: number, ballots: number): string =>
    `Votes per voter: ${weight}. Codes on the list: ${tickets}. Codes exchanged: ${ballots}.`,
  shortExchange: (from: string, to: string): string =>
    `This exchange was open for less than a day: from ${from} to ${to}. ` +
    'Sign only if these voters had enough time.',
  notAllExchanged:
    'Some codes were not exchanged. These voters cannot vote online. Find out why before you sign.',
  exchangeLost: (weight: number): string =>
    'An exchange was abandoned. Its voters cannot vote online. Find out why before you sign. ' +
    `Votes per voter: ${weight}.`,
  withoutExchange: (votes: string): string =>
    'The election has no exchange for some voters, so they cannot vote online. ' +
    'Ask the administrator for a new election before you sign. ' +
    `Votes per voter: ${votes}.`,
  smallGroups: (sizes: string): string =>
    'Voters hide only within their group of the exchange. ' +
    'In small groups, others can guess who has voted. ' +
    'Before you sign, ask the administrator if larger groups are possible. ' +
    `Sizes of the small groups: ${sizes}.`,
  hadEnrolled: (enrolled: number): string => `Voters who had enrolled: ${enrolled}.`,
  signWithout: 'Sign without these voters',
  exchangeUntil: (time: string): string => `It ends on ${time}.`,
}
