package dev.rmq.broker.retention;

import java.util.function.LongSupplier;

/** The state that outlasts a term as master. It needs no class of RocketMQ. */
final class Parts {
    final Broker broker;
    final Releases releases;

    /** A monotonic clock, in milliseconds. */
    final LongSupplier clock;

    final Activity activity;
    final Groups groups;
    final Admission admission;

    Parts(Broker broker, Releases releases, LongSupplier clock) {
        this.broker = broker;
        this.releases = releases;
        this.clock = clock;
        activity = new Activity(broker, clock);
        groups = new Groups(broker, activity, releases, clock);
        admission = new Admission(broker, activity, releases, clock);
    }
}
