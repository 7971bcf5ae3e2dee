import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.*;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.consumer.internals.AbstractPartitionAssignor;
import org.apache.kafka.common.*;
import org.apache.kafka.coordinator.group.api.assignor.*;
import org.apache.kafka.coordinator.group.assignor.UniformAssignor;
import org.apache.kafka.coordinator.group.modern.*;

/** Prints seeded random groups with what Kafka's assignors give them, one JSON object a line. With --rounds it times large ones. */
public final class AssignorCases {
    private static final List<String> NAMES = List.of("range", "roundrobin", "sticky", "cooperative-sticky", "broker-range", "uniform");
    private static final int NONE = -1;

    /** Topics are numbers. */
    public record Member(String id, String instance, List<Integer> topics) {}

    private final Random random;
    private final String assignor;
    private final boolean equalSubscriptions;
    private final int rounds;
    private final List<Member> members = new ArrayList<>();
    private int[][] owners;
    private double millis;

    private AssignorCases(Random random, String assignor, boolean equalSubscriptions, int rounds, int topics) {
        this.random = random;
        this.assignor = assignor;
        this.equalSubscriptions = equalSubscriptions;
        this.rounds = rounds;
        owners = new int[topics][0];
    }

    public static void main(String[] arguments) throws Exception {
        Map<String, Integer> options = new HashMap<>(Map.of("--seed", 1, "--count", 200, "--rounds", 0));
        for (int at = 0; at < arguments.length; at += 2) options.put(arguments[at], Integer.valueOf(arguments[at + 1]));
        Random random = new Random(options.get("--seed"));
        int rounds = options.get("--rounds");
        for (String name : NAMES) {
            for (int number = 0; number < (rounds > 0 ? 2 : options.get("--count")); number++) {
                // Kafka's sticky assignors need a minute per round for a large group with differing subscriptions.
                if (rounds > 0 && number % 2 == 1 && name.endsWith("sticky")) continue;
                AssignorCases group = new AssignorCases(random, name, number % 2 == 0, rounds, rounds > 0 ? 20 : 1 + random.nextInt(5));
                if (rounds > 0) group.timeOneJoin();
                else group.live();
            }
        }
    }

    private void live() throws Exception {
        for (int topic = 0; topic < owners.length; topic++) grow(topic, 1 + random.nextInt(20));
        for (int count = random.nextInt(8); count >= 0; count--) join();
        for (int step = 0; step < 4; step++) {
            rebalanceAndPrint();
            int change = random.nextInt(4);
            if (change == 0) grow(random.nextInt(owners.length), 1 + random.nextInt(6));
            else if (change == 1 && members.size() > 1) members.remove(members.size() - 1);
            else join();
        }
    }

    private void timeOneJoin() throws Exception {
        for (int topic = 0; topic < owners.length; topic++) grow(topic, 1000);
        while (members.size() < 999) join();
        rebalance();
        join();
        rebalanceAndPrint();
    }

    private void grow(int topic, int partitions) {
        int before = owners[topic].length;
        owners[topic] = Arrays.copyOf(owners[topic], before + partitions);
        Arrays.fill(owners[topic], before, before + partitions, NONE);
    }

