package io.windlass.kernel.partition;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.packed.OpenFrame;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;

/** The open frame as the commands of one {@link PackedRun} see it. */
record RunFrame<S>(FrameBuilder builder, PackedRun<S> run) implements OpenFrame<S> {
    @Override
    public Moment next() {
        return builder.next();
    }

    @Override
    public int room(int type, int bytes) {
        return builder.room(type, bytes);
    }

    @Override
    public Sink beginEvent(int type) {
        return builder.beginEvent(type);
    }

    @Override
    public void endEvent(String businessEvent) {
        builder.endEvent(businessEvent);
    }

    @Override
    public boolean addStep(RunEvent<S> step, Moment moment) {
        if (builder.room() <= 0 || !builder.addStep(step, moment)) {
            return false;
        }
        if (step.isBeginning()) {
            run.await(moment.sequence());
        }
        return true;
    }

    @Override
    public boolean add(Event<S> event, Moment moment) {
        boolean isAdded = builder.room() > 0 && builder.takes(event) && builder.add(event);
        if (isAdded) {
            builder.countBusiness(event, run.hosted().decided(), moment);
        }
        return isAdded;
    }
}
