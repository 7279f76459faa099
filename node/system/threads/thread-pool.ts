/**
 * Distributes tasks over worker threads. A thread must send exactly one reply for each message that it
 * receives.
 */
import { availableParallelism } from 'node:os'
import type { Worker } from 'node:worker_threads'

/**
 * Runs the tasks on at most one thread per core, and yields the answers in any order. The next task is read
 * from `tasks` only when a thread is free. All threads end when the tasks are done, a thread fails, or the
 * caller stops reading.
 */
export async function* runOnThreads<Answer>(
  start: () => Worker,
  tasks: Iterator<unknown>,
): AsyncGenerator<Answer> {
  const workers: Worker[] = []
  const underWay = new Map<Worker, Promise<readonly [Worker, Answer]>>()
  const assignNextTask = (free?: Worker): void => {
    const task = tasks.next()
    if (task.done) return

    const worker = free ?? start()
    if (free === undefined) workers.push(worker)
    const answered = runThreadTask<Answer>(worker, task.value)
    // Avoids an unhandled rejection if the caller stops before all tasks are done.
    answered.catch(() => {})
    underWay.set(worker, answered)
  }

  try {
    for (let core = availableParallelism(); core > 0; core--) assignNextTask()
    while (underWay.size > 0) {
      const [worker, answer] = await Promise.race(underWay.values())
      underWay.delete(worker)
      assignNextTask(worker)
      yield answer
    }
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()))
  }
}

function runThreadTask<Answer>(worker: Worker, task: unknown): Promise<readonly [Worker, Answer]> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number): void => reject(new Error(`a worker thread ended with ${code}`))
    worker.once('error', reject).once('exit', onExit)
    worker.once('message', (answer: Answer) => {
      worker.off('error', reject).off('exit', onExit)
      resolve([worker, answer])
    })
    worker.postMessage(task)
  })
}
