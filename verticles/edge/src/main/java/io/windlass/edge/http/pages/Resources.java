package io.windlass.edge.http.pages;

import io.windlass.base.check.Invariant;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;

/** Files of the class path, by their absolute names. Reading them blocks. */
public final class Resources {
    private Resources() {}

    public static Optional<byte[]> find(String name) {
        try (InputStream in = Resources.class.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a file that every build has. */
    public static byte[] read(String name) {
        return find(name).orElseThrow(() -> new Invariant("the build has left out " + name));
    }

    public static Properties properties(String name) {
        Properties properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(read(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    /** The version of a library, which is a part of the names in its WebJar. */
    public static String version(String group, String artifact) {
        return properties("/META-INF/maven/" + group + "/" + artifact + "/pom.properties")
                .getProperty("version");
    }
}
