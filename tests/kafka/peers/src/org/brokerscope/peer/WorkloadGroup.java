package org.brokerscope.peer;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Properties;

/**
 * A group of the workload. Its members share a client id. The oldest one leaves or crashes,
 * in turn, and is replaced. When the thread is interrupted, all members leave.
 */
sealed class WorkloadGroup extends Thread permits DeployedGroup {
    static final int SESSION_TIMEOUT_MS = 10_000;
    static final int HEARTBEAT_INTERVAL_MS = 1_000;

    record Size(int members, int commitIntervalMs) {}

    private static final int FIRST_LEAVE_MS = 8_000;
    private static final int REBALANCE_INTERVAL_MS = 18_000;
    private static final LineWriter DISCARDED = new LineWriter(new PrintStream(OutputStream.nullOutputStream()));
    private static final LineWriter FAILURES = new LineWriter(System.err);

    private final ClientSettings settings;
    private final String protocol;
    private final String topic;
    private final Size size;
    private final Deque<MemberThread> members = new ArrayDeque<>();

    WorkloadGroup(ClientSettings settings, String group, String protocol, String topic, Size size) {
        super(group);
        this.settings = settings;
        this.protocol = protocol;
        this.topic = topic;
        this.size = size;
    }

    @Override
    public void run() {
        try {
            for (int i = 0; i < size.members(); ++i)
                addMember();
            sleep(FIRST_LEAVE_MS);
            while (true)
                cycle();
        } catch (InterruptedException stopped) {
            leaveAll();
        }
    }

    /** The changes of membership that are repeated. The group has its full size before and after them. */
    void cycle() throws InterruptedException {
        closeOldestMember();
        sleep(REBALANCE_INTERVAL_MS);
        addMember();
        // A crash causes its rebalance one session timeout later.
        sleep(REBALANCE_INTERVAL_MS - SESSION_TIMEOUT_MS);
        crashOldestMember();
        sleep(SESSION_TIMEOUT_MS + REBALANCE_INTERVAL_MS);
        addMember();
        sleep(REBALANCE_INTERVAL_MS);
    }

    /** The client id of the member that is about to be added. */
    String nextClientId() {
        return getName();
    }

    final void addMember() {
        var properties = properties();
        var subscription = LineWriter.facts();
        subscription.putArray("topics").add(topic);
        var member = new MemberThread(
                getName(), () -> new ConsumerMember(getName(), properties, subscription, DISCARDED), true, FAILURES);
        members.add(member);
        member.start();
    }

    private Properties properties() {
        var properties = settings.member(getName());
        properties.putAll(Map.of(
                "client.id", nextClientId(), "group.protocol", protocol, "metric.reporters", "",
                "enable.auto.commit", "true", "auto.commit.interval.ms", size.commitIntervalMs()));
        // For the consumer protocol these are group configs.
        if (protocol.equals("classic")) {
            properties.put("session.timeout.ms", SESSION_TIMEOUT_MS);
            properties.put("heartbeat.interval.ms", HEARTBEAT_INTERVAL_MS);
        }
        return properties;
    }

    final void closeOldestMember() {
        members.remove().leave();
    }

    final void crashOldestMember() {
        var thread = members.remove();
        thread.add(member -> {
            thread.end();
            ((ConsumerMember) member).crash();
        });
    }

    private void leaveAll() {
        members.forEach(MemberThread::leave);
        try {
            for (var member : members)
                member.join();
        } catch (InterruptedException stopped) {
            interrupt();
        }
    }
}
