/**
 * The texts for voters who log in to enrol, in English. The other languages have the same form. Names of
 * providers and offices are never part of a sentence.
 */
import type { DeskFailure } from '../../../../../client/pages.ts'

/** Why a log-in led to no entry: what happened, then what to do. */
const REFUSALS: Readonly<Record<DeskFailure['code'] | 'lost' | 'unconfirmed', string>> = {
  'not-open': 'Enrolment has not begun yet, or it is over. Look at the first page when it begins and ends.',
  'not-logged-in': 'You did not finish the log-in. Log in again.',
  'not-on-list':
    'Nobody who may take part in this vote has the data of your log-in. If you may vote, call the office before enrolment ends.',
  'several-on-list':
    'Several people who may vote have the data of your log-in. Call the office before enrolment ends, so that it finds out who you are.',
  'newer-entry':
    'You have enrolled on another device since, and the key on that device counts. Vote there. If you want to vote here instead, log in again. If you have not enrolled anywhere else, call the office at once.',
  'log-in-used':
    'Somebody has used the same log-in a second time. Another entry in your name may count, ' +
    'and someone else could vote with it. Log in again or call the office.',
  'token-invalid': 'The log-in has expired or is for something else. Log in again.',
  'ticket-invalid':
    'The enrolment desk cannot use what this device has made. Load the page again, then log in again. If that does not help, use another device.',
  'other-election':
    'This enrolment desk is for another vote. Call the office: this page is not set up correctly.',
  malformed:
    'The enrolment desk does not understand this page. Load the page again, then log in again. If that does not help, call the office.',
  'provider-down':
    'The service where you log in does not answer. Try again in a few minutes. If it is still down shortly before enrolment ends, call the office.',
  busy: 'The enrolment desk has too much to do. Try again in a few minutes.',
  unreachable:
    'No enrolment desk answers. Check whether this device is connected to the internet, then try again. Do not close this page until then, or you must log in again.',
  'receipt-invalid':
    'An enrolment desk answered, but its receipt is false. Do not rely on it: log in again, and if it happens again, call the office.',
  unconfirmed:
    'Not enough enrolment desks have confirmed your entry, so it may not count. ' +
    'Log in again from the first page. If it happens again, try later or call the office. ' +
    'Keep this browser’s data: if the entry does count, you can vote here.',
  lost: 'This browser no longer has the key for which you logged in. Log in again, in the same browser and not in a private window.',
}

