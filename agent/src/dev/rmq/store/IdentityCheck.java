package dev.rmq.store;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Keeps a broker from registering with an ID that another running broker has.
 *
 * <p>Controllers that have lost their state assign the old IDs again. They would take an old store
 * for the new owner of its ID. Both brokers could then act as master, or the old store could be
 * truncated to match an empty one.
 */
final class IdentityCheck implements RPCHook {
    /** The controllers' list of the group's brokers. */
    interface Owners {
        /** Returns the address of another running broker with this broker's ID, or null. */
        String otherOwner(String controller) throws Exception;
    }

    private final Owners owners;
    private String reportedOwner;

    IdentityCheck(Owners owners) {
        this.owners = owners;
    }

    /** An exception fails the registration, and RocketMQ repeats it. */
    @Override
    public void doBeforeRequest(String controller, RemotingCommand request) {
        if (request.getCode() != RequestCode.CONTROLLER_REGISTER_BROKER) {
            return;
        }
        String owner;
        try {
            owner = owners.otherOwner(controller);
        } catch (Exception e) {
            throw new IllegalStateException("the controller has not listed the brokers", e);
        }
        if (owner == null) {
            return;
        }

        String reason = "this store's broker ID belongs to " + owner;
        if (!owner.equals(reportedOwner)) {
            reportedOwner = owner;
            System.out.println("rmq-agent: not registering, because " + reason);
        }
        throw new IllegalStateException(reason);
    }

    @Override
    public void doAfterResponse(
            String address, RemotingCommand request, RemotingCommand response) {}
}
