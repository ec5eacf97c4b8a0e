import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Kafka client of KafkaBroker, which compiles it against Kafka's jars. */
public class NumberedRecords {
    private static final String SERVERS = "kafka.moorage:9092";
    private static final int PARTITIONS = 2;

    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "create" -> create(List.of(arguments).subList(1, arguments.length));
            case "produce" -> produce(arguments[1], Integer.parseInt(arguments[2]), Path.of(arguments[3]));
            case "follow" -> follow(arguments[1]);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static void create(List<String> topics) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", SERVERS))) {
            admin.createTopics(topics.stream().map(name -> new NewTopic(name, PARTITIONS, (short) 1)).toList()).all().get();
        }
    }

    /** The producer is idempotent, so its retries add no duplicates. */
    private static void produce(String topic, int perSecond, Path stopFile) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SERVERS, "linger.ms", 100, "delivery.timeout.ms", 600_000);
        int count = 0;
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (; !Files.exists(stopFile); count++) {
                producer.send(new ProducerRecord<>(topic, count % PARTITIONS, null, Integer.toString(count)), (sent, failure) -> {
                    if (failure != null) {
                        failure.printStackTrace();
                        Runtime.getRuntime().halt(1);
                    }
                });
                LockSupport.parkNanos(1_000_000_000L / perSecond);
            }
        }
        System.out.println("produced " + count);
    }

    private static void follow(String topic) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", SERVERS, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream().map(one -> new TopicPartition(topic, one.partition())).toList());
            while (true) {
                for (var record : consumer.poll(Duration.ofSeconds(5))) {
                    System.out.print("record " + System.currentTimeMillis() + " " + record.value() + "\n");
                }
            }
        }
    }
}
