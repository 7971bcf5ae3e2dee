package org.brokerscope.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** A producer, and a classic and a consumer group that rebalance in a loop. One workload runs on a broker at a time. */
final class Workload {
    private static final String TOPIC = "clicks";
    private static final int PARTITIONS = 6;
    private static final Map<String, String> RETENTION = Map.of(
            "retention.ms", "3600000", "retention.bytes", "1048576", "segment.bytes", "1048576");
    private static final String CLASSIC_GROUP = "analytics";
    private static final String CONSUMER_GROUP = "recommendations";
    private static final long PRODUCE_INTERVAL_MS = 50;
    private static final long LEAVE_TIMEOUT_MS = 3_000;

    private final ClientSettings settings;
    private final List<WorkloadGroup> groups;

    Workload(ClientSettings settings) {
        this.settings = settings;
        groups = List.of(
                new WorkloadGroup(settings, CLASSIC_GROUP, "classic", TOPIC),
                new WorkloadGroup(settings, CONSUMER_GROUP, "consumer", TOPIC));
    }

    /** Waits until no other workload holds the lock file, then runs until the process ends. */
    void run(Path lockFile) throws Exception {
        try (var file = FileChannel.open(lockFile, CREATE, WRITE); var lock = file.lock()) {
            prepare();
            groups.forEach(Thread::start);
            produce();
        }
    }

    /** Lets all members leave. Returns after LEAVE_TIMEOUT_MS at the latest, as the broker may be gone. */
    void stop() {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEAVE_TIMEOUT_MS);
        groups.forEach(Thread::interrupt);
        try {
            for (var group : groups)
                TimeUnit.NANOSECONDS.timedJoin(group, deadline - System.nanoTime());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void prepare() throws Exception {
        try (var administration = new Administration(settings)) {
            if (!administration.topicExists(TOPIC))
                administration.createTopic(TOPIC, PARTITIONS, RETENTION);
            try {
                administration.setConfig(new ConfigResource(ConfigResource.Type.GROUP, CONSUMER_GROUP), Map.of(
                        "consumer.session.timeout.ms", String.valueOf(WorkloadGroup.SESSION_TIMEOUT_MS),
                        "consumer.heartbeat.interval.ms", String.valueOf(WorkloadGroup.HEARTBEAT_INTERVAL_MS)));
            } catch (ExecutionException refused) {
                // Kafka 3 has no group configs, and a broker's default minimum is 45 s.
                System.err.println("workload: group " + CONSUMER_GROUP + " uses the broker's session timeout: "
                        + LineWriter.describe(LineWriter.rootOf(refused)));
            }
        }
    }

    private void produce() throws InterruptedException {
        var properties = settings.producer(LineWriter.facts());
        properties.putAll(Map.of(
                "client.id", "web-shop", "linger.ms", "500", "buffer.memory", "1048576", "metric.reporters", ""));
        try (var producer = new KafkaProducer<byte[], byte[]>(properties)) {
            for (long n = 0; ; ++n) {
                String key = "customer-" + n % 25;
                String value = "{\"click\":" + n + ",\"page\":\"/products/" + n % 40 + "\"}";
                producer.send(new ProducerRecord<>(TOPIC, key.getBytes(UTF_8), value.getBytes(UTF_8)));
                Thread.sleep(PRODUCE_INTERVAL_MS);
            }
        }
    }
}
