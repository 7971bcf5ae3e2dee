import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A Java consumer. scene.py describes its argument, commands and output. */
public class Member {
    private static Properties settings(JsonNode options) {
        var settings = new Properties();
        Map.of("bootstrap.servers", "bootstrap", "group.id", "group", "client.id", "name", "auto.offset.reset", "reset",
               "enable.auto.commit", "commits", "auto.commit.interval.ms", "commitMs", "max.poll.interval.ms", "pollMs")
            .forEach((setting, option) -> settings.put(setting, options.get(option).asText()));
        settings.put("max.poll.records", "1");
        String protocol = options.get("protocol").asText();
        if (protocol.equals("consumer")) {
            settings.put("group.protocol", protocol);
        } else {
            settings.put("session.timeout.ms", options.get("sessionMs").asText());
        }
        if (protocol.equals("cooperative")) {
            settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        }
        if (!options.get("instance").isNull()) {
            settings.put("group.instance.id", options.get("instance").asText());
        }
        return settings;
    }

    public static void main(String[] arguments) throws Exception {
        JsonNode options = new ObjectMapper().readTree(arguments[0]);
        var first = new TopicPartition(options.get("topic").asText(), 0);
        var input = new BufferedReader(new InputStreamReader(System.in));
        long delayMs = options.get("delayMs").asLong();
        try (var consumer = new KafkaConsumer<>(settings(options), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(first.topic()));
            while (true) {
                String[] command = (input.ready() ? input.readLine() : "").split(" ");
                switch (command[0]) {
                    case "close" -> { return; }
                    case "stall" -> Thread.sleep(Long.parseLong(command[1]));
                    case "pause" -> consumer.pause(List.of(first));
                    case "rewind" -> { consumer.seek(first, 0); delayMs = 1000; }
                    default -> { }
                }
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    System.out.println(record.partition() + " " + record.offset());
                    Thread.sleep(delayMs);
                    if (record.partition() == 0 && record.offset() == options.get("poison").asLong()) {
                        Thread.sleep(1000);
                        consumer.seek(first, record.offset());
                    }
                }
            }
        }
    }
}
