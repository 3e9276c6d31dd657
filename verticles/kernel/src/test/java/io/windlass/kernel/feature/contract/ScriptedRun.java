package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Chosen requests, for the answers that random ones seldom reach. Each answer is held to its declaration. */
public final class ScriptedRun {
    private final CalledFeature<?> feature;
    private final Set<String> answersMet = new TreeSet<>();

    public ScriptedRun(Feature<?> feature) {
        this.feature = new CalledFeature<>(feature);
    }

    /** Makes a request that must be accepted, as {@link CalledFeature#call} does; returns the members of its answer. */
    public Map<String, Object> call(String endpoint, Object... fields) {
        Answer answer = feature.answer(endpoint, fields);
        Answer.Accepted accepted = assertInstanceOf(Answer.Accepted.class, answer, () -> JsonText.of(answer));
        Endpoint<?> called = feature.endpoint(endpoint);
        FeatureContract.conforms(called, (Verb.Single<?>) called.verb(), answer, answersMet);
        return Members.of(accepted.document());
    }

    /** The kinds of success and the optional members so far, named as {@link FeatureContract#answersNotMet} does. */
    public Set<String> answersMet() {
        return answersMet;
    }
}
