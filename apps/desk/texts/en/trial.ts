/** The texts of the preview and of the trial run. */

export const TRIAL = {
  /** Stands on every screen of the voters' page, and on the letter. */
  mark: 'Trial. Nothing here counts.',
  preview: 'What voters will see',
  previewStory: 'This page follows what you write. Try it: nothing leaves this desk.',
  needsScript: 'The voting page needs JavaScript, which is off in this browser.',
  noResults: 'A trial has no results',
  noResultsStory: 'Here, voters will find the turnout and the result.',

  title: 'Try it out',
  story: 'Read the letter below, then vote with it, as your voters will.',
  storyOfKeys:
    'Vote as your voters will. They log in some days before, so this trial begins with a key on the device.',
  voteWithKey: 'Vote with this key',
  storyOfOthers:
    'Let a colleague try it, too, without your help. The voting code is false: nothing leaves this desk, and no ballot is made.',
  /** Below the letter. */
  letterStory:
    'You can also click the square picture in the letter. A telephone cannot open it, because this desk is on your computer alone.',
  vote: 'Vote with this letter',
  print: 'Open the letter to print it',
  letter: 'The letter to a voter',
  voter: 'Ada Example',
  after: 'Did it go well?',
  done: 'Yes, the trial is done',
  change: 'No, change the draft',
}
