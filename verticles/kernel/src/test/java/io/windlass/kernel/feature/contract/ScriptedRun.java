package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.Command;
import java.time.Duration;
import java.util.Map;

/** Chosen requests, for the answers that random ones seldom reach. Each answer is held to its declaration. */
public final class ScriptedRun {
    private final CalledFeature<?> feature;

    public ScriptedRun(Feature<?> feature) {
        this(new CalledFeature<>(feature));
    }

    public ScriptedRun(CalledFeature<?> feature) {
        this.feature = feature;
    }

    /** Makes a request that must be accepted, as {@link CalledFeature#call} does; returns the members of its answer. */
    public Map<String, Object> call(String endpoint, Object... fields) {
        Answer answer = feature.answer(endpoint, fields);
        Answer.Accepted accepted = assertInstanceOf(Answer.Accepted.class, answer, () -> JsonText.of(answer));
        return Members.of(accepted.document());
    }

    /** Submits a command that requests cause only during an upgrade or in several partitions. It must be accepted. */
    @SuppressWarnings("unchecked")
    public <S> void submit(Command<S> command) {
        assertInstanceOf(Answer.Accepted.class, ((LiveRun<S>) feature.live()).submit(command));
    }

    /** Advances time and runs the commands that become due. */
    public void pass(Duration time) {
        feature.pass(time);
    }

    /** Checks the replay of the log so far. */
    public void checkReplay() {
        checkReplay(feature.live());
    }

    private static <S> void checkReplay(LiveRun<S> live) {
        live.commitAll();
        FeatureContract.checkReplay(live.feature(), live, live.log().size() / 2);
    }
}
