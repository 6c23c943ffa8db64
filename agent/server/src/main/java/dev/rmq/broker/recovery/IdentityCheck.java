package dev.rmq.broker.recovery;

import dev.rmq.agent.DurableFiles;
import dev.rmq.agent.Pod;
import dev.rmq.install.RequestHook;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.UUID;

/**
 * Keeps a store from registering with a group that it does not belong to.
 *
 * <p>Controllers that have lost their state assign the old IDs again. They would take an old store
 * for the new owner of its ID. Both brokers could then act as master, or the old store could be
 * truncated to match an empty one. So the controllers keep a record of each creation or rebuild of
 * a group, and each store keeps the record under which it joined as its marker.
 */
final class IdentityCheck implements RequestHook {
    /** A rebuild's record starts with its id instead. */
    private static final String CREATED = "@";

    /** What the controllers know about this broker's group. */
    static final class View {
        /** The latest record, or an empty string. */
        String record = "";

        boolean knowsGroup;
        boolean hasElected;

        /** True if this store's ID is registered with this broker's address. */
        boolean listsSelf;

        /** The address of another running broker with this store's ID, or null. */
        String otherOwner;
    }

    /** The controllers, and this broker's part in the group. */
    interface Owners {
        View view(String controller) throws Exception;

        /** Fails if the group has another first record. */
        void addFirstRecord(String controller, String record) throws Exception;

        /** Returns true if this store has been a master or a replica. */
        boolean hasEpochs();
    }

    private final Path marker;
    private final Owners owners;
    private String reported;

    IdentityCheck(String store, Owners owners) {
        marker = Paths.get(store, "rmq-rebuild");
        this.owners = owners;
    }

    /** An exception fails the registration, and RocketMQ repeats it. */
    @Override
    public void doBeforeRequest(String controller, RemotingCommand request) {
        boolean needsId = request.getCode() == RequestCode.CONTROLLER_GET_NEXT_BROKER_ID;
        if (!needsId && request.getCode() != RequestCode.CONTROLLER_REGISTER_BROKER) {
            return;
        }
        String reason;
        try {
            reason = findObstacle(controller, needsId && !owners.hasEpochs());
        } catch (Exception e) {
            throw new IllegalStateException("cannot compare this store with its group", e);
        }
        if (reason == null) {
            return;
        }

        if (!reason.equals(reported)) {
            reported = reason;
            Pod.AGENT.log("not registering, because %s. See docs/guides/recover.md", reason);
        }
        throw new IllegalStateException(reason);
    }

    private String findObstacle(String controller, boolean isNew) throws Exception {
        View view = owners.view(controller);
        if (isNew && !view.knowsGroup && view.record.isEmpty()) {
            view.record = CREATED + UUID.randomUUID();
            owners.addFirstRecord(controller, view.record);
        }
        if (isNew && !view.hasElected && view.record.indexOf(CREATED) > 0) {
            return "the survivor of a rebuild must become master first";
        }

        String own = DurableFiles.readText(marker).trim();
        if (!own.equals(view.record)) {
            // A member has no marker if it joined without this check.
            if (!isNew && !(view.listsSelf && view.record.startsWith(own))) {
                return "this store is not part of the group that the controllers know";
            }
            DurableFiles.write(marker, view.record + "\n");
        }
        return view.otherOwner == null
                ? null
                : "this store's broker ID belongs to " + view.otherOwner;
    }
}
