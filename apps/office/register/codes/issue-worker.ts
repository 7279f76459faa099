/** Runs in a worker thread and answers each task with a batch of new credentials. */
import { parentPort } from 'node:worker_threads'
import { type IssueTask, issueHere } from './issue.ts'

parentPort?.on('message', (task: IssueTask) => parentPort?.postMessage(issueHere(task)))
