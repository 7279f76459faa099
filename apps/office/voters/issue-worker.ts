/** A thread that makes credentials: it answers each task with a batch. */
import { parentPort } from 'node:worker_threads'
import { type IssueTask, issueHere } from './issue.ts'

parentPort?.on('message', (task: IssueTask) => parentPort?.postMessage(issueHere(task)))