    private void join() {
        List<Integer> topics = new ArrayList<>();
        while (topics.isEmpty()) {
            for (int topic = 0; topic < owners.length; topic++) if (equalSubscriptions || random.nextBoolean()) topics.add(topic);
        }
        members.add(new Member("m" + random.nextLong(), random.nextInt(3) == 0 ? "i" + random.nextLong() : "", topics));
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private void rebalanceAndPrint() throws Exception {
        int[][] before = owners;
        double firstRound = rebalance();
        System.out.println(JSON.writeValueAsString(
                Map.of("assignor", assignor, "members", members, "before", before, "after", owners, "ms", firstRound)));
    }

    /** Returns the time of its first round. */
    private double rebalance() {
        owners = NAMES.indexOf(assignor) < 4 ? assignInClient() : assignInBroker();
        double first = millis;
        // The first round only revokes.
        for (int round = 0; assignor.equals("cooperative-sticky") && round < 20 && hasUnassigned(); round++) owners = assignInClient();
        return first;
    }

    private boolean hasUnassigned() {
        return members.stream().flatMap(member -> member.topics.stream()).distinct()
                .anyMatch(topic -> Arrays.stream(owners[topic]).anyMatch(owner -> owner == NONE));
    }

    /** Sets millis to the median of the rounds that fit into a few seconds. */
    private <T> T timed(Supplier<T> work) {
        List<Double> times = new ArrayList<>();
        long deadline = System.nanoTime() + 2_000_000_000L;
        for (int round = 0; round < rounds && System.nanoTime() < deadline; round++) {
            long start = System.nanoTime();
            work.get();
            times.add((System.nanoTime() - start) / 1e6);
        }
        Collections.sort(times);
        millis = times.isEmpty() ? 0 : times.get(times.size() / 2);
        return work.get();
    }

    private int[][] unassigned() {
        return Arrays.stream(owners).map(topic -> Arrays.stream(topic).map(owner -> NONE).toArray()).toArray(int[][]::new);
    }

    private static String nameOf(int topic) {
        return String.valueOf(1000 + topic);
    }

    private AbstractPartitionAssignor clientAssignor() {
        return switch (assignor) {
            case "range" -> new RangeAssignor();
            case "roundrobin" -> new RoundRobinAssignor();
            case "sticky" -> new StickyAssignor();
            default -> new CooperativeStickyAssignor();
        };
    }

    @SuppressWarnings("removal")
    private int[][] assignInClient() {
        Map<String, List<PartitionInfo>> partitions = new HashMap<>();
        Map<Integer, List<TopicPartition>> owned = new HashMap<>();
        for (int topic : members.stream().flatMap(member -> member.topics.stream()).distinct().toList()) {
            for (int partition = 0; partition < owners[topic].length; partition++) {
                partitions.computeIfAbsent(nameOf(topic), name -> new ArrayList<>())
                        .add(new PartitionInfo(nameOf(topic), partition, Node.noNode(), new Node[0], new Node[0]));
                owned.computeIfAbsent(owners[topic][partition], member -> new ArrayList<>()).add(new TopicPartition(nameOf(topic), partition));
            }
        }
        Map<String, ConsumerPartitionAssignor.Subscription> subscriptions = new HashMap<>();
        for (int at = 0; at < members.size(); at++) {
            Member member = members.get(at);
            List<TopicPartition> own = owned.getOrDefault(at, List.of());
            AbstractPartitionAssignor ofMember = clientAssignor();
            ofMember.onAssignment(new ConsumerPartitionAssignor.Assignment(own), new ConsumerGroupMetadata("g", 1, member.id, Optional.empty()));
            var subscription = new ConsumerPartitionAssignor.Subscription(member.topics.stream().map(AssignorCases::nameOf).toList(),
                    ofMember.subscriptionUserData(Set.of()), own, 1, Optional.empty());
            subscription.setGroupInstanceId(Optional.of(member.instance).filter(id -> !id.isEmpty()));
            subscriptions.put(member.id, subscription);
        }
        var assigned = timed(() -> {
            subscriptions.values().forEach(one -> Optional.ofNullable(one.userData()).ifPresent(java.nio.ByteBuffer::rewind));
            return clientAssignor().assignPartitions(partitions, subscriptions);
        });
        int[][] next = unassigned();
        for (int at = 0; at < members.size(); at++) {
            for (TopicPartition one : assigned.get(members.get(at).id)) next[Integer.parseInt(one.topic()) - 1000][one.partition()] = at;
        }
        return next;
    }

    private int[][] assignInBroker() {
        Map<String, MemberSubscriptionAndAssignmentImpl> specs = new HashMap<>();
        Map<Uuid, Map<Integer, String>> inverted = new HashMap<>();
        for (int at = 0; at < members.size(); at++) {
            Member member = members.get(at);
            Set<Uuid> topics = new HashSet<>();
            Map<Uuid, Set<Integer>> own = new HashMap<>();
            for (int topic : member.topics) {
                Uuid id = new Uuid(7, topic);
                topics.add(id);
                for (int partition = 0; partition < owners[topic].length; partition++) {
                    if (owners[topic][partition] != at) continue;
                    own.computeIfAbsent(id, key -> new HashSet<>()).add(partition);
                    inverted.computeIfAbsent(id, key -> new HashMap<>()).put(partition, member.id);
                }
            }
            specs.put(member.id, new MemberSubscriptionAndAssignmentImpl(
                    Optional.empty(), Optional.of(member.instance).filter(id -> !id.isEmpty()), topics, new Assignment(own)));
        }
        boolean equal = members.stream().map(Member::topics).distinct().count() == 1;
        GroupSpec group = new GroupSpecImpl(specs, equal ? SubscriptionType.HOMOGENEOUS : SubscriptionType.HETEROGENEOUS, inverted);
        SubscribedTopicDescriber topics = new SubscribedTopicDescriber() {
            public int numPartitions(Uuid id) { return owners[(int) id.getLeastSignificantBits()].length; }
            public Set<String> racksForPartition(Uuid id, int partition) { return Set.of(); }
        };
        ConsumerGroupPartitionAssignor ofBroker =
                assignor.equals("uniform") ? new UniformAssignor() : new org.apache.kafka.coordinator.group.assignor.RangeAssignor();
        GroupAssignment assigned = timed(() -> ofBroker.assign(group, topics));
        int[][] next = unassigned();
        for (int at = 0; at < members.size(); at++) {
            for (var topic : assigned.members().get(members.get(at).id).partitions().entrySet()) {
                for (int partition : topic.getValue()) next[(int) topic.getKey().getLeastSignificantBits()][partition] = at;
            }
        }
        return next;
    }
}
