/** The texts about the time after the vote: paper totals, the result, and what is kept and destroyed. */
import type { PlaceId } from '../../afterwards/places.ts'

/** What is destroyed: its name, what is lost for good, and the button. */
interface PlaceText {
  readonly name: string
  readonly loss: string
  readonly destroy: string
}

const PLACES: Readonly<Record<PlaceId, PlaceText>> = {
  codes: {
    name: 'Voting codes and letters',
    loss: 'Afterwards, no letter can be printed again, and nobody can look up which voting code a voter had.',
    destroy: 'Delete all voting codes',
  },
  register: {
    name: 'The register that says whose code is whose',
    loss: 'Afterwards, nobody can find out whether a certain person has voted.',
    destroy: 'Delete the register',
  },
  lists: {
    name: 'Your lists of voters, with names and addresses',
    loss: 'Afterwards, the desk does not know who could vote. The original in your own register stays as it is.',
    destroy: 'Delete the lists of voters',
  },
  mails: {
    name: 'The list of e-mails to voters',
    loss: 'The desk no longer knows who got an e-mail, and whose address was wrong.',
    destroy: 'Delete the list of e-mails',
  },
  paper: {
    name: 'The names of voters on paper',
    loss: 'Nobody can find out any more who was struck off by mistake.',
    destroy: 'Delete the names of voters on paper',
  },
  attendance: {
    name: 'The list of who has voted',
    loss: 'Nobody can show any more who has voted.',
    destroy: 'Delete the list of who has voted',
  },
}

const TOTALS = {
  title: 'Count the paper ballots',
  secondTitle: 'Count the paper ballots: the second person',
  ofOthers: 'The registrars count the paper ballots. There is nothing to type at this desk.',
  firstStory:
    'Two people type the totals from the counting sheet, one after the other. Neither sees what the other has typed, so no slip stays unnoticed. Now the first person types.',
  secondStory:
    'The first person is done. Let another person sit down here now, and type the totals from the same sheet.',
  ballots: 'Paper ballots in the box, including empty and invalid ones',
  blank: 'Blank',
  firstDone: 'The first person is done',
  secondDone: 'The second person is done',
  noNumber: 'Type a whole number. Type 0 if there are none.',
  restart: 'Type all totals again',
  differ:
    'The two people have typed different numbers here. Count these ballots again. Then both people type these numbers again.',

  same: 'Both people have typed the same totals:',
  revealing: ('These totals will be public, and they show how the people on paper voted: ' +
    'there is only one paper ballot, or all have the same answer. ' +
    'Ask the office that runs the election before you sign.') as string,
  doubtful: 'Something may be wrong. Compare it with the counting sheet before you sign:',
  otherNumber: (ballots: number, struck: number) =>
    `There are ${ballots} paper ballots, but ${struck} voters are struck off because they voted on paper. Both numbers should be the same.`,
  doubts: {
    impossible: 'These are more votes than the paper ballots can give.',
    'too-many': 'These are more answers than the ballots that are not blank can have.',
    'too-few':
      'These are fewer answers than expected. That is only right if some ballots were empty or invalid.',
  },
  replaces: 'These totals replace the ones that you signed before.',
  sign: (ballots: number): string =>
    ballots === 1 ? 'Sign the totals of 1 paper ballot' : `Sign the totals of ${ballots} paper ballots`,

  stated: 'You have signed these totals. They count as soon as enough registrars have signed the same ones.',
  agreed: 'The registrars agree on the totals of the paper ballots. They are part of the result.',
  overRoll: ('These are more ballots or votes than the list of voters has. ' +
    'Such totals cannot count. Count again, and type all totals again.') as string,
  challenging:
    ('You have signed these totals, but they do not count: the registrars have agreed on others. ' +
      'Yours replace them only if enough registrars sign yours. ' +
      'A registrar who signed them before that agreement must sign again.') as string,
  overruled:
    ('You have signed these totals, but they do not count: the registrars agreed on others afterwards. ' +
      'If you think that yours are right, count again, type all totals again and sign again. ' +
      'Your earlier signature is not enough.') as string,
  othersAgreed: 'The registrars have agreed on these totals, which count now:',
  disagree: 'Other registrars have signed other totals. Call them, and count the following together again:',
  otherTotals: (registrar: string) => `${registrar} has other numbers here:`,
  message: (election: string) =>
    `Good day,\n\nthe paper ballots of "${election}" are being counted, and your signature is needed. Please open your desk, choose the election, and type the totals from the counting sheet. Enough registrars must sign the same totals before they count.\n\nKind regards`,
}

