/** The texts of drafting and publishing. */
import type { DraftWarning } from '../../draft/warnings.ts'

const WARNINGS: Readonly<Record<DraftWarning, string>> = {
  weekend: 'Voting begins or ends on a Saturday or Sunday. Is somebody in the office to help?',
  night: 'Voting begins or ends at night. People read "midnight" in two ways; choose a time in the day.',
  'clock-change':
    'The clocks change between the beginning and the end. Times in letters are right, but tell your helpers.',
  short: 'People have less than a day to vote.',
  soon: 'Voting begins in less than ten days. Before that, registrars must sign the list of voters, and letters must arrive.',
  'letters-late': 'Voting begins in less than four days. Letters sent by post will not arrive before that.',
}

export const DRAFT = {
  title: 'Questions and dates',
  toTasks: 'All tasks of this election',
  yesNo: ['Yes', 'No'] as readonly [string, string],
  name: 'Name of the election',
  nameHint: 'It stands in the letters and at the top of the voting page, such as "Town vote of May 2027".',
  description: 'What voters should know',
  descriptionHint: 'A few sentences, or nothing.',
  question: 'The question',
  questionOf: (number: number) => `Question ${number}`,
  questionText: 'Question',
  answer: (number: number) => `Answer ${number}`,
  addAnswer: 'Add an answer',
  addQuestion: 'Add a question',
  remove: 'Remove',
  removeAnswerOf: (answer: number, question: number) => `Remove answer ${answer} of question ${question}`,
  removeQuestion: (number: number) => `Remove question ${number}`,
  max: 'How many answers may a voter choose?',
  maxHint: 'At most this number.',
  blank: 'Voters may leave this question blank',
  counted: {
    seats: 'How many of them are elected?',
    seatsHint:
      'Voters rank the answers. One seat is counted by instant runoff, several by single transferable vote.',
    grades: 'Grades, the best one first',
    gradesHint: 'Each on a line of its own. The answer with the best middle grade wins.',
    usualGrades: ['Excellent', 'Good', 'Fair', 'Poor'] as readonly string[],
    rankRule: 'Rank the answers, as many as you like.',
    noBlank: 'Voters cannot leave this question blank.',
    bestGrade: 'The first grade counts as the best.',
    gradeRule: (grades: string): string => `Give each answer a grade: ${grades}.`,
    listsRule: 'Choose one list, and at least one candidate of it.',
    published:
      'After the election, everybody can see each of these ballots, without a name. So somebody could demand an unusual one as a proof. If people may be put under pressure, ask a question with a simple choice instead.',
    fewGrades: (number: number): string => `Question ${number} needs at least two grades.`,
  },
  dates: 'Dates',
  /** `zone` is a name such as "Eastern European Time". */
  ownClocks: (zone: string): string => `All times are as on the clock of this computer (${zone}).`,
  otherClocks: (town: string, zone: string): string => `All times are as on the clocks in ${town} (${zone}).`,
  changeZone: 'Use the clocks of another place',
  zone: 'Place, by the largest town of its time zone',
  whoVotes: 'Who votes?',
  oneList: 'All voters are on one list, with one result',
  severalGroups: 'Several groups, each with its own list and result',
  severalGroupsHint:
    'Such as the communes of a district or the faculties of a university. All answer the same questions.',
  groupNames: 'Names of the groups',
  groupNamesHint: 'Each on a line of its own.',
  opens: 'Voting begins',
  closes: 'Voting ends',
  date: 'Date',
  time: 'Time',
  check: 'Continue',
  saved: 'Everything is saved.',
  unsaved:
    'Your last change is not saved yet. Press "Save". If this page does not answer then, start the desk again.',
  savedByItself:
    'What you type is saved in the folder of this desk. Nobody else sees it before you publish it.',
  warningsHeading: 'Is this meant?',
  warnings: WARNINGS as Readonly<Record<DraftWarning, string>>,
  isPublished: 'This election is published. Nobody can change it any more.',
  /** Before a name. */
  wasProofRead: 'Proof-read by',
  isSending:
    'This draft was sent to the network, and it is not known yet whether it has arrived. So it cannot be changed now.',
  publishAgain: 'Send it again',
  rule: (min: number, max: number, isBlankAllowed: boolean): string => {
    const choice =
      min === max ? `Choose ${min}` : min === 0 ? `Choose up to ${max}` : `Choose from ${min} to ${max}`
    return isBlankAllowed ? `${choice}, or vote blank.` : `${choice}.`
  },
  mistakes: {
    name: 'Give the election a name.',
    questions: 'Add a question.',
    question: (number: number) => `Question ${number} has no text.`,
    answers: (number: number) => `Question ${number} needs at least two answers.`,
    answer: (question: number, answer: number) =>
      `Answer ${answer} of question ${question} is empty. Write it, or remove it.`,
    sameAnswer: (question: number, first: number, second: number) =>
      `Answers ${first} and ${second} of question ${question} are the same. Voters could not tell them apart.`,
    date: { opens: 'Choose the day on which voting begins.', closes: 'Choose the day on which voting ends.' },
    time: {
      opens: 'Choose the time at which voting begins.',
      closes: 'Choose the time at which voting ends.',
    },
    groups: 'Name at least two groups, each on a line of its own.',
    manyGroups: (count: number, max: number): string =>
      `These are ${count} groups. More than ${max} are not possible.`,
    sameGroup: (name: string): string => `Two groups are called "${name}". Give one of them another name.`,
    colonInGroup: (name: string): string => `Leave the colon out of the name "${name}".`,
    past: 'Voting must begin in the future.',
    order: 'Voting must end after it begins.',
    clockChange:
      'The clocks change in this hour, so this time does not exist or exists twice. Choose a time some hours earlier or later.',
  },
}

export const PUBLISH = {
  title: 'Check everything once more',
  story: 'Read every word as a voter would.',
  groups: 'Groups of voters',
  groupsStory: (count: number): string =>
    `${count} elections are published, one for each group. Each gets its own list of voters, letters and result.`,
  proofreader: 'Proof-read by a second person',
  proofreaderHint:
    'The name of somebody else who has read every word above. Two people find more mistakes than one.',
  opens: 'Voting begins',
  closes: 'Voting ends',
  registrars: 'List of voters',
  registrarRule: (needed: number, all: number): string =>
    all === 1 ? 'The registrar must sign it.' : `${needed} of ${all} registrars must sign it.`,
  change: 'Change something',
  forGood: 'Publish for good',
  forGoodStory: 'After this, nobody can change anything: no word, no answer, no date.',
  typeName: 'Type the name of the election',
  typeNameHint: (name: string) => `It is: ${name}`,
  publish: 'Publish this election',
  publishGroups: (count: number): string => `Publish these ${count} elections`,
  /** Before a link to the trial. */
  notTried: 'Nobody has gone through the voting page of this draft yet.',
  otherName: 'This is not the name of the election.',
  refused: 'The network would refuse this draft:',
}
