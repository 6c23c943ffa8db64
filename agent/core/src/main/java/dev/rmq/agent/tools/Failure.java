package dev.rmq.agent.tools;

/** A step that failed. The message is written for the user. */
final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    Failure(String message) {
        super(message);
    }

    Failure(String format, Object... arguments) {
        this(String.format(format, arguments));
    }

    static Failure malformed(String address) {
        return new Failure(address + " sent a malformed response");
    }
}
