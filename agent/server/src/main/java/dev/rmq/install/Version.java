package dev.rmq.install;

import org.apache.rocketmq.common.MQVersion;

/** A version of RocketMQ. */
public final class Version {
    public static final Version RUNNING =
            new Version(MQVersion.getVersionDesc(MQVersion.CURRENT_VERSION));

    public static final boolean IS_5 = RUNNING.isAtLeast("5.0.0");

    private final long number;

    /** Takes {@code 5.1.0}, or RocketMQ's own {@code V5_1_0_SNAPSHOT}. */
    Version(String text) {
        long digits = 0;
        for (String part : text.replaceFirst("^V", "").split("\\D+")) {
            digits = digits * 1000 + Long.parseLong(part);
        }
        number = digits;
    }

    public boolean isAtLeast(String other) {
        return number >= new Version(other).number;
    }
}
