package io.windlass.server.chaos.year;

import java.time.Duration;

/** The business with one system, and a model of what that system owes it. Departments work side by side. */
interface Department {
    /** Creates what lasts all year. */
    default void open() {}

    /** Sends the requests of one day. */
    void work(BusinessDay day);

    /** Compares the system with the model after a day's work. An audit is repeated while it finds something. */
    void audit(BusinessDay day, Findings findings);

    /** The time for the work that follows an answer or a jump of the clock. An audit is repeated for so long. */
    default Duration settlingTime() {
        return Duration.ofSeconds(60);
    }
}
