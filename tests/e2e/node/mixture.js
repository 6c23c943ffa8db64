// Sends and consumes several kinds of message over gRPC, with the library's default settings.
//
// Usage: mixture.js TOPIC,TOPIC... PROXY:PORT USER PASSWORD SEND_INTERVAL_MS. It uses TLS if RMQ_CA is set.
// It prints a history by the rules of tests/e2e/java/history/History.java, and stops sending at the end of stdin.
import { Buffer } from "node:buffer";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";

import { ConsumeResult, Producer, PushConsumer, SimpleConsumer } from "rocketmq-client-nodejs";
import definition from "rocketmq-client-nodejs/proto/apache/rocketmq/v2/definition_pb.js";

const ORDER_KEYS = 4;
const DELAY_MS = 5000;
const INVISIBLE_MS = 20000;
const BATCH_SIZE = 16;

const [topics, endpoints, accessKey, accessSecret, interval] = process.argv.slice(2);
const options = {
  endpoints,
  namespace: "",
  sslEnabled: Boolean(process.env.RMQ_CA),
  sessionCredentials: accessKey ? { accessKey, accessSecret } : undefined,
};
let isStopped = false;

function awaitsCheck(number) {
  return number % 10 === 0 || number % 10 === 2;
}

function commits(number) {
  return number % 10 !== 1 && number % 10 !== 2;
}

function record(event, topic, number, detail = "") {
  process.stdout.write(`${Date.now()}\t${event}\t${topic}\t${number}\t${detail}\n`);
}

/** On a busy machine, a new client's first request can time out. */
async function insist(Client, settings) {
  for (;;) {
    try {
      const client = new Client({ ...options, ...settings });
      await client.startup();
      return client;
    } catch (error) {
      process.stderr.write(`cannot start a client: ${error}\n`);
      await sleep(1000);
    }
  }
}

function consume(topic, message) {
  const fails = topic.endsWith("dead-lettered") || (topic.endsWith("retried") && message.deliveryAttempt === 1);
  record(fails ? "rejected" : "consumed", topic, message.keys[0]);
  return fails ? ConsumeResult.FAILURE : ConsumeResult.SUCCESS;
}

async function check(message) {
  const { COMMIT, ROLLBACK } = definition.TransactionResolution;
  return commits(Number(message.keys[0])) ? COMMIT : ROLLBACK;
}

async function receiveForever(topic, consumer) {
  for (;;) {
    try {
      const messages = await consumer.receive(BATCH_SIZE, INVISIBLE_MS);
      const consumed = messages.filter((message) => consume(topic, message) === ConsumeResult.SUCCESS);
      await Promise.all(consumed.map((message) => consumer.ack(message)));
    } catch (error) {
      process.stderr.write(`${topic}: ${error}\n`);
      await sleep(1000);
    }
  }
}

async function send(topic, producer, number) {
  let dueMs = topic.endsWith("retried") || topic.endsWith("dead-lettered") ? 0 : Date.now();
  const message = { topic, keys: [String(number)], body: Buffer.alloc(200) };
  if (topic.endsWith("ordered")) {
    message.messageGroup = String(number % ORDER_KEYS);
  } else if (topic.endsWith("timer")) {
    dueMs += DELAY_MS;
    message.deliveryTimestamp = new Date(dueMs);
  }

  if (!topic.endsWith("transactional")) {
    await producer.send(message);
    record("acknowledged", topic, number, dueMs);
    return;
  }

  if (!commits(number)) {
    record("rolled-back", topic, number);
  }
  const transaction = producer.beginTransaction();
  await producer.send(message, transaction);
  // From here on, the broker must resolve the transaction, even if the next request fails.
  record("acknowledged", topic, number, awaitsCheck(number) ? 0 : dueMs);
  if (!awaitsCheck(number)) {
    await (commits(number) ? transaction.commit() : transaction.rollback());
  }
}

async function sendAll(topic, producer) {
  record("started", topic, 0);
  for (let number = Date.now() * 1000; !isStopped; number++) {
    try {
      await send(topic, producer, number);
    } catch (error) {
      record("failed", topic, number, String(error).replace(/\s+/g, " "));
    }
    await sleep(Number(interval));
  }
  record("stopped", topic, 0);
}

for (const topic of topics.split(",")) {
  const settings = { consumerGroup: `mixture-${topic}`, subscriptions: new Map([[topic, "*"]]) };
  if (topic.includes("simple")) {
    receiveForever(topic, await insist(SimpleConsumer, settings));
  } else {
    await insist(PushConsumer, { ...settings, messageListener: { consume: (message) => consume(topic, message) } });
  }
  sendAll(topic, await insist(Producer, { topic, checker: { check } }));
}
process.stdin.on("end", () => (isStopped = true)).resume();
