/**
 * The texts of the voters' page in English. The other languages have the same form. Times and numbers come in
 * as they are written in the language. What administrators wrote, such as names of elections, is never part
 * of a sentence.
 */
import type { Slip } from '../typing.ts'

/** Texts by name; functions where a time or a number comes in. */
export const TEXTS = {
  title: 'Vote',
  opening: 'Asking the network which vote is open.',
  next: 'Continue',
  back: 'Back',
  toStart: 'Go to the first page',
  failed: 'This did not work',

  // ---- start ----
  chooseVote: 'Which vote do you take part in?',
  noVote: 'There is no vote now',
  noVoteHelp: 'Your letter says when the vote begins.',
  until: (time: string) => `You can vote until ${time}.`,
  needLetter: 'You need the letter with your voting code.',
  againUntilEnd: 'You can change your vote until the end. Only your last ballot counts.',
  start: 'Start',
  votedHere: 'You have voted on this device, and your ballot has arrived.',
  somebodyVoted: 'Somebody has voted on this device. If it was not you, start with your own voting code.',
  thatWasMe: 'That was me: show my receipt',
  otherCode: 'Vote with another voting code',
  interrupted: 'This page was loaded again. It stores no choices, so those that you had not cast are gone.',
  showReceipt: 'Show my receipt',
  change: 'Change my vote',
  check: 'Check my ballot',
  results: 'All votes and their results',
  notOpenYet: 'This vote has not begun yet.',
  opensAt: (time: string) => `You can vote from ${time}.`,
  keepLetter: 'Keep the letter with your voting code until then.',
  ended: 'This vote has ended.',
  endedAt: (time: string) => `It ended on ${time}, and no more ballots can be cast.`,
  resultLater: 'There is no result yet. You will find it on this page.',
  toResult: 'See the result',
  toTurnout: 'See the turnout',
  abandoned: 'This vote does not take place.',
  abandonedHelp: 'It was abandoned, and no ballot counts. Ask the office whether there will be another vote.',
  reason: 'The reason:',

  // ---- voting code ----
  code: 'Your voting code',
  codeHint:
    'It is in your letter and looks like XXXXX-XXXXXX-XXXXX-XXXXXX. Capital and small letters differ.',
  codeFromLink: ('The link has filled in this code. ' +
    'Check that it is the one in your own letter or on your saved key. ' +
    'With another code, the vote is not yours.') as string,
  otherLink: ('This device has a key for this vote, but the link has another voting code. ' +
    'Anybody can send you a link. If the key is yours, vote with the key.') as string,
  useKey: 'Use the key on this device',
  notExchangeable: 'This code cannot be exchanged now. Compare it with your letter.',
  ifSameCall: 'If it is the same, call the office.',
  ifSameLater: (time: string) => `If it is the same, come back and exchange it from ${time}.`,
  checkingCode: 'Your voting code is being checked.',
  mistakes: 'Please correct this',
  /** `expected` is the length of a code. */
  slip: (slip: Slip, expected: number): string => {
    switch (slip.kind) {
      case 'empty':
        return 'Type the voting code from your letter.'
      case 'length':
        return `A voting code has ${expected} letters and digits, and you typed ${slip.typed}. Compare it with your letter, group by group.`
      case 'character': {
        const likely = {
          '0': 'a small o, a D or a Q',
          I: 'a 1 or a small i',
          l: 'a 1, a small i or a capital L',
        }
        const advice = (likely as Readonly<Record<string, string>>)[slip.character]
        const wrong = `Group ${slip.group} has the character “${slip.character}”, which is in no voting code.`
        return advice === undefined
          ? `${wrong} Compare it with your letter.`
          : `${wrong} It may be ${advice}.`
      }
    }
  },
  notOnRoll:
    'This voting code is not on the list of voters. Compare it with your letter, group by group: capital and small letters differ. If it is the same, the letter is for another vote.',
  struckOff: 'You have already voted on paper',
  struckOffHelp: 'Your paper ballot counts, so you cannot vote here.',
  struckOffWrong: 'If you have not voted on paper, call the office at once.',
  alreadyVoted: 'You have already voted',
  alreadyVotedHelp: 'A ballot with your voting code has arrived, and it counts. There is nothing left to do.',
  alreadyVotedChange: 'If you want to change your vote, vote again. The new ballot replaces the old one.',
  alreadyVotedOther:
    'If you have not voted yet, somebody else has used your voting code. Vote now, so that your own ballot counts, then call the office.',

  // ---- questions ----
  place: (place: number, all: number) => `Question ${place} of ${all}`,
  range: (min: number, max: number): string => {
    if (max === 1) return min === 1 ? 'Choose one answer.' : 'Choose one answer, or none.'
    if (min === max) return `Choose ${max} answers.`
    return min === 0 ? `Choose up to ${max} answers, or none.` : `Choose from ${min} to ${max} answers.`
  },
  chosen: (count: number, max: number) => `${count} of ${max} chosen`,
  allChosen: (max: number) => `${max} of ${max} chosen, which is all you can choose`,
  or: 'or',
  blank: 'Blank vote: I choose none of these answers',
  blankChosen: 'You chose a blank vote, so your other choices were taken back.',
  blankTakenBack: 'You chose an answer, so your blank vote was taken back.',
  clear: 'Clear my choice',
  cleared: 'Your choice was cleared.',
  tooFew: (min: number): string =>
    min === 1
      ? 'Choose an answer before you continue.'
      : `Choose at least ${min} answers before you continue.`,
  tooMany: (max: number, chosen: number): string =>
    `You chose ${chosen} answers, but only ${max} are allowed. Take some back before you continue.`,
  endsSoon: (time: string) => `The vote ends soon: ${time}.`,

  // ---- check ----
  checkChoices: 'Check your choices, then cast your ballot',
  skipped: (count: number): string =>
    count === 1 ? 'You left one question open.' : `You left ${count} questions open.`,
  nothingChosen: 'You chose no answer.',
  blankVote: 'Blank vote',
  changeChoice: 'Change',
  notYet: 'You have not voted yet.',
  cast: 'Cast my ballot',
  replaces: 'This ballot will replace the one that you cast before.',
  secret: 'This device encrypts your choices before it sends them.',
  custodyUnknown: 'This page could not find out who can decrypt the ballots.',

  // ---- test of the device ----
  test: 'Test this device',
  testWhy:
    'You can test whether this device encrypts what you chose. It must first commit itself: write down this number, or take a photo of it.',
  testPreparing: 'The number is being computed.',
  testHow:
    'Then have the ballot opened. You get a file that another device can check. An opened ballot is never cast, and the file shows your choices, so test with other choices than your own.',
  openBallot: 'Open this ballot as a test',
  tested: 'That was a test. You have not voted yet.',
  testedHelp:
    'Save the file and take it to another device, if possible of another owner. There, the program psephos compares it with the number that you wrote down:',
  testedChoices: 'The program must also show what you chose:',
  saveTest: 'Save the file of the test',
  backToChoices: 'Back to my choices',

  // ---- casting ----
  casting: 'Your ballot is being cast',
  stay: 'Do not close this page yet. It will tell you when you have voted.',
  steps: {
    encrypting: 'Your choices are being encrypted.',
    sent: 'Your ballot is on its way.',
    accepted: 'Your ballot has reached the network and is being recorded.',
    earlier: 'An earlier ballot of yours is not recorded yet. It goes first, so that the new one counts.',
    waiting: 'This takes longer than usual. Your ballot is still on its way.',
    offline: 'This device has no connection to the internet. Your ballot goes on as soon as there is one.',
  },
  refused: 'Your ballot was not cast',
  refusedClosed: 'The vote ended before your ballot arrived.',
  refusedPaper: 'Call the office and ask whether you can still vote on paper.',
  castAgain: 'Try again',
  unknown: 'We do not know yet whether you have voted',
  unknownWhy: 'Your ballot was sent, but no answer has come back. It is not lost: this device keeps it.',
  unknownHow: 'Look again. If your ballot has not arrived, it is sent once more, and it counts only once.',
  lookAgain: 'Look again',
  unknownHelp:
    'If this does not help, try another connection to the internet, or call the office before the vote ends.',
  looking: 'We are looking whether your last ballot has arrived',
  notArrived: 'Your last ballot has not arrived',
  notArrivedHelp:
    'This page was closed before your ballot arrived. Vote again with the code from your letter. Only one ballot of yours will count.',
  notArrivedHere: 'The last ballot from this device has not arrived. If it was yours, vote again.',
  voteAgain: 'Vote again',

  // ---- you have voted ----
  done: 'You have voted',
  doneHelp: 'Your ballot has arrived, and it counts.',
  receipt: 'Your receipt',
  receiptWhy: ('With the receipt you can check at any time that your ballot still counts. ' +
    'It does not show what you chose. Your vote counts without it, too.') as string,
  saveReceipt: 'Save the receipt',
  print: 'Print',
  receiptFile: 'receipt',
  tracker: 'Tracking number',
  election: 'Vote',
  arrived: 'Arrived',
  later: 'What happens next',
  changeUntil: (time: string) => `You can change your vote until ${time}. You need your voting code again.`,
  againIsSeen:
    ('Anybody who has seen your voting code or your receipt can find out whether you vote again, here or on paper. ' +
      'This does not show them what you choose.') as string,
  resultAfter: 'The result comes after the end of the vote, on this page.',
  shared: 'Do others use this device?',
  sharedHelp:
    'This browser keeps the receipt, so that you can come back to it. It shows that somebody has voted here, but not what they chose.',
  linkStays:
    ('A link with your voting code stays in the browser’s history, and anybody who opens it can vote in your place. ' +
      'If others use this device, delete the history after you have voted. ' +
      'Next time, type the code in a private window.') as string,
  remove: 'Remove the receipt from this device',
  removed: 'The receipt was removed from this device.',

  // ---- check my ballot ----
  checkBallot: 'Check my ballot',
  checkBallotHelp: 'See whether your ballot has arrived and counts.',
  onThisDevice: 'Check the ballot that was cast on this device',
  byReceipt: 'With your receipt',
  receiptField: 'The file that you saved when you voted',
  receiptText: 'Or the text of the receipt, or its tracking number',
  byCode: 'Without a receipt',
  checkNow: 'Check',
  checking: 'Your ballot is being checked.',
  giveReceipt: 'Choose the file of your receipt, or copy its text into the field.',
  counts: 'Your ballot counts',
  countsHelp: 'It has arrived and is on the public list of ballots. There is nothing left to do.',
  replaced: 'A later ballot counts instead of this one',
  replacedHelp: 'If you have voted again since, this is right, and there is nothing to do.',
  replacedWrong:
    'If you have not, somebody else has used your voting code. Vote again while the vote is open, so that your own ballot counts, and call the office.',
  struckOffBallot: 'This ballot does not count, because you voted on paper',
  struckOffBallotHelp: 'Your paper ballot counts. If you have not voted on paper, call the office at once.',
  missing: 'This ballot has not arrived',
  missingHelp:
    'If you cast it a moment ago, check again in a minute. Otherwise vote again while the vote is open. If you have a receipt, keep it and call the office: it proves that the ballot was there.',
  noBallot: 'No ballot has arrived with this voting code',
  noBallotHelp: 'If you have voted, call the office. As long as the vote is open, you can vote again.',
  codeCounts: 'A ballot with this voting code counts',
  codeCountsHelp: 'If you have voted, this is your ballot, and there is nothing left to do.',
  checkAnother: 'Check another ballot',
}

/** The form of the texts in every language. */
export type Texts = typeof TEXTS
