/** The enrolment server: a registrar's service at which voters log in to get onto a roll. */
export {
  type EnrolmentDependencies,
  type EnrolmentOptions,
  type RunningEnrolmentServer,
  startEnrolmentServer,
} from './start.ts'
