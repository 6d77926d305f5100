"""redis_py.py CASE NUMBER: ordinary traffic with redis-py's defaults. Prints what it counted."""

import os
import sys

import redis
import rq

client = redis.Redis(os.environ["REDIS_HOST"], password=os.environ["REDIS_PASSWORD"])
KILOBYTE = "x" * 1000


def drain(count):
    for _ in range(count // 1000):
        client.rpush("list", *[KILOBYTE] * 1000)
    items, _ = client.pipeline().lrange("list", 0, -1).delete("list").execute()
    return items.count(KILOBYTE.encode())


def multi_and_mget(count):
    transaction = client.pipeline()
    for key in range(count):
        transaction.set(key, KILOBYTE)
    transaction.execute()
    return client.mget(range(count)).count(KILOBYTE.encode())


def late_subscriber(count):
    subscriber = client.pubsub()
    subscriber.subscribe("news")
    subscriber.get_message(timeout=30)
    for _ in range(count):
        client.publish("news", 50 * KILOBYTE)
    messages = [subscriber.get_message(timeout=30) for _ in range(count)]
    return sum(message["type"] == "message" for message in messages)


def keys(count):
    for first in range(0, count, 1000):
        client.mset({f"celery-task-meta-{key:040}": 1 for key in range(first, first + 1000)})
    return len(client.keys("celery-*"))


def enqueue_many(count):
    queue = rq.Queue(connection=client)
    queue.enqueue_many([rq.Queue.prepare_data("os.getenv", (str(job),)) for job in range(count)])
    return queue.count


_, case, number = sys.argv
print(globals()[case](int(number)))
