package org.brokerscope.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** 2,000 topics and 50 groups whose names have 40 characters and differ only in the middle or at the end. */
final class LargeSeed {
    private static final List<String> TEAMS = List.of(
            "account", "billing", "booking", "catalog", "courier", "loyalty", "payment", "payroll", "pricing", "returns");
    private static final List<String> SUBJECTS = List.of("changes", "entries", "replies", "retries", "updates");
    private static final int VERSIONS = 40;
    private static final int GROUPS_PER_TEAM = 5;
    private static final String LARGE_TOPIC = "prod.eu-west.clickstream.page-views.v001";
    private static final int LARGE_TOPIC_PARTITIONS = 6;
    private static final int RECORDS = 200_000;
    private static final int OFFSET_STEP = 5_000;
    // Otherwise each topic reserves 20 MB for its indexes.
    private static final Map<String, String> SMALL_INDEXES = Map.of("segment.index.bytes", "4096");

    private LargeSeed() {}

    static void run(ClientSettings settings) throws Exception {
        try (var administration = new Administration(settings); var admin = Admin.create(settings.admin())) {
            if (administration.topicExists(LARGE_TOPIC)) {
                System.out.println("seed: topic " + LARGE_TOPIC + " exists already, nothing was added");
                return;
            }
            for (String team : TEAMS)
                createTopics(admin, team);
            // Last, since waiting for this topic also waits for the others.
            administration.createTopic(LARGE_TOPIC, LARGE_TOPIC_PARTITIONS, Map.of());
            produce(settings);
            for (String team : TEAMS)
                createGroups(admin, team);
            System.out.printf("seed: %d topics, %d groups, and %d records in %s%n",
                    TEAMS.size() * SUBJECTS.size() * VERSIONS, TEAMS.size() * GROUPS_PER_TEAM, RECORDS, LARGE_TOPIC);
        }
    }

    private static void produce(ClientSettings settings) throws Exception {
        var command = LineWriter.facts().put("topic", LARGE_TOPIC).put("count", RECORDS);
        command.put("key", "visitor-{n}").put("value", "{\"view\":{n},\"page\":\"/products/{n}\",\"country\":\"PT\"}");
        command.putObject("config").put("linger.ms", "20");
        try (var producers = new Producers(settings)) {
            producers.produce(command);
        }
    }

    private static void createTopics(Admin admin, String team) throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        for (String subject : SUBJECTS) {
            for (int version = 1; version <= VERSIONS; ++version) {
                String name = String.format("prod.eu-west.%s.%s.events.v%03d", team, subject, version);
                topics.add(new NewTopic(name, 1, (short) 1).configs(SMALL_INDEXES));
            }
        }
        admin.createTopics(topics).all().get();
    }

    private static void createGroups(Admin admin, String team) throws Exception {
        for (int version = 1; version <= GROUPS_PER_TEAM; ++version) {
            String name = String.format("prod.eu-west.%s.warehouse-export.v%d", team, version);
            var offsets = Map.of(new TopicPartition(LARGE_TOPIC, 0), new OffsetAndMetadata(version * OFFSET_STEP));
            admin.alterConsumerGroupOffsets(name, offsets).all().get();
        }
    }
}
