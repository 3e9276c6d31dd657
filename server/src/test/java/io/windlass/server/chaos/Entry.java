package io.windlass.server.chaos;

import io.windlass.server.it.harness.Got;

/** An order and its first answer. */
record Entry(Order order, Got answer) {

    /** The answer's position in the log of its partition. */
    long position() {
        return Long.parseLong(answer.at("/position").split(":", 2)[1]);
    }

    /** Whether the answer is final. */
    boolean isFinal() {
        return (isDone() || isRefused()) && answer.at("/position").matches("1:[0-9]{1,18}");
    }

    /** Whether money moved. */
    boolean isDone() {
        return answer.status() == 200 && answer.at("/status").equals("SUCCEEDED");
    }

    /** Whether the rules refused the order, the only other final answer here. */
    boolean isRefused() {
        return answer.status() == 422
                && answer.at("/code").equals("insufficient-funds")
                && answer.at("/outcome").equals("rejected");
    }
}
