package org.brokerscope.peer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/** A member of the workload that cannot get past a record of HTML. It leaves when it is interrupted. */
final class StrictConsumer extends Thread {
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

    private final ClientSettings settings;
    private final String topic;

    StrictConsumer(ClientSettings settings, String group, String topic) {
        super(group);
        this.settings = settings;
        this.topic = topic;
    }

    @Override
    public void run() {
        var properties = settings.member(getName());
        properties.putAll(Map.of("client.id", getName(), "metric.reporters", "", "auto.offset.reset", "earliest"));
        var consumer = new KafkaConsumer<byte[], byte[]>(properties);
        try {
            consumer.subscribe(List.of(topic));
            while (true) {
                var records = consumer.poll(POLL_TIMEOUT);
                for (var partition : records.partitions())
                    process(consumer, partition, records.records(partition));
            }
        } catch (InterruptException stopped) {
            interrupted(); // close() would not wait for LeaveGroup otherwise
        } finally {
            consumer.close();
        }
    }

    private static void process(
            KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        for (var record : records) {
            if (record.value() != null && record.value().length > 0 && record.value()[0] == '<') {
                consumer.seek(partition, record.offset());
                consumer.pause(List.of(partition));
                return;
            }
        }
    }
}
