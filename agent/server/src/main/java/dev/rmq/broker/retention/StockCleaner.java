package dev.rmq.broker.retention;

import io.netty.channel.ChannelHandlerContext;

import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.config.MessageStoreConfig;

import java.nio.charset.StandardCharsets;
import java.util.Properties;

/** Keeps RocketMQ's own cleaner off. A new {@code fileReservedTime} applies to the agent's. */
final class StockCleaner {
    /** The {@code fileReservedTime} with which RocketMQ's cleaner deletes nothing. */
    private static final int NEVER_HOURS = 876_000;

    private static final String HOURS = "fileReservedTime";
    private static final String FORCE = "cleanFileForciblyEnable";

    private StockCleaner() {}

    /** {@code broker.configSecret} can override the rendered keys. */
    static void turnOff(MessageStoreConfig config, Properties settings) {
        if (config.getFileReservedTime() != NEVER_HOURS) {
            settings.setProperty(Retention.HOURS_KEY, String.valueOf(config.getFileReservedTime()));
        }
        settings.setProperty(HOURS, String.valueOf(NEVER_HOURS));
        settings.setProperty(FORCE, "false");
        config.setFileReservedTime(NEVER_HOURS);
        config.setCleanFileForciblyEnable(false);
    }

    /** Rewrites the request of {@code mqadmin updateBrokerConfig}, or returns its rejection. */
    static RemotingCommand onUpdate(ChannelHandlerContext context, RemotingCommand request) {
        byte[] body = request.getBody() == null ? new byte[0] : request.getBody();
        Properties update = MixAll.string2Properties(new String(body, StandardCharsets.UTF_8));
        if (update == null) {
            return null;
        }
        String hours = update.getProperty(HOURS, update.getProperty(Retention.HOURS_KEY, "0"));
        if (!hours.trim().matches("\\d{1,9}")) {
            return reject(HOURS + " must be a number of hours");
        }
        if (Boolean.parseBoolean(update.getProperty(FORCE, "").trim())) {
            return reject(
                    FORCE
                            + " would delete unread messages. Release their consumer group, or set"
                            + " broker.deleteUnconsumed in the values");
        }
        if (update.containsKey(HOURS) && !hours.trim().equals(String.valueOf(NEVER_HOURS))) {
            // Of two lines for one key, the later one counts.
            String lines = "\n\n" + HOURS + "=" + NEVER_HOURS + "\n" + Retention.HOURS_KEY + "=";
            String text = new String(body, StandardCharsets.UTF_8) + lines + hours.trim();
            request.setBody(text.getBytes(StandardCharsets.UTF_8));
        }
        return null;
    }

    private static RemotingCommand reject(String reason) {
        return RemotingCommand.createResponseCommand(ResponseCode.NO_PERMISSION, reason);
    }
}
