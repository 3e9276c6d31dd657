package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.metrics.config.AlertingException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlertCallTest {
    @ParameterizedTest
    @EnumSource(Unavailable.Reason.class)
    void aFailureOfTheLogKeepsItsStatus(Unavailable.Reason reason) {
        Unavailable failure = new Unavailable(reason, "the log has failed");

        Problem problem = AlertCall.problem(AlertingException.of(failure));

        assertEquals(Problem.of(failure).status(), problem.status());
    }
}
