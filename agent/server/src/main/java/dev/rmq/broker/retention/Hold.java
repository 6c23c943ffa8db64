package dev.rmq.broker.retention;

/** A reason to keep the commit log from a position on. */
final class Hold {
    static final long NOTHING = Long.MAX_VALUE;

    static final String UNREAD = "unread";
    static final String UNACKNOWLEDGED = "unacknowledged";
    static final String BROADCAST = "broadcast";
    static final String DEAD = "dead-letter";
    static final String DELAYED = "delayed";
    static final String TIMER = "timer";
    static final String TRANSACTIONAL = "transactional";

    final long position;

    /** The kind of message. {@code rmq status} and the metrics show it. */
    final String kind;

    /** The group and the topic are empty if the broker itself has yet to deliver the message. */
    final String group;

    final String topic;

    /** When the message at the position was stored, or 0 if that is not known. */
    long storedAt;

    /** True if the message's stored offset has not moved for a minute, or its retry is overdue. */
    boolean isStalled;

    /** How many messages lie between that offset and the last pull. */
    long uncommitted;

    Hold(long position, String kind, String group, String topic) {
        this.position = position;
        this.kind = kind;
        this.group = group;
        this.topic = topic;
    }

    Hold(long position, String kind) {
        this(position, kind, "", "");
    }

    @Override
    public String toString() {
        return group.isEmpty()
                ? "pending " + kind + " messages"
                : kind + " messages of consumer group " + group + " in topic " + topic;
    }
}
