/** The texts about codes with which voters on paper give up their credential. */

export const PAPER_CODES = {
  title: "Take a voter's code from a telephone",
  story:
    "A voter who has enrolled with a log-in can give up the key and vote on paper. The voter's telephone shows a code for your polling station. Scan it into the field.",
  station: 'Name or number of your polling station',
  stationHint: 'Tell it to the voters in the same way: their telephone asks for it.',
  code: 'The code',
  codeHint: 'It begins with psephos:paper.',
  take: 'Take the code',
  taken: 'Ticked off:',
  voter: (code: string) => `Voter with the code ${code}`,
  weight: (votes: string): string =>
    `Number of votes for this code: ${votes}. ` +
    'Hand out a paper ballot for this number only, even if the voter or a list gives another number.',
  ballotThen: 'Then hand out the paper ballot. Strike off all these voters before the voting ends.',
  noStation: 'Type the name or number of your polling station.',
  noCode: 'This is not the code of a voter on paper. Scan it again.',
  wrong:
    'This code is damaged, or was made for another election or polling station. Compare the name of the station on the telephone, and let the voter make a new code. Do not hand out a ballot yet.',
  again: 'This code was taken already. Do not hand out a second ballot.',
  notOnRoll: 'This code belongs to nobody who may vote here. Do not hand out a ballot.',
  oneDesk:
    ('Take codes only if every paper ballot of this election is ticked off at this desk before it is handed out. ' +
      'This desk cannot see the ticks of other desks. ' +
      'With several polling stations, or with postal votes, one voter could get a ballot at each. ' +
      'If the desk does not know whose a code is, it takes either codes or names. ' +
      'After the first code, voters without a code then cannot vote on paper.') as string,
  onlyQuestion: 'Is this the only desk where voters get a paper ballot?',
  only: 'Yes, this is the only one',
  notOnly: 'No, or I do not know',
  noCodes:
    'Do not take codes. Tick off voters by name, and put each voter on the list of only one polling station.',
  afterNames: ('Voters have been ticked off by name, and this voter could be one of them. ' +
    'Do not hand out a ballot for this code. Ask for the voter’s name.') as string,
  afterCodes: ('Voters have been ticked off by code, and this voter could be one of them. ' +
    'Do not hand out a ballot without a code. If ballots were already handed out by name, ' +
    'tick off those voters with a list, and tell the people who run the election.') as string,
}