const RESULT = {
  title: 'The result',
  notYet: 'There is no result yet. It is there as soon as enough trustees have taken part.',
  paperNotAgreed:
    ('A registrar has signed totals of paper ballots, but not enough others have signed the same ones. ' +
      'They are not part of this result:') as string,
  paperMissing: 'The votes on paper are not in this result yet:',

  ofAll: 'The result of all groups',
  otherDescriptions: (names: string): string =>
    'The same answer may not mean the same in every group. ' +
    `These groups have a different description or translation from the first group: ${names}.`,
  withoutGroups: (groups: string) => `These groups have no result yet and are not included: ${groups}.`,

  question: 'Question',
  answer: 'Answer',
  electronic: 'Electronic',
  paper: 'On paper',
  sum: 'Sum',
  votes: 'Votes',
  share: 'Share',
  people: 'Ballots and people',
  ballots: 'Ballots',
  voted: 'People who voted',
  voters: 'People who could vote',
  turnout: 'Turnout',
  saveTable: 'Save as a spreadsheet',

  announce: 'Announce the result',
  notice: 'Text for the notice board and newspapers',
  noticeBegin: (election: string, ended: string) => `Result of "${election}"\nThe voting ended on ${ended}.`,
  noticeWithoutPaper: 'The votes on paper are still being counted and are not included.',
  noticeTurnout: (voted: string, voters: string, share: string) =>
    `${voted} of ${voters} people voted (${share}).`,
  noticeEnd: 'Everybody can recount the electronic ballots.',
  noticeRecount: (address: string) => `Recount it here: ${address}`,

  recount: 'Recount it yourself',
  recountStory:
    'The desk fetches the public record from the network, checks every ballot, and adds them up. It also writes the report. Do this before you announce the result.',
  recountAgain: 'Something has changed since the last recount, so record and report must be made again.',
  recountNow: (ballots: string) => `Recount all electronic ballots (${ballots})`,
  isSound: (ballots: string) =>
    `The desk has recounted all electronic ballots (${ballots}). Their result is right.`,
  isUnproven: (ballots: string): string =>
    `The desk has recounted all electronic ballots (${ballots}) and found no fault. ` +
    'But this election has no full proof that the trustees decrypted the rankings or grades correctly.',
  isNotSound: 'The public record does not prove this result',
  isNotSoundStory:
    'Do not announce the result. Save the record, because it is evidence, and call the institutions that run the network.',
  openReport: 'Open the report, to read and print',
  saveRecord: 'Save the public record, for anybody who wants to recount',
  saveProofs: 'Save the proofs of the decryption',
}

const PUT_AWAY = {
  title: 'Put the election away',
  stillNeeded: (until: string) =>
    `People can vote until ${until}. Until then they may need letters and codes, so nothing can be deleted.`,

  keep: 'Keep',
  recountFirst: 'First, the desk must fetch what proves the result.',
  keepStory:
    "These files prove the result, also in many years. They are public. Put them into the town's archive.",
  kept: {
    record: {
      name: 'The public record',
      story: 'All ballots, encrypted. With it, anybody can recount the result.',
    },
    proofs: {
      name: 'The proofs of the decryption',
      story: 'They show that the trustees decrypted correctly. Keep them with the public record.',
    },
    report: {
      name: 'The report',
      story: 'The result, who did what and when, and how to verify it. Print it, too.',
    },
    table: { name: 'The result as a spreadsheet', story: 'For your own calculations.' },
    roll: { name: 'The signed list of voting codes', story: 'It has no names and no secrets.' },
    network: { name: 'The founding file of the network', story: 'The report can only be verified with it.' },
  },
  keys: 'Your keys',
  keysStory:
    'You need them for the next election. They are secret: lock the copies away, and do not put them into the archive.',
  tooLarge: 'The public record is too large for a zip file. Save it with its own link, beside the zip file.',
  saveAll: 'Save everything to keep',
  archivedStory: 'When the files are in the archive, say so here:',
  archived: "They are in the town's archive",
  archivedOn: (time: string) => `In the town's archive since ${time}.`,
  notArchived: 'Not in the archive after all',
  readMe: (election: string, ended: string): string =>
    [
      `"${election}"`,
      `The voting ended on ${ended}.`,
      '',
      'These files prove the result. All of them are public.',
      '',
      'report.html      the report. Open it in any browser; it also says how to verify everything again.',
      'result.xlsx      the result as a spreadsheet',
      'election.bel     the public record with all ballots, which are encrypted',
      'election.proofs  the proofs of the decryption, if the election has them; keep them beside election.bel',
      'roll.json        the signed list of voting codes, without names, if this desk has it',
      'genesis.json     the founding file of the network',
      '',
      'To recount the result without a network, install psephos and run:',
      '',
      '  psephos audit election.bel',
      '',
    ].join('\r\n'),

  destroy: 'Destroy',
  destroyStory: 'These files are about people. Each has the date from which nobody needs it any more.',
  nothingLeft: 'This desk has no more files about the voters of this election.',
  from: (day: string) => `From ${day}.`,
  deletedOn: (time: string) => `Deleted on ${time}.`,
  contest: 'Until when can somebody contest the election?',
  contestHint: 'Your election rules say it.',
  noDay: 'Choose a day.',
  forGood: 'What you delete here is lost for good.',
  early: (day: string) => `You may still need this until ${day}, if somebody contests the election.`,
  elsewhere: 'What the desk cannot delete',
  elsewhereList: [
    'Letters that came back, or were never sent: shred them.',
    'Lists and letters that you saved elsewhere, such as among your downloads or on a USB stick.',
    'Backups of the folder of this desk.',
    'What other registrars have on their desks.',
  ] as readonly string[],
}

export const AFTERWARDS: {
  readonly places: Readonly<Record<PlaceId, PlaceText>>
  readonly totals: typeof TOTALS
  readonly result: typeof RESULT
  readonly putAway: typeof PUT_AWAY
} = { places: PLACES, totals: TOTALS, result: RESULT, putAway: PUT_AWAY }
