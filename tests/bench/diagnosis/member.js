// A consumer of kafkajs. scene.py describes its argument, commands and output.
const { Kafka } = require("kafkajs");
const { createInterface } = require("readline");
const { setTimeout: sleep } = require("timers/promises");

console.info = console.error; // standard output is for records

async function main(options) {
  const { topic } = options;
  const kafka = new Kafka({ clientId: options.name, brokers: [options.bootstrap] });
  const consumer = kafka.consumer({
    groupId: options.group, sessionTimeout: options.sessionMs, rebalanceTimeout: options.pollMs, heartbeatInterval: 2000,
  });
  let stallMs = 0;
  await consumer.subscribe({ topic, fromBeginning: options.reset === "earliest" });
  await consumer.run({
    autoCommit: options.commits,
    autoCommitInterval: options.commitMs,
    eachMessage: async ({ partition, message }) => {
      console.log(partition, message.offset);
      const waitMs = options.delayMs + stallMs;
      stallMs = 0;
      await sleep(waitMs);
      if (partition === 0 && Number(message.offset) === options.poison) throw new Error("poison");
    },
  });
  for await (const line of createInterface({ input: process.stdin })) {
    const [command, argument] = line.split(" ");
    if (command === "close") break;
    if (command === "stall") stallMs = Number(argument);
    if (command === "pause") consumer.pause([{ topic, partitions: [0] }]);
    if (command === "rewind") consumer.seek({ topic, partition: 0, offset: "0" });
  }
  await consumer.disconnect();
  process.exit(0);
}

main(JSON.parse(process.argv[2]));
