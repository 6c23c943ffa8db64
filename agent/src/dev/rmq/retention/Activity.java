package dev.rmq.retention;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

import java.util.Map;

/** Reports the requests of consumers to the master's {@link Readers}. */
final class Activity implements RPCHook {
    /** Null on a replica. */
    volatile Readers readers;

    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {}

    /** Unlike the other method, this one sees only the requests that ACL has admitted. */
    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {
        int code = request.getCode();
        Readers current = readers;
        Map<String, String> fields = request.getExtFields();
        if (current == null || fields == null) {
            return;
        }
        if (code == RequestCode.DELETE_SUBSCRIPTIONGROUP) {
            current.onDeleted(fields.get("groupName"));
            return;
        }
        boolean isPull = code == RequestCode.PULL_MESSAGE || code == RequestCode.LITE_PULL_MESSAGE;
        boolean isRead = isPull || code == RequestCode.POP_MESSAGE;
        if (!isRead
                && code != RequestCode.UPDATE_CONSUMER_OFFSET
                && code != RequestCode.ACK_MESSAGE
                && code != RequestCode.CHANGE_MESSAGE_INVISIBLETIME) {
            return;
        }

        String key = fields.get("topic") + "@" + fields.get("consumerGroup");
        current.onRequest(key, isRead);
        if (isPull) {
            current.broadcasts.onPull(
                    key,
                    address,
                    Integer.parseInt(fields.get("queueId")),
                    Long.parseLong(fields.get("queueOffset")));
        }
    }
}
