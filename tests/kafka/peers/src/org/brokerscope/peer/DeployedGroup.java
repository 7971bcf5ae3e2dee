package org.brokerscope.peer;

import java.util.Random;

/**
 * A classic group of the workload whose members are named like the pods of a replica set, and are all replaced in
 * batches. In a clean deployment the old members leave. In the bad one that follows they crash, so their
 * partitions are not read until their sessions time out.
 */
final class DeployedGroup extends WorkloadGroup {
    private static final Size SIZE = new Size(16, 2_000);
    private static final int BATCH_MEMBERS = 4;
    private static final int STEP_MS = 3_000;
    // Long enough for the group's start and each deployment to be events of their own.
    private static final int SETTLE_MS = 25_000;
    // Without it, the short memberships would add up to a crash loop.
    private static final int REST_MS = 300_000;
    private static final String NAME_CHARACTERS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int REPLICA_SET_LENGTH = 9;
    private static final int POD_LENGTH = 5;

    private final Random random = new Random();
    private String replicaSet = randomName(REPLICA_SET_LENGTH);

    DeployedGroup(ClientSettings settings, String group, String topic) {
        super(settings, group, "classic", topic, SIZE);
    }

    @Override
    void cycle() throws InterruptedException {
        sleep(SETTLE_MS);
        deploy(this::closeOldestMember, STEP_MS);
        sleep(SETTLE_MS);
        deploy(this::crashOldestMember, SESSION_TIMEOUT_MS + STEP_MS);
        sleep(REST_MS);
    }

    @Override
    String nextClientId() {
        return getName() + "-" + replicaSet + "-" + randomName(POD_LENGTH);
    }

    private void deploy(Runnable stopOldestMember, int replacementDelayMs) throws InterruptedException {
        replicaSet = randomName(REPLICA_SET_LENGTH);
        for (int replaced = 0; replaced < SIZE.members(); replaced += BATCH_MEMBERS) {
            for (int i = 0; i < BATCH_MEMBERS; ++i)
                stopOldestMember.run();
            sleep(replacementDelayMs);
            for (int i = 0; i < BATCH_MEMBERS; ++i)
                addMember();
            sleep(STEP_MS);
        }
    }

    private String randomName(int length) {
        var name = new StringBuilder();
        random.ints(length, 0, NAME_CHARACTERS.length()).forEach(i -> name.append(NAME_CHARACTERS.charAt(i)));
        return name.toString();
    }
}
