package io.windlass.kernel.endpoint;

import java.util.List;

/** A value of a request that names accounts, topics or users, for {@link AccessRules}. */
public interface NameHolder {
    /** The names that a caller needs a right to. */
    List<String> names();
}
