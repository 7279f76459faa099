/** The texts about e-mails to voters, the e-mails themselves, and what a mail server refuses. */

import type { MailState } from '../../../office/mail/record.ts'
import type { Mailing, MailText, RiskyMailing, TextFault } from '../../../office/mail/text.ts'

/**
 * What a ready e-mail says of the election. `page` and `contact` are empty if the clerk has not said them
 * yet.
 */
export interface MailFacts {
  readonly election: string
  readonly opens: string
  readonly closes: string
  readonly page: string
  readonly contact: string
}

const greeting = 'Good day {voter},'
const questions = (contact: string): string =>
  contact === '' ? 'Do you have questions? Answer this e-mail.' : `Do you have questions? Ask us: ${contact}`
const where = (page: string): string => (page === '' ? '' : `Vote here: ${page}\n\n`)
const byLink = (page: string): string =>
  'Vote here: {link}\n\n' +
  'If other people use your device, do not open the link. ' +
  'It saves your code in the browser’s history. ' +
  `Instead, go to ${page} in a private window and type the code.\n\n`
const NEVER =
  'Your voting code is secret. We never ask for it, neither in an e-mail nor on the telephone. Do not give it to anybody.'

/**
 * The ready e-mails. `{voter}`, `{code}` and `{link}` stay as they are; the desk writes the name, the code
 * and the link of each voter in their place.
 */
const READY: Readonly<Record<Mailing, (facts: MailFacts) => MailText>> = {
  notice: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}: your letter is coming`,
    text: `${greeting}

you can soon vote: ${election}

Voting begins: ${opens}
Voting ends: ${closes}

A letter with your voting code comes to you by post. You need this code to vote. If you have no letter when the voting begins, please tell us.

${where(page)}${questions(contact)}

${NEVER}
`,
  }),
  codes: ({ election, opens, closes, page, contact }) => ({
    subject: `${election}: your voting code`,
    text: `${greeting}

you can vote: ${election}

Voting begins: ${opens}
Voting ends: ${closes}

This is your voting code:

{code}

${page === '' ? '' : byLink(page)}\
Anyone with this code can vote in your place. Do not pass this e-mail on, and delete it after the voting.

${questions(contact)}
`,
  }),
  reminder: ({ election, closes, page, contact }) => ({
    subject: `${election}: you can still vote`,
    text: `${greeting}

you can still vote: ${election}

Voting ends: ${closes}

You need the voting code that we have sent you. If you do not have it, please tell us.

${where(page)}This e-mail goes to all voters. If you have voted already, you need not do anything.

${questions(contact)}

${NEVER}
`,
  }),
  absent: ({ election, closes, page, contact }) => ({
    subject: `${election}: you can still vote`,
    text: `${greeting}

you can still vote: ${election}

Voting ends: ${closes}

You need the voting code that we have sent you. If you do not have it, please tell us.

${where(page)}You get this e-mail because our list of the people who have voted does not have your name yet. The list does not say how anybody has voted. You are free not to vote.

${questions(contact)}

