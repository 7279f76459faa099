/** The enrolment desk: a registrar's service at which voters log in to get onto a roll. */
export { type DeskDependencies, type DeskOptions, type RunningDesk, startDesk } from './start.ts'