/** Texts by name; functions where a time comes in. */
export const TEXTS = {
  // ---- before the log-in ----
  asking: 'The page is asking whether you have to enrol.',
  away: 'The enrolment desks do not answer, so you cannot enrol now.',
  awayHelp: 'Try again in a few minutes. If that does not help, call the office before enrolment ends.',
  opensAt: (time: string) => `You can enrol from ${time}.`,
  until: (time: string) => `Enrol until ${time}.`,
  why: 'You need no letter for this vote. Log in once, and this device makes your key. When the vote begins, you vote with the key and without a log-in.',
  hidden:
    'The registrars cannot see whether you vote, unless several trustees help them against the rules. Before the vote begins, the keys of all voters are shuffled, so that no key can be linked to a name.',
  seen: 'The registrars can see whether you vote, because they know whose key it is. They cannot see what you choose.',
  remains: 'What could others still find out?',
  remainsLogIn:
    'The service where you log in learns that you enrol. The registrars rely on what it says about who you are.',
  remainsAddress:
    'An institution that sees you enrol, and later sees your ballot arrive, could compare the internet addresses. To prevent that, vote in another network than the one in which you enrol, for example with mobile data.',
  remainsPage:
    'The institution that runs this page could change it so that it passes on your key. If you do not trust that institution, use the page of another one.',
  provider: 'You log in at',
  contact: 'Help with the log-in',
  logIn: 'Log in',
  notStored:
    'This browser stores nothing, so it would lose your key. Leave the private window, or use another browser.',
  unfinished: 'You have not finished enrolling',
  unfinishedHelp: 'The page was closed before an enrolment desk had your entry. Log in again.',
  lostDevice: 'Have you lost the device with your key?',
  lostDeviceHelp:
    'Log in again on this one. Your newest log-in counts, and the key on the lost device is void.',
  over: 'Enrolment has ended.',
  overHelp:
    'If you have enrolled, you can vote when the vote begins: with the device on which you logged in, or with the key that you saved.',
  overLost:
    'If you have not enrolled, or have lost your key, call the office and ask whether you can vote on paper. Nobody can give you a new key.',

  // ---- after the log-in ----
  entering: 'You are being enrolled',
  entryUnderWay: 'Your entry is on its way. Do not close this page yet.',
  refused: 'You are not enrolled',
  refusals: REFUSALS as Readonly<Record<DeskFailure['code'] | 'lost' | 'unconfirmed', string>>,
  tryAgain: 'Try again',
  enrolled: 'You are enrolled',
  enrolledHelp: (time: string) => `You can vote from ${time}, on this device and without a log-in.`,
  enrolledAs: 'You are enrolled as',
  votes: 'Number of votes',
  otherName: ('If that is not you, someone else may have your vote. Do not vote with this key. ' +
    'Enrol again, and call the office.') as string,
  nameUnconfirmed: ('Not enough enrolment desks have confirmed that this key is in your name. ' +
    'To be sure, enrol again. If you see this message again, call the office.') as string,
  enrolAgain: 'Enrol again',
  somebodyEnrolled: 'Somebody has enrolled on this device.',
  ifYou: (time: string) => `If it was you, you can vote from ${time}, on this device and without a log-in.`,
  notYou: 'If it was not you',
  notYouHelp:
    ('You must enrol yourself. Use another device, or ask the other person to save or print their key first. ' +
      'Then remove the key and enrol here.') as string,
  onlyCopy: ('This may be the only copy of the key. ' +
    'If you remove it, the other person cannot vote here unless they enrol again in time.') as string,
  deviceKey: 'The key on this device',
  lookLater: 'Open this page again shortly before. It tells you whether you are on the roll.',

  // ---- the key ----
  key: 'Your key',
  keyHere: 'This browser keeps your key. Whoever has the key can vote in your place.',
  keyElsewhere:
    'Keep it in a second place, too. If you lose this device after enrolment has ended, nobody can give you a new key.',
  saveKey: 'Save the key as a file',
  printKey: 'Print the key',
  keyFile: 'key',
  move: 'Use the key on another device',
  moveHelp:
    'When the vote has begun, scan this code with the camera of the other device. Let nobody else see it.',
  paperHelp: 'To vote, scan this code, or open the address and type the voting code. Keep this paper secret.',
  address: 'Address',
  code: 'Voting code',
  shared: 'Do others use this device?',
  removeHelp:
    'Then save or print your key, and remove it here. Without the file or the paper, you cannot vote after that. The next person can enrol here, too.',
  remove: 'Remove the key from this device',
  removed: 'The key was removed from this device.',
  showKey: 'Show my key',

  // ---- the letter of an exchange ----
  haveLetter: 'Do you have a letter?',
  letterFrom: (time: string) => `You can exchange your letter from ${time}.`,
  letterUntil: (time: string) => `Exchange your letter until ${time}.`,
  letterWhy:
    ('You get a key for your letter, and vote with the key when the vote begins. This device makes the key, ' +
      'so the office that sent the letter cannot link it to your name, ' +
      'unless the trustees help it against the rules.') as string,
  exchange: 'Exchange my letter',
  exchanging: 'Your letter is being exchanged',
  exchangingHelp: 'This can take a minute. Do not close this page yet.',
  notExchanged: 'Your letter may not be exchanged yet',
  exchangeAgain:
    'The page was closed before the network had answered. Exchange the letter again: the last time counts.',
  letterDone: (time: string) =>
    `You no longer need your letter to vote. But if you lose the key before ${time}, exchange the letter again: the last time counts.`,
  letterBefore:
    'Somebody had exchanged this letter before. Now only your new key counts. If it was not you, call the office.',
  letterOver: 'Letters can no longer be exchanged.',
  letterOverHelp:
    'If you have exchanged your letter, vote with the key that you got for it: on the same device, or with the file or paper on which you saved it. If you have not, call the office and ask whether you can vote on paper.',
  letterVoid: 'The shuffling of the keys was abandoned, so your letter is void. Call the office.',
  letterVoidKey:
    'The shuffling of the keys was abandoned, so nobody can vote with them. If you can exchange your letter again below, do that. Otherwise call the office.',
  letterOther:
    'If you have exchanged the letter on another device since, the key on that device counts. Vote there.',

  // ---- the roll ----
  lookingUp: 'The page is looking whether you are on the roll.',
  onRoll: 'You are on the roll.',
  notOnRoll: 'You are not on the roll',
  complain:
    'Complain now: save your receipt, and send it to the office. It proves that you enrolled, and does not contain your key.',
  notOnRollOther: 'If you have logged in on another device since, the key on that device counts. Vote there.',
  earlierKey: 'The latest key in this browser is not on the roll, but an earlier one is',
  earlierKeyHelp: ('The earlier key can belong to another person who has used this browser. ' +
    'Use it only if you tried more than once here, and no other person did. Otherwise call the office.') as string,
  foundKey: ('The log-in for this key was not completed, so the key may stand under another name. ' +
    'If the page did not show your own name, call the office before you vote.') as string,
  useEarlierKey: 'The earlier key is mine',
  notEarlierKey: 'If the earlier key is not yours',
  saveReceipt: 'Save the receipt',
  receiptFile: 'enrolment',
  void: 'Your entry is void',
  voidHelp:
    'The shuffling of the keys was abandoned, so nobody can vote with them. If you can still log in below, enrol again. Otherwise call the office.',
  struckOff: 'You have voted on paper, or have given up your key to do so. You cannot vote here.',

  // ---- the vote ----
  ready: 'Your key is on this device. You need nothing else.',
  bring:
    'You need your voting code. It is in your letter or, if you enrolled with a log-in, in the file or on the paper with your key.',
  useFile: 'Take the code from the file of your key',
  keyField: 'The file that you saved when you enrolled',
  noKey: 'This file has no key for this vote.',
  useless: 'The key on this device is of no more use.',

  // ---- paper instead ----
  paper: 'Vote on paper instead',
  paperWhy:
    'If there are polling stations for this vote, you can give up your key there and get a paper ballot. After that, nobody can vote with the key, and a ballot that was cast with it no longer counts.',
  station: 'Name or number of the polling station',
  stationHint: 'The station tells you how to write it.',
  giveStation: 'Type the name or number of the polling station.',
  makeCode: 'Show the code',
  paperCode: 'Your code for the polling station',
  paperCodeHelp:
    'Show this code at the polling station, and nowhere else. You get a paper ballot when the station has taken the code.',
  paperCodeNot: 'The code gives up your key. It does not show your key, and nobody can vote with it.',
}

/** The form of the texts in every language. */
export type Texts = typeof TEXTS
