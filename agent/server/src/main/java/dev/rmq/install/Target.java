package dev.rmq.install;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of RocketMQ that the compiler cannot check, named by a string literal. {@link Linkage}
 * finds these literals in the class files, and {@link Internals} resolves them.
 *
 * <ul>
 *   <li>{@code store.CommitLog#putMessageLock} is a field that this class declares.
 *   <li>{@code store.CommitLog#flush(0)} is its only method of that name with no parameters.
 *   <li>{@code broker.BrokerController#'SendMessageThread_'} is text in one of its constants.
 *   <li>{@code a.B#c|d.E#f} is whichever exists, and {@code a.B#c|4} need not exist in RocketMQ 4.
 * </ul>
 */
final class Target {
    private static final Pattern FORM =
            Pattern.compile("([a-z0-9.]+\\.[A-Z][\\w$]*)#(?:'(\\w+)'|([\\w$<>]+)(?:\\((\\d)\\))?)");

    /** Each name, and the one that is tried next. RocketMQ 4 has both classes {@code Pair}. */
    private static final String[][] RENAMED = {
        {"MessagingActivity", "MessingActivity"},
        {"broker.schedule.", "store.schedule."},
        {"client.impl.mqclient.", "proxy.service.mqclient."},
        {"common.message.MessageExtBrokerInner", "store.MessageExtBrokerInner"},
        {"common.utils.AbstractStartAndShutdown", "proxy.common.AbstractStartAndShutdown"},
        {"remoting.common.Pair", "common.Pair"},
        {"remoting.Configuration", "common.Configuration"},
        {"remoting.protocol.heartbeat.", "common.protocol.heartbeat."},
        {"remoting.protocol.subscription.", "common.subscription."},
        {"store.logfile.", "store."},
        {"store.queue.FileQueueLifeCycle", "store.ConsumeQueue"},
        {"store.MessageStore", "store.DefaultMessageStore"}
    };

    final String className;

    /** Null for text. */
    final String member;

    /** Null for a member. */
    final String text;

    /** The number of parameters, or -1 for a field. */
    final int parameters;

    private Target(Matcher parts) {
        String owner = parts.group(1);
        className = owner.startsWith("io.") ? owner : "org.apache.rocketmq." + owner;
        text = parts.group(2);
        member = parts.group(3);
        parameters = parts.group(4) == null ? -1 : Integer.parseInt(parts.group(4));
    }

    /** Returns the alternatives in a literal, or none if it names no target. */
    static List<Target> parse(String literal) {
        List<Target> alternatives = new ArrayList<>();
        if (literal.indexOf('#') < 0) {
            return alternatives;
        }
        StringBuilder names = new StringBuilder(literal);
        for (String[] name : RENAMED) {
            names.append('|')
                    .append(literal.contains(name[0]) ? literal.replace(name[0], name[1]) : "");
        }
        for (Matcher parts = FORM.matcher(names); parts.find(); ) {
            alternatives.add(new Target(parts));
        }
        return alternatives;
    }
}
