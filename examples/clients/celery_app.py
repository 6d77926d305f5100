# The worker:          celery --app celery_app worker
# Something with jobs: python celery_app.py
import os
import sys
import time
from urllib.parse import quote

from celery import Celery

user = quote(os.environ.get("REDIS_USERNAME", ""), safe="")
password = quote(os.environ["REDIS_PASSWORD"], safe="")
redis = ";".join(f"sentinel://{user}:{password}@{at}/0" for at in os.environ["REDIS_SENTINELS"].split(","))
app = Celery("celery_app", broker=redis, backend=redis)
app.conf.broker_transport_options = app.conf.result_backend_transport_options = {
    "master_name": os.environ["REDIS_SENTINEL_MASTER"],
    "global_keyprefix": "celery:",  # the user may write the keys celery:*
    "sentinel_kwargs": {
        "username": os.environ.get("REDIS_SENTINEL_USERNAME"),
        "password": os.environ["REDIS_SENTINEL_PASSWORD"],
        "socket_timeout": 1,
        "socket_connect_timeout": 0.5,
    },
    "socket_connect_timeout": 0.5,
    "socket_timeout": 5,  # above the second for which a worker waits in BRPOP
}
app.conf.broker_connection_max_retries = None
app.conf.broker_channel_error_retry = True  # or an error such as NOREPLICAS ends the worker
app.conf.redis_socket_timeout = 5


@app.task(acks_late=True)  # a job that a worker did not end is done by another one
def work(n):
    print(f"did {n}", flush=True)
    return n


if __name__ == "__main__":
    n = 0
    while True:
        n += 1
        try:
            work.delay(n).forget()  # `get` returns the result
            print("wrote", n, flush=True)
        except Exception as error:
            print(error, file=sys.stderr)
        time.sleep(0.02)
