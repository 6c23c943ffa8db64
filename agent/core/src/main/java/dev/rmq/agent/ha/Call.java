package dev.rmq.agent.ha;

import dev.rmq.agent.remoting.Response;

/** A request and, once it is complete, its result. */
final class Call {
    /** A response describes the server at some time after this. */
    final long sentAt;

    long receivedAt;
    Response response;

    Call(long sentAt) {
        this.sentAt = sentAt;
    }

    boolean isDone() {
        return response != null;
    }

    boolean isSuccess() {
        return isDone() && response.isSuccess();
    }
}