${NEVER}
`,
  }),
}

const MAILINGS: Readonly<Record<Mailing, { readonly name: string; readonly about: string }>> = {
  notice: { name: 'Notice', about: 'The voting comes, and a letter brings the code.' },
  codes: { name: 'Voting codes by e-mail', about: 'Instead of letters. Less safe.' },
  reminder: { name: 'Reminder to everybody', about: 'The voting goes on until its last day.' },
  absent: { name: 'Reminder to those who have not voted', about: 'The desk looks up who has voted.' },
}

const WARNINGS: Readonly<Record<RiskyMailing, string>> = {
  codes:
    'Whoever reads such an e-mail can vote in place of the voter: at home, at the office, or at any company that carries the e-mail. A letter is safer. Once the codes are sent, nobody can take them back.',
  absent:
    'For this, the desk looks up who has voted. People can feel watched or pressed, and in some countries such a reminder is forbidden. Ask your lawyer first.',
}

/** The buttons below the warnings. */
const AGREE: Readonly<Record<RiskyMailing, string>> = {
  codes: 'Send the codes by e-mail all the same',
  absent: 'Remind only those who have not voted',
}

const FAULTS: Readonly<Record<TextFault, string>> = {
  missing: 'Write something here.',
  long: 'This is too long. Make it shorter.',
  'code-missing': 'The text must have {code} or {link}. Without it, nobody gets a voting code.',
  'code-outside':
    'Take out {code} and {link}. The code may only stand in the text of the e-mail with the codes.',
  'unknown-field':
    'There is something in braces that the desk does not know. It only knows {voter}, {code} and {link}; in the subject, only {voter}.',
}

const STATES: Readonly<Record<MailState['what'], string>> = {
  waiting: 'Not sent',
  sending: 'Perhaps sent',
  handed: 'Handed over to your mail server',
  refused: 'Refused',
  returned: 'Came back',
}

const mails = (count: number): string => (count === 1 ? '1 e-mail' : `${count} e-mails`)
const voters = (count: number): string => (count === 1 ? '1 voter' : `${count} voters`)

export const MAIL = {
  title: 'E-mails to the voters',
  story: 'The e-mails go through the mail server of your office, from an address that people know.',
  ofOthers: 'The e-mails come from the desk of the registrar who made the voting codes.',
  ready: READY as Readonly<Record<Mailing, (facts: MailFacts) => MailText>>,
  mailings: MAILINGS as Readonly<Record<Mailing, { readonly name: string; readonly about: string }>>,
  warnings: WARNINGS as Readonly<Record<RiskyMailing, string>>,
  agree: AGREE as Readonly<Record<RiskyMailing, string>>,
  faults: FAULTS as Readonly<Record<TextFault, string>>,
  states: STATES as Readonly<Record<MailState['what'], string>>,
  withAddress: 'Voters with an e-mail address',
  without: 'Voters without one',
  withoutNames: 'Who has no e-mail address?',
  more: (count: number): string => `And ${voters(count)} more.`,
  noAddresses:
    'Your list of voters has no e-mail addresses, so the desk can write to nobody. Letters reach everybody.',
  notYet: 'Possible once the voting has begun',
  isOver: 'The voting is over.',
  notSent: 'Not sent',
  progress: (settled: number, all: number): string => `${settled} of ${all}`,
  done: 'Sent',

  through: (host: string, from: string): string => `They go through ${host}, from ${from}.`,
  changeServer: 'Change the mail server',
  serverFirst: 'First, the desk must know the mail server of your office.',
  setServer: 'Set up the mail server',

  subject: 'Subject',
  text: 'Text',
  textHint: 'The desk writes the name of each voter in the place of {voter}.',
  codeHint:
    'The desk writes the name of each voter in the place of {voter}, the voting code in the place of {code}, and a link that opens the voting page with the code in the place of {link}.',
  noPage:
    'The desk does not know yet where people vote, so the text does not say it. Write the address into the text, or first fill in the page of the letters.',
  toLetters: 'To the letters',
  toSpecimen: 'Show me an example',
  specimen: (name: string): string => `This is how ${name} will read it`,
  from: 'From',
  to: 'To',
  changeText: 'Change the text',
  resetText: 'Take the ready text again',
  send: (count: number, mailing: Mailing): string =>
    mailing === 'codes' ? `Send ${mails(count)} with voting codes` : `Send ${mails(count)}`,
  sendAbsent: 'Send this to all who have not voted',
  sendStory: (minutes: number): string =>
    minutes <= 1
      ? 'This takes about a minute. You cannot take back an e-mail that is sent.'
      : `This takes about ${minutes} minutes. You can pause at any time, but you cannot take back an e-mail that is sent.`,
  changedElsewhere: 'The text or the mail server was changed in another window. Read the example again.',
  password: 'Password for the mail server',
  passwordHint: 'The desk keeps it only until you close the desk, and writes it nowhere.',
  passwordKnown: 'The desk still knows it. Leave this empty, or type a new one.',

  sending: 'The e-mails are being sent',
  sendingStory: 'You can leave this page; the work goes on. If you close the desk, you can go on later.',
  handedOver: (settled: number, all: number): string => `${settled} of ${mails(all)}`,
  pause: 'Pause',
  result: 'What became of the e-mails',
  resultStory: 'Nobody can tell whether an e-mail was delivered or read.',
  later: (count: number, reason: string): string =>
    `${count === 1 ? '1 e-mail' : `${count} e-mails`} could not be taken now. Try again in an hour. Your mail server says: ${reason}`,
  nobodyWaits: 'Nobody is waiting for this e-mail.',

  unsure: (count: number): string =>
    count === 1 ? 'One e-mail was perhaps sent' : `${count} e-mails were perhaps sent`,
  unsureStory:
    'The work or the connection broke off at this moment, so the desk does not know. Ask the voter, or look into the folder of sent e-mails, then decide.',
  wasSent: (count: number): string => (count === 1 ? 'It was sent' : 'They were sent'),
  sendAgain: (count: number): string => (count === 1 ? 'Send it again' : 'Send them again'),
  refused: (count: number): string => `${voters(count)} refused by the mail server`,
  retry: 'Try these again',
  anew: 'Send one more reminder',
  needLetters: (count: number): string =>
    count === 1 ? '1 voter needs a letter' : `${count} voters need a letter`,
  needLettersStory:
    'These voters have no e-mail address that works, so their voting codes must come by post. Find each of them by name, and print the letter.',

  one: 'One voter again',
  oneStory: 'If an e-mail got lost, or went to a wrong address, send it again. It says the same.',
  name: 'Name of the voter',
  find: 'Find',
  noName: 'Type a part of the name.',
  noVoter: (name: string): string => `No voter has "${name}" in the name. Nothing was sent.`,
  found: (count: number): string => `${voters(count)} found`,
  foundMany: (count: number, shown: number): string =>
    `${voters(count)} found. Here are the first ${shown}; type more of the name for the others.`,
  address: 'E-mail address',
  addressHint:
    'Change it if the voter has told you another one. Make sure that it is really this person who asks.',
  badAddress: 'This is not an e-mail address, such as ada@athens.example.',
  sendTo: (name: string): string => `Send it to ${name}`,
  notReady: 'This e-mail has no text yet, or its time is over.',

  cameBack: 'E-mails that came back',
  cameBackStory: (address: string): string =>
    `If an address is wrong, an e-mail comes back to ${address} some minutes or days later. Paste its text here, or only the address. The desk finds the voter.`,
  cameBackText: 'Text or addresses',
  mark: 'Mark as returned',
  noneFound: 'In this text there is no address to which this e-mail was sent.',

  unreached: 'Voters whom e-mails do not reach',
  unreachedStory:
    'Call these voters or send them a letter. If somebody tells you another address, you can send the e-mail again.',
  allReached: 'All voters are reached, as far as the desk knows.',
  reached: 'Reached',
  reachedName: (name: string): string => `${name} is reached`,
  otherAddress: 'Another address',
  otherAddressOf: (name: string): string => `Another address for ${name}`,
}

export const MAIL_SERVER = {
  title: 'The mail server of your office',
  story:
    'The person who looks after the computers of your office knows what to write here. It is the same as in your e-mail program, under "outgoing mail" or "SMTP".',
  host: 'Name of the server',
  hostHint: 'Such as mail.athens.example.',
  port: 'Port',
  portHint: 'Mostly 587; with encryption from the beginning, 465.',
  encryption: 'Encryption',
  encryptions: {
    starttls: { name: 'After the greeting (STARTTLS)', about: 'This is usual.' },
    tls: { name: 'From the beginning (TLS)', about: 'For port 465.' },
    none: {
      name: 'None',
      about:
        'Only if the server stands in your own building. Others could read the password and the e-mails on their way.',
    },
  },
  user: 'User',
  userHint: 'Often an e-mail address. Leave this empty if the server wants no password.',
  from: 'E-mail address of the sender',
  fromHint:
    'An address that people know, such as vote@athens.example. E-mails that cannot be delivered come back to it.',
  name: 'Name of the sender',
  nameHint: 'Such as "Town of Athens".',
  replyTo: 'Where answers go',
  replyToHint:
    'The address of the person who helps voters. Leave this empty if it is the address of the sender.',
  pace: 'E-mails in a minute',
  paceHint: 'Many servers take no more than 30 from one office.',
  to: 'Your own e-mail address, for a test',
  test: 'Save, and send me a test e-mail',
  testSubject: 'A test of the voting desk',
  testText:
    'Good day,\n\nthis e-mail comes from your voting desk. E-mails to voters can go the same way.\n\nLook whether the sender is right, and press "Answer" to see where answers go.\n',
  tested: (to: string): string =>
    `Your mail server has taken the test e-mail to ${to}. Look whether it has arrived. If it lies among the spam, e-mails to voters would, too: then ask the person who looks after your computers.`,
  arrived: 'It has arrived',
  change: 'Change something, or test again',
  faults: {
    host: 'Type the name of the server, such as mail.athens.example.',
    port: 'A port is a number from 1 to 65535, mostly 587.',
    address: 'Type an e-mail address, such as vote@athens.example.',
    pace: (most: number): string => `Type a number from 1 to ${most}.`,
    password: 'Type the password for the mail server.',
  },
}

/** By the codes of errors. */
export const MAIL_ERRORS: Readonly<Record<string, string>> = {
  'mail-unreachable':
    'Your mail server does not answer. No e-mail was lost. Check the name of the server and the port, and whether this machine is connected to the internet.',
  'mail-host-unknown':
    'There is no mail server of this name. Check the spelling, and whether this machine is connected to the internet.',
  'mail-encryption':
    'Your mail server wants another kind of encryption. Port 465 mostly goes with encryption from the beginning, and port 587 with encryption after the greeting.',
  'mail-certificate':
    'Your mail server cannot prove that it is the right one, because its certificate is not valid. So the desk sends it nothing. Show this to the person who looks after your computers.',
  'mail-login-refused':
    'Your mail server refuses the user or the password. Type both again; capital and small letters differ.',
  'mail-login-missing':
    'Your mail server wants a user and a password. Write the user into the settings of the mail server.',
  'mail-login-unavailable':
    'Your mail server takes no password on this connection. Choose another encryption, or leave the user empty.',
  'mail-sender-refused':
    'Your mail server takes no e-mails from this sender. Mostly, the address of the sender must belong to the user.',
  'mail-recipient-refused': 'Your mail server does not take an e-mail to this address. Check its spelling.',
  'mail-busy':
    'Your mail server takes no e-mails now. Perhaps it has a limit for an hour or a day. Go on later; the desk knows who still waits.',
  'mail-all-refused':
    'Your mail server has refused one voter after the other, so the desk has stopped. The reason is below. When it is settled, try these voters again.',
  'mail-broken-off':
    'Your mail server has closed the connection several times, so the desk has stopped. Go on in a few minutes; the desk knows who still waits.',
}
