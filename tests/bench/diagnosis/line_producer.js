// For bscope check --producer, with overlapping sends. The argument has the producer's options as JSON.
const readline = require("readline");
const { Kafka, logLevel } = require("kafkajs");

async function main() {
  const cluster = new Kafka({ brokers: [process.env.BROKERSCOPE_BOOTSTRAP], logLevel: logLevel.NOTHING });
  const producer = cluster.producer(JSON.parse(process.argv[2]));
  await producer.connect();
  const report = async (value) => {
    const [sent] = await Promise.allSettled([producer.send({ topic: process.env.BROKERSCOPE_TOPIC, messages: [{ value }] })]);
    console.log(sent.status === "fulfilled" ? "ok" : "failed", value);
  };
  const reports = [];
  readline
    .createInterface({ input: process.stdin })
    .on("line", (value) => reports.push(report(value)))
    .on("close", () => Promise.all(reports).then(() => producer.disconnect()));
}

main();
