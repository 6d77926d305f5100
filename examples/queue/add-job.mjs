// Adds a BullMQ job, and tells whether it would survive a crash of the master.

/** The replicas of three members. */
const REPLICAS = 2;
const TIMEOUT_MS = 1000;

/**
 * Returns false if the job can still be lost. Keep it then, and add it again with the same `jobId`.
 * BullMQ ignores that while it knows the ID, so finished jobs must stay for longer than you retry:
 * `removeOnComplete: { age: 3600 }`, not `true`.
 *
 * @param redis the ioredis client that the queue has as its `connection`: WAIT covers only the
 *   writes of its own connection
 */
export async function addJob(queue, redis, name, data, options) {
  await queue.waitUntilReady(); // until then, the client has no socket
  const socket = redis.stream;
  await queue.add(name, data, options);
  const copies = await redis.wait(REPLICAS, TIMEOUT_MS);
  // After a reconnect, ioredis repeats WAIT on a connection that may have written nothing.
  return copies >= REPLICAS && redis.stream === socket;
}
