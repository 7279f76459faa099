/** The texts about the list of voters, their codes and the signatures. */
import type { ListOption } from '../../../office/reading/unclear.ts'

const QUESTIONS: Readonly<Record<ListOption, string>> = {
  encoding: 'The desk cannot tell how the names in this file are spelled. Choose the right spelling:',
  sheet: 'This workbook has several sheets. Which one is the list of voters?',
  nameColumn: 'Which column has the names?',
  weightColumn:
    'One column has numbers. If they are numbers of votes, choose the column; if not, choose the column with the names.',
  hiddenRows: 'Some rows are hidden in this file, perhaps by a filter. Are these people voters, too?',
}

export const VOTERS = {
  title: 'List of voters',
  story: 'Bring the list as you have it. The desk shows you first what it has understood.',
  file: 'The file with the list',
  fileHint: 'A table of Excel or another program: .xlsx, .ods, .csv.',
  pasted: 'Or paste the list here',
  pastedHint: 'Select the cells in your table, copy them, and paste them.',
  nothing: 'Choose a file, or paste the list.',

  isRight: 'Is this right?',
  count: 'Voters',
  votes: 'Votes',
  sheet: 'Sheet',
  leftOut: 'Lines that are no voters',
  line: (number: number) => `Line ${number}:`,
  added: 'New since the last list',
  removed: 'No longer on the list',
  changed: 'With another number of votes',
  name: 'Name',
  id: 'Number',
  email: 'E-mail',
  spelling: (names: string) => `Are these names spelled correctly? ${names}`,
  take: (count: number): string => (count === 1 ? 'Take over 1 voter' : `Take over ${count} voters`),
  other: 'Bring another file instead',
  questions: QUESTIONS as Readonly<Record<ListOption, string>>,
  wrong:
    'Something in this file must be corrected first. Correct it in your table, save it, and bring it again.',
  /** What is wrong in the list, by its kind. */
  faults: {
    'name-missing': (line: string): string => `Line ${line}: the name is missing.`,
    'votes-unclear': (line: string, name: string): string =>
      `Line ${line}: the number of votes of "${name}" is missing, or is no whole number.`,
    'cell-unclear': (line: string, name: string): string =>
      `Line ${line}: a cell of "${name}" cannot be right. Perhaps letters or digits were lost.`,
    twice: (lines: string, name: string): string =>
      `"${name}" is there twice, on the lines ${lines}. Delete one line, or give both lines different numbers or e-mail addresses.`,
  },

  isWrong: 'The desk has misunderstood something',
  guess: 'The desk decides',
  nameColumn: 'Column with the names',
  weightColumn: 'Column with the numbers of votes',
  spelled: 'Which spelling is right?',
  hiddenRows: 'Hidden rows',
  keep: 'They are voters',
  skip: 'Leave them out',
  read: 'Read the list again',

  taken: (count: number): string =>
    count === 1 ? '1 voter is on the list.' : `${count} voters are on the list.`,
  replace: 'Bring a newer list',
  isFixed: 'These voters have their codes, so the list cannot change any more.',
}

export const CODES = {
  title: 'Voting codes',
  story: (count: number) =>
    `The desk makes a secret voting code for each of the ${count} voters. Then it publishes a list that has no names, and signs it with your key.`,
  secret:
    'Whoever has a code can vote with it. The codes are in the folder of this desk until you delete them. Lock the screen when you leave.',
  make: (count: number) => `Make ${count} codes and publish the list`,
  goOn: 'Go on publishing the list',
  done: 'The codes are made, and the list is published and signed.',
  ofOthers: 'A registrar makes the codes at another desk.',
  forOthers: 'The other registrars need this file to compare the list. It is public and has no names.',
  saveRoll: 'Save the file for the other registrars',
  registerStory: ('They also need the register, to compare the people. ' +
    'It has names but no voting codes, and it shows who has voted. ' +
    'Give it only to the other registrars, and not by ordinary e-mail.') as string,
  saveRegister: 'Save the register',
  replaces:
    ('This list replaces your earlier one. The desk makes new voting codes. It keeps the old ones until a list is accepted. ' +
      'The other registrars need the new files and must sign again.') as string,
}

export const COMPARE = {
  title: 'Compare and sign the list of voters',
  story: (publisher: string, count: number): string =>
    `${publisher} has published a list of voting codes. ` +
    `The desk compares its register with your own list of ${count} voters: each person, and their number of votes. ` +
    'It signs only if both agree. It keeps the register, to check voters on paper later.',
  keepStory: ('The registrars have accepted the list. ' +
    'Until the voting begins, you can still compare its register with your own list. ' +
    'The desk then keeps the register, to check voters on paper.') as string,
  limits: 'What this comparison cannot show',
  limitsStory: 'The registrar who made the voting codes can still:',
  limitsList: [
    ('vote for people who do not vote themselves. ' +
      'This shows if such a person asks whether a ballot has arrived in their name.') as string,
    'send people a wrong code, or none. This shows when they cannot vote, so take their complaints seriously.',
    ('put codes beside the wrong names in the register. ' +
      'This shows if a person who did not vote on paper is told that they did.') as string,
  ] as readonly string[],
  withdraws: 'You have already signed another list. If you sign this one, it takes the place of that one.',
  twoLists: (publisher: string) =>
    `You have published a list of codes, too, and only one list can count. Call ${publisher} and agree on one. If it is theirs, sign it here; your own codes are worthless then.`,
  listFirst: 'To compare, you need a list of voters of your own, from the same register.',
  file: 'The file from the other registrar',
  fileHint: 'It is called roll.json. Ask for it if you do not have it.',
  noFile: 'Choose the file that the other registrar has sent you.',
  register: 'The register',
  registerHint: 'It is called register.csv. It says whose code is whose, so keep it secret.',
  noRegister: 'Choose the register. Without it, the desk cannot compare the people.',
  trustQuestion:
    'If the register has no seal: do all other registrars name its sender as the maker of the codes?',
  trust: 'Yes, I have asked each of them',
  noTrust: 'No, accept only a register with a seal',
  strangers: 'Not on your list, or there twice',
  missing: 'On your list, but without a code',
  ownCodes: 'If this list is wrong, make the voting codes yourself',
  notNeeded: 'There is nothing for you to sign here.',
  keep: 'Compare and keep the register',
  sign: 'Compare and sign',
  done: 'You have signed the list.',
}
