package io.windlass.metrics.scrape;

import io.windlass.kernel.endpoint.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The search domains of this host, from a file such as {@code /etc/resolv.conf}. */
record SearchDomains(Path resolverFile) {
    /** The names to ask for, in order. Reads the file. */
    List<String> candidates(int tenant, String name) throws IOException {
        List<String> names = new ArrayList<>();
        if (tenant == Principal.OWNER && !name.endsWith(".") && Files.isReadable(resolverFile)) {
            for (String line : Files.readAllLines(resolverFile)) {
                if (line.matches("(search|domain)\\s.*")) {
                    names.clear();
                    Arrays.stream(line.split("\\s+", -1))
                            .skip(1)
                            .filter(domain -> domain.matches("\\w[\\w.-]*"))
                            .forEach(domain -> names.add(name + "." + domain));
                }
            }
        }
        names.add(name.contains(".") ? 0 : names.size(), name);
        return names;
    }
}
