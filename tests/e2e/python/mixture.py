"""Sends and consumes several kinds of message over gRPC, with the library's default settings.

Usage: mixture.py TOPIC,TOPIC... PROXY:PORT USER PASSWORD SEND_INTERVAL_MS. It uses TLS if RMQ_CA is set.
It prints a history by the rules of tests/e2e/java/history/History.java, and stops sending at the end of stdin.
"""

import os
import sys
import threading
import time

from rocketmq import (
    ClientConfiguration,
    ConsumeResult,
    Credentials,
    FilterExpression,
    Message,
    MessageListener,
    Producer,
    PushConsumer,
    SimpleConsumer,
    TransactionChecker,
    TransactionResolution,
)

ORDER_KEYS = 4
DELAY_SECONDS = 5
INVISIBLE_SECONDS = 20
BATCH_SIZE = 16
TLS = bool(os.environ.get("RMQ_CA"))

stopped = threading.Event()


def now_ms():
    return time.time_ns() // 1_000_000


def awaits_check(number):
    return number % 10 in (0, 2)


def commits(number):
    return number % 10 not in (1, 2)


def number_of(message):
    return int(next(iter(message.keys)))


def insist(create):
    """On a busy machine, a new client's first request can time out."""
    while True:
        try:
            client = create()
            client.startup()
            return client
        except Exception as error:
            print("cannot start a client:", error, file=sys.stderr)
            time.sleep(1)


class Topic(MessageListener, TransactionChecker):
    """The producer and the consumer of one topic, whose name ends with its kind."""

    def __init__(self, name, configuration):
        self.name = name
        self.configuration = configuration

    def record(self, event, number, detail=""):
        # One write, so that the lines of several threads do not mix.
        os.write(1, f"{now_ms()}\t{event}\t{self.name}\t{number}\t{detail}\n".encode())

    def start(self, interval):
        group = f"mixture-{self.name}"
        subscription = {self.name: FilterExpression()}
        if "simple" in self.name:
            consumer = insist(lambda: SimpleConsumer(self.configuration, group, subscription, tls_enable=TLS))
            threading.Thread(target=self.receive_forever, args=(consumer,)).start()
        else:
            insist(lambda: PushConsumer(self.configuration, group, self, subscription, tls_enable=TLS))

        producer = insist(lambda: Producer(self.configuration, [self.name], self, tls_enable=TLS))
        threading.Thread(target=self.send_all, args=(producer, interval)).start()

    def check(self, message):
        return TransactionResolution.COMMIT if commits(number_of(message)) else TransactionResolution.ROLLBACK

    def consume(self, message):
        fails = self.name.endswith("dead-lettered") or (self.name.endswith("retried") and message.delivery_attempt == 1)
        self.record("rejected" if fails else "consumed", number_of(message))
        return ConsumeResult.FAILURE if fails else ConsumeResult.SUCCESS

    def receive_forever(self, consumer):
        while True:
            try:
                for message in consumer.receive(BATCH_SIZE, INVISIBLE_SECONDS) or []:
                    if self.consume(message) == ConsumeResult.SUCCESS:
                        consumer.ack(message)
            except Exception as error:
                print(self.name, error, file=sys.stderr)
                time.sleep(1)

    def send_all(self, producer, interval):
        self.record("started", 0)
        number = now_ms() * 1000
        while not stopped.is_set():
            number += 1
            try:
                self.send(producer, number)
            except Exception as error:
                self.record("failed", number, " ".join(str(error).split()))
            time.sleep(interval)
        self.record("stopped", 0)

    def send(self, producer, number):
        due_ms = 0 if self.name.endswith(("retried", "dead-lettered")) else now_ms()
        message = Message()
        message.topic = self.name
        message.keys = str(number)
        message.body = bytes(200)
        if self.name.endswith("ordered"):
            message.message_group = str(number % ORDER_KEYS)
        elif self.name.endswith("timer"):
            message.delivery_timestamp = due_ms // 1000 + DELAY_SECONDS
            due_ms += DELAY_SECONDS * 1000

        if not self.name.endswith("transactional"):
            producer.send(message)
            self.record("acknowledged", number, due_ms)
            return

        if not commits(number):
            self.record("rolled-back", number)
        transaction = producer.begin_transaction()
        producer.send(message, transaction)
        # From here on, the broker must resolve the transaction, even if the next request fails.
        self.record("acknowledged", number, 0 if awaits_check(number) else due_ms)
        if awaits_check(number):
            return
        if commits(number):
            transaction.commit()
        else:
            transaction.rollback()


def main():
    topics, proxy, user, password, interval_ms = sys.argv[1:]
    configuration = ClientConfiguration(proxy, Credentials(user, password))
    for name in topics.split(","):
        Topic(name, configuration).start(int(interval_ms) / 1000)
    sys.stdin.read()
    stopped.set()
    threading.Event().wait()


if __name__ == "__main__":
    main()
