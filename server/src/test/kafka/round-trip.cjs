'use strict';

/* The round trip with KafkaJS; see the script round-trip. */
const { Kafka, CompressionTypes, logLevel } = require('kafkajs');

const [server, topic] = process.argv.slice(2);
const kafka = new Kafka({ brokers: [server], logLevel: logLevel.NOTHING });
const messages = Array.from({ length: 100 }, (_, i) => ({ key: `${i + 1}`, value: `${i + 1}` }));

async function main() {
  const producer = kafka.producer({ idempotent: true });
  await producer.connect();
  await producer.send({ topic, messages, compression: CompressionTypes.GZIP });
  await producer.disconnect();

  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  let missing = messages.length;
  await new Promise((resolve) => {
    consumer.run({
      eachMessage: async ({ message }) => {
        console.log(message.value.toString());
        if (--missing === 0) resolve();
      },
    });
  });
  await consumer.disconnect();
}

main();
