/** The texts of the list of elections and of the tasks of one election. */
import type { Obstacle, Task, TaskId } from '../../tasks/index.ts'

const TASKS: Readonly<Record<TaskId, string>> = {
  draft: 'Write the questions and set the dates',
  trial: 'Try it out as a voter',
  publish: 'Publish the election',
  voters: 'Bring the list of voters',
  codes: 'Give each voter a voting code',
  compare: 'Compare the list of voters, and sign it',
  signatures: 'Other registrars sign the list of voters',
  key: 'The trustees make the key that locks the ballots',
  enrolment: 'See who has enrolled, and sign the list',
  exchange: 'The codes are exchanged, so that nobody learns who votes',
  exchanged: 'Sign the list that follows from the exchange',
  letters: 'Print the letters',
  mail: 'Send e-mails to the voters',
  remind: 'Remind the voters by e-mail',
  unreached: 'Call or write to voters whom e-mails do not reach',
  voting: 'People vote',
  paper: 'Strike off voters who vote on paper',
  attendance: 'Destroy the list of who has voted',
  totals: 'Count the paper ballots',
  result: 'See and announce the result',
  'put-away': 'Put the election away',
}

const STATES: Readonly<Record<Task['state'], string>> = {
  todo: 'To do',
  done: 'Done',
  blocked: 'Cannot start yet',
  awaited: 'Awaited',
}

const OBSTACLES: Readonly<Record<Obstacle, string>> = {
  'draft-incomplete': 'Questions or dates are missing.',
  'not-administrator': 'This needs the key of an administrator, which is not on this desk.',
  'not-published': 'The election must be published first.',
  'no-voters': 'The list of voters is missing.',
  'no-codes': 'The voters have no voting codes yet.',
  'not-enrolled': 'The registrars must first sign the list of those who have enrolled.',
  'not-exchanged': 'The codes must be exchanged first.',
  'exchange-abandoned':
    'The exchange was abandoned, and none in reserve is left. Nobody can vote with what was handed in. Write a new election.',
  'roll-not-accepted':
    'The other registrars must sign the list of voters first. Until then, no code is valid.',
  'other-roll':
    'The registrars have accepted the list of another registrar, so the codes from this desk are not valid. The letters come from the other desk.',
  'other-desk':
    'You have made the voting codes at another desk with the same key. Go on there, because only that desk has the codes.',
  'not-ready': 'The key and the signed list of voters must be there first.',
  'not-closed': 'People must have voted first.',
  'no-result': 'There must be a result first.',
}

export const ELECTIONS = {
  title: 'Elections',
  new: 'New election',
  none: 'There is no election yet.',
  outdatedList: ('An earlier list of voters was accepted, not your newest one. ' +
    'Check which people this affects before you send codes.') as string,
  outdatedLink: 'See the people, and what to do',
  withoutCode: 'Have no code',
  stillWithCode: 'Removed, but still have a code',
  outdatedHelp:
    ('The accepted list cannot change. To put it right, ask the administrator for a new election. ' +
      'Otherwise send no code to removed people, and let the others vote on paper. ' +
      'People with a changed or shared name keep their old address, so check their letters. ' +
      'Give polling stations and the other registrars the earlier list.') as string,
  id: 'Id of the election',
  compareTerms: ('Compare all of this with the announcement, also the administrator and the id. ' +
    'Another administrator can publish a copy with the same name.') as string,
  readTranslations: ('This election has translations, which are not shown here and can mislead voters. ' +
    'Read them on the observers’ page. Do not sign while that page lacks them.') as string,
  ownFiles: 'You see what this desk has.',
  asOf: (time: string) => `You see how things stood at ${time}.`,
  groupsOf: (count: number): string => `${count} groups of voters`,
  pollStory: (count: number): string =>
    `${count} groups answer the same questions. Each has its own list of voters, letters and result, and so its own tasks.`,
  unnamed: 'Election without a name',
  isDraft: 'Being written on this desk',
  groups: { coming: 'In preparation', open: 'Voting now', over: 'Over' },
  from: (time: string) => `Voting begins on ${time}.`,
  until: (time: string) => `Voting ends on ${time}.`,
  ended: (time: string) => `Voting ended on ${time}.`,
  abandoned: 'Abandoned',

  template: 'What do you want to ask?',
  templateHint: 'You can change everything afterwards, and add questions.',
  templates: {
    'yes-no': { name: 'Yes or no', example: 'Shall the bridge be built?' },
    one: { name: 'One of several answers', example: 'Who shall lead the council?' },
    several: { name: 'Several answers, up to a number', example: 'Which three projects come first?' },
    ranking: { name: 'Put answers in order', example: 'Who shall sit on the board?' },
    grades: { name: 'Grade each answer', example: 'How good is each plan?' },
  },
  begin: 'Begin',

  next: 'Next',
  nothing: 'There is nothing to do for you now.',
  parts: { before: 'Before the vote', during: 'During the vote', after: 'After the vote' },
  tasks: TASKS as Readonly<Record<TaskId, string>>,
  states: STATES as Readonly<Record<Task['state'], string>>,
  /** The state of a task that nobody has to do. */
  optional: 'If you want',
  obstacles: OBSTACLES as Readonly<Record<Obstacle, string>>,
  awaits: (names: string, needed: number, count: number, until: string): string => {
    const whom = needed < count ? `${needed} of: ${names}` : names
    return until === '' ? `Awaited: ${whom}.` : `Awaited by ${until}: ${whom}.`
  },
  askThem: 'Text to send them',
  codesText: (election: string, until: string) =>
    `Good day,\n\n"${election}" is published. Please open your desk, choose the election, bring the list of voters and give each of them a voting code. The letters must arrive before the voting begins on ${until}, so please begin soon.\n\nKind regards`,
  signText: (election: string, until: string) =>
    `Good day,\n\nthe list of voters for "${election}" waits for your signature. Please open your desk, choose the election, then compare the list and sign it by ${until}. Your desk asks for the attached file. Without enough signatures the election cannot take place.\n\nKind regards`,
  keyText: (election: string, until: string) =>
    `Good day,\n\n"${election}" needs your institution as a trustee. Please make sure that your node is running and connected by ${until}. It does the rest by itself.\n\nKind regards`,
  resultText: (election: string) =>
    `Good day,\n\nthe voting on "${election}" is over. For the result, your institution's trustee must take part. Please make sure that your node is running and connected. It does the rest by itself.\n\nKind regards`,
  wasAbandoned: 'This election was abandoned and can no longer take place.',
  reason: (reason: string) => `The network gives this reason: ${reason}`,
  again: 'Begin again with the same questions',
  unknown: 'No such election',
  unknownStory: 'Neither this desk nor the network has it. Choose one from the list.',
}
