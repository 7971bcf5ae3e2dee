// SPDX-License-Identifier: GPL-3.0-or-later
//
// Prints which versions of which API the kafka-clients jars of many releases have.
//
// Usage: java -cp LIBRARIES ReleaseVersions.java CLIENTS_JAR...
// Each jar gets a class loader of its own; LIBRARIES are slf4j-api and Jackson, which some want.
// Output: a line for each API that has versions, "JAR KEY OLDEST LATEST_STABLE LATEST", with the jar's file name.

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

public final class ReleaseVersions {
    private static final String PROTOCOL = "org.apache.kafka.common.protocol.";

    public static void main(String[] arguments) throws Exception {
        for (String argument : arguments) {
            Path jar = Path.of(argument);
            try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
                for (Object api : loader.loadClass(PROTOCOL + "ApiKeys").getEnumConstants()) {
                    print(jar, api, loader);
                }
            }
        }
    }

    private static short fromTable(ClassLoader loader, String name, short key) throws ReflectiveOperationException {
        Field table = loader.loadClass(PROTOCOL + "Protocol").getDeclaredField(name);
        table.setAccessible(true);
        return Array.getShort(table.get(null), key);
    }

    private static void print(Path jar, Object api, ClassLoader loader) throws ReflectiveOperationException {
        Class<?> type = ((Enum<?>) api).getDeclaringClass();
        short key = type.getField("id").getShort(api);
        short oldest;
        short latest;
        try {
            oldest = (Short) type.getMethod("oldestVersion").invoke(api);
            latest = (Short) type.getMethod("latestVersion").invoke(api);
        } catch (NoSuchMethodException beforeZeroEleven) {
            oldest = fromTable(loader, "MIN_VERSIONS", key);
            latest = fromTable(loader, "CURR_VERSION", key);
        }
        short latestStable;
        try {
            latestStable = (Short) type.getMethod("latestVersion", boolean.class).invoke(api, false);
        } catch (NoSuchMethodException beforeUnstableVersions) {
            latestStable = latest;
        }
        if (oldest <= latest) {
            System.out.println(jar.getFileName() + " " + key + " " + oldest + " " + latestStable + " " + latest);
        }
    }
}
