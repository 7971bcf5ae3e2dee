import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;
import java.util.Scanner;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.util.backoff.FixedBackOff;

/** A Spring listener that retries a failing record for ever. Of the commands of scene.py it obeys close and stall. */
public class SpringMember {
    private static volatile long stalledUntilMs;

    private static void handle(JsonNode options, ConsumerRecord<byte[], byte[]> record) {
        System.out.println(record.partition() + " " + record.offset());
        try {
            Thread.sleep(Math.max(options.get("delayMs").asLong(), stalledUntilMs - System.currentTimeMillis()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        if (record.partition() == 0 && record.offset() == options.get("poison").asLong()) {
            throw new IllegalStateException("poison");
        }
    }

    public static void main(String[] arguments) throws Exception {
        JsonNode options = new ObjectMapper().readTree(arguments[0]);
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", options.get("bootstrap").asText(), "group.id", options.get("group").asText(),
            "client.id", options.get("name").asText(), "auto.offset.reset", "earliest", "max.poll.records", 10,
            "group.protocol", options.get("protocol").asText().equals("consumer") ? "consumer" : "classic");
        var properties = new ContainerProperties(options.get("topic").asText());
        properties.setMessageListener((MessageListener<byte[], byte[]>) record -> handle(options, record));
        var consumers = new DefaultKafkaConsumerFactory<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        var container = new KafkaMessageListenerContainer<>(consumers, properties);
        container.setCommonErrorHandler(new DefaultErrorHandler(new FixedBackOff(2000, FixedBackOff.UNLIMITED_ATTEMPTS)));
        container.start();
        for (var input = new Scanner(System.in); input.hasNext() && input.next().equals("stall"); ) {
            stalledUntilMs = System.currentTimeMillis() + input.nextLong();
        }
        container.stop();
        System.exit(0);
    }
}
