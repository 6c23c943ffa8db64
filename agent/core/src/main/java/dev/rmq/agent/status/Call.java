package dev.rmq.agent.status;

import dev.rmq.agent.remoting.Request;
import dev.rmq.agent.remoting.Response;

/** One request to one server. */
final class Call {
    final String address;
    final Query query;
    final Request request;

    /** The consumer group that the request is about, or null. */
    String consumerGroup;

    /** True if the request belongs to the last phase, which has its own time limit. */
    boolean comparesQueues;

    /** Null until the request is sent, and if it is skipped. */
    Response response;

    /** True if the request took most of its deadline. */
    boolean isLate;

    Call(String address, Query query) {
        this(address, query, "");
    }

    Call(String address, Query query, String body) {
        this.address = address;
        this.query = query;
        request = new Request(query.code, body);
    }

    Call with(String field, Object value) {
        request.with(field, value);
        return this;
    }

    Call forGroup(String name) {
        consumerGroup = name;
        return with(query == Query.QUERY_CONSUME_TIME_SPAN ? "group" : "consumerGroup", name);
    }

    boolean isAnswered() {
        return response != null && response.isAnswered();
    }
}
