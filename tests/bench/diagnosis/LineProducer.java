import java.util.Map;
import java.util.Scanner;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** For bscope check --producer. The argument is enable.idempotence. */
public final class LineProducer {
    private LineProducer() {}

    public static void main(String[] arguments) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", System.getenv("BROKERSCOPE_BOOTSTRAP"), "enable.idempotence", arguments[0]);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            new Scanner(System.in).forEachRemaining(value -> producer.send(
                    new ProducerRecord<>(System.getenv("BROKERSCOPE_TOPIC"), value),
                    (written, error) -> System.out.println((error == null ? "ok " : "failed ") + value)));
        }
    }
}
