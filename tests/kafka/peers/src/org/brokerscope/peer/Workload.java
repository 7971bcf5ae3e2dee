package org.brokerscope.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A producer, a classic and a consumer group that rebalance in a loop, a group that is deployed again and again, and a
 * group with a stuck partition. One workload runs on a broker at a time.
 */
final class Workload {
    private static final String TOPIC = "clicks";
    private static final int PARTITIONS = 6;
    private static final int CUSTOMERS_PER_PARTITION = 5;
    private static final Map<String, String> RETENTION = Map.of(
            "retention.ms", "3600000", "retention.bytes", "1048576", "segment.bytes", "1048576");
    private static final String CLASSIC_GROUP = "analytics";
    private static final String CONSUMER_GROUP = "recommendations";
    private static final String DEPLOYED_GROUP = "enricher";
    private static final String DEPLOYED_TOPIC = "page-views";
    private static final int DEPLOYED_TOPIC_PARTITIONS = 32;
    private static final String STUCK_GROUP = "invoicing";
    private static final int STUCK_GROUP_MEMBERS = 2;
    private static final WorkloadGroup.Size SMALL = new WorkloadGroup.Size(3, 1_000);
    private static final WorkloadGroup.Size LARGE = new WorkloadGroup.Size(12, 5_000);
    private static final String LARGE_TOPIC = "prod.eu-west.fulfilment.parcel-scan.v001";
    private static final int LARGE_TOPIC_PARTITIONS = 96;
    private static final String LARGE_GROUP = "prod.eu-west.fulfilment.route-planner.v1";
    private static final String LARGE_STUCK_GROUP = "prod.eu-west.fulfilment.label-printer.v1";
    // Another one follows every half hour, since retention removes the first.
    private static final long FIRST_BAD_RECORD = 202;
    private static final long BAD_RECORD_INTERVAL = 36_000;
    private static final long PRODUCE_INTERVAL_MS = 50;
    private static final long LEAVE_TIMEOUT_MS = 3_000;

    private final ClientSettings settings;
    private final Map<String, Integer> topics =
            new HashMap<>(Map.of(TOPIC, PARTITIONS, DEPLOYED_TOPIC, DEPLOYED_TOPIC_PARTITIONS));
    private final List<Thread> groups = new ArrayList<>();

    Workload(ClientSettings settings, boolean large) {
        this.settings = settings;
        groups.add(new WorkloadGroup(settings, CLASSIC_GROUP, "classic", TOPIC, SMALL));
        groups.add(new WorkloadGroup(settings, CONSUMER_GROUP, "consumer", TOPIC, SMALL));
        groups.add(new DeployedGroup(settings, DEPLOYED_GROUP, DEPLOYED_TOPIC));
        addStuckGroup(STUCK_GROUP, TOPIC);
        if (large) {
            topics.put(LARGE_TOPIC, LARGE_TOPIC_PARTITIONS);
            groups.add(new WorkloadGroup(settings, LARGE_GROUP, "classic", LARGE_TOPIC, LARGE));
            addStuckGroup(LARGE_STUCK_GROUP, LARGE_TOPIC);
        }
    }

    private void addStuckGroup(String group, String topic) {
        for (int i = 0; i < STUCK_GROUP_MEMBERS; ++i)
            groups.add(new StrictConsumer(settings, group, topic));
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
            for (var topic : topics.entrySet()) {
                if (!administration.topicExists(topic.getKey()))
                    administration.createTopic(topic.getKey(), topic.getValue(), RETENTION);
            }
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
                String value = "{\"click\":" + n + ",\"page\":\"/products/" + n % 40 + "\"}";
                if (n % BAD_RECORD_INTERVAL == FIRST_BAD_RECORD)
                    value = "<html><h1>502 Bad Gateway</h1></html>";
                for (var topic : topics.entrySet()) {
                    String key = "customer-" + n % (CUSTOMERS_PER_PARTITION * topic.getValue());
                    producer.send(new ProducerRecord<>(topic.getKey(), key.getBytes(UTF_8), value.getBytes(UTF_8)));
                }
                Thread.sleep(PRODUCE_INTERVAL_MS);
            }
        }
    }
}
