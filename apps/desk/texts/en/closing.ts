/** The texts about closing the desk. */

export const CLOSING = {
  close: 'Close the desk',
  closed: 'The desk is closed',
  closedStory:
    'You can close this window now. Open the desk again in the way you opened it today. It goes on where you were.',
  busy: 'The desk is still at work',
  busyStory:
    'Wait until this work has ended. If you close the desk now, the work stops, and you have to begin it again later.',
  wait: 'Do not close it',
  anyway: 'Close it anyway',
}
