package org.brokerscope.peer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * Kafka's own clients, told what to do by JSON lines on stdin; answers and events are JSON lines on stdout.
 * The commands are described in tests/kafka/peers/README.md. Ends at the end of stdin, every member leaving its group.
 */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws Exception {
        String bootstrap = null;
        boolean seed = false;
        boolean large = false;
        Path workloadLock = null;
        for (int i = 0; i < arguments.length; ++i) {
            if (arguments[i].equals("--bootstrap") && i + 1 < arguments.length) {
                bootstrap = arguments[++i];
            } else if (arguments[i].equals("--seed")) {
                seed = true;
            } else if (arguments[i].equals("--large")) {
                large = true;
            } else if (arguments[i].equals("--workload") && i + 1 < arguments.length) {
                workloadLock = Path.of(arguments[++i]);
            } else {
                endWithUsage("unknown argument " + arguments[i]);
            }
        }
        if (bootstrap == null)
            endWithUsage("--bootstrap HOST:PORT is missing");
        if (seed)
            seed(bootstrap, large);
        else if (workloadLock != null)
            runWorkload(bootstrap, workloadLock, large);
        else
            obey(bootstrap);
    }

    private static void obey(String bootstrap) throws IOException {
        var output = new LineWriter(System.out);
        try (var dispatcher = new Dispatcher(new ClientSettings(bootstrap), output)) {
            dispatcher.obeyAll(System.in);
        }
    }

    private static void seed(String bootstrap, boolean large) {
        try (var seed = new Seed(new ClientSettings(bootstrap))) {
            seed.run();
            if (large)
                LargeSeed.run(new ClientSettings(bootstrap));
        } catch (Exception error) {
            System.err.println("seed: " + LineWriter.describe(LineWriter.rootOf(error)));
            System.exit(1);
        }
    }

    private static void runWorkload(String bootstrap, Path lockFile, boolean large) {
        var workload = new Workload(new ClientSettings(bootstrap), large);
        Runtime.getRuntime().addShutdownHook(new Thread(workload::stop));
        new Thread(Main::exitAtEndOfInput, "stdin").start();
        try {
            workload.run(lockFile);
        } catch (Throwable error) {
            System.err.println("workload: " + LineWriter.describe(LineWriter.rootOf(error)));
            System.exit(1);
        }
    }

    // A pipe closes however its writer ends, SIGKILL included.
    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException error) {
            System.exit(1);
        }
        System.exit(0);
    }

    private static void endWithUsage(String reason) {
        System.err.println("peer: " + reason + "; usage: Main --bootstrap HOST:PORT [--seed | --workload LOCK_FILE] [--large]");
        System.exit(2);
    }
}
